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
import java.util.function.Supplier;

/**
 * A TCP proxy that can close its connections, or drop all traffic without closing them to simulate a partition. Faults that depend on a
 * protocol are implemented by a {@link StreamInterceptor}.
 */
public final class TcpProxy implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int BACKLOG = 50;

    private final ServerSocket listener;
    private final InetSocketAddress target;
    private final Supplier<StreamInterceptor> interceptors;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean isDropping;
    private volatile long lastSentNanos;

    /** Creates a proxy to a loopback port. */
    public TcpProxy(int targetPort) {
        this(loopback(0), loopback(targetPort));
    }

    /** Creates a proxy that listens on {@code address} and forwards to {@code target}. */
    public TcpProxy(InetSocketAddress address, InetSocketAddress target) {
        this(address, target, () -> new StreamInterceptor() {});
    }

    /** Creates a proxy to a loopback port. {@code interceptors} is called once for each connection. */
    public TcpProxy(int targetPort, Supplier<StreamInterceptor> interceptors) {
        this(loopback(0), loopback(targetPort), interceptors);
    }

    private TcpProxy(InetSocketAddress address, InetSocketAddress target, Supplier<StreamInterceptor> interceptors) {
        this.target = target;
        this.interceptors = interceptors;
        try {
            listener = new ServerSocket(address.getPort(), BACKLOG, address.getAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + address, e);
        }
        start(this::accept);
    }

    /** Returns the port that the proxy listens on. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the proxy's loopback address for a ZooKeeper client. */
    public String connectString() {
        return "127.0.0.1:" + port();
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
            StreamInterceptor interceptor = interceptors.get();
            try {
                interceptor.configure(server);
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                server.connect(target, CONNECT_MILLIS);
                InputStream fromServer = server.getInputStream();
                OutputStream toClient = output(client);
                start(() -> copy(() -> interceptor.copyToClient(fromServer, toClient)));
            } catch (IOException e) {
                // The server is unreachable. Close the connection so that the client retries.
                close();
                return;
            }
            copy(() -> interceptor.copyToServer(client.getInputStream(), output(server)));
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

        private OutputStream output(Socket socket) throws IOException {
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
                    if (socket == server) {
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
