package io.matriarch.admin.znode;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.SessionProbe;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.admin.znode.ZnodeCommandException.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.AuthFailedException;
import org.apache.zookeeper.KeeperException.SessionClosedRequireAuthException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper.States;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;

/** A ZooKeeper session that {@link #connect} replaces with a new one. A failure to connect names its cause. */
public final class ReplaceableSession implements AutoCloseable {
    /** A new JVM can need this long to connect to a healthy server. */
    private static final int SHORT_ATTEMPT_MILLIS = 1000;

    /** The wait must outlast a frozen server, which uses up its whole attempt. */
    private static final int ATTEMPTS = 3;

    private static final int MIN_ATTEMPT_MILLIS = 3000;

    private final Listener listener;
    private final ConnectOptions terms;
    private String servers;
    private volatile @Nullable BatchClient zooKeeper;

    /** Receives the session's events on the client's event thread. */
    public interface Listener {
        void watchFired(WatchedEvent event);

        void expired();

        /** The SASL login has failed, and the session continues without it. */
        void loginFailed();

        /** The connection is lost, and the client is reconnecting. */
        void disconnected();
    }

    /**
     * The settings for opening a session.
     *
     * @param timeoutMillis the session timeout
     * @param waitMillis the connect timeout
     * @param isPatient whether to wait for the full connect timeout even if no server is listening
     * @param isReadOnly whether to accept a read-only server
     * @param access the TLS settings and credentials
     */
    public record ConnectOptions(
            int timeoutMillis, int waitMillis, boolean isPatient, boolean isReadOnly, ClientAccess access) {}

    /** Creates an instance that is not connected yet. */
    public ReplaceableSession(ConnectOptions terms, String servers, Listener listener) {
        this.terms = terms;
        this.servers = servers;
        this.listener = listener;
    }

    /** Returns the connect string of the last attempt to connect, or the initial one. */
    public String servers() {
        return servers;
    }

    /** Returns the client, which may currently be disconnected. */
    public BatchClient client() throws ZnodeCommandException {
        BatchClient open = zooKeeper;
        if (open == null) {
            throw new ZnodeCommandException(
                    Kind.NOT_CONNECTED, "Not connected: run connect " + servers + " to open a session");
        }
        return open;
    }

    /** Returns the name of the client's state; CLOSED if there is no session. */
    public String state() {
        BatchClient open = zooKeeper;
        return (open == null ? States.CLOSED : open.getState()).name();
    }

    /**
     * Closes the current session, if any, and opens one with {@code hosts}. Blocks until it is connected.
     *
     * @throws KeeperException if the server rejects the credentials, or requires some
     */
    public void connect(String hosts) throws ZnodeCommandException, KeeperException, InterruptedException {
        close();
        servers = hosts;
        String obstacle = terms.access.loginObstacle();
        if (obstacle != null) {
            throw new ZnodeCommandException(Kind.AUTHFAILED, obstacle);
        }
        CountDownLatch connected = new CountDownLatch(1);
        List<InetSocketAddress> addresses = parse(hosts);
        BatchClient opening;
        try {
            opening = BatchClient.open(
                    hosts,
                    terms.timeoutMillis,
                    Math.max(MIN_ATTEMPT_MILLIS, terms.waitMillis / ATTEMPTS),
                    event -> happened(event, connected),
                    terms.isReadOnly,
                    terms.access.settings());
        } catch (IOException e) {
            throw new ZnodeCommandException(
                    Kind.CANNOT_CONNECT, "cannot open a client for " + hosts + ": " + e.getMessage());
        }
        terms.access.authenticate(opening);
        zooKeeper = opening;
        SessionProbe probe = SessionProbe.of(terms.access, addresses, TimeLimit.after(terms.waitMillis));
        if (!probe.await(connected, terms.isPatient)) {
            close();
            String advice = advice(probe, addresses.size());
            throw new ZnodeCommandException(
                    Kind.CANNOT_CONNECT,
                    "Cannot open a session with " + hosts + ":\n  " + String.join("\n  ", probe.findings()) + "\n"
                            + advice + ".");
        }
        requireLogin(opening);
    }

    private String advice(SessionProbe probe, int serverCount) {
        // ZooKeeper's client divides the session timeout among the servers.
        int attemptMillis = terms.timeoutMillis / serverCount;
        if (probe.hasTlsMismatch()) {
            return TlsMismatchException.ADVICE;
        } else if (probe.isUnreachable()) {
            return "Check --servers host:port[,…], and that the servers are running";
        } else if (attemptMillis < SHORT_ATTEMPT_MILLIS) {
            return "--timeout allows only " + attemptMillis + " ms for each attempt to connect. Try --timeout 30s";
        }
        return "Waited " + terms.waitMillis + " ms (--wait). To check the servers, run 'matriarch ensemble status'";
    }

    /** Parses {@code host[:port][,…][/chroot]}. */
    private static List<InetSocketAddress> parse(String hosts) throws ZnodeCommandException {
        try {
            List<InetSocketAddress> addresses = new ConnectStringParser(hosts).getServerAddresses();
            if (addresses.isEmpty()) {
                throw new IllegalArgumentException("it names no server");
            }
            return addresses;
        } catch (IllegalArgumentException e) {
            throw new ZnodeCommandException(
                    Kind.USAGE,
                    "'" + hosts + "' is not a valid server list (" + e.getMessage()
                            + "); expected host:port[,host:port…][/chroot]");
        }
    }

    /** Sends a request to detect rejected credentials, which the client reports only by closing the session. */
    private void requireLogin(BatchClient opened) throws KeeperException, InterruptedException {
        if (terms.access.isAnonymous()) {
            return;
        }
        try {
            opened.exists("/", false);
        } catch (AuthFailedException | SessionClosedRequireAuthException e) {
            close();
            throw e;
        } catch (KeeperException e) {
            // The next command reports the error if it persists.
        }
    }

    private void happened(WatchedEvent event, CountDownLatch connected) {
        if (event.getState() == Watcher.Event.KeeperState.SyncConnected
                || event.getState() == Watcher.Event.KeeperState.ConnectedReadOnly) {
            connected.countDown();
        }
        if (event.getType() != Watcher.Event.EventType.None) {
            listener.watchFired(event);
        } else if (event.getState() == Watcher.Event.KeeperState.Expired && connected.getCount() == 0) {
            listener.expired();
        } else if (event.getState() == Watcher.Event.KeeperState.AuthFailed && isAlive()) {
            listener.loginFailed();
        } else if (event.getState() == Watcher.Event.KeeperState.Disconnected && zooKeeper != null) {
            // With TLS, the client can also report a disconnect while it closes the session.
            listener.disconnected();
        }
    }

    private boolean isAlive() {
        BatchClient open = zooKeeper;
        return open != null && open.getState().isAlive();
    }

    /** Returns the session id; empty if there is no session. */
    public Optional<Long> id() {
        return Optional.ofNullable(zooKeeper).map(BatchClient::getSessionId);
    }

    /** Closes the session, if there is one. */
    @Override
    public void close() {
        BatchClient open = zooKeeper;
        zooKeeper = null;
        if (open == null) {
            return;
        }
        // A disconnected client blocks for a long time in close(). A connected one sleeps for 100 ms after the
        // server's reply, and only its state shows that the reply has arrived.
        boolean wasConnected = open.getState().isConnected();
        Thread ending = new Thread(() -> end(open), "shell-ending");
        ending.setDaemon(true);
        ending.start();
        try {
            while (wasConnected && ending.isAlive() && open.getState().isAlive()) {
                ending.join(2);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void end(BatchClient open) {
        try {
            open.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
