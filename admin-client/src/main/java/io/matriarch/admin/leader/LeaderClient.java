package io.matriarch.admin.leader;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.SessionProbe;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.candidate.internal.client.ClientSettings;
import io.matriarch.candidate.internal.client.ConnectString;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** A ZooKeeper client for an operator's commands, which connects on demand and explains why it cannot. Any thread may close it. */
public final class LeaderClient implements AutoCloseable {
    private static final long MIN_SESSION_MILLIS = 100;
    private static final long MAX_SESSION_MILLIS = 60_000;

    private final String servers;
    private final ClientAccess access;
    private final ClientSettings settings;
    private final ConnectString parsed;
    private final long timeoutMillis;
    private volatile @Nullable ZooKeeper client;

    /** Does not connect yet. Throws IllegalArgumentException if {@code servers} is invalid. */
    public LeaderClient(String servers, ClientAccess access, long timeoutMillis) {
        this.servers = servers;
        this.access = access;
        this.timeoutMillis = timeoutMillis;
        settings = new ClientSettings(servers);
        settings.settings(BufferLimit.forSession(access.settings()));
        settings.timeout(Duration.ofMillis(Math.clamp(timeoutMillis, MIN_SESSION_MILLIS, MAX_SESSION_MILLIS)));
        try {
            parsed = settings.servers();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--servers: " + e.getMessage(), e);
        }
    }

    /** Returns the client, and opens a new session if there is none or it has expired. */
    public ZooKeeper get() throws IOException, KeeperException, InterruptedException {
        ZooKeeper current = client;
        if (current != null && current.getState().isAlive()) {
            return current;
        }
        close();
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

    @Override
    public void close() {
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
}
