package io.matriarch.cli.shell;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.znode.ReplaceableSession;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.backup.transfer.LivePolicy;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** The shell's current ZooKeeper session. Prints its events. */
final class Session implements AutoCloseable, ReplaceableSession.Listener {
    private final Screen screen;
    private final ClientAccess access;
    private final ReplaceableSession session;
    private @Nullable ZooKeeper borrowed;
    private volatile boolean printsWatches = true;

    Session(Screen screen, ConnectOptions terms, String servers) {
        this.screen = screen;
        this.access = terms.access();
        this.session = new ReplaceableSession(terms, servers, this);
    }

    /** Wraps the caller's client for commands that need only {@link #standardClient}. The caller closes the client. */
    static Session borrowing(ZooKeeper client, Screen screen, String servers) {
        int timeoutMillis = client.getSessionTimeout();
        Session session = new Session(
                screen, new ConnectOptions(timeoutMillis, timeoutMillis, false, false, ClientAccess.plain()), servers);
        session.borrowed = client;
        return session;
    }

    /** Returns the client for commands that use no batch operations. */
    ZooKeeper standardClient() throws ShellException {
        return borrowed != null ? borrowed : zooKeeper();
    }

    BufferLimit bufferLimit() throws ShellException {
        return new BufferLimit(standardClient().getClientConfig(), servers());
    }

    /** Reads the isolation policy, which decides who could read a copy. */
    LivePolicy policy() throws ShellException, KeeperException, InterruptedException {
        try {
            return LivePolicy.read(standardClient(), servers(), access);
        } catch (IOException e) {
            throw ShellException.failed("CONNECTIONLOSS", "Cannot read the isolation policy: " + e.getMessage());
        }
    }

    String servers() {
        return session.servers();
    }

    void printWatches(boolean prints) {
        printsWatches = prints;
    }

    boolean printsWatches() {
        return printsWatches;
    }

    /** Returns the client, which may currently be disconnected. */
    BatchClient zooKeeper() throws ShellException {
        try {
            return session.client();
        } catch (ZnodeCommandException e) {
            throw ShellException.of(e);
        }
    }

    String state() {
        return session.state();
    }

    /** Closes the current session, if any, and opens one with {@code hosts}. Blocks until it is connected. */
    void connect(String hosts) throws ShellException, InterruptedException {
        try {
            session.connect(hosts);
        } catch (ZnodeCommandException e) {
            throw ShellException.of(e);
        } catch (KeeperException e) {
            throw ErrorMessages.of(e, "/");
        }
    }

    @Override
    public void expired() {
        screen.printNotification(
                "The session expired, and its ephemeral znodes were deleted: run connect to open a new one",
                Map.of("session", "EXPIRED"));
    }

    @Override
    public void loginFailed() {
        screen.printNotification(
                "SASL login with the JAAS configuration failed; continuing without SASL", Map.of("login", "FAILED"));
    }

    @Override
    public void disconnected() {
        screen.printNotification("Connection lost; reconnecting", Map.of("session", "DISCONNECTED"));
    }

    /** Prints a watch event in zkCli's format, unless {@code printwatches} is off. */
    @Override
    public void watchFired(WatchedEvent event) {
        if (!printsWatches) {
            return;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("watch", event.getType().name());
        fields.put("path", event.getPath());
        fields.put("zxid", Hex.of(event.getZxid()));
        screen.printNotification(
                "\nWATCHER::\n\nWatchedEvent state:" + event.getState() + " type:" + event.getType() + " path:"
                        + screen.safe(String.valueOf(event.getPath())) + " zxid: " + event.getZxid(),
                fields);
    }

    Optional<Long> id() {
        return session.id();
    }

    @Override
    public void close() {
        session.close();
    }
}
