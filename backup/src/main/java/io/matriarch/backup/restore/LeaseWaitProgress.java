package io.matriarch.backup.restore;

import io.matriarch.admin.http.AdminClient;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Reports the leader's wait for old leases, which it reads from a metric while the restore request has no response yet. */
final class LeaseWaitProgress implements AutoCloseable {
    private static final String METRIC = "matriarch_lease_wait_ms";
    private static final int POLL_MILLIS = 500;

    private final AdminClient admin;
    private final RestoreOutput output;
    private final Runnable onWait;
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "restore-progress");
        thread.setDaemon(true);
        return thread;
    });

    private int waitMillis;
    private long beganNanos;
    private boolean isClosed;

    /** @param onWait runs when a wait starts */
    LeaseWaitProgress(AdminClient admin, RestoreOutput output, Runnable onWait) {
        this.onWait = onWait;
        this.admin = admin;
        this.output = output;
    }

    /** Starts polling. Warns if the leader is of a version that does not wait. */
    @SuppressWarnings("FutureReturnValueIgnored") // close ends the task
    void start() {
        try {
            AdminClient.Reply metrics = admin.get("monitor");
            if (metrics.isSuccess()
                    && metrics.fields().has("znode_count")
                    && !metrics.fields().has(METRIC)) {
                output.warn(
                        "The leader's version does not wait for old leases. Two instances of a service may lead for a moment.");
            }
        } catch (IOException e) {
            // The upload reports an unreachable leader.
        }
        poller.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            show(admin.get("monitor").fields().path(METRIC).asInt(0));
        } catch (IOException e) {
            // The wait continues under another leader.
            show(0);
        }
    }

    private synchronized void show(int reportedMillis) {
        if (isClosed) {
            return;
        }
        if (waitMillis == 0 && reportedMillis > 0) {
            waitMillis = reportedMillis;
            beganNanos = System.nanoTime();
            output.line(
                    "The database is in place. The servers accept no new session for " + waitMillis
                            + " ms, the longest session timeout of a client that owned an ephemeral znode, so that old leases run out.");
            onWait.run();
        } else if (waitMillis > 0) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
            output.progress()
                    .show(() -> "Waiting for old leases: " + seconds + " of " + (waitMillis + 999L) / 1000 + " s");
        }
    }

    /** Whether the leader has reported a wait. */
    synchronized boolean isSeen() {
        return waitMillis > 0;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        poller.shutdownNow();
    }
}
