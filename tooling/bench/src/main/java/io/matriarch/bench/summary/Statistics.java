package io.matriarch.bench.summary;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import org.apache.commons.statistics.descriptive.GeometricMean;
import org.apache.commons.statistics.descriptive.Max;
import org.apache.commons.statistics.descriptive.Mean;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.descriptive.Min;
import org.apache.commons.statistics.descriptive.Quantile;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.interval.NormalConfidenceInterval;

/** The statistics of one or more samples, from Commons Statistics. Loads with too many samples to keep use HdrHistogram instead. */
public final class Statistics {
    private final double[] values;

    private Statistics(DoubleStream samples) {
        values = samples.toArray();
        if (values.length == 0) {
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
        return Median.withDefaults().withCopy(true).evaluate(values);
    }

    /** Returns the arithmetic mean. */
    public double mean() {
        return Mean.of(values).getAsDouble();
    }

    /** Returns the geometric mean. The samples must be positive. */
    public double geometricMean() {
        return GeometricMean.of(values).getAsDouble();
    }

    /**
     * Returns half the width of Student's confidence interval for the mean, or infinity for one sample. The samples must be independent.
     * @param confidence between 0 and 1, such as 0.99
     */
    public double marginOfError(double confidence) {
        if (values.length == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double variance = Variance.of(values).getAsDouble();
        return NormalConfidenceInterval.MEAN
                .fromErrorRate(0, variance, values.length, 1 - confidence)
                .getUpperBound();
    }

    /** Returns the first sample after the lowest 99%. For up to 100 samples, this is the maximum. */
    public double p99() {
        // At exactly 0.99, the result would be the last sample of the lowest 99%.
        return Quantile.withDefaults()
                .withCopy(true)
                .with(Quantile.EstimationMethod.HF1)
                .evaluate(values, 0.99 + 1e-9);
    }

    /** Returns the smallest sample. */
    public double min() {
        return Min.of(values).getAsDouble();
    }

    /** Returns the largest sample. */
    public double max() {
        return Max.of(values).getAsDouble();
    }
}
