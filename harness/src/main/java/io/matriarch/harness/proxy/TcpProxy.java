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

/** A TCP proxy for a client. It can drop all traffic without closing any connection, to simulate a partition. */
public final class TcpProxy implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;

    private final ServerSocket entrance;
    private final InetSocketAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean isSilent;
    private volatile long lastSentNanos;

    /** Creates a proxy to a local port. */
    public TcpProxy(int target) {
        this(local(0), local(target));
    }

    /** Creates a proxy that listens on {@code near} and forwards to {@code target}. */
    public TcpProxy(InetSocketAddress near, InetSocketAddress target) {
        this.target = target;
        try {
            entrance = new ServerSocket(near.getPort(), 50, near.getAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(this::accept);
    }

    private static InetSocketAddress local(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    public String connectString() {
        return "127.0.0.1:" + entrance.getLocalPort();
    }

    /** Starts dropping all traffic in both directions. */
    public void dropTraffic() {
        isSilent = true;
    }

    /** Returns the {@link System#nanoTime} at which client data was last forwarded to the server, or 0 if never. */
    public long lastSentNanos() {
        return lastSentNanos;
    }

    /** Closes the existing connections and forwards traffic on new ones. */
    public void heal() {
        breakConnections();
        isSilent = false;
    }

    /** Closes all connections. New connections are still accepted. */
    public void breakConnections() {
        sockets.forEach(this::end);
    }

    @Override
    public void close() {
        try {
            entrance.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sockets.forEach(this::end);
    }

    private void accept() {
        while (!entrance.isClosed()) {
            try {
                Socket near = entrance.accept();
                sockets.add(near);
                start(() -> connect(near));
            } catch (IOException e) {
                // The listening socket was closed.
            }
        }
    }

    private void connect(Socket near) {
        Socket far = new Socket();
        sockets.add(far);
        try {
            far.connect(target, CONNECT_MILLIS);
            start(() -> pump(far, near, false));
            pump(near, far, true);
        } catch (IOException e) {
            // The server is unreachable. Close the connection so that the client retries.
            end(near);
            end(far);
        }
    }

    private void pump(Socket from, Socket to, boolean isClients) {
        byte[] buffer = new byte[8192];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (!isSilent) {
                    if (isClients) {
                        lastSentNanos = System.nanoTime(); // set before the write, because the receiver may query it
                        // immediately
                    }
                    out.write(buffer, 0, count);
                    out.flush();
                }
            }
        } catch (IOException e) {
            // One side closed the connection; the other side is closed below.
        }
        if (!isSilent) {
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "cable");
        thread.setDaemon(true);
        thread.start();
    }
}
