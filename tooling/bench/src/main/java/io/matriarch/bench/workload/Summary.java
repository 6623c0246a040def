package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.Flavor;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The results of one implementation for one workload, over all rounds.
 * @param values the results in measurement order; never empty
 */
record Summary(Workload workload, Flavor flavor, List<Measurement> values) {

    /** Returns the summary for this workload and implementation, or empty if there are no results. */
    static Optional<Summary> of(List<Measurement> all, Workload workload, Flavor flavor) {
        List<Measurement> values = all.stream()
                .filter(m -> m.workload() == workload && m.flavor() == flavor)
                .toList();
        return values.isEmpty() ? Optional.empty() : Optional.of(new Summary(workload, flavor, values));
    }

    double median() {
        return median(Measurement::value);
    }

    double min() {
        return values.stream().mapToDouble(Measurement::value).min().orElseThrow();
    }

    double max() {
        return values.stream().mapToDouble(Measurement::value).max().orElseThrow();
    }

    /** Returns the median of one field. For an even count, this is the mean of the two middle values. */
    double median(ToDoubleFunction<Measurement> figure) {
        double[] sorted = values.stream().mapToDouble(figure).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1
                ? sorted[middle]
                : Arrays.stream(sorted, middle - 1, middle + 1).sum() / 2;
    }

    long errors() {
        return values.stream().mapToLong(Measurement::errors).sum();
    }
}
