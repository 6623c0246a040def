package io.matriarch.testkit.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * A connection through a relay: two sockets and a {@link DeliveryQueue} in each direction. Data, half-closes and resets are all forwarded to the
 * other socket subject to the link's faults. Use only on the network thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close triggers channelInactive
final class RelayedConnection {
    /** Reading pauses when this many bytes are in flight, which simulates a full socket buffer. */
    private static final long MAX_HELD_BYTES = 256 * 1024;

    private final Link link;
    private final Side near;
    private @Nullable Side far;

    private RelayedConnection(Link link, Channel accepted) {
        this.link = link;
        this.near = new Side(accepted);
        link.add(this);
    }

    /** Wraps an accepted connection. The target side is attached later with {@link #join}. */
    static RelayedConnection of(Link link, Channel accepted) {
        RelayedConnection passage = new RelayedConnection(link, accepted);
        accepted.pipeline().addLast(passage.near);
        accepted.closeFuture().addListener(closed -> passage.sideClosed());
        return passage;
    }

    /** Runs {@code dial} when the link allows it, and holds back the client's data until the target side is attached. */
    void dialling(Runnable dial) {
        near.flow.add(0, () -> {
            near.flow.block(true);
            dial.run();
        });
    }

    /** Attaches the connection to the target. */
    void join(Channel dialled) {
        if (!near.channel.isOpen()) {
            reset(dialled);
            return;
        }
        Side joined = new Side(dialled);
        far = joined;
        dialled.pipeline().addLast(joined);
        dialled.closeFuture().addListener(closed -> sideClosed());
        near.other = joined;
        joined.other = near;
        joined.regulate();
        near.flow.block(false);
        near.regulate();
    }

    /** Resets both sockets. */
    void reset() {
        near.reset();
        Side other = far;
        if (other != null) {
            other.reset();
        }
        if (!near.channel.isOpen()) {
            sideClosed();
        }
    }

    private void sideClosed() {
        Side other = far;
        if (near.channel.isOpen() || (other != null && other.channel.isOpen())) {
            return;
        }
        near.flow.end();
        if (other != null) {
            other.flow.end();
        }
        link.remove(this);
    }

    /** One of the two sockets, and the flow of data read from it. */
    private final class Side extends ChannelInboundHandlerAdapter {
        private final Channel channel;
        private final DeliveryQueue flow = new DeliveryQueue(link);
        private @Nullable Side other;
        private boolean hasInputEnded;
        private boolean hasOutputEnded;

        Side(Channel channel) {
            this.channel = channel;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf read = (ByteBuf) message;
            byte[] bytes = new byte[read.readableBytes()];
            read.readBytes(bytes);
            ReferenceCountUtil.release(message);
            flow.add(bytes.length, () -> deliver(bytes));
            regulate();
        }

        private void deliver(byte[] bytes) {
            if (other != null) {
                other.channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
            }
            regulate();
        }

        /** Applies backpressure: reads only while the other side keeps up. */
        void regulate() {
            boolean isTaken = other == null || other.channel.isWritable();
            channel.config().setAutoRead(isTaken && flow.heldBytes() < MAX_HELD_BYTES);
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (other != null) {
                other.regulate();
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event == ChannelInputShutdownEvent.INSTANCE && !hasInputEnded) {
                hasInputEnded = true;
                flow.add(0, () -> {
                    if (other != null) {
                        other.endOutput();
                    }
                });
                closeIfDone();
            }
        }

        /** Handles a connection reset. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            channel.close();
        }

        /** Resets the other side, even after a half-close. Otherwise its peer would keep writing to a connection that is no longer read. */
        @Override
        public void channelInactive(ChannelHandlerContext context) {
            hasInputEnded = true;
            flow.add(0, () -> {
                if (other != null) {
                    other.reset();
                }
            });
        }

        private void endOutput() {
            hasOutputEnded = true;
            if (channel.isActive()) {
                ((DuplexChannel) channel).shutdownOutput();
            }
            closeIfDone();
        }

        private void closeIfDone() {
            if (hasInputEnded && hasOutputEnded) {
                channel.close();
            }
        }

        /** Closes the socket with a TCP reset instead of a FIN. */
        void reset() {
            RelayedConnection.reset(channel);
        }
    }

    /** Closes {@code channel} with a TCP reset instead of a FIN. */
    static void reset(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            channel.close();
        }
    }
}
