package io.matriarch.core.request;

/**
 * The operator's limits on one multi-read. The limit that follows from the heap applies in addition.
 *
 * @param maxOps the maximum number of operations
 * @param maxBytes the maximum size of the data and the lists in the response
 */
public record MultiReadLimits(int maxOps, long maxBytes) {
    /** A small multi-read can request the same 1 MB znode thousands of times. */
    public static final MultiReadLimits DEFAULT = new MultiReadLimits(Integer.MAX_VALUE, 64L << 20);

    /** The length of a response must fit in an int, including the headers of its results. */
    private static final long MAX_BYTES = 1L << 30;

    /** Returns the limits for ZooKeeper's settings, in which a value below 1 means no limit. */
    public static MultiReadLimits of(int maxOps, long maxBytes) {
        return new MultiReadLimits(
                maxOps > 0 ? maxOps : Integer.MAX_VALUE, maxBytes > 0 ? Math.min(maxBytes, MAX_BYTES) : MAX_BYTES);
    }
}
