package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.Deadline;
import java.util.concurrent.TimeUnit;

/** Wakes a blocked thread when a watch of its scope fires or the session ends. */
public final class ChangeSignal implements AutoCloseable {
    private final java.util.concurrent.Semaphore changes = new java.util.concurrent.Semaphore(0);
    private final WatchScope scope;
    private final long recheckNanos;
    private long recheckAtNanos;

    public ChangeSignal(Session session) {
        recheckNanos = session.services().rechecks().intervalNanos();
        recheckAtNanos = System.nanoTime() + recheckNanos;
        scope = new WatchScope(session.services().watches(), (client, path) -> changes.release(), changes::release);
    }

    /** Ends the current or the next wait. Any thread may call this. */
    public void wake() {
        changes.release();
    }

    public WatchScope scope() {
        return scope;
    }

    /**
     * Returns true if something changed since the previous call, and false after {@code nanos} without a change. Also returns true at the
     * rate of {@link Rechecks}, in case a watch was lost.
     */
    public boolean await(long nanos) throws InterruptedException {
        boolean hasChanged =
                changes.tryAcquire(Math.min(nanos, recheckAtNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        long now = System.nanoTime();
        if (changes.drainPermits() > 0 || hasChanged || Deadline.isDue(recheckAtNanos, now)) {
            recheckAtNanos = now + recheckNanos;
            return true;
        }
        return false;
    }

    @Override
    public void close() {
        scope.close();
    }
}
