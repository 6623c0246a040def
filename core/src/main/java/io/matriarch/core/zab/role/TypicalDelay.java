package io.matriarch.core.zab.role;

import java.util.Arrays;

/**
 * Estimates a typical high delay: the fourth longest of the last 32 samples (about p90), held as a slowly decaying maximum. A single
 * outlier, such as a process pause, has no effect.
 */
public final class TypicalDelay {
    private static final int REMEMBERED = 32;
    /** The estimate is the sample with this rank, counted from the longest. */
    private static final int RANK = 4;
    /** The estimate decays by 1/256 per sample. Its half-life is 177 samples. */
    private static final int FADING = 256;

    private final long[] lastNanos = new long[REMEMBERED];
    private int next;
    private long usualNanos;

    public void add(long nanos) {
        lastNanos[next] = nanos;
        next = (next + 1) % REMEMBERED;
        long[] sorted = lastNanos.clone();
        Arrays.sort(sorted);
        usualNanos = Math.max(sorted[REMEMBERED - RANK], usualNanos - usualNanos / FADING);
    }

    public long nanos() {
        return usualNanos;
    }
}
