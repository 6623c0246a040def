package io.matriarch.bench.report.html;

import static io.matriarch.bench.report.html.Markup.escape;
import static io.matriarch.bench.report.html.Markup.format;
import static io.matriarch.bench.report.html.Markup.number;

import io.matriarch.bench.report.result.ExperimentResult;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Renders all stored results as one self-contained HTML page without scripts. */
public final class Page {
    private final String machine;
    private final Map<String, String> notes;
    private final List<ExperimentResult> outcomes;

    public Page(String machine, Map<String, String> notes, List<ExperimentResult> outcomes) {
        this.machine = machine;
        this.notes = notes;
        this.outcomes = outcomes;
    }

    public String html() {
        StringBuilder html = new StringBuilder();
        html.append("<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">")
                .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">")
                .append("<title>Matriarch compared with ZooKeeper</title><style>")
                .append(style())
                .append("</style></head><body>\n<h1>Matriarch compared with ZooKeeper</h1>\n");
        head(html);
        for (ReportMetric.Section section : ReportMetric.Section.values()) {
            List<ReportMetric> metrics = Arrays.stream(ReportMetric.values())
                    .filter(metric -> metric.section() == section && isMeasured(metric))
                    .toList();
            if (!metrics.isEmpty()) {
                html.append("<h2>").append(escape(section.title())).append("</h2>\n");
                if (section == ReportMetric.Section.CURVES) {
                    metrics.forEach(metric -> curve(html, metric));
                } else {
                    table(html, metrics);
                }
            }
        }
        failures(html);
        return html.append("</body></html>\n").toString();
    }

    private void head(StringBuilder html) {
        html.append("<p>").append(escape(machine)).append("</p>\n");
        if (outcomes.stream().anyMatch(ExperimentResult::isQuick)) {
            html.append("<p class=\"warning\">Measured with <code>--quick</code>. This is a smoke test,"
                    + " and the results are not reliable.</p>\n");
        }
        double load = outcomes.stream()
                .mapToDouble(ExperimentResult::loadAverage)
                .max()
                .orElse(0);
        html.append(format(
                "<p>Each result is the median of all runs, followed by the minimum and"
                        + " maximum. <i>CPU</i> is the CPU"
                        + " time of all servers per operation, which other load on the machine barely affects."
                        + " The highest load average before a measurement was %.1f.</p>%n",
                load));
        html.append("<p class=\"legend\">");
        for (Implementation implementation : Implementation.values()) {
            if (outcomes.stream().anyMatch(outcome -> outcome.implementation() == implementation)) {
                html.append(format("<span class=\"%s\">%s</span> ", implementation.key(), implementation.label()));
            }
        }
        html.append("</p>\n");
    }

    private void table(StringBuilder html, List<ReportMetric> metrics) {
        html.append("<table><thead><tr><th>benchmark</th>");
        for (Implementation implementation : Implementation.values()) {
            html.append("<th>").append(implementation.label()).append("</th>");
        }
        html.append("<th>ratio to ZooKeeper</th><th></th></tr></thead><tbody>\n");
        for (ReportMetric metric : metrics) {
            Map<Implementation, Series> series = series(metric, 0);
            html.append("<tr><th>").append(escape(metric.title())).append("</th>");
            for (Implementation implementation : Implementation.values()) {
                html.append(format("<td data-of=\"%s\">", implementation.label()))
                        .append(series.containsKey(implementation) ? cell(metric, series.get(implementation)) : "–")
                        .append("</td>");
            }
            html.append("<td data-of=\"ratio\">")
                    .append(ratio(metric, series))
                    .append("</td><td>")
                    .append(BarPlot.svg(metric, series))
                    .append("</td></tr>\n");
        }
        html.append("</tbody></table>\n");
    }

    private static String cell(ReportMetric metric, Series series) {
        String text = format(
                "<b>%s</b> %s <small>%s – %s",
                number(series.statistics().median()),
                metric.unit(),
                number(series.statistics().min()),
                number(series.statistics().max()));
        return text + (series.cpuMicros() > 0 ? format(", CPU %s µs", number(series.cpuMicros())) : "") + "</small>";
    }

