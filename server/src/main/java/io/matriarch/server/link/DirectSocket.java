package io.matriarch.server.link;

import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoEvent;
import io.netty.channel.nio.NioIoHandle;
import io.netty.channel.nio.NioIoOps;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * A plaintext client connection without a Netty channel. Netty's event loop only signals readiness, and this class does the I/O. A channel
 * would cost a kilobyte per idle client, and a fifth of the time to open a session on a freshly started server. Core thread only.
 */
public final class DirectSocket implements Conduit, NioIoHandle {
    private final SocketChannel socket;
    private final SocketAddress remote;
    private final IoEventLoop loop;
    /** The buffer that all sockets of the event loop share. */
    private final ByteBuffer scratch;

    private @Nullable Owner owner;
    private @Nullable IoRegistration registration;
    /** Null while no output is queued. */
    private @Nullable Backlog backlog;

    private boolean isReading = true;
    private boolean isInputEnded;
    private boolean isClosed;

    /** The link that uses the connection. */
    public interface Owner extends PlainSocket.Taker {
        /** The client has shut down its output, but may still read. */
        void inputEnded();

        /** An error occurred. The owner must close the connection. */
        void failed(Throwable cause);

        /** The connection was closed by either side. */
        void closed();
    }

    /** Wraps an accepted connection. May fail if the client has already disconnected. */
    DirectSocket(SocketChannel socket, IoEventLoop loop, ByteBuffer scratch) throws IOException {
        this.socket = socket;
        this.remote = socket.getRemoteAddress();
        this.loop = loop;
        this.scratch = scratch;
        socket.configureBlocking(false);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    /** Starts reading and delivering events to {@code link}. */
    public void begin(Owner link) {
        owner = link;
        loop.register(this).addListener(done -> {
            if (done.isSuccess() && !isClosed) {
                registration = (IoRegistration) done.getNow();
                adjust();
            } else {
                close();
            }
        });
    }

    // --- from the event loop -----------------------------------------------------------------------------------------

    @Override
    public SelectableChannel selectableChannel() {
        return socket;
    }

    @Override
    public void handle(IoRegistration registered, IoEvent event) {
        int ready = ((NioIoEvent) event).ops().value();
        try {
            if ((ready & SelectionKey.OP_WRITE) != 0) {
                flush();
            }
            if ((ready & SelectionKey.OP_READ) != 0 && !isClosed) {
                read();
            }
        } catch (RuntimeException | Error e) {
            // Fail only this connection. An uncaught error would stop the event loop.
            link().failed(e);
        }
    }

    private void read() {
        scratch.clear().limit(Math.min(scratch.capacity(), link().readLimitBytes()));
        int count;
        try {
            count = socket.read(scratch);
        } catch (IOException e) {
            link().failed(e);
            return;
        }
        if (count < 0) {
            isInputEnded = true;
            adjust();
            link().inputEnded();
        } else {
            link().take(scratch.flip());
        }
    }

    private Owner link() {
        if (owner == null) {
            throw new IllegalStateException("a connection was read before begin() was called");
        }
        return owner;
    }

    private void adjust() {
        if (registration != null && !isClosed) {
            int reads = isReading && !isInputEnded ? SelectionKey.OP_READ : 0;
            registration.submit(NioIoOps.valueOf(backlog == null ? reads : reads | SelectionKey.OP_WRITE));
        }
    }

    // --- from the link -----------------------------------------------------------------------------------------------

    @Override
    public int writeNow(byte[] array, int length) {
        if (backlog != null || isClosed) {
            return 0;
        }
        try {
            return write(socket, scratch, array, 0, length);
        } catch (IOException e) {
            close();
            return 0;
        }
    }

    /**
     * Writes as many bytes as {@code socket} accepts immediately, and returns their number. Copies through the direct buffer {@code
     * scratch}, because the JDK would otherwise cache a direct buffer as large as the largest array ever written.
     */
    static int write(WritableByteChannel socket, ByteBuffer scratch, byte[] array, int offset, int length)
            throws IOException {
        int written = 0;
        while (written < length) {
            int count = Math.min(scratch.capacity(), length - written);
            scratch.clear().put(array, offset + written, count).flip();
            int taken = socket.write(scratch);
            written += taken;
            if (taken < count) {
                break;
            }
        }
        return written;
    }

    @Override
    public void write(byte[] array, int offset, int length) {
        if (!isClosed && length > 0) {
            waiting().add(array, offset, length);
        }
    }

    private Backlog waiting() {
        if (backlog == null) {
            backlog = new Backlog();
            adjust();
        }
        return backlog;
    }

    @Override
    public void flush() {
        Backlog draining = backlog;
        if (draining == null) {
            return;
        }
        try {
            // A callback may send more data, and so replace the backlog.
            if (draining.drainTo(socket, scratch) && backlog == draining) {
                backlog = null;
                adjust();
            }
        } catch (IOException e) {
            close();
        }
    }

    @Override
    public long waitingBytes() {
        return backlog == null ? 0 : backlog.bytes();
    }

    @Override
    public void whenTaken(Outcome outcome) {
        if (backlog == null || isClosed) {
            outcome.told(!isClosed);
        } else {
            backlog.add(outcome);
        }
    }

    @Override
    public void end(Outcome outcome) {
        whenTaken(outcome);
    }

    @Override
    public void shutDownOutput() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            close();
        }
    }

    @Override
    public void setReading(boolean isWanted) {
        if (isReading != isWanted) {
            isReading = isWanted;
            adjust();
        }
    }

    @Override
    public SocketAddress remoteAddress() {
        return remote;
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (registration != null) {
            registration.cancel();
        }
        closeQuietly(socket);
        Backlog lost = backlog;
        backlog = null;
        // Deferred, because the caller may still be using the link.
        loop.execute(() -> {
            if (lost != null) {
                lost.fail();
            }
            link().closed();
        });
    }

    static void closeQuietly(SocketChannel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The operating system releases the descriptor anyway.
            return;
        }
    }
}
