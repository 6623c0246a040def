package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Acquires several locks in the order of their paths, which prevents deadlocks. Thread-safe. */
public final class OrderedLocks {
    private final Session session;
    private final List<QueuedLock> inOrder;

    public OrderedLocks(Session session, List<QueuedLock> locks) {
        this.session = session;
        this.inOrder =
                locks.stream().sorted(Comparator.comparing(QueuedLock::path)).toList();
    }

    /** Waits until all locks are held, and returns empty after the timeout. */
    public Optional<List<LockGrant>> tryAcquire(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        Optional<List<LockGrant>> all;
        do {
            all = acquireInOrder(limit);
        } while (all.isEmpty() && !limit.isOver());
        return all;
    }

    private Optional<List<LockGrant>> acquireInOrder(TimeLimit limit) throws InterruptedException {
        List<LockGrant> held = new ArrayList<>();
        try {
            for (QueuedLock lock : inOrder) {
                Optional<LockGrant> next = lock.tryAcquire(Duration.ofNanos(limit.remainingNanos()));
                next.ifPresent(held::add);
                if (next.isEmpty() || !held.stream().allMatch(LockGrant::isHeld)) {
                    release(held);
                    return Optional.empty();
                }
            }
            return Optional.of(held);
        } catch (Throwable e) {
            held.forEach(LockGrant::undo);
            throw e;
        }
    }

    /** Releases the locks in reverse order. */
    public static void release(List<LockGrant> locks) {
        for (int i = locks.size() - 1; i >= 0; i--) {
            locks.get(i).close();
        }
    }
}
