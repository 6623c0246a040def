package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.OrderedLocks;
import java.time.Duration;
import java.util.Optional;

/**
 * A set of locks that are acquired together or not at all. All callers acquire them in the order of their paths, which prevents deadlocks.
 * Thread-safe.
 */
public final class MultiLock {
    private final OrderedLocks locks;

    MultiLock(OrderedLocks locks) {
        this.locks = locks;
    }

    /**
     * Waits until all locks are held, and returns empty after the timeout. If one is lost while another is awaited, all are released and
     * acquired again. Free locks are acquired even with a timeout of zero.
     *
     * @throws IllegalStateException if the servers refuse, or the session is closed, with the reason
     */
    public Optional<HeldLocks> tryAcquire(Duration timeout) throws InterruptedException {
        return locks.tryAcquire(timeout).map(HeldLocks::new);
    }
}
