package io.matriarch.core.database;

import io.matriarch.core.port.Now;

/**
 * The part of the heap that is set aside for one kind of client state. It stays a margin ahead of the use while the heap has room, and the
 * tree cannot grow into it. It shrinks only after a minute or two, so that clients can reconnect or set the watches that have just fired.
 */
public final class Reservation {
    private static final long PERIOD_MILLIS = 60_000;

    private final HeapLedger ledger;
    private final long marginBytes;
    /** The last part of the overdraft, which this reservation leaves to others. */
    private final long sparedBytes;

    private long reservedBytes;
    private long usedBytes;

    /** The highest use in the current period. */
    private long peakBytes;

    private long periodStartNanos;

    Reservation(HeapLedger ledger, long marginBytes, long sparedBytes) {
        this.ledger = ledger;
        this.sparedBytes = sparedBytes;
        this.marginBytes = marginBytes;
        this.reservedBytes = marginBytes;
    }

    /** Records the current use, reserves more if possible, and returns whether the reservation covers the use. */
    public boolean use(long bytes) {
        usedBytes = bytes;
        peakBytes = Math.max(peakBytes, bytes);
        if (isTight()) {
            reservedBytes += Math.min(bytes + marginBytes - reservedBytes, ledger.reservableBytes());
        }
        return bytes <= reservedBytes;
    }

    /** Whether less than half of the margin is left. */
    public boolean isTight() {
        return reservedBytes - usedBytes < marginBytes / 2;
    }

    /** Extends the reservation beyond the current use if the buffers can spare that much, and returns whether they can. */
    public boolean overdraw() {
        if (usedBytes + marginBytes / 2 - reservedBytes > Math.max(0, ledger.overdraftBytes() - sparedBytes)) {
            return false;
        }
        reservedBytes = Math.max(reservedBytes, usedBytes + marginBytes / 2);
        return true;
    }

    /** Releases the unused part at once, as far as it exceeds {@code claimedBytes}, which the remaining sessions may need again. */
    public void releaseAbove(long claimedBytes) {
        long keptBytes = Math.max(usedBytes, claimedBytes);
        peakBytes = Math.min(peakBytes, keptBytes);
        reservedBytes = Math.min(reservedBytes, keptBytes + marginBytes);
    }

    public long reservedBytes() {
        return reservedBytes;
    }

    public long usedBytes() {
        return usedBytes;
    }

    void tick(Now now) {
        if (Math.abs(now.millisSince(periodStartNanos)) >= PERIOD_MILLIS) {
            periodStartNanos = now.nanos();
            reservedBytes = Math.min(reservedBytes, peakBytes + marginBytes);
            peakBytes = usedBytes;
        }
    }
}
