package io.matriarch.admin.verify;

/**
 * Estimates how long transactions wait at the leader and in the network. The clocks of the two hosts need not agree, because the delay is
 * measured against the fastest transaction so far.
 */
final class StreamDelay {
    /** The clocks may drift apart by one part in this many. */
    private static final double DRIFT = 1_000;

    private double fastestMillis = Double.POSITIVE_INFINITY;
    private long lastMillis;

    /** Returns the delay of a transaction that the leader stamped at {@code sentMillis}. {@code nowMillis} is from a monotonic clock. */
    long millisOf(long sentMillis, long nowMillis) {
        double offsetMillis = (double) (nowMillis - sentMillis);
        fastestMillis = Math.min(offsetMillis, fastestMillis + (nowMillis - lastMillis) / DRIFT);
        lastMillis = nowMillis;
        return Math.round(offsetMillis - fastestMillis);
    }
}
