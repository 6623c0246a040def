package io.matriarch.candidate.internal.blocking;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets the sessions that add to a counter in loops take turns. A loop that loses a conflict pauses, so that the winner makes several
 * additions without one. It then retries at once until it wins, and the former winner pauses.
 *
 * <p>An addition pauses only once, because a loser that keeps backing off starves. The caller's time since its last addition counts toward
 * the pause, and the first addition of a burst does not pause.
 */
public final class LoopPacer {
    /** The longest pause, in attempts for each rival. With fewer, more transactions fail. With more, callers wait longer. */
    static final int ATTEMPTS_PER_RIVAL = 16;

    /** A rival's write can keep arriving just after the winner's, so the winner leaves a gap after this many additions. */
    static final int MAX_TURN_ADDITIONS = 16;

    /** Keeps the pause short for a few sessions on slow servers. */
    static final long MAX_NANOS_PER_RIVAL = TimeUnit.MILLISECONDS.toNanos(50);

    /** With 1 s, half of 100 sessions were always retrying, and kept each other's attempts slow. */
    static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** More receipts are left over, as from a client that may not delete them. Their list could exceed {@code jute.maxbuffer}. */
    public static final int MAX_LISTED_RECEIPTS = 1000;

    /** The time of a fast attempt. It rises by at most a quarter with each attempt, so a stall or a reconnect causes no long pause. */
    private long attemptNanos = TimeUnit.MILLISECONDS.toNanos(1);

    /** The end of the last addition. Empty before the first one, and once the running one has paused. */
    private OptionalLong addedNanos = OptionalLong.empty();

    private int turnAdditions;
    private int receiptCount;

    /** The counter's receipts at the last pause. Null before the first. */
    private @Nullable Set<String> formerReceipts;

    LoopPacer() {}

    /** Records the number of the counter's children, as a read has found it. */
    public void found(int receipts) {
        receiptCount = receipts;
    }

    /** Whether the receipts are few enough to list them for {@link #lost}. */
    public boolean wantsReceipts() {
        return receiptCount <= MAX_LISTED_RECEIPTS;
    }

    /** Records a read and a write, successful or not. */
    public void attempted(long elapsedNanos) {
        attemptNanos = Math.min(elapsedNanos, attemptNanos + attemptNanos / 4 + 1);
    }

    public void added(long nowNanos) {
        turnAdditions++;
        addedNanos = OptionalLong.of(nowNanos);
    }

    /** Returns the pause before an addition that starts at {@code nowNanos}. */
    public long gapNanos(long nowNanos) {
        if (turnAdditions < MAX_TURN_ADDITIONS) {
            return 0;
        }
        turnAdditions = 0;
        return remainderOf(attemptNanos, nowNanos);
    }

    /** Whether a conflict of the running addition can still cause a pause. */
    public boolean mayPause() {
        return addedNanos.isPresent();
    }

    /**
     * Returns the pause after a lost conflict.
     *
     * @param receipts the counter's children. A live rival has replaced its receipt since the last pause, and a crashed one has not
     * @param random between 0 and 1; spreads out the sessions that have lost together
     */
    public long lost(List<String> receipts, double random, long nowNanos) {
        Set<String> former = formerReceipts;
        formerReceipts = Set.copyOf(receipts);
        // One of the new receipts is this session's.
        long rivals = former == null
                ? 1
                : Math.max(
                        1,
                        receipts.stream().filter(name -> !former.contains(name)).count() - 1);
        long longestNanos =
                Math.min(MAX_PAUSE_NANOS, rivals * Math.min(attemptNanos * ATTEMPTS_PER_RIVAL, MAX_NANOS_PER_RIVAL));
        long pauseNanos = remainderOf((long) (longestNanos * (1 + random) / 2), nowNanos);
        addedNanos = OptionalLong.empty();
        turnAdditions = 0;
        return pauseNanos;
    }

    private long remainderOf(long nanos, long nowNanos) {
        return addedNanos.isPresent() ? Math.max(0, nanos - (nowNanos - addedNanos.getAsLong())) : 0;
    }
}
