package io.matriarch.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;

/**
 * Precedes the TLS handler while handshake steps run off the event loop. It limits the input to what a handshake can need. It also delays
 * the end-of-input event, because on that event Netty discards the bytes that the TLS handler has not processed yet.
 */
final class HandshakeInputLimiter extends ChannelDuplexHandler {
    /** Larger than the longest certificate chain that the JDK accepts. */
    static final int ENOUGH_BYTES = 512 * 1024;

    private final Runnable onEnd;
    private long receivedBytes;
    private boolean isReadingHeld;
    private boolean hasEnded;

    /**
     * Creates the handler.
     *
     * @param onEnd called when the other side closes its output
     */
    HandshakeInputLimiter(Runnable onEnd) {
        this.onEnd = onEnd;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        receivedBytes += ((ByteBuf) message).readableBytes();
        if (receivedBytes > ENOUGH_BYTES) {
            context.channel().config().setAutoRead(false);
        }
        context.fireChannelRead(message);
    }

    /** Also enforces the limit here, because the TLS handler requests reads even when auto-read is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (receivedBytes > ENOUGH_BYTES) {
            isReadingHeld = true;
        } else {
            context.read();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        // A TCP probe has sent nothing that could be lost.
        if (event == ChannelInputShutdownEvent.INSTANCE && receivedBytes > 0) {
            hasEnded = true;
            onEnd.run();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (hasEnded) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else if (isReadingHeld) {
            context.channel().read();
        }
    }
}
