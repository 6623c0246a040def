package io.matriarch.harness.proxy;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A proxy for the client protocol that can drop a chosen request or its reply, and then closes the connection. */
public final class ClientProxy implements AutoCloseable {
    private static final int NO_XID = Integer.MIN_VALUE;
    private static final int REQUEST_SESSION_OFFSET = 16;
    private static final int RESPONSE_SESSION_OFFSET = 8;

    /** Above any reply, and below any four-letter word that is read as a length. */
    private static final int MAX_FRAME_BYTES = 256 << 20;

    /** A connect response with a timeout of zero, which means that the session has expired. */
    private static final byte[] EXPIRED = ByteBuffer.allocate(37).putInt(16, 16).array();

    private final TcpProxy transport;
    private final AtomicReference<@Nullable PendingCut> pending = new AtomicReference<>();
    private volatile Interceptor interceptor;

    /** The message that is lost together with the connection. */
    public enum Cut {
        NONE,
        /** The server never receives the request. */
        REQUEST,
        /** The server executes the request, and the client never receives the reply. */
        REPLY
    }

    /**
     * A request after the handshake.
     * @param text the whole frame as Latin-1, to search for paths
     */
    public record Request(long sessionId, int operation, String text) {}

    /** Chooses the messages to drop. The threads of all connections call it concurrently. */
    public interface Interceptor {
        /** Called before a request is forwarded. May block to delay it. */
        Cut on(Request request);

        /** Called first for a connect request, with 0 for a new session. False responds that the session has expired. */
        default boolean admits(long sessionId) {
            return true;
        }

        /** Called before an admitted connect request is forwarded. */
        default Cut onConnect() {
            return Cut.NONE;
        }
    }

    private record PendingCut(int operation, Cut cut) {}

    /** Creates a proxy to a loopback port. */
    public ClientProxy(int serverPort) {
        this(serverPort, request -> Cut.NONE);
    }

    /** Creates a proxy to a loopback port with an initial interceptor. */
    public ClientProxy(int serverPort, Interceptor interceptor) {
        this.interceptor = interceptor;
        transport = new TcpProxy(serverPort, FrameInterceptor::new);
    }

    /** Returns the proxy's address for a ZooKeeper client. */
    public String connectString() {
        return transport.connectString();
    }

    /** Replaces the interceptor of all connections. */
    public void intercept(Interceptor next) {
        interceptor = next;
    }

    /** Drops the next request with this opcode. */
    public void dropRequest(int operation) {
        pending.set(new PendingCut(operation, Cut.REQUEST));
    }

    /** Drops the reply to the next request with this opcode. */
    public void dropReply(int operation) {
        pending.set(new PendingCut(operation, Cut.REPLY));
    }

    /** Returns whether {@link #dropRequest} or {@link #dropReply} still waits for its request. */
    public boolean isDropPending() {
        return pending.get() != null;
    }

    /** Closes all connections and refuses new ones. */
    @Override
    public void close() {
        transport.close();
    }

    private final class FrameInterceptor implements StreamInterceptor {
        private final CompletableFuture<OutputStream> toClient = new CompletableFuture<>();
        private volatile long sessionId;
        private volatile boolean isConnectResponseLost;
        private volatile int lostXid = NO_XID;

        @Override
        public void copyToServer(InputStream client, OutputStream server) throws IOException {
            DataInputStream in = new DataInputStream(new BufferedInputStream(client));
            byte[] frame = read(in);
            if (!interceptor.admits(ByteBuffer.wrap(frame).getLong(REQUEST_SESSION_OFFSET))) {
                write(EXPIRED, toClient.join());
                in.transferTo(OutputStream.nullOutputStream());
                return;
            }
            Cut cut = interceptor.onConnect();
            isConnectResponseLost = cut == Cut.REPLY;
            while (cut == Cut.NONE) {
                write(frame, server);
                frame = read(in);
                cut = decide(frame);
            }
            if (cut == Cut.REPLY) {
                lostXid = ByteBuffer.wrap(frame).getInt(0);
                write(frame, server);
                // The other direction closes the connection when the reply arrives.
                in.transferTo(OutputStream.nullOutputStream());
            }
        }

        private Cut decide(byte[] frame) {
            int operation = ByteBuffer.wrap(frame).getInt(Integer.BYTES);
            PendingCut next = pending.get();
            if (next != null && next.operation() == operation && pending.compareAndSet(next, null)) {
                return next.cut();
            }
            return interceptor.on(new Request(sessionId, operation, new String(frame, StandardCharsets.ISO_8859_1)));
        }

        @Override
        public void copyToClient(InputStream server, OutputStream client) throws IOException {
            toClient.complete(client);
            DataInputStream in = new DataInputStream(new BufferedInputStream(server));
            byte[] frame = read(in);
            if (isConnectResponseLost) {
                return;
            }
            sessionId = ByteBuffer.wrap(frame).getLong(RESPONSE_SESSION_OFFSET);
            do {
                write(frame, client);
                frame = read(in);
            } while (ByteBuffer.wrap(frame).getInt(0) != lostXid);
        }
    }

    private static byte[] read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_FRAME_BYTES) {
            // Another test's server can still dial a port that it has lost to this proxy.
            throw new ProtocolException("invalid frame length " + length);
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return frame;
    }

    private static void write(byte[] frame, OutputStream out) throws IOException {
        out.write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array());
    }
}
