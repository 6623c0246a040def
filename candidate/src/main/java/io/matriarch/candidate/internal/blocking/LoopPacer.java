package io.matriarch.candidate.internal.blocking;

import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Spaces one session's additions to a counter. After an addition, the session leaves its rivals enough time for one addition each. Time
 * that the caller spends between two additions counts, so only a loop pauses.
 *
 * <p>The winner of a conflict yields, never the loser. A loser that backs off starves beside clients that retry at once, as 0.3.0 does.
 */
public final class LoopPacer {
    /** Enough for one rival to finish a lost attempt and make another. */
    private static final int MIN_ATTEMPTS = 2;

    /** Keeps the counter idle for more than half of the time, so that most writes have no conflict. */
    private static final int ATTEMPTS_PER_FURTHER_RIVAL = 4;

    /** A rival that loses every conflict is invisible, so a loop yields after this many additions even if it seems to be alone. */
    static final int MAX_TURN_ADDITIONS = 16;

    /** With a lower limit, 50 sessions on slow servers would return too soon, and keep each other's attempts slow. */
    static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time of a fast attempt. It rises by at most a quarter with each attempt, so a stall or a reconnect causes no long pause. */
    private long attemptNanos = TimeUnit.MILLISECONDS.toNanos(1);

    /** The version that this session has last written, or else the first that it has tried to replace. */
    private OptionalInt ownVersion = OptionalInt.empty();

    /** The length of a turn. It is 1 while others write, and doubles after each turn in which none has. */
    private int turnLimit = MAX_TURN_ADDITIONS;

    private int turnAdditions;
    private long addedNanos;
    private long yieldNanos;

    LoopPacer() {}

    /** Records an attempt to replace {@code version}, successful or not. */
    public void attempted(int version, long elapsedNanos) {
        attemptNanos = Math.min(elapsedNanos, attemptNanos + attemptNanos / 4 + 1);
        if (ownVersion.isEmpty()) {
            ownVersion = OptionalInt.of(version);
        }
    }

    /** Records that the last attempt has replaced {@code version}, which had that many {@code receipts}. */
    public void added(int version, int receipts, long nowNanos) {
        // Each competing session keeps one receipt, this one included. Either number alone can be too high: crashes
        // leave receipts behind, and a client that never yields writes more often the longer this session pauses.
        int rivals = Math.clamp(version - ownVersion.orElse(version), 0, Math.max(1, receipts - 1));
        turnAdditions++;
        if (rivals > 0 || turnAdditions == turnLimit) {
            turnLimit = rivals > 0 ? 1 : Math.min(2 * turnLimit, MAX_TURN_ADDITIONS);
            turnAdditions = 0;
            long attempts = MIN_ATTEMPTS + ATTEMPTS_PER_FURTHER_RIVAL * Math.max(0L, rivals - 1);
            yieldNanos = Math.min(attempts * attemptNanos, MAX_PAUSE_NANOS);
        } else {
            yieldNanos = 0;
        }
        ownVersion = OptionalInt.of(version + 1);
        addedNanos = nowNanos;
    }

    /** Whether the last addition has ended this session's turn, so that others have probably written since. */
    public boolean hasYielded() {
        return yieldNanos > 0;
    }

    /** Returns the pause before an addition that starts at {@code nowNanos}. */
    public long pauseNanos(long nowNanos) {
        return hasYielded() ? Math.max(0, yieldNanos - (nowNanos - addedNanos)) : 0;
    }
}
