package io.matriarch.candidate.internal.queue;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Spreads out the claims of consumers that compete for the oldest item. Without pauses, each item would cost every consumer a failed
 * transaction. A lost claim doubles the pause and a successful one shortens it by a quarter, so fewer claims fail than succeed, however
 * many consumers there are. Thread-safe.
 */
final class ClaimBackoff {
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private long ceilingNanos;

    /**
     * Returns the pause after a lost claim.
     *
     * @param attemptNanos the duration of that claim, which scales the first pause to the latency of the servers
     */
    synchronized long lost(long attemptNanos) {
        ceilingNanos = Math.min(MAX_PAUSE_NANOS, Math.max(2 * ceilingNanos, attemptNanos));
        return ThreadLocalRandom.current().nextLong(ceilingNanos + 1);
    }

    synchronized void won() {
        ceilingNanos -= ceilingNanos / 4;
    }

    /** An empty queue ends the competition. */
    synchronized void reset() {
        ceilingNanos = 0;
    }
}
