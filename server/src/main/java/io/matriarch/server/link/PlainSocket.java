package io.matriarch.server.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoEvent;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Netty channel with a fast path that moves bytes directly between the socket and its link. Netty's buffers, pipeline and write queue
 * execute five times as much code for a small message, which matters after startup, before the JIT has compiled that code. Everything else
 * takes the normal path: the first bytes, closing, errors, TLS, and writes that the socket cannot accept immediately. Core thread only.
 */
public final class PlainSocket extends NioSocketChannel {
    /** The maximum size of one read or write. */
    private static final int SCRATCH_BYTES = 64 * 1024;

    private final ByteBuffer scratch;
    private @Nullable Taker taker;

    /** Receives the bytes from a socket. */
    public interface Taker {
        /** Must consume all of {@code bytes} before it returns, because the buffer is reused. */
        void take(ByteBuffer bytes);

        /** Returns the most that the next read should deliver, which must be positive. */
        default int readLimitBytes() {
            return Integer.MAX_VALUE;
        }
    }

    /** Allocates the buffer that all sockets of one event loop share. */
    static ByteBuffer newScratch() {
        return ByteBuffer.allocateDirect(SCRATCH_BYTES);
    }

    /** Creates an outbound socket. */
    PlainSocket(ByteBuffer scratch) {
        this.scratch = scratch;
    }

    private PlainSocket(Channel parent, SocketChannel accepted, ByteBuffer scratch) {
        super(parent, accepted);
        this.scratch = scratch;
    }

    /** A listening channel that accepts {@link PlainSocket}s. */
    static final class Listening extends NioServerSocketChannel {
        private final ByteBuffer scratch;

        Listening(ByteBuffer scratch) {
            this.scratch = scratch;
        }

        @Override
        protected int doReadMessages(List<Object> accepted) throws IOException {
            SocketChannel socket = javaChannel().accept();
            if (socket == null) {
                return 0;
            }
            accepted.add(new PlainSocket(this, socket, scratch));
            return 1;
        }
    }

    /** Delivers later input on {@code channel} directly to {@code next}, bypassing the pipeline, unless the channel uses TLS. */
    public static void passTo(Taker next, Channel channel) {
        PlainSocket socket = of(channel);
        if (socket != null && channel.pipeline().get(ProtocolCheck.class) == null) {
            socket.taker = next;
        }
    }

    /** Returns the channel as a plain socket, or null if it is of another type or uses TLS. */
    static @Nullable PlainSocket of(Channel channel) {
        return channel instanceof PlainSocket socket && channel.pipeline().get(SslHandler.class) == null
                ? socket
                : null;
    }

    /** Writes as many bytes as the socket accepts immediately, and returns their number. Writes nothing while Netty has queued output. */
    int writeNow(byte[] array, int length) {
        ChannelOutboundBuffer queued = unsafe().outboundBuffer();
        if (queued == null || queued.totalPendingWriteBytes() > 0) {
            return 0;
        }
        try {
            return DirectSocket.write(javaChannel(), scratch, array, 0, length);
        } catch (IOException e) {
            // Netty's next write fails in the same way and closes the channel.
            return 0;
        }
    }

    @Override
    protected AbstractNioUnsafe newUnsafe() {
        return new NioByteUnsafe() {
            @Override
            public void handle(IoRegistration registration, IoEvent event) {
                if (taker == null || ((NioIoEvent) event).ops().value() != SelectionKey.OP_READ || !passOn(taker)) {
                    super.handle(registration, event);
                }
            }
        };
    }

    /** Reads on the fast path. Returns false at the end of input or on an error, which Netty's own read then detects. */
    private boolean passOn(Taker to) {
        if (!config().isAutoRead()) {
            return false;
        }
        scratch.clear().limit(Math.min(scratch.capacity(), to.readLimitBytes()));
        try {
            if (javaChannel().read(scratch) < 0) {
                return false;
            }
        } catch (IOException e) {
            return false;
        }
        try {
            to.take(scratch.flip());
        } catch (RuntimeException | Error e) {
            // As in the pipeline, fail only this connection. An uncaught error would stop the event loop.
            pipeline().fireExceptionCaught(e);
        }
        return true;
    }
}
