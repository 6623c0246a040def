package io.matriarch.candidate;

import java.util.concurrent.TimeUnit;

/** Wakes a blocked thread when a watch of its scope fires or the session ends. */
final class ChangeSignal implements AutoCloseable {
    private final java.util.concurrent.Semaphore changes = new java.util.concurrent.Semaphore(0);
    private final WatchScope scope;

    ChangeSignal(ElectionSession session) {
        scope = new WatchScope(session.services().watches(), (client, path) -> changes.release(), changes::release);
    }

    WatchScope scope() {
        return scope;
    }

    /** Returns true if something changed since the previous call, and false after {@code nanos} without a change. */
    boolean await(long nanos) throws InterruptedException {
        boolean hasChanged = changes.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        return changes.drainPermits() > 0 || hasChanged;
    }

    @Override
    public void close() {
        scope.close();
    }
}
