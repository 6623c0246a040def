package io.matriarch.supervisor;

import io.matriarch.candidate.Leadership;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tracks how long another process may rely on a lease that was reported to it. The candidate's znode must outlast that time, so the
 * candidacy's listener calls {@link #awaitEnd} when it steps down. Thread-safe.
 */
public final class LeasePromise {
    private long untilNanos = System.nanoTime();

    /** Creates a promise that has ended. */
    public LeasePromise() {}

    /**
     * Prevents sessions that are started later from leaving a last will. A witness would close the session of a killed sidecar while its
     * services still rely on their leases.
     */
    public static void disableLastWill() {
        System.setProperty("matriarch.witness", "none");
    }

    /** Promises the rest of the lease, but at most {@code limit}, and returns that time. It is zero if the leadership has ended. */
    public synchronized Duration extend(Leadership leadership, Duration limit) {
        Duration remaining = leadership.remaining();
        if (limit.compareTo(remaining) < 0) {
            remaining = limit.isNegative() ? Duration.ZERO : limit;
        }
        long endNanos = System.nanoTime() + remaining.toNanos();
        untilNanos = endNanos - untilNanos > 0 ? endNanos : untilNanos;
        return remaining;
    }

    /** Ends the promise early, because its holder has given up the lease. */
    public synchronized void waive() {
        untilNanos = System.nanoTime();
        notifyAll();
    }

    public synchronized long remainingNanos() {
        return Math.max(0, untilNanos - System.nanoTime());
    }

    /** Waits until the promise has ended, even if the thread is interrupted. Call it after the leadership has ended. */
    public synchronized void awaitEnd() {
        boolean isInterrupted = false;
        while (remainingNanos() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, remainingNanos());
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
