package io.matriarch.core.request.flow;

/**
 * The cost of a read, estimated before it starts and without a walk of the tree.
 *
 * @param heapBytes the heap that the response would add
 * @param znodes the number of znodes that it visits
 * @param sharedBytes the size of the data or list that it would refer to, and might retain
 */
public record ReadCost(long heapBytes, long znodes, long sharedBytes) {
    public static final ReadCost SMALL = new ReadCost(ReplySize.FIXED_BYTES, 0, 0);

    /** A typical name with its length prefix. */
    public static final int NAME_BYTES = 24;

    /** The heap that the response holds if the tree changes before the client has read it. */
    public long totalBytes() {
        return heapBytes + sharedBytes;
    }

    /** Bytes and visits in one unit, for the order in which reads wait. */
    long weight() {
        return heapBytes + znodes * NAME_BYTES;
    }
}
