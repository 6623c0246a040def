package io.matriarch.server.link;

import io.matriarch.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Consumer;

/**
 * Watches the first bytes of an accepted connection, and closes it if they are a foreign protocol. It never delays input, and removes
 * itself once it has seen enough.
 */
final class ProtocolCheck extends ChannelInboundHandlerAdapter {
    /** The size of a TLS record header. The TLS handler fails as soon as it has this many bytes of anything else. */
    private static final int TLS_HEADER_BYTES = 5;

    private final PortProtocols port;
    private final boolean isBeforeTls;
    private final Consumer<Protocol> rejected;
    private final byte[] first = new byte[Protocol.MAX_BYTES];
    private int length;
    private boolean isRejected;

    ProtocolCheck(PortProtocols port, boolean isBeforeTls, Consumer<Protocol> rejected) {
        this.port = port;
        this.isBeforeTls = isBeforeTls;
        this.rejected = rejected;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf input = (ByteBuf) message;
        if (isRejected) {
            input.release();
            return;
        }
        int count = Math.min(input.readableBytes(), first.length - length);
        input.getBytes(input.readerIndex(), first, length, count);
        length += count;
        Protocol protocol = Protocol.of(Bytes.wrap(first, 0, length));
        boolean requiresTls = isBeforeTls && context.pipeline().get(SslHandler.class) != null;
        if (isAcceptable(protocol, requiresTls)) {
            if (protocol != Protocol.UNKNOWN || length == first.length) {
                context.pipeline().remove(this);
            }
            context.fireChannelRead(message);
        } else {
            input.release();
            reject(context, protocol, requiresTls);
        }
    }

    private boolean isAcceptable(Protocol protocol, boolean requiresTls) {
        if (protocol == Protocol.TLS) {
            return isBeforeTls;
        } else if (requiresTls) {
            return port.isExplainedByGate(protocol) || (protocol == Protocol.UNKNOWN && length < TLS_HEADER_BYTES);
        }
        return !port.isForeign(protocol);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    private void reject(ChannelHandlerContext context, Protocol protocol, boolean lacksTls) {
        isRejected = true;
        Channel channel = context.channel();
        port.warn(channel, protocol, lacksTls);
        rejected.accept(protocol);
        // The TLS and SASL gates would otherwise report a server that hung up during its handshake.
        channel.pipeline().addLast(new SilentSoFar());
        context.close();
    }
}
