package io.matriarch.bench.soak.endurance;

import java.util.Locale;

/** A quantity that must not grow, with the growth that is tolerated between the first and the last third of a phase. */
enum Measure {
    /**
     * The reachable objects after a full collection. Hash tables and buffers keep the size of the largest burst so far. The JDK caches
     * parsed certificates, and the backup lists the log of each epoch until it expires.
     */
    LIVE_HEAP("bytes", 1 << 20),
    /**
     * The resident memory outside the Java heap, whose size is the collector's choice and whose content is {@link #LIVE_HEAP}. The JIT
     * compiler keeps adding code and profiles for rarely used methods, and Netty allocates its buffers in chunks of 4 MB.
     */
    RESIDENT_MEMORY("bytes", 12 << 20),
    /** The JVM and cached thread pools start threads on demand, and stop them after a delay. */
    THREADS("threads", 3),
    /** A snapshot, a scrub or a purge may have files open. */
    DESCRIPTORS("descriptors", 3),
    /** A series with labels appears with its first event. The tolerance is less than one series for each cycle. */
    METRIC_SERIES("series", 3),
    /**
     * The lines of one cycle. A fault interrupts up to 32 sessions, with up to three lines each. Rate limits let more lines pass in a slow
     * cycle, so half of the first value is added.
     */
    LOG_LINES("lines", 100),
    /** See {@link FileUsage}. Numbers gain digits, and each renewal adds a line of 37 bytes to deploy's revisions. A new file is more. */
    FILES("bytes", FileUsage.BYTES_PER_FILE / 2);

    final String unit;
    private final long tolerance;

    Measure(String unit, long tolerance) {
        this.unit = unit;
        this.tolerance = tolerance;
    }

    long tolerance(long first) {
        return this == LOG_LINES ? tolerance + first / 2 : tolerance;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
