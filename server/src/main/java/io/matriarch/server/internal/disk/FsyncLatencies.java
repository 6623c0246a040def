package io.matriarch.server.internal.disk;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks recent fsync latencies of the log. Written by the storage thread and read by any thread. */
public final class FsyncLatencies {
    private static final long IDLE = Long.MIN_VALUE;
    /** The number of recent samples that are retained. */
    static final int KEPT = 256;

    private final long[] micros = new long[KEPT];
    private final long slowMillis;
    private long count;
    private long slow;

    /** The start of the current operation. It is set for every log entry, so it takes no lock. */
    private final AtomicLong begunNanos = new AtomicLong(IDLE);

    /**
     * Creates an empty record.
     *
     * @param slowMillis the latency above which an fsync counts as slow
     */
    FsyncLatencies(long slowMillis) {
        this.slowMillis = slowMillis;
    }

    /**
     * A snapshot of the fsync statistics.
     *
     * @param count the number of fsyncs since startup
     * @param medianMicros the median of the retained samples, or 0 if there are none
     * @param maxMicros the maximum of the retained samples
     * @param slow the number of slow fsyncs since startup
     */
    public record Latency(long count, long medianMicros, long maxMicros, long slow) {}

    /** Marks the start of an fsync, or of another write that should be short. */
    void begin(long nowNanos) {
        begunNanos.lazySet(nowNanos);
    }

    /** Marks the end of the operation without recording a sample. */
    void end() {
        begunNanos.lazySet(IDLE);
    }

    /** Returns how long the current operation has been running, or 0 if there is none. */
    long pendingSeconds(long nowNanos) {
        long begun = begunNanos.get();
        return begun == IDLE ? 0 : TimeUnit.NANOSECONDS.toSeconds(nowNanos - begun);
    }

    /** Records a completed fsync and returns whether it was slow. */
    synchronized boolean record(long nanos) {
        begunNanos.lazySet(IDLE);
        boolean isSlow = TimeUnit.NANOSECONDS.toMillis(nanos) > slowMillis;
        slow += isSlow ? 1 : 0;
        micros[(int) (count % KEPT)] = TimeUnit.NANOSECONDS.toMicros(nanos);
        count++;
        return isSlow;
    }

    /** Returns the number of slow fsyncs since startup. */
    public synchronized long slowCount() {
        return slow;
    }

    public synchronized Latency latency() {
        int kept = (int) Math.min(count, KEPT);
        if (kept == 0) {
            return new Latency(0, 0, 0, slow);
        }
        long[] sorted = Arrays.copyOf(micros, kept);
        Arrays.sort(sorted);
        return new Latency(count, sorted[kept / 2], sorted[kept - 1], slow);
    }
}
