package io.matriarch.bench.report;

import java.util.Arrays;
import java.util.List;

/** All values of one metric at one x position for one implementation, with their median, minimum and maximum. */
record Series(List<Value> values) {
    static Series of(List<Outcome> outcomes, Figure figure, Contestant contestant, double at) {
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

    private static double median(double[] figures) {
        Arrays.sort(figures);
        int middle = figures.length / 2;
        return figures.length == 0
                ? Double.NaN
                : figures.length % 2 == 1 ? figures[middle] : (figures[middle - 1] + figures[middle]) / 2;
    }
}
