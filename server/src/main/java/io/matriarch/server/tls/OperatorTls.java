package io.matriarch.server.tls;

import io.matriarch.server.link.Gate;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;

/**
 * TLS on ports for operators, with the keys of the links between servers (SURFACE-9). Whoever connects is a person or a program
 * and no server, so no certificate has to name it.
 */
public final class OperatorTls implements Gate {
    private final TlsContext context;
    private final Runnable inClearText;

    /** @param inClearText told of each connection that does without TLS, where that is allowed */
    public OperatorTls(TlsContext context, Runnable inClearText) {
        this.context = context;
        this.inClearText = inClearText;
    }

    @Override
    public void accepted(Channel channel, Passage passage) {
        if (!context.config().isUnified()) {
            beginTls(channel);
            passage.ready();
            return;
        }
        channel.pipeline().addLast(new FirstBytes(context.config().detectionTimeoutMillis(), isTls -> {
            if (isTls) {
                beginTls(channel);
            } else {
                inClearText.run();
            }
            passage.ready();
        }));
    }

    /** What follows in the pipeline hears nothing before the handshake is done. */
    private void beginTls(Channel channel) {
        channel.pipeline().addLast(context.server().newHandler(channel.alloc()));
    }

    @Override
    public void dialled(Channel channel, HostPort address, Passage passage) {
        throw new UnsupportedOperationException("admin ports do not make outgoing connections");
    }
}
