package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.QueuedLock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A fair lock across processes, implemented as a queue of ephemeral sequential znodes. Holding it is the same as leading an election: the
 * holder has a lease and a fencing token, and loses the lock when the ensemble is unreachable. Thread-safe.
 *
 * <p>Of the callers that wait on one session, the first four have a znode, and the others wait in the process in their order of arrival. A
 * caller in another process can overtake those.
 *
 * <pre>{@code
 * try (HeldLock held = session.lock("/locks/ledger").acquire()) {
 *     ledger.append(entry, held.fencingToken());
 * }
 * }</pre>
 */
public final class DistributedLock {
    private final QueuedLock lock;
    private final boolean isShared;

    DistributedLock(QueuedLock lock) {
        this(lock, false);
    }

    DistributedLock(QueuedLock lock, boolean isShared) {
        this.lock = lock;
        this.isShared = isShared;
    }

    /**
     * Waits without a timeout until the lock is held. Unreachable servers are reported to {@link ElectionSession.Builder#onWarning}.
     *
     * @throws IllegalStateException if the servers reject the request or have lost their data, or the session is closed
     */
    public HeldLock acquire() throws InterruptedException {
        return tryAcquire(ChronoUnit.FOREVER.getDuration()).orElseThrow();
    }

    /**
     * Waits until the lock is held, and returns empty after the timeout. A free lock is acquired even with a timeout of zero: the attempt
     * gets up to 3 seconds while the servers are reachable. The lock is not reentrant: a thread that acquires it twice waits for itself.
     *
     * @throws IllegalStateException if the servers reject the request (no permission, no such chroot) or have lost their data, or the
     *     session is closed
     */
    public Optional<HeldLock> tryAcquire(Duration timeout) throws InterruptedException {
        return lock.tryAcquire(timeout).map(grant -> new HeldLock(grant, isShared));
    }
}
