package io.matriarch.bench.workload;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.harness.ensemble.Flavor;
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

    Statistics statistics() {
        return Statistics.of(values, Measurement::value);
    }

    double median(ToDoubleFunction<Measurement> field) {
        return Statistics.of(values, field).median();
    }

    long errors() {
        return values.stream().mapToLong(Measurement::errors).sum();
    }
}
