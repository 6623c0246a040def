package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.client.ClientConfigView;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.client.HostAddresses;
import io.matriarch.candidate.internal.client.TlsHandshake;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/** Closes the sessions of dead processes: resumes each session with its password, then sends closeSession. */
public final class SessionCloser {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int PAUSE_MILLIS = 250;
    private static final int TLS_HEAD_START_MILLIS = 500;

    /** A refusal may only mean that another server took the session. But each attempt prolongs a session that cannot be closed. */
    private static final int MAX_REFUSALS = 2;

    private static final int WARM_UP_RUNS = 50;

    private static final int CONNECT_BYTES = 45;
    private static final int HEADER_BYTES = 8;
    private static final int MIN_REPLY_BYTES = 16;
    private static final int MAX_REPLY_BYTES = 1000;
    private static final int AUTH_XID = -4;
    private static final int CLOSE_XID = 1;

    private enum Outcome {
        /** The server did not respond. */
        SILENT,
        /** The session has ended, or this server does not accept its password. */
        UNKNOWN,
        /** The server resumed the session, but did not close it. */
        REFUSED,
        CLOSED
    }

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
     * Closes the session. Blocks until it is closed, the servers have responded, or the session timeout has passed. A server is contacted
     * when the one before it has failed or has used up its head start, because servers take the session away from each other.
     *
     * @return whether a server responded
     */
    public boolean close(LastWill will) throws InterruptedException {
        Closing closing = new Closing(will);
        List<CompletableFuture<Void>> attempts = new ArrayList<>();
        for (InetSocketAddress server : servers.isEmpty() ? will.servers() : servers) {
            CountDownLatch tried = new CountDownLatch(1);
            attempts.add(CompletableFuture.runAsync(() -> closing.retryAt(server, tried), threads));
            var _ = tried.await(will.isSecure() ? TLS_HEAD_START_MILLIS : PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            if (closing.closed.isDone()) {
                return true;
            }
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(attempts.toArray(CompletableFuture<?>[]::new));
        CompletableFuture.anyOf(all, closing.closed).join();
        return closing.isAnswered;
    }

    /** The attempts of all servers to close one session. */
    private final class Closing {
        private final LastWill will;
        private final long endNanos;
        private final CompletableFuture<Void> closed = new CompletableFuture<>();

        /** Completes after the latest SASL login, which takes several round trips. Other servers wait for it. */
        private volatile CompletableFuture<?> login = CompletableFuture.completedFuture(null);

        private volatile boolean isAnswered;

        Closing(LastWill will) {
            this.will = will;
            endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(will.timeoutMillis());
        }

        /** Counts down {@code tried} after the first attempt. */
        void retryAt(InetSocketAddress server, CountDownLatch tried) {
            try {
                for (int refusals = 0; !closed.isDone() && System.nanoTime() - endNanos < 0; ) {
                    Outcome outcome = attempt(server);
                    tried.countDown();
                    if (outcome == Outcome.REFUSED ? ++refusals == MAX_REFUSALS : isAnswered) {
                        return;
                    }
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                tried.countDown();
            }
        }

        /** Tries each address of the server's name, which may stand for several servers. */
        private Outcome attempt(InetSocketAddress server) {
            Outcome result = Outcome.SILENT;
            for (InetSocketAddress address : HostAddresses.of(server)) {
                login.join();
                Outcome outcome = closeAt(will, address);
                if (outcome == Outcome.REFUSED && logsIn(will)) {
                    CompletableFuture<Void> done = new CompletableFuture<>();
                    login = done;
                    try {
                        closeWithClient(will, address);
                    } finally {
                        done.complete(null);
                    }
                    outcome = closeAt(will, address) == Outcome.UNKNOWN ? Outcome.CLOSED : outcome;
                }
                if (outcome != Outcome.SILENT) {
                    isAnswered = true;
                    result = outcome;
                }
                if (outcome == Outcome.CLOSED) {
                    closed.complete(null);
                    break;
                }
            }
            return result;
        }
    }

    /** Closes the session without ZooKeeper's client, which takes a few hundred milliseconds to load. */
    private Outcome closeAt(LastWill will, InetSocketAddress server) {
        Outcome outcome = Outcome.SILENT;
        try (Socket socket = connect(will, server)) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            socket.getOutputStream().write(connectRequest(will));
            // The response starts with the protocol version and the session timeout.
            if (frame(in).getInt(Integer.BYTES) <= 0) {
                return Outcome.UNKNOWN;
            }
            outcome = Outcome.REFUSED;
            socket.getOutputStream().write(closeRequests(logsIn(will) ? access.credentials() : List.of()));
            ByteBuffer reply = frame(in);
            while (reply.getInt(0) != CLOSE_XID) {
                reply = frame(in);
            }
            // A reply starts with the xid, the zxid and the error code.
            return reply.getInt(Integer.BYTES + Long.BYTES) == 0 ? Outcome.CLOSED : outcome;
        } catch (IOException e) {
            return outcome;
        }
    }

    private boolean logsIn(LastWill will) {
        return access.authenticates() && will.isSecure() == access.isSecure();
    }

    private static ByteBuffer frame(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < MIN_REPLY_BYTES || length > MAX_REPLY_BYTES) {
            throw new IOException("a reply of " + length + " bytes is not from a ZooKeeper server");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes);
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

    /** Tries to close the session with ZooKeeper's client, which can log in with SASL. The client does not report whether it succeeded. */
    private void closeWithClient(LastWill will, InetSocketAddress server) {
        CountDownLatch responded = new CountDownLatch(1);
        try {
            ZooKeeper client = new ZooKeeper(
                    server.getHostString() + ":" + server.getPort(),
                    will.timeoutMillis(),
                    event -> responded.countDown(),
                    will.sessionId(),
                    will.password(),
                    false,
                    new StaticHostProvider(List.of(server), name -> new InetAddress[] {server.getAddress()}),
                    ClientConfigView.forClient(access.settings()));
            try {
                access.authenticate(client);
                if (responded.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                    client.exists("/", false); // waits for the login
                }
            } finally {
                client.close();
            }
        } catch (IOException | KeeperException e) {
            // The caller checks the result.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static byte[] connectRequest(LastWill will) {
        return ByteBuffer.allocate(Integer.BYTES + CONNECT_BYTES)
                .putInt(CONNECT_BYTES)
                .putInt(0) // protocol version
                .putLong(0) // last zxid seen
                .putInt(will.timeoutMillis())
                .putLong(will.sessionId())
                .putInt(will.password().length)
                .put(will.password())
                .put((byte) 0) // not read-only
                .array();
    }

    /** Returns a request for each of the credentials, followed by closeSession. */
    private static byte[] closeRequests(List<ClientLogin.AuthInfo> credentials) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (ClientLogin.AuthInfo one : credentials) {
            byte[] scheme = one.scheme().getBytes(StandardCharsets.UTF_8);
            out.writeInt(HEADER_BYTES + 3 * Integer.BYTES + scheme.length + one.secret().length);
            out.writeInt(AUTH_XID);
            out.writeInt(ZooDefs.OpCode.auth);
            out.writeInt(0); // type
            out.writeInt(scheme.length);
            out.write(scheme);
            out.writeInt(one.secret().length);
            out.write(one.secret());
        }
        out.writeInt(HEADER_BYTES);
        out.writeInt(CLOSE_XID);
        out.writeInt(ZooDefs.OpCode.closeSession);
        return bytes.toByteArray();
    }
}
