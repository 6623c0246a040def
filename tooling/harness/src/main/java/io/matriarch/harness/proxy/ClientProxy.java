package io.matriarch.harness.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy that can close its connections, or drop all traffic without closing them to simulate a partition. The constructors create a
 * proxy for ZooKeeper's client protocol, which can also cut a connection at a chosen request. A {@link #raw} proxy carries any protocol.
 */
public final class ClientProxy implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int BACKLOG = 50;

    private final ServerSocket listener;
    private final InetSocketAddress target;

    /** Null for the client protocol. */
    private final @Nullable Supplier<StreamInterceptor> streams;

    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable PendingCut> pending = new AtomicReference<>();
    private volatile Interceptor interceptor;
    private volatile boolean isDropping;
    private volatile long lastSentNanos;

    /** The point at which the connection is closed. */
    public enum Cut {
        NONE,
        /** The server never receives the request. */
        REQUEST,
        /** The server executes the request, and the client never receives the reply. */
        REPLY,
        /** The client receives the reply, and the server receives no later request. */
        AFTER_REPLY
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

    /** Creates a proxy for the client protocol to a loopback port. */
    public ClientProxy(int serverPort) {
        this(serverPort, request -> Cut.NONE);
    }

    /** Creates a proxy for the client protocol to a loopback port, with an initial interceptor. */
    public ClientProxy(int serverPort, Interceptor interceptor) {
        this(loopback(0), loopback(serverPort), null, interceptor);
    }

    private ClientProxy(
            InetSocketAddress address,
            InetSocketAddress target,
            @Nullable Supplier<StreamInterceptor> streams,
            Interceptor interceptor) {
        this.target = target;
        this.streams = streams;
        this.interceptor = interceptor;
        try {
            listener = new ServerSocket(address.getPort(), BACKLOG, address.getAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + address, e);
        }
        start(this::accept);
    }

    /** Creates a proxy for any protocol to a loopback port. */
    public static ClientProxy raw(int targetPort) {
        return raw(loopback(0), loopback(targetPort));
    }

    /** Creates a proxy for any protocol that listens on {@code address} and forwards to {@code target}. */
    public static ClientProxy raw(InetSocketAddress address, InetSocketAddress target) {
        return new ClientProxy(address, target, () -> new StreamInterceptor() {}, request -> Cut.NONE);
    }

    /** Creates a proxy for any protocol to a loopback port. {@code streams} is called once for each connection. */
    public static ClientProxy raw(int targetPort, Supplier<StreamInterceptor> streams) {
        return new ClientProxy(loopback(0), loopback(targetPort), streams, request -> Cut.NONE);
    }

    /** Returns the port that the proxy listens on. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the proxy's loopback address for a ZooKeeper client. */
    public String connectString() {
        return "127.0.0.1:" + port();
    }

    /** Replaces the interceptor of all connections. */
    public void intercept(Interceptor next) {
        requireClientProtocol();
        interceptor = next;
    }

    /** Drops the next request with this opcode. */
    public void dropRequest(int operation) {
        requireClientProtocol();
        pending.set(new PendingCut(operation, Cut.REQUEST));
    }

    /** Drops the reply to the next request with this opcode. */
    public void dropReply(int operation) {
        requireClientProtocol();
        pending.set(new PendingCut(operation, Cut.REPLY));
    }

    /** Returns whether {@link #dropRequest} or {@link #dropReply} still waits for its request. */
    public boolean isDropPending() {
        return pending.get() != null;
    }

    /** Starts dropping all traffic in both directions. */
    public void dropTraffic() {
        isDropping = true;
    }

    /** Returns the {@link System#nanoTime} at which client data was last forwarded to the server, or 0 if never. */
    public long lastSentNanos() {
        return lastSentNanos;
    }

    /** Closes the existing connections and forwards traffic on new ones. */
    public void heal() {
        breakConnections();
        isDropping = false;
    }

    /** Closes all connections. New connections are still accepted. */
    public void breakConnections() {
        connections.forEach(Connection::close);
    }

    /** Closes all connections and refuses new ones. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        breakConnections();
    }

    private void requireClientProtocol() {
        if (streams != null) {
            throw new IllegalStateException("a raw proxy does not see requests: use a constructor of ClientProxy");
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Connection connection = new Connection(listener.accept());
                connections.add(connection);
                start(connection::run);
            } catch (IOException e) {
                // The listening socket was closed.
            }
        }
        // A connection may have been accepted concurrently with close().
        breakConnections();
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    /** Gives a pending cut precedence over the current interceptor. */
    private final class Cuts implements Interceptor {
        @Override
        public Cut on(Request request) {
            PendingCut next = pending.get();
            if (next != null && next.operation() == request.operation() && pending.compareAndSet(next, null)) {
                return next.cut();
            }
            return interceptor.on(request);
        }

        @Override
        public boolean admits(long sessionId) {
            return interceptor.admits(sessionId);
        }

        @Override
        public Cut onConnect() {
            return interceptor.onConnect();
        }
    }

    private interface Copy {
        void run() throws IOException, InterruptedException;
    }

    private final class Connection {
        private final Socket client;
        private final Socket server = new Socket();

        Connection(Socket client) {
            this.client = client;
        }

        void run() {
            StreamInterceptor copier = streams == null ? new FrameInterceptor(new Cuts()) : streams.get();
            try {
                copier.configure(server);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                server.connect(target, CONNECT_MILLIS);
                InputStream fromServer = server.getInputStream();
                OutputStream toClient = output(client, false);
                start(() -> copy(() -> copier.copyToClient(fromServer, toClient)));
            } catch (IOException e) {
                // The server is unreachable. Close the connection so that the client retries.
                close();
                return;
            }
            copy(() -> copier.copyToServer(client.getInputStream(), output(server, true)));
        }

        private void copy(Copy copy) {
            try {
                copy.run();
            } catch (IOException e) {
                // One side closed the connection; the other side is closed below.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                // A partition also hides that one side has closed.
                if (!isDropping) {
                    close();
                }
            }
        }

        private OutputStream output(Socket socket, boolean isToServer) throws IOException {
            OutputStream out = socket.getOutputStream();
            return new OutputStream() {
                @Override
                public void write(int value) throws IOException {
                    write(new byte[] {(byte) value}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    if (isDropping) {
                        return;
                    }
                    if (isToServer) {
                        // Set before the write, because the receiver may query it immediately.
                        lastSentNanos = System.nanoTime();
                    }
                    out.write(bytes, offset, length);
                }
            };
        }

        void close() {
            connections.remove(this);
            try (server) {
                client.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
