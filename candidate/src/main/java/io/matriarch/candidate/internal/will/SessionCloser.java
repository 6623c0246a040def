package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.client.ClientConfigView;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.client.HostAddresses;
import io.matriarch.candidate.internal.client.TlsHandshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** Closes the sessions of dead processes: resumes each session with its password, then sends closeSession. */
public final class SessionCloser {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int PAUSE_MILLIS = 250;
    private static final int HEAD_START_MILLIS = 500;

    private static final int WARM_UP_RUNS = 50;

    private static final int CONNECT_BYTES = 45;
    private static final int REQUEST_BYTES = 8;
    private static final int MAX_REPLY_BYTES = 1000;
    private static final int CLOSE_SESSION = -11;

    private final Executor threads;
    private final ClientLogin access;

    /** Unless empty, replaces the servers of each last will. */
    private final List<InetSocketAddress> servers;

    /** Creates a closer that connects with the TLS settings and credentials in {@code access}. */
    public SessionCloser(Executor threads, ClientLogin access, List<InetSocketAddress> servers) {
        this.threads = threads;
        this.access = access;
        this.servers = servers;
    }

    /**
     * Returns {@code will} if this witness can execute it.
     *
     * @throws IllegalArgumentException if the will requires TLS and this witness is not configured for it
     */
    public LastWill checked(LastWill will) {
        if (will.isSecure() && !access.isSecure()) {
            throw new IllegalArgumentException(
                    "this witness is not configured for TLS: start it with --client-configuration FILE");
        }
        return will;
    }

    /** Warms up the closing code against a local dummy socket, because the first run takes ten times as long as later runs. */
    public static void warmUp() throws IOException {
        try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            own.setSoTimeout(TIMEOUT_MILLIS);
            Thread server = new Thread(() -> answerAll(own), "warm-up");
            server.setDaemon(true);
            server.start();
            LastWill none = new LastWill(0, new byte[16], 1, List.of(), false);
            SessionCloser closer = new SessionCloser(
                    Runnable::run,
                    new ClientLogin(
                            ClientConfigView.of(new ZKClientConfig())
                                    .with(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false"),
                            List.of()),
                    List.of());
            for (int i = 0; i < WARM_UP_RUNS; i++) {
                closer.closeAt(none, new InetSocketAddress(own.getInetAddress(), own.getLocalPort()));
            }
        }
    }

    private static void answerAll(ServerSocket own) {
        try {
            for (int i = 0; i < WARM_UP_RUNS; i++) {
                try (Socket client = own.accept()) {
                    client.getOutputStream().write(client.getInputStream().read());
                }
            }
        } catch (IOException e) {
            // A failed warm-up is harmless.
        }
    }

    /**
     * Closes the session. Blocks until a server responds or the session timeout has passed. Contacts all servers in parallel, because some
     * may be down or have no leader.
     *
     * @return whether a server responded
     */
    public boolean close(LastWill will) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(will.timeoutMillis());
        CompletableFuture<Boolean> isAnswered = new CompletableFuture<>();
        List<InetSocketAddress> targets = servers.isEmpty() ? will.servers() : servers;
        // A login takes several round trips, in which another server would take the session away.
        long headStartMillis = logsIn(will) ? HEAD_START_MILLIS : 0;
        List<CompletableFuture<Void>> attempts = IntStream.range(0, targets.size())
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> closeWithRetries(will, targets.get(i), i * headStartMillis, endNanos, isAnswered),
                        threads))
                .toList();
        var unused = CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> isAnswered.complete(false));
        return isAnswered.join();
    }

    private void closeWithRetries(
            LastWill will,
            InetSocketAddress server,
            long delayMillis,
            long endNanos,
            CompletableFuture<Boolean> isAnswered) {
        try {
            TimeUnit.MILLISECONDS.sleep(delayMillis);
            while (!isAnswered.isDone() && System.nanoTime() < endNanos) {
                if (HostAddresses.of(server).stream().anyMatch(address -> closeAt(will, address))) {
                    isAnswered.complete(true);
                    return;
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the server responded, which means that the session was closed or no longer existed. */
    private boolean closeAt(LastWill will, InetSocketAddress server) {
        try {
            if (logsIn(will)) {
                return closeAuthenticated(will, server);
            }
            try (Socket socket = connect(will, server)) {
                socket.getOutputStream().write(frames(will));
                boolean isAnswered = socket.getInputStream().read() >= 0;
                awaitEnd(socket);
                return isAnswered;
            }
        } catch (IOException e) {
            return false;
        }
    }

    private boolean logsIn(LastWill will) {
        return access.authenticates() && will.isSecure() == access.isSecure();
    }

    /** The server closes the connection after the session. Disconnecting earlier could cancel the request. */
    private static void awaitEnd(Socket socket) {
        try {
            var unused = socket.getInputStream().readNBytes(MAX_REPLY_BYTES);
        } catch (IOException e) {
            // The server has the request.
        }
    }

    private Socket connect(LastWill will, InetSocketAddress server) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(server, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return will.isSecure() ? TlsHandshake.over(socket, server.getHostString(), access.settings()) : socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Closes the session with the ZooKeeper client, which supports authentication but takes a few hundred milliseconds longer. */
    private boolean closeAuthenticated(LastWill will, InetSocketAddress server) throws IOException {
        CompletableFuture<Boolean> isThere = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper(
                server.getHostString() + ":" + server.getPort(),
                will.timeoutMillis(),
                event -> {
                    if (event.getState() != Watcher.Event.KeeperState.Disconnected) {
                        isThere.complete(event.getState() != Watcher.Event.KeeperState.Expired);
                    }
                },
                will.sessionId(),
                will.password(),
                false,
                new StaticHostProvider(List.of(server), name -> new InetAddress[] {server.getAddress()}),
                ClientConfigView.forClient(access.settings()));
        try {
            access.authenticate(client);
            if (isThere.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                client.exists("/", false); // fails if the server rejects the credentials
            }
            return true;
        } catch (KeeperException.NoAuthException e) {
            return true; // the server accepted the session
        } catch (KeeperException | ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            end(client);
        }
    }

    private static void end(ZooKeeper client) {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static byte[] frames(LastWill will) {
        return ByteBuffer.allocate(Integer.BYTES + CONNECT_BYTES + Integer.BYTES + REQUEST_BYTES)
                .putInt(CONNECT_BYTES)
                .putInt(0) // protocol version
                .putLong(0) // last zxid seen
                .putInt(will.timeoutMillis())
                .putLong(will.sessionId())
                .putInt(will.password().length)
                .put(will.password())
                .put((byte) 0) // not read-only
                .putInt(REQUEST_BYTES)
                .putInt(1)
                .putInt(CLOSE_SESSION)
                .array();
    }
}
