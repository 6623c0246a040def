package io.matriarch.core.zab.role;

/**
 * Estimates a typical high delay: the fourth longest of the last 32 samples (about p90), held as a slowly decaying maximum. A single
 * outlier, such as a process pause, has no effect.
 */
public final class TypicalDelay {
    static final int REMEMBERED = 32;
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
        usualNanos -= usualNanos / FADING;
        for (long sample : lastNanos) {
            if (sample > usualNanos && countAtLeast(sample) >= RANK) {
                usualNanos = sample;
            }
        }
    }

    private int countAtLeast(long nanos) {
        int count = 0;
        for (long sample : lastNanos) {
            count += sample >= nanos ? 1 : 0;
        }
        return count;
    }

    public long nanos() {
        return usualNanos;
    }
}