    private static String ratio(ReportMetric metric, Map<Implementation, Series> series) {
        if (!series.containsKey(Implementation.MATRIARCH) || !series.containsKey(Implementation.APACHE)) {
            return "–";
        }
        double ratio = series.get(Implementation.MATRIARCH).statistics().median()
                / series.get(Implementation.APACHE).statistics().median();
        boolean isBetter = metric.isMoreBetter() ? ratio > 1 : ratio < 1;
        return format("<span class=\"%s\">%s</span>", isBetter ? "better" : "worse", number(ratio));
    }

    /** Returns the curves as standalone SVG files, by name. */
    public Map<String, String> charts() {
        Map<String, String> charts = new TreeMap<>();
        for (ReportMetric metric : ReportMetric.values()) {
            if (metric.section() == ReportMetric.Section.CURVES && isMeasured(metric)) {
                charts.put(metric.key(), StandaloneChart.svg(metric, curves(metric)));
            }
        }
        return charts;
    }

    private Map<Implementation, NavigableMap<Double, Series>> curves(ReportMetric metric) {
        Map<Implementation, NavigableMap<Double, Series>> curves = new EnumMap<>(Implementation.class);
        for (double at : positions(metric)) {
            series(metric, at)
                    .forEach((implementation, series) -> curves.computeIfAbsent(implementation, c -> new TreeMap<>())
                            .put(at, series));
        }
        return curves;
    }

    @SuppressWarnings("NullAway") // predates the check
    private void curve(StringBuilder html, ReportMetric metric) {
        Map<Implementation, NavigableMap<Double, Series>> curves = curves(metric);
        html.append(format("<figure><figcaption>%s (%s)</figcaption>", escape(metric.title()), metric.unit()))
                .append(new CurvePlot(metric, curves).svg());
        String note = notes.get(metric.key());
        if (note != null) {
            html.append("<p><b>Explanation:</b> ").append(escape(note)).append("</p>");
        }
        html.append("<details><summary>Results</summary><table><thead><tr><th>")
                .append(escape(metric.axis()))
                .append("</th>");
        curves.keySet()
                .forEach(implementation ->
                        html.append("<th>").append(implementation.label()).append("</th>"));
        html.append("</tr></thead><tbody>");
        for (double at : positions(metric)) {
            html.append(format("<tr><th>%,.0f</th>", at));
            curves.forEach((implementation, curve) -> html.append(format("<td data-of=\"%s\">", implementation.label()))
                    .append(curve.containsKey(at) ? cell(metric, curve.get(at)) : "–")
                    .append("</td>"));
            html.append("</tr>");
        }
        html.append("</tbody></table></details></figure>\n");
    }

    private void failures(StringBuilder html) {
        List<ExperimentResult> failed =
                outcomes.stream().filter(o -> !o.isSuccessful()).toList();
        if (!failed.isEmpty()) {
            html.append("<h2>Failed benchmarks</h2>\n<p>Run the same command again to retry them.</p><ul>");
            for (ExperimentResult each : failed) {
                html.append(format(
                        "<li>%s, %s, run %d: <pre>%s</pre></li>",
                        escape(each.experiment()), each.implementation().label(), each.run(), escape(each.failure())));
            }
            html.append("</ul>\n");
        }
    }

    private boolean isMeasured(ReportMetric metric) {
        return !positions(metric).isEmpty();
    }

    private List<Double> positions(ReportMetric metric) {
        return outcomes.stream()
                .flatMap(outcome -> outcome.values().stream())
                .filter(value -> value.metric() == metric)
                .map(Value::at)
                .distinct()
                .sorted()
                .toList();
    }

    private Map<Implementation, Series> series(ReportMetric metric, double at) {
        Map<Implementation, Series> all = new EnumMap<>(Implementation.class);
        for (Implementation implementation : Implementation.values()) {
            Series series = Series.of(outcomes, metric, implementation, at);
            if (!series.isEmpty()) {
                all.put(implementation, series);
            }
        }
        return all;
    }

    private static String style() {
        try (InputStream in = Page.class.getResourceAsStream("page.css")) {
            if (in == null) {
                throw new IllegalStateException("page.css is missing from the package of " + Page.class);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
