package io.matriarch.server.metrics;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the count, sum, minimum and maximum of values since startup, and their quantiles over the last minutes. Adding a value takes a few
 * nanoseconds and no lock, so only one thread can add at a time. Any thread can read.
 */
public final class Summary {
    private final Periods periods;
    private final double perUnit;
    private volatile @Nullable State state;

    /**
     * Creates a summary.
     *
     * @param perUnit the divisor that converts recorded values to the reported unit
     */
    Summary(Periods periods, double perUnit) {
        this.periods = periods;
        this.perUnit = perUnit;
    }

    /** The totals since startup. As with {@link Histogram}, a reader can miss the latest values. */
    private static final class Totals {
        long count;
        long sum;
        long min = Long.MAX_VALUE;
        long max;
    }

    /** The state for one period. The totals carry over to the next period. */
    private record State(
            Period period,
            Totals totals,
            Histogram current,
            @Nullable Histogram previous) {
        static State first(Period now) {
            return new State(now, new Totals(), new Histogram(), null);
        }

        State followedBy(Period now) {
            if (now.resets != period.resets) {
                return first(now);
            }
            return new State(now, totals, new Histogram(), now.number == period.number + 1 ? current : null);
        }
    }

    /** Records a value, which must not be negative. */
    public void add(long value) {
        add(value, 1);
    }

    /** Records the same value {@code times} times. */
    public void add(long value, int times) {
        Period now = periods.now();
        State taking = state;
        if (taking == null || taking.period != now) {
            taking = taking == null ? State.first(now) : taking.followedBy(now);
            state = taking;
        }
        Totals totals = taking.totals;
        totals.count += times;
        totals.sum += value * times;
        if (value < totals.min) {
            totals.min = value;
        }
        if (value > totals.max) {
            totals.max = value;
        }
        taking.current.add(value, times);
    }

    Distribution read() {
        State read = state;
        Period now = periods.now();
        if (read == null || read.period.resets != now.resets) {
            return Distribution.NOTHING;
        }
        Totals totals = read.totals;
        return new Distribution(
                totals.count,
                totals.sum / perUnit,
                totals.min / perUnit,
                totals.max / perUnit,
                quantiles(read, now.number));
    }

    private Distribution.Quantiles quantiles(State read, long now) {
        long[] sums = Histogram.newSums();
        if (read.period.number >= now - 1) {
            read.current.addTo(sums);
        }
        if (read.period.number == now && read.previous != null) {
            read.previous.addTo(sums);
        }
        // A bucket's midpoint can lie outside the range of the recorded values, so clamp it.
        double min = read.totals.min;
        double max = read.totals.max;
        return share -> Math.min(max, Math.max(min, Histogram.quantile(sums, share))) / perUnit;
    }
}
