package io.matriarch.core.database;

/**
 * The size of a server's heap, and the constants from which its {@link HeapLedger} starts. See docs/guide/memory.md.
 *
 * @param heapBytes the maximum heap size
 * @param treeLimitBytes the estimated tree size above which writes that grow the tree are rejected; {@link #NO_LIMIT} for none
 */
public record MemoryBudget(long heapBytes, long treeLimitBytes) {
    public static final long NO_LIMIT = Long.MAX_VALUE;

    /** Holds two thirds of the heap in data, with the overhead of large znodes. */
    public static final int DEFAULT_TREE_PERCENT = 71;

    /** For a host that does not know its heap size. */
    public static final MemoryBudget UNLIMITED = new MemoryBudget(NO_LIMIT, NO_LIMIT);

    /** The live heap of an idle server. */
    static final long BASE_BYTES = 9L << 20;

    private static final int HEAP_BYTES_PER_SESSION = 4096;

    /** Rejects sizes that are not positive. */
    public MemoryBudget {
        if (heapBytes < 1 || treeLimitBytes < 1) {
            throw new IllegalArgumentException("Invalid memory budget: heap " + heapBytes + " and tree limit "
                    + treeLimitBytes + " must be positive");
        }
    }

    /** A budget in which the tree may use {@code treePercent} of the heap; 0 means no limit. */
    public static MemoryBudget of(long heapBytes, int treePercent) {
        return new MemoryBudget(heapBytes, treePercent == 0 ? NO_LIMIT : heapBytes / 100 * treePercent);
    }

    /** The heap without what the JVM and an idle server need, and without the free space that garbage collection needs. */
    public long usableBytes() {
        return heapBytes - Math.min(heapBytes / 3, BASE_BYTES + heapBytes / 20);
    }

    /** The part of {@link #usableBytes} that state may never take from the buffers. */
    public long minBufferBytes() {
        return Math.min(heapBytes / 3, Math.max(12L << 20, heapBytes / 100 * 12));
    }

    /** The room above the tree limit that only sessions and small ephemeral znodes may use. */
    public long reserveBytes() {
        return heapBytes / 64;
    }

    /** The unit by which a {@link Reservation} stays ahead of its use. */
    long marginBytes() {
        return heapBytes / 100;
    }

    /** Whether the operator allows the tree more than the default, so that nothing else lowers its limit. */
    boolean isTreeLimitRaised() {
        long defaultBytes = heapBytes / 100 * DEFAULT_TREE_PERCENT;
        long roomBytes = usableBytes() - minBufferBytes() - reserveBytes() - 3 * marginBytes();
        return treeLimitBytes != defaultBytes && treeLimitBytes > Math.min(defaultBytes, roomBytes);
    }

    /** Whether the heap size is known. */
    public boolean isBounded() {
        return heapBytes != NO_LIMIT;
    }

    /** The limit of the sessions that a leader grants. */
    public long maxSessions() {
        return heapBytes / HEAP_BYTES_PER_SESSION;
    }
}
