package io.matriarch.console.access;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.console.request.ApiException;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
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

/**
 * A pool with one ZooKeeper session for each set of credentials, so that the servers enforce the ACLs. A session and its credentials are
 * discarded soon after their last use.
 */
public final class SessionPool implements AutoCloseable {
    private static final int MAX_SESSIONS = 32;
    private static final int SESSION_MILLIS = 10_000;
    private static final int CONNECT_MILLIS = 3_000;
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Supplier<List<Address>> servers;
    private final ClientAccess access;
    private final Map<List<Credentials>, Session> sessions = new HashMap<>();
    private final Set<Session> unshared = new HashSet<>();
    private volatile Runnable releaseIdle = () -> {};

    /** Creates the pool. {@code servers} returns the current client addresses and must not block. */
    public SessionPool(Supplier<List<Address>> servers, ClientAccess access) {
        this.servers = servers;
        this.access = access;
        ZKClientConfig settings = access.settings();
        // A list of 50,000 children exceeds the client's default limit.
        settings.setProperty("jute.maxbuffer", Integer.toString(64 << 20));
        settings.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, "5000");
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
            if (!current.equals(connectString) && !client.getState().isConnected()) {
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

    /** Returns the console's own credentials, which are used for reads that carry none. */
    public List<Credentials> defaultCredentials() {
        return access.credentials();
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
        return awaitConnected(session);
    }

    /** Returns a new session that ends when it is closed, and with it its ephemeral znodes. The caller must limit their number. */
    public Session unshared(List<Credentials> caller) throws ApiException, InterruptedException {
        Session session = open(caller);
        synchronized (sessions) {
            unshared.add(session);
        }
        return awaitConnected(session);
    }

    private static Session awaitConnected(Session session) throws ApiException, InterruptedException {
        if (!session.connected.await(CONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
            boolean isRefused = !session.client.getState().isAlive();
            session.close();
            throw isRefused
                    ? new ApiException(401, "AUTHFAILED", "the servers rejected the credentials")
                    : new ApiException(503, "NO_SERVER", "timed out connecting to the servers");
        }
        return session;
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
        return servers.get().stream().map(Address::toString).collect(Collectors.joining(","));
    }

    private Session open(List<Credentials> caller) throws ApiException {
        String obstacle = access.loginObstacle();
        if (obstacle != null) {
            // Not 401: no credentials that the caller enters can help.
            throw new ApiException(503, "NO_SERVER", "cannot open a session: " + obstacle);
        }
        CountDownLatch connected = new CountDownLatch(1);
        String connectString = connectString();
        try {
            BatchClient client = BatchClient.open(
                    connectString,
                    SESSION_MILLIS,
                    event -> {
                        if (event.getState() == Watcher.Event.KeeperState.SyncConnected
                                || event.getState() == Watcher.Event.KeeperState.ConnectedReadOnly) {
                            connected.countDown();
                        }
                    },
                    true,
                    access.settings());
            new ClientAccess(access.settings(), caller).authenticate(client);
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
