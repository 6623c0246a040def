package io.matriarch.server.metrics;

/**
 * A log-linear histogram. The width of a bucket is at most one sixteenth of its values.
 *
 * <pre>
 * value     0 1 2 … 15 | 16 17 … 31 | 32 34 … 62 | 64 68 … 124 | …
 * bucket    0 1 2 … 15 | 16 17 … 31 | 32 33 … 47 | 48 49 …  63 | …
 * </pre>
 *
 * Only one thread can add at a time. Other threads can read concurrently and reach the array through a volatile field, but they can miss
 * the latest values. An atomic array would prevent that, but it runs ten times as much code per value until the JIT has compiled it.
 */
final class Histogram {
    private static final int STEP_BITS = 4;
    private static final int STEPS = 1 << STEP_BITS;
    /** Values of 2^40 and above share the last bucket. In microseconds, that is 12 days. */
    private static final int MAX_BITS = 40;

    private static final int BUCKETS = (MAX_BITS - STEP_BITS + 1) * STEPS;

    private final int[] counts = new int[BUCKETS];

    void add(long value, int times) {
        counts[bucketOf(value)] += times;
    }

    static int bucketOf(long value) {
        if (value < STEPS) {
            return (int) Math.max(0, value);
        }
        int shift = 63 - Long.numberOfLeadingZeros(value) - STEP_BITS;
        return Math.min(BUCKETS - 1, (shift << STEP_BITS) + (int) (value >>> shift));
    }

    /** Returns the midpoint of the range of {@code bucket}. */
    static double middleOf(int bucket) {
        if (bucket < 2 * STEPS) {
            return bucket;
        }
        int shift = (bucket >>> STEP_BITS) - 1;
        long lowest = (long) (STEPS + (bucket & (STEPS - 1))) << shift;
        return lowest + ((1L << shift) - 1) / 2.0;
    }

    /** Adds the bucket counts to {@code sums}, an array from {@link #newSums}. */
    void addTo(long[] sums) {
        for (int i = 0; i < sums.length; i++) {
            sums[i] += counts[i];
        }
    }

    static long[] newSums() {
        return new long[BUCKETS];
    }

    /** Returns the quantile for a {@code share} from 0 to 1, or NaN if there are no values. */
    static double quantile(long[] sums, double share) {
        long all = 0;
        for (long sum : sums) {
            all += sum;
        }
        if (all == 0) {
            return Double.NaN;
        }
        long rank = Math.max(1, (long) Math.ceil(all * share));
        long passed = 0;
        int bucket = -1;
        while (passed < rank) {
            bucket++;
            passed += sums[bucket];
        }
        return middleOf(bucket);
    }
}
