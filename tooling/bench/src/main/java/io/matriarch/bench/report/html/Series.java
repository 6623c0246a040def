package io.matriarch.bench.report.html;

import io.matriarch.bench.report.result.Outcome;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import java.util.Arrays;
import java.util.List;

/** All values of one metric at one x position for one implementation, with their median, minimum and maximum. */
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

    double median() {
        return median(values.stream().mapToDouble(Value::value).toArray());
    }

    double cpuMicros() {
        return median(values.stream().mapToDouble(Value::cpuMicros).toArray());
    }

    double min() {
        return values.stream().mapToDouble(Value::value).min().orElse(Double.NaN);
    }

    double max() {
        return values.stream().mapToDouble(Value::value).max().orElse(Double.NaN);
    }

    private static double median(double[] samples) {
        Arrays.sort(samples);
        int middle = samples.length / 2;
        return samples.length == 0
                ? Double.NaN
                : samples.length % 2 == 1 ? samples[middle] : (samples[middle - 1] + samples[middle]) / 2;
    }
}
