package io.matriarch.bench.summary;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.StatUtils;

/** The statistics of one or more samples. Loads with too many samples to keep use HdrHistogram instead. */
public final class Statistics {
    private final double[] sorted;

    private Statistics(DoubleStream samples) {
        sorted = samples.sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalArgumentException("statistics need at least one sample");
        }
    }

    /** Returns the statistics of these samples. */
    public static Statistics of(double... samples) {
        return new Statistics(Arrays.stream(samples));
    }

    /** Returns the statistics of these samples. */
    public static Statistics of(Collection<Double> samples) {
        return of(samples, Double::doubleValue);
    }

    /** Returns the statistics of one field of these results. */
    public static <T> Statistics of(Collection<T> results, ToDoubleFunction<? super T> field) {
        return new Statistics(results.stream().mapToDouble(field));
    }

    /** Returns the one or two results that determine the median of a field. There must be at least one result. */
    public static <T> List<T> middle(Collection<T> results, ToDoubleFunction<? super T> field) {
        List<T> ascending =
                results.stream().sorted(Comparator.comparingDouble(field)).toList();
        return ascending.subList((ascending.size() - 1) / 2, ascending.size() / 2 + 1);
    }

    /** Returns the middle sample, or for an even count the mean of the two middle samples. */
    public double median() {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Returns the arithmetic mean. */
    public double mean() {
        return StatUtils.mean(sorted);
    }

    /** Returns the geometric mean. The samples must be positive. */
    public double geometricMean() {
        return StatUtils.geometricMean(sorted);
    }

    /**
     * Returns half the width of Student's confidence interval for the mean, or infinity for one sample. The samples must be independent.
     * @param confidence between 0 and 1, such as 0.99
     */
    public double marginOfError(double confidence) {
        if (sorted.length == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double t = new TDistribution(null, sorted.length - 1).inverseCumulativeProbability((1 + confidence) / 2);
        return t * Math.sqrt(StatUtils.variance(sorted) / sorted.length);
    }

    /** Returns the first sample after the lowest 99%. For up to 100 samples, this is the maximum. */
    public double p99() {
        return sorted[(int) (sorted.length * 99L / 100)];
    }

    /** Returns the smallest sample. */
    public double min() {
        return sorted[0];
    }

    /** Returns the largest sample. */
    public double max() {
        return sorted[sorted.length - 1];
    }
}
