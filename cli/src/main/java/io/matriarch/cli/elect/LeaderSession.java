package io.matriarch.cli.elect;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.SessionProbe;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.candidate.internal.client.ClientSettings;
import io.matriarch.candidate.internal.client.ConnectString;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.terminal.ShutdownHooks;
import io.matriarch.wire.text.Escapes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The ZooKeeper session of {@code matriarch leader} and its subcommands. A signal closes it, which withdraws a waiting request. */
final class LeaderSession implements AutoCloseable {

    private static final long MIN_SESSION_MILLIS = 100;
    private static final long MAX_SESSION_MILLIS = 60_000;

    private final CommandSpec spec;
    private final String servers;
    private final ClientAccess access;
    private final ClientSettings settings;
    private final ConnectString parsed;
    private final long timeoutMillis;
    private final Thread hook = new Thread(this::closeClient, "leader-session-close");
    private volatile @Nullable ZooKeeper client;

    /** Validates the options. Does not connect yet. */
    LeaderSession(CommandSpec spec, ConnectionOptions connection, long timeoutMillis) {
        this.spec = spec;
        this.servers = connection.connectStringOrDefault();
        this.timeoutMillis = timeoutMillis;
        try {
            access = connection.client().access();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
        settings = new ClientSettings(servers);
        settings.settings(BufferLimit.forSession(access.settings()));
        settings.timeout(Duration.ofMillis(Math.max(MIN_SESSION_MILLIS, Math.min(timeoutMillis, MAX_SESSION_MILLIS))));
        try {
            parsed = settings.servers();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--servers: " + e.getMessage());
        }
        ShutdownHooks.add(hook);
    }

    static void validate(CommandSpec spec, String path, long timeoutMillis) {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "invalid path '" + path + "': " + e.getMessage());
        }
        if (timeoutMillis < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout must be 1ms or more");
        }
    }

    /** Returns the client, and opens a new session if there is none or it has expired. */
    ZooKeeper client() throws IOException, KeeperException, InterruptedException {
        ZooKeeper current = client;
        if (current != null && current.getState().isAlive()) {
            return current;
        }
        closeClient();
        current = connect();
        requireChroot(current);
        return current;
    }

    private ZooKeeper connect() throws IOException, InterruptedException {
        String obstacle = access.loginObstacle();
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        CountDownLatch connected = new CountDownLatch(1);
        Watcher watcher = event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.countDown();
            }
        };
        ZooKeeper opened = settings.newClient(watcher);
        client = opened;
        access.authenticate(opened);
        TimeLimit limit = TimeLimit.after(timeoutMillis);
        SessionProbe probe = SessionProbe.of(access, parsed.addresses(), limit);
        if (!probe.await(connected, true)) {
            throw new IOException("no server of " + servers
                    + (limit.isOver() ? " responded within " + timeoutMillis + " ms: " : " can be used: ")
                    + probe.summary());
        }
        return opened;
    }

    /** Below a missing chroot, every election would seem to have no candidates. */
    private void requireChroot(ZooKeeper connected) throws IOException, KeeperException, InterruptedException {
        String chroot = parsed.chroot();
        try {
            if (!chroot.isEmpty() && connected.exists("/", false) == null) {
                throw new IOException(ResultCodes.rootMissing(chroot));
            }
        } catch (KeeperException.NoAuthException e) {
            // The chroot exists.
        }
    }

    void complain(String problem) {
        spec.commandLine().getErr().println("matriarch leader: " + Escapes.printable(problem));
        spec.commandLine().getErr().flush();
    }

    private void closeClient() {
        ZooKeeper current = client;
        if (current != null && current.getSessionId() != 0) {
            end(current);
        } else if (current != null) {
            // There is no session to close, and the client would block until its connection attempt ends.
            Thread closing = new Thread(() -> end(current), "leader-client-close");
            closing.setDaemon(true);
            closing.start();
        }
    }

    private static void end(ZooKeeper current) {
        try {
            current.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closeClient();
        ShutdownHooks.remove(hook);
    }
}
