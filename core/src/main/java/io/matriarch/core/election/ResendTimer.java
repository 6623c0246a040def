package io.matriarch.core.election;

import io.matriarch.core.port.Now;

/** A timer for resending a vote, with exponential backoff and jitter (ELECTION-F10). */
final class ResendTimer {
    private final FastLeaderElection election;
    private final long firstMillis;
    private final long maxMillis;
    private long waitMillis;
    private long nextNanos;

    ResendTimer(FastLeaderElection election, long firstMillis, long maxMillis) {
        this.election = election;
        this.firstMillis = firstMillis;
        this.maxMillis = maxMillis;
    }

    /** Resets the interval after the vote has changed. */
    void restart(Now now) {
        waitFor(firstMillis, now);
    }

    /** Returns whether a resend is due. If so, starts the next interval, which is doubled if {@code isSlowing}. */
    boolean isDue(Now now, boolean isSlowing) {
        boolean isDue = now.isAtOrAfter(nextNanos);
        if (isDue) {
            waitFor(isSlowing ? Math.min(2 * waitMillis, maxMillis) : waitMillis, now);
        }
        return isDue;
    }

    private void waitFor(long millis, Now now) {
        waitMillis = millis;
        nextNanos = now.plusMillis(election.withJitter(millis));
    }

    /** Whether the interval has reached its maximum. Getting there takes about twice that maximum. */
    boolean isAtMaxInterval() {
        return waitMillis >= maxMillis;
    }

    long deadlineNanos() {
        return nextNanos;
    }
}
