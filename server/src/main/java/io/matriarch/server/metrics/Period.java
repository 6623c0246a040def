package io.matriarch.server.metrics;

/** A time window for quantiles, which cover the current window and the previous one. Periods are compared by identity. */
final class Period {
    /** The sequence number of this period. */
    final long number;

    /** The number of times that the metrics have been reset. */
    final long resets;

    Period(long number, long resets) {
        this.number = number;
        this.resets = resets;
    }
}
