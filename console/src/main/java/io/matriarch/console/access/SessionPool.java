package io.matriarch.console.access;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.SaslLogin;
import io.matriarch.console.request.ApiException;
import io.matriarch.server.admin.PageServer;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * A pool with one ZooKeeper session for each set of credentials, so that the servers enforce the ACLs. A session and its credentials are
 * discarded soon after their last use.
 */
public final class SessionPool implements AutoCloseable {
    private static final int MAX_SESSIONS = 32;
    private static final int SESSION_MILLIS = 10_000;
    private static final int CONNECT_MILLIS = 3_000;
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** The key of the session with the console's whole identity. No request can name it, because its scheme is empty. */
    private static final List<Credentials> OWN = List.of(Credentials.of("", ""));

    private final Supplier<List<Address>> servers;
    private final ClientAccess access;
    private final ZKClientConfig userSettings;
    private final boolean hasIdentity;
    private final @Nullable PageServer host;
    private final Map<List<Credentials>, Session> sessions = new HashMap<>();
    private final Set<Session> unshared = new HashSet<>();
    private volatile Runnable releaseIdle = () -> {};
    private volatile boolean hasUserConnected;

    /**
     * Creates the pool. {@code servers} returns the current client addresses and must not block.
     *
     * @param access the console's own identity
     * @param users the client settings for all other sessions; null to derive them from {@code access}
     * @param host the server that hosts the console; null for a standalone console
     */
    public SessionPool(
            Supplier<List<Address>> servers,
            ClientAccess access,
            @Nullable ZKClientConfig users,
            @Nullable PageServer host) {
        this.host = host;
        this.servers = servers;
        this.access = access;
        ZKClientConfig base = users == null ? access.settings() : users;
        for (ZKClientConfig settings : List.of(access.settings(), base)) {
            // A list of 50,000 children exceeds the client's default limit.
            settings.setProperty("jute.maxbuffer", Integer.toString(64 << 20));
            settings.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, "5000");
        }
        this.userSettings = UserSettings.withoutIdentityOf(access.settings(), base);
        this.hasIdentity = !access.credentials().isEmpty() || access.isSecure() || new SaslLogin(access).isConfigured();
    }

    /** A reference-counted session. */
    public final class Session implements AutoCloseable {
        private final BatchClient client;
        private final CountDownLatch connected;
        private String connectString;
        private int users;
        private long usedNanos = System.nanoTime();

        private Session(BatchClient client, String connectString, CountDownLatch connected) {
            this.connectString = connectString;
            this.client = client;
            this.connected = connected;
        }

        public BatchClient client() {
            return client;
        }

        /** Gives a disconnected client the members that were discovered since. Updating a connected client could disconnect it. */
        private void updateServers() {
            String current = connectString();
            if (host == null
                    && !current.equals(connectString)
                    && !client.getState().isConnected()) {
                try {
                    client.updateServerList(current);
                    connectString = current;
                } catch (IOException e) {
                    // The next use of the session retries.
                }
            }
        }

        /** Releases one reference. The pool closes a shared session later. */
        @Override
        public void close() {
            synchronized (sessions) {
                users--;
                usedNanos = System.nanoTime();
                if (unshared.remove(this)) {
                    end(this);
                }
            }
        }
    }

    /** Returns the caller that stands for the console itself. Use it only for reads that carry no credentials. */
    public List<Credentials> defaultCredentials() {
        return hasIdentity ? OWN : List.of();
    }

    /** Sets the task that releases sessions which are held without need. It runs when all sessions are in use. */
    public void whenFull(Runnable task) {
        releaseIdle = task;
    }

    private boolean isFullFor(List<Credentials> caller) {
        synchronized (sessions) {
            return sessions.size() >= MAX_SESSIONS
                    && !sessions.containsKey(caller)
                    && sessions.values().stream().allMatch(session -> session.users > 0);
        }
    }

    /** Returns a connected session for {@code caller}. Close it after use. */
    public Session session(List<Credentials> caller) throws ApiException, InterruptedException {
        requireTls(caller);
        if (isFullFor(caller)) {
            releaseIdle.run();
        }
        Session session;
        synchronized (sessions) {
            Session known = sessions.get(caller);
            if (known == null || !known.client.getState().isAlive()) {
                makeRoom();
                known = open(caller);
                sessions.put(caller, known);
            }
            session = known;
            session.users++;
            session.updateServers();
        }
        return awaitConnected(session, caller);
    }

    /** Returns a new session that ends when it is closed, and with it its ephemeral znodes. The caller must limit their number. */
    public Session unshared(List<Credentials> caller) throws ApiException, InterruptedException {
        requireTls(caller);
        Session session = open(caller);
        synchronized (sessions) {
            unshared.add(session);
        }
        return awaitConnected(session, caller);
    }

    private Session awaitConnected(Session session, List<Credentials> caller)
            throws ApiException, InterruptedException {
        if (!session.connected.await(CONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
            boolean isRefused = !session.client.getState().isAlive();
            session.close();
            throw isRefused
                    ? new ApiException(401, "AUTHFAILED", "the servers rejected the credentials")
                    : new ApiException(503, "NO_SERVER", "timed out connecting to the servers");
        }
        if (!caller.equals(OWN)) {
            hasUserConnected = true;
        }
        return session;
    }

    /** Fails if the servers accept only the console's certificate. ZooKeeper's client would keep retrying, and log each attempt. */
    private void requireTls(List<Credentials> caller) throws ApiException {
        if (caller.equals(OWN) || !access.isSecure() || hasUserConnected) {
            return;
        }
        for (Address server : servers.get()) {
            if (responds(server, new ClientAccess(userSettings, List.of()))) {
                return;
            } else if (responds(server, access)) {
                throw new ApiException(
                        403,
                        "NO_USER_CERTIFICATE",
                        server + " requires a trusted certificate, and users cannot use that of the console."
                                + " Start the console with --user-configuration and another certificate, which no ACL names.");
            }
        }
    }

    private static boolean responds(Address server, ClientAccess client) {
        try {
            FourLetterWord.send(new Network(null, CONNECT_MILLIS, client), server, "srvr");
            return true;
        } catch (IOException e) {
            // A timeout is not a rejection.
            return e instanceof SocketTimeoutException;
        }
    }

    /** Returns the ids of the pool's sessions, formatted as in the output of {@code cons}. */
    public Set<String> sessionIds() {
        synchronized (sessions) {
            return Stream.concat(sessions.values().stream(), unshared.stream())
                    .map(session -> Hex.of(session.client.getSessionId()))
                    .collect(Collectors.toSet());
        }
    }

    private String connectString() {
        return servers.get().stream()
                .map(server -> server.named().toString())
                .distinct()
                .collect(Collectors.joining(","));
    }

    private static PageServer.Proof proof(Credentials credentials) {
        return new PageServer.Proof(credentials.scheme(), credentials.secret().asUtf8());
    }

    private Session open(List<Credentials> caller) throws ApiException {
        List<Credentials> secrets =
                caller.stream().filter(one -> proof(one).verified() == null).toList();
        ClientAccess identity = caller.equals(OWN) ? access : new ClientAccess(userSettings, secrets);
        PageServer.SessionRoute route = host == null
                ? null
                : host.route(caller.stream().map(SessionPool::proof).toList());
        String obstacle = identity.loginObstacle();
        if (obstacle != null) {
            // Not 401: no credentials that the caller enters can help.
            throw new ApiException(503, "NO_SERVER", "cannot open a session: " + obstacle);
        }
        CountDownLatch connected = new CountDownLatch(1);
        String connectString = connectString();
        try {
            Watcher watcher = event -> {
                if (event.getState() == Watcher.Event.KeeperState.SyncConnected
                        || event.getState() == Watcher.Event.KeeperState.ConnectedReadOnly) {
                    connected.countDown();
                }
            };
            BatchClient client = route == null
                    ? BatchClient.open(connectString, SESSION_MILLIS, watcher, true, identity.settings())
                    : new BatchClient(
                            route.address().toString(),
                            SESSION_MILLIS,
                            watcher,
                            route.password().toByteArray(),
                            identity.settings());
            identity.authenticate(client);
            return new Session(client, connectString, connected);
        } catch (IOException | IllegalArgumentException e) {
            throw new ApiException(503, "NO_SERVER", "cannot open a session: " + e.getMessage());
        }
    }

    @SuppressWarnings("NullAway") // predates the check
    private void makeRoom() throws ApiException {
        if (sessions.size() >= MAX_SESSIONS) {
            List<Credentials> oldest = sessions.entrySet().stream()
                    .filter(entry -> entry.getValue().users == 0)
                    .min(Comparator.comparingLong(entry -> entry.getValue().usedNanos))
                    .map(Map.Entry::getKey)
                    .orElseThrow(() ->
                            new ApiException(503, "BUSY", "too many sets of credentials are in use; retry later"));
            end(sessions.remove(oldest));
        }
    }

    /** Closes the sessions that have been idle for a minute. */
    public void closeIdle() {
        synchronized (sessions) {
            long now = System.nanoTime();
            sessions.values().removeIf(session -> {
                boolean isIdle = session.users == 0 && now - session.usedNanos > IDLE_NANOS;
                if (isIdle) {
                    end(session);
                }
                return isIdle;
            });
        }
    }

    /** Closes the session on another thread, because closing is slow when no server is reachable. */
    private static void end(Session session) {
        Thread ending = new Thread(
                () -> {
                    try {
                        session.client.close();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "matriarch-console-ending");
        ending.setDaemon(true);
        ending.start();
    }

    @Override
    public void close() {
        synchronized (sessions) {
            sessions.values().forEach(SessionPool::end);
            sessions.clear();
            unshared.forEach(SessionPool::end);
            unshared.clear();
        }
    }
}
