package io.matriarch.core.zab.role;

import java.util.Random;

/**
 * Decides when the next snapshot is due, by transaction count or by bytes, whichever threshold is reached first. Each threshold is chosen
 * at random between half its configured value and the full value, so that servers do not all snapshot at once (DISK-4).
 *
 * <p>Transactions replayed at startup count too. Otherwise the log of a server that restarts often would grow without bound.
 */
public final class SnapshotSchedule {
    private final int snapCount;
    private final long snapSizeBytes;
    private final Random random;
    private long dueCount;
    private long dueBytes;

    /**
     * Creates the schedule. Both thresholds count from the snapshot that this process started from.
     *
     * @param snapCount transactions between snapshots, at least 2
     * @param snapSizeBytes bytes between snapshots; 0 or less for no limit
     */
    public SnapshotSchedule(int snapCount, long snapSizeBytes, Random random) {
        this.snapCount = snapCount;
        this.snapSizeBytes = snapSizeBytes;
        this.random = random;
        begun(0, 0);
    }

    public boolean isDue(long appliedCount, long appliedBytes) {
        return appliedCount >= dueCount || appliedBytes >= dueBytes;
    }

    /** Chooses the next thresholds when a snapshot starts at these totals. */
    public void begun(long appliedCount, long appliedBytes) {
        dueCount = appliedCount + snapCount / 2 + random.nextInt(Math.max(1, snapCount / 2));
        long half = snapSizeBytes / 2;
        dueBytes = half <= 0 ? Long.MAX_VALUE : appliedBytes + half + (long) (random.nextDouble() * half);
    }
}
