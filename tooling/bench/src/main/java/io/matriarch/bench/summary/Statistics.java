package io.matriarch.bench.summary;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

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
        return Arrays.stream(sorted).sum() / sorted.length;
    }

    /** Returns the geometric mean. The samples must be positive. */
    public double geometricMean() {
        return Math.exp(Arrays.stream(sorted).map(Math::log).sum() / sorted.length);
    }

    /**
     * Returns half the width of Student's confidence interval for the mean, or infinity for one sample. The samples must be independent.
     * @param confidence between 0 and 1, such as 0.99
     */
    public double marginOfError(double confidence) {
        if (sorted.length == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double mean = mean();
        double squares = Arrays.stream(sorted)
                .map(sample -> (sample - mean) * (sample - mean))
                .sum();
        int degrees = sorted.length - 1;
        return criticalT(degrees, confidence) * Math.sqrt(squares / degrees / sorted.length);
    }

    /** Integrates Student's density. With t = sqrt(degrees) tan(a), it is proportional to cos(a)^(degrees - 1), for a up to a right angle. */
    private static double criticalT(int degrees, double confidence) {
        double[] areas = new double[2000];
        double step = Math.PI / 2 / (areas.length - 1);
        for (int i = 1; i < areas.length; i++) {
            areas[i] = areas[i - 1] + Math.pow(Math.cos((i - 0.5) * step), degrees - 1);
        }
        double wanted = confidence * areas[areas.length - 1];
        int below = 0;
        while (areas[below + 1] < wanted) {
            below++;
        }
        double fraction = (wanted - areas[below]) / (areas[below + 1] - areas[below]);
        return Math.sqrt(degrees) * Math.tan((below + fraction) * step);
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
