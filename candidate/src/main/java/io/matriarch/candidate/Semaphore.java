package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.Permits;
import java.time.Duration;
import java.util.Optional;

/**
 * A fixed number of permits that processes share. Each permit has a lease and a fencing token, like a lock. Callers wait in a queue, and
 * only the first watches the permits. All users of a path must pass the same number. Thread-safe.
 */
public final class Semaphore {
    private final Permits permits;

    Semaphore(Permits permits) {
        this.permits = permits;
    }

    /**
     * Waits for a permit, and returns empty after the timeout. A timeout of zero gets a free permit unless another caller is acquiring one
     * at the same moment.
     *
     * @throws IllegalStateException if the servers refuse, or the session is closed, with the reason
     */
    public Optional<HeldLock> tryAcquire(Duration timeout) throws InterruptedException {
        return permits.tryAcquire(timeout).map(grant -> new HeldLock(grant, true));
    }
}
