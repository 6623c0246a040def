package io.matriarch.server.metrics;

/**
 * A snapshot of a {@link Summary}.
 *
 * @param count the number of values since startup
 * @param sum the sum of those values
 * @param min the minimum; 0 if there are no values
 * @param max the maximum; 0 if there are no values
 * @param recent the quantiles of the current and the previous period
 */
record Distribution(long count, double sum, double min, double max, Quantiles recent) {
    static final Distribution NOTHING = new Distribution(0, 0, 0, 0, share -> Double.NaN);

    /** Returns the quantile for a {@code share} from 0 to 1, or NaN if there are no values. */
    interface Quantiles {
        double at(double share);
    }

    /** Returns the mean, or 0 if there are no values. */
    double average() {
        return count == 0 ? 0 : sum / count;
    }
}
