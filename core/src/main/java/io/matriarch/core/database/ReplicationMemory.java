package io.matriarch.core.database;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.HeapEstimate;

/**
 * Divides {@link HeapLedger.Buffer#REPLICATION} into thirds: uncommitted proposals, the <i>log tail</i>, and old versions that snapshots
 * retain. The log tail is what recent commits, the storage backlog and all peer backlogs hold. Each is a suffix of the log and shares its
 * arrays with the others, so one limit covers them all.
 *
 * <p>Writers are slowed down when a third is full. The hard limits add room for the proposals that are in flight at that moment.
 */
public final class ReplicationMemory {
    /** The objects around one payload, in all queues of the log tail. */
    public static final int ENTRY_BYTES = 400;
    /** The limit of the storage backlog with any heap, and of the log tail if the heap size is unknown. */
    public static final long MAX_BACKLOG_BYTES = 64L << 20;

    /** How far a buffer is above its target, in ascending order. SLOWDOWN carries the {@link #level}. */
    public enum Pressure {
        NONE(0),
        /** Large and frequent writes must wait. */
        HIGH(1),
        /** All writes must wait. */
        CRITICAL(2);

        public final int level;

        Pressure(int level) {
            this.level = level;
        }

        /** Returns NONE for an unknown level. */
        public static Pressure ofLevel(long level) {
            return level == HIGH.level ? HIGH : level == CRITICAL.level ? CRITICAL : NONE;
        }

        public Pressure max(Pressure other) {
            return other.level > level ? other : this;
        }
    }

    private final MemoryLimits limits;
    private long fixedBytes;
    private long largestEntryBytes;

    ReplicationMemory(MemoryLimits limits) {
        this.limits = limits;
    }

    /** Replaces the ledger's limit, and the room for two trees, with {@code bytes}; 0 restores them. For simulations. */
    public void fixAt(long bytes) {
        fixedBytes = bytes;
    }

    /** The heap use of an entry in the log tail. */
    public static long bytesOf(LogEntry entry) {
        return ENTRY_BYTES + HeapEstimate.ofArray(entry.payload().length());
    }

    /** Records the size of an entry, so that every limit admits another one like it. */
    public void admit(long entryBytes) {
        largestEntryBytes = Math.max(largestEntryBytes, entryBytes);
    }

    public boolean isBounded() {
        return fixedBytes > 0 || limits.budget().isBounded();
    }

    /** One third of the buffer. */
    public long shareBytes() {
        if (!isBounded()) {
            return MAX_BACKLOG_BYTES;
        }
        return (fixedBytes > 0 ? fixedBytes : limits.ledger().limitBytes(HeapLedger.Buffer.REPLICATION)) / 3;
    }

    /** The size of the log tail at which the slowest peer is disconnected. */
    public long tailLimitBytes() {
        return isBounded() ? 2 * shareBytes() + largestEntryBytes : MAX_BACKLOG_BYTES;
    }

    /** The storage backlog at which a leader stops committing and a learner stops reading. */
    public long storageLimitBytes() {
        return Math.min(MAX_BACKLOG_BYTES, tailLimitBytes());
    }

    /**
     * The pressure of a buffer that is released when some work ends. The target grows with the work's {@code progress}, from 0 to 1, so
     * that writes slow down evenly instead of stopping until the end.
     */
    public Pressure pressure(long usedBytes, double progress) {
        long targetBytes = (long) (shareBytes() * (1 + 3 * progress) / 4);
        if (usedBytes <= targetBytes || !isBounded()) {
            return Pressure.NONE;
        }
        return usedBytes > targetBytes + shareBytes() / 2 + largestEntryBytes ? Pressure.CRITICAL : Pressure.HIGH;
    }

    /** The pressure of the old versions that {@code snapshot} retains. Proposals in flight alone do not make it critical. */
    public Pressure pressure(FrozenTree snapshot) {
        Pressure pressure = pressure(snapshot.retainedBytes(), snapshot.progress());
        return pressure == Pressure.CRITICAL && snapshot.retainedBytes() <= tailLimitBytes() + largestEntryBytes
                ? Pressure.HIGH
                : pressure;
    }

    /** Whether {@code snapshot} retains so much that it must be abandoned. */
    public boolean isExceededBy(FrozenTree snapshot) {
        return isBounded() && snapshot.retainedBytes() > 3 * (shareBytes() + largestEntryBytes);
    }

    /** The heap that two trees may take together. A raised tree limit does not add to it. */
    public long treeRoomBytes() {
        long defaultBytes = limits.budget().heapBytes() / 100 * MemoryBudget.DEFAULT_TREE_PERCENT;
        return fixedBytes > 0
                ? fixedBytes
                : Math.min(defaultBytes, limits.ledger().treeLimitBytes());
    }
}
