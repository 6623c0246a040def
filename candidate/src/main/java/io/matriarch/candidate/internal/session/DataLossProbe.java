package io.matriarch.candidate.internal.session;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Ends a session early if the servers are back without their data. They reject a client that has seen a later zxid without a reply, which
 * looks like an outage. In the second half of the session timeout, when all leases have ended, a temporary session therefore tries to
 * connect too. Used on the session's thread.
 */
final class DataLossProbe implements SessionListener {
    private final SessionKeeper keeper;
    private final SessionThread thread;
    private final Executor blockingExecutor;
    private final SessionKeeper.ClientFactory clients;
    private final DataLossGuard guard;

    private int timeoutMillis;
    /** Null unless an established session is disconnected. Released when the temporary session has connected, or the outage has ended. */
    private @Nullable CountDownLatch outage;

    DataLossProbe(
            SessionKeeper keeper,
            SessionThread thread,
            Executor blockingExecutor,
            SessionKeeper.ClientFactory clients,
            DataLossGuard guard) {
        this.keeper = keeper;
        this.thread = thread;
        this.blockingExecutor = blockingExecutor;
        this.clients = clients;
        this.guard = guard;
    }

    @Override
    public void connected(long sessionId, int grantedMillis) {
        timeoutMillis = grantedMillis;
        endOutage();
    }

    @Override
    public void disconnected() {
        ZooKeeper own = keeper.present();
        if (timeoutMillis == 0 || outage != null || own == null) {
            return;
        }
        CountDownLatch current = new CountDownLatch(1);
        outage = current;
        long halfNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 2;
        thread.later(halfNanos, () -> {
            if (outage == current) {
                long seenZxid = guard.lastZxid(own);
                blockingExecutor.execute(() -> probe(own, seenZxid, current, halfNanos));
            }
        });
    }

    @Override
    public void expired() {
        timeoutMillis = 0;
        endOutage();
    }

    @Override
    public void closed() {
        endOutage();
    }

    private void endOutage() {
        if (outage != null) {
            outage.countDown();
            outage = null;
        }
    }

    private void probe(ZooKeeper own, long seenZxid, CountDownLatch current, long timeoutNanos) {
        try {
            ZooKeeper temporary = clients.newClient(event -> {
                if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                    current.countDown();
                }
            });
            if (temporary == own) {
                return; // the user's factory reuses its client, which must stay open
            }
            try {
                if (current.await(timeoutNanos, TimeUnit.NANOSECONDS)
                        && temporary.getState().isConnected()) {
                    temporary.exists("/", false);
                    thread.run(() -> compare(guard.lastZxid(temporary), seenZxid, current));
                }
            } finally {
                temporary.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | KeeperException | RuntimeException e) {
            // No verdict. The session is given up after its timeout anyway.
        }
    }

    /** A lagging server can cause a false alarm, which only costs the session. {@link DataLossGuard} decides about the loss. */
    private void compare(long zxid, long seenZxid, CountDownLatch current) {
        if (outage == current && zxid != 0 && zxid < seenZxid) {
            keeper.renew();
        }
    }
}
