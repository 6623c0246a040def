package io.matriarch.candidate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A set of locks that are acquired together or not at all. All callers acquire them in the order of their paths, which prevents deadlocks.
 * Thread-safe.
 */
public final class MultiLock {
    private final ElectionSession session;
    private final List<DistributedLock> inOrder;

    MultiLock(ElectionSession session, List<DistributedLock> locks) {
        this.session = session;
        this.inOrder = locks.stream()
                .sorted(Comparator.comparing(DistributedLock::path))
                .toList();
    }

    /**
     * Waits until all locks are held, and returns empty after the timeout. If one is lost while another is awaited, all are released and
     * acquired again. Free locks are acquired even with a timeout of zero.
     *
     * @throws IllegalStateException if the servers refuse, or the session is closed, with the reason
     */
    public Optional<HeldLocks> tryAcquire(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        Optional<HeldLocks> all;
        do {
            all = acquireInOrder(limit);
        } while (all.isEmpty() && !limit.isOver());
        return all;
    }

    private Optional<HeldLocks> acquireInOrder(TimeLimit limit) throws InterruptedException {
        List<HeldLock> held = new ArrayList<>();
        boolean isComplete = false;
        try {
            for (DistributedLock lock : inOrder) {
                Optional<HeldLock> next = lock.tryAcquire(Duration.ofNanos(limit.remainingNanos()));
                if (next.isEmpty()) {
                    return Optional.empty();
                }
                held.add(next.get());
                if (!held.stream().allMatch(HeldLock::isHeld)) {
                    return Optional.empty();
                }
            }
            isComplete = true;
            return Optional.of(new HeldLocks(held));
        } finally {
            if (!isComplete) {
                new HeldLocks(held).close();
            }
        }
    }
}
