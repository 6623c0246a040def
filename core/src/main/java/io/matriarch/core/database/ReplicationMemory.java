package io.matriarch.core.database;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.HeapEstimate;

/**
 * Divides {@link HeapLedger.Buffer#REPLICATION} into thirds: uncommitted proposals, the <i>log tail</i>, and old versions that snapshots
 * retain. The log tail is what recent commits and the storage backlog hold. Both are suffixes of the log and share their arrays, so one
 * limit covers them. The hard limits add room for the proposals that are in flight when a third is full.
 */
public final class ReplicationMemory {
    /** The objects around one payload, in all queues of the log tail. */
    public static final int ENTRY_BYTES = 400;
    /** The limit of the storage backlog with any heap, and of the log tail if the heap size is unknown. */
    public static final long MAX_BACKLOG_BYTES = 64L << 20;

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

    /** The size of the log tail beyond which a learner is fed from the log on disk. */
    public long tailLimitBytes() {
        return isBounded() ? 2 * shareBytes() + largestEntryBytes : MAX_BACKLOG_BYTES;
    }

    /** The storage backlog at which a leader stops committing and a learner stops reading. */
    public long storageLimitBytes() {
        return Math.min(MAX_BACKLOG_BYTES, tailLimitBytes());
    }

    /**
     * Whether a server must take no transactions until its own {@code snapshot} has advanced. The target grows with the progress, so that
     * there are many short pauses instead of one until the end.
     */
    public boolean isBehind(FrozenTree snapshot) {
        return isBounded() && snapshot.retainedBytes() > (long) (shareBytes() * (1 + 3 * snapshot.progress()) / 2);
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
