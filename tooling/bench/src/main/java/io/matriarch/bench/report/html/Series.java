package io.matriarch.bench.report.html;

import io.matriarch.bench.report.result.ExperimentResult;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.summary.Statistics;
import java.util.List;

/** All values of one metric at one x position for one implementation. */
record Series(List<Value> values) {
    static Series of(List<ExperimentResult> outcomes, ReportMetric metric, Implementation implementation, double at) {
        return new Series(outcomes.stream()
                .filter(outcome -> outcome.implementation() == implementation)
                .flatMap(outcome -> outcome.values().stream())
                .filter(value -> value.metric() == metric && value.at() == at)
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
