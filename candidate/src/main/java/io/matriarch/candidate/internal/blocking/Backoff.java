package io.matriarch.candidate.internal.blocking;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The random pauses of one session after its conflicts on a counter. They are multiples of the time that an attempt takes, so the share of
 * failed transactions is about the same on a fast and on a slow ensemble.
 *
 * <p>Sessions that add in a loop take turns. One that loses its turn pauses longest, and one that fails to win the next turn tries again
 * sooner. A plain exponential backoff does the opposite, and starves the session that has already waited.
 */
final class Backoff {
    private static final int FIRST_ATTEMPTS = 8;
    private static final int GROWTH = 8;

    /** Enough to keep about a hundred sessions apart. A larger window would prolong the wait of each. */
    private static final int MAX_ATTEMPTS = 1024;

    /** A session that has had no conflict for this many attempts has few rivals, and its window shrinks. */
    private static final int CALM_ATTEMPTS = 64;

    /** An attempt that has waited for a reconnect says nothing about the next one. */
    private static final long MAX_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

    private static final long MAX_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The window, in attempts. */
    private long attempts;

    private long unitNanos;
    private long pauseNanos;
    private long resumedNanos;
    private long endedNanos;

    /** The longest time between two additions since the last conflict. */
    private long gapNanos;

    /** Whether the running addition has had a conflict. */
    private boolean isWaiting;

    void additionStarted(long nowNanos) {
        gapNanos = Math.max(gapNanos, nowNanos - endedNanos);
    }

    void additionEnded(long nowNanos) {
        endedNanos = nowNanos;
        isWaiting = false;
    }

    /** Returns the pause after a conflict at {@code nowNanos}, whose read and write took {@code attemptNanos}. */
    long nextNanos(long nowNanos, long attemptNanos, RandomGenerator random) {
        unitNanos = Math.clamp(attemptNanos, 1, MAX_ATTEMPT_NANOS);
        if (gapNanos > unitNanos) { // the session leaves room for others anyway
            attempts = 0;
        }
        boolean wasCalm = nowNanos - resumedNanos > CALM_ATTEMPTS * unitNanos;
        attempts = Math.clamp(wasCalm ? attempts / GROWTH : attempts * GROWTH, FIRST_ATTEMPTS, MAX_ATTEMPTS);
        long windowNanos = Math.min(attempts * unitNanos, MAX_WINDOW_NANOS);
        pauseNanos = random.nextLong(isWaiting ? windowNanos / GROWTH : windowNanos);
        resumedNanos = nowNanos + pauseNanos;
        gapNanos = 0;
        isWaiting = true;
        return pauseNanos;
    }

    /** Records the writes of others during the last pause. Rivals that leave the counter mostly idle need no long turns. */
    void resumed(int writes) {
        if (2 * unitNanos * writes < pauseNanos) {
            attempts /= GROWTH * GROWTH;
        }
    }
}
