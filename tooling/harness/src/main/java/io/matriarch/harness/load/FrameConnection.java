package io.matriarch.harness.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking connection that transfers whole frames. Writes are buffered until {@link #flush()}, so that a batch of requests takes one
 * system call.
 */
final class FrameConnection implements AutoCloseable {
    static final int BUFFER_BYTES = 512 * 1024;

    /** Receives each frame that is read. */
    interface FrameSink {
        /** Receives a frame's content, between the buffer's position and limit. The buffer is valid only during the call. */
        void frame(ByteBuffer content) throws IOException;
    }

    private final SocketChannel channel;
    private final SelectionKey key;
    private final ByteBuffer out;
    private final ByteBuffer in;
    private final @Nullable TlsLayer tls;

    FrameConnection(Selector selector, InetSocketAddress server, Object owner, int bufferBytes) throws IOException {
        this(selector, server, owner, bufferBytes, null);
    }

    /**
     * Starts to connect. {@code owner} becomes the attachment of the selection key.
     * @param context the TLS context, or null for plaintext
     */
    FrameConnection(
            Selector selector, InetSocketAddress server, Object owner, int bufferBytes, @Nullable SSLContext context)
            throws IOException {
        out = ByteBuffer.allocateDirect(bufferBytes);
        in = ByteBuffer.allocateDirect(bufferBytes);
        channel = SocketChannel.open();
        tls = context == null ? null : new TlsLayer(channel, context);
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean isConnected = channel.connect(server);
            key = channel.register(selector, isConnected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT, owner);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    FrameConnection(Selector selector, InetSocketAddress server, Object owner) throws IOException {
        this(selector, server, owner, BUFFER_BYTES);
    }

    /** Completes a pending connect and returns whether the connection is established. */
    boolean isConnected() throws IOException {
        if (key.isValid() && key.isConnectable()) {
            channel.finishConnect();
            interest(SelectionKey.OP_READ);
        }
        return channel.isConnected();
    }

    /** Buffers a frame for the next flush. */
    void write(byte[] frame) throws IOException {
        if (out.remaining() < frame.length) {
            throw new IOException("the requests in flight exceed the connection's send buffer");
        }
        out.put(frame);
    }

    /** Sends as much as the socket accepts. The rest is sent when the socket is writable again. */
    void flush() throws IOException {
        if (out.position() > 0 && channel.isConnected()) {
            out.flip();
            if (tls == null) {
                channel.write(out);
            } else {
                tls.write(out);
            }
            out.compact();
            boolean isMoreToSend = tls == null ? out.position() > 0 : tls.hasUnsent();
            interest(isMoreToSend ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        }
    }

    /**
     * Reads the available data and passes each complete frame to the sink.
     * @throws EOFException if the server closed the connection
     */
    void read(FrameSink sink) throws IOException {
        if (tls == null) {
            take(channel.read(in), sink);
            return;
        }
        do {
            take(tls.read(in), sink);
        } while (tls.hasMore());
        // Send the data that waited for the TLS handshake.
        flush();
    }

    private void take(int count, FrameSink sink) throws IOException {
        if (count < 0) {
            throw new EOFException("closed by the server");
        }
        in.flip();
        while (in.remaining() >= Frames.LENGTH_BYTES) {
            int length = in.getInt(in.position());
            if (length < 0 || length > in.capacity() - Frames.LENGTH_BYTES) {
                throw new IOException("invalid frame length: " + length + " bytes");
            }
            if (in.remaining() < Frames.LENGTH_BYTES + length) {
                break;
            }
            int end = in.position() + Frames.LENGTH_BYTES + length;
            int limit = in.limit();
            in.position(in.position() + Frames.LENGTH_BYTES).limit(end);
            sink.frame(in);
            in.limit(limit).position(end);
        }
        in.compact();
    }

    @Override
    public void close() throws IOException {
        key.cancel();
        channel.close();
    }

    private void interest(int ops) {
        if (key.interestOps() != ops) {
            key.interestOps(ops);
        }
    }
}
