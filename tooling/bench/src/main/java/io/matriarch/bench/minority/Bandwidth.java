package io.matriarch.bench.minority;

/** The capacity of a link, which its connections share in the order of arrival. It is unlimited at first. Thread-safe. */
final class Bandwidth {
    static final int MAX_CHUNK_BYTES = 64 * 1024;

    private static final int CHUNKS_PER_SECOND = 250;

    /** A sender that wakes up at most this late loses no bandwidth. */
    private static final long SLACK_NANOS = 2_000_000;

    private long bytesPerSecond;
    private long freeAtNanos = Long.MIN_VALUE;
    private long busyNanos;

    synchronized void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    void removeLimit() {
        limit(0);
    }

    /** Returns how much a sender should reserve at a time. */
    synchronized int chunkBytes() {
        return bytesPerSecond == 0
                ? MAX_CHUNK_BYTES
                : (int) Math.min(MAX_CHUNK_BYTES, 1 + bytesPerSecond / CHUNKS_PER_SECOND);
    }

    /** Queues the bytes, and returns the time at which they have crossed the link. */
    synchronized long reserve(int bytes, long nowNanos) {
        if (bytesPerSecond == 0) {
            return nowNanos;
        }
        long nanos = bytes * 1_000_000_000L / bytesPerSecond;
        busyNanos += nanos;
        freeAtNanos = Math.max(freeAtNanos, nowNanos - SLACK_NANOS) + nanos;
        return freeAtNanos;
    }

    /** Returns the total time for which the link has been transmitting under a limit. */
    synchronized long busyNanos() {
        return busyNanos;
    }
}
