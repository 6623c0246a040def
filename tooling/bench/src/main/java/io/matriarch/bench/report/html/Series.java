package io.matriarch.bench.report.html;

import io.matriarch.bench.report.result.Outcome;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.summary.Statistics;
import java.util.List;

/** All values of one metric at one x position for one implementation. */
record Series(List<Value> values) {
    static Series of(List<Outcome> outcomes, ReportMetric figure, Implementation contestant, double at) {
        return new Series(outcomes.stream()
                .filter(outcome -> outcome.contestant() == contestant)
                .flatMap(outcome -> outcome.values().stream())
                .filter(value -> value.figure() == figure && value.at() == at)
                .toList());
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    Statistics statistics() {
        return Statistics.of(values, Value::value);
    }

    double cpuMicros() {
        return Statistics.of(values, Value::cpuMicros).median();
    }
}
