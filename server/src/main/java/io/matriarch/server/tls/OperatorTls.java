package io.matriarch.server.tls;

import io.matriarch.server.link.Gate;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;

/**
 * TLS on the admin port, with the same keys as TLS between servers (SURFACE-9). Its clients are users and tools, not servers, so host names
 * in their certificates are not verified.
 */
public final class OperatorTls implements Gate {
    private final TlsContext context;
    private final Runnable inClearText;

    /**
     * Creates the gate.
     *
     * @param inClearText called for each plaintext connection, if plaintext is allowed
     */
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
        channel.pipeline().addLast(new TlsDetector(context.config().detectionTimeoutMillis(), isTls -> {
            if (isTls) {
                beginTls(channel);
            } else {
                inClearText.run();
            }
            passage.ready();
        }));
    }

    /** Adds the TLS handler. Later handlers receive no data until the handshake completes. */
    private void beginTls(Channel channel) {
        channel.pipeline().addLast(context.server().newHandler(channel.alloc()));
    }

    @Override
    public void dialled(Channel channel, HostPort address, Passage passage) {
        throw new UnsupportedOperationException("admin ports do not make outgoing connections");
    }
}
