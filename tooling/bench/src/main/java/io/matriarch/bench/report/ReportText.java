package io.matriarch.bench.report;

import io.matriarch.bench.report.result.ExperimentResult;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats stored results as one table for each section. */
record ReportText(String machine, List<ExperimentResult> results) {
    private static final Table TABLE = new Table()
            .left("", 72)
            .left("unit", 0)
            .right("ratio", 6)
            .left("Matriarch", 46)
            .left("ZooKeeper", 46)
            .left("etcd", 0);

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(machine));
        if (results.stream().anyMatch(ExperimentResult::isQuick)) {
            lines.add("Measured with --quick. This is a smoke test, and the results are not reliable.");
        }
        double load = results.stream()
                .mapToDouble(ExperimentResult::loadAverage)
                .max()
                .orElse(0);
        lines.add("The highest load average before a measurement was " + Table.decimal(load, 1) + ".");
        lines.add(
                "A result is the median of the runs, with their range and the CPU time of all servers per operation.");
        lines.add("ratio: Matriarch / ZooKeeper");
        for (ReportMetric.Section section : ReportMetric.Section.values()) {
            List<String> rows = Stream.of(ReportMetric.values())
                    .filter(metric -> metric.section() == section && isMeasured(metric))
                    .map(this::row)
                    .toList();
            if (!rows.isEmpty()) {
                lines.addAll(List.of("", section.title(), TABLE.header()));
                lines.addAll(rows);
            }
        }
        results.stream()
                .filter(result -> !result.isSuccessful())
                .forEach(result -> lines.add("FAILED: " + result.experiment() + ", "
                        + result.implementation().label() + ", run " + result.run() + ": " + result.failure()));
        return lines;
    }

    private boolean isMeasured(ReportMetric metric) {
        return Stream.of(Implementation.values())
                .anyMatch(each -> !values(metric, each).isEmpty());
    }

    private String row(ReportMetric metric) {
        List<Value> matriarch = values(metric, Implementation.MATRIARCH);
        List<Value> apache = values(metric, Implementation.APACHE);
        String ratio = matriarch.isEmpty() || apache.isEmpty()
                ? "-"
                : number(Statistics.of(matriarch, Value::value).median()
                        / Statistics.of(apache, Value::value).median());
        return TABLE.row(
                metric.title(),
                metric.unit(),
                ratio,
                cell(matriarch),
                cell(apache),
                cell(values(metric, Implementation.ETCD)));
    }

    private List<Value> values(ReportMetric metric, Implementation implementation) {
        return results.stream()
                .filter(result -> result.implementation() == implementation)
                .flatMap(result -> result.values().stream())
                .filter(value -> value.metric() == metric)
                .toList();
    }

    private static String cell(List<Value> values) {
        if (values.isEmpty()) {
            return "-";
        }
        Statistics runs = Statistics.of(values, Value::value);
        double cpuMicros = Statistics.of(values, Value::cpuMicros).median();
        return number(runs.median()) + " (" + number(runs.min()) + "-" + number(runs.max()) + ")"
                + (cpuMicros > 0 ? ", " + number(cpuMicros) + " µs" : "");
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%,.0f", value);
    }
}
