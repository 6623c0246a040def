package io.matriarch.bench.report.html;

import static io.matriarch.bench.report.html.Markup.format;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.run.Implementation;
import java.util.Map;

/** Draws one bar per implementation for the median, with a line from the minimum to the maximum. */
final class BarPlot {
    private static final int WIDTH = 240;
    private static final int ROW = 14;

    private BarPlot() {}

    /** Returns the chart as SVG. */
    static String svg(ReportMetric metric, Map<Implementation, Series> series) {
        double max = series.values().stream()
                .mapToDouble(each -> each.statistics().max())
                .max()
                .orElse(1);
        double scale = (WIDTH - 2) / Math.max(max, 1e-9);
        StringBuilder svg = new StringBuilder(format(
                "<svg class=\"bars\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">",
                WIDTH, ROW * series.size(), Markup.escape(metric.title())));
        int y = 0;
        for (Map.Entry<Implementation, Series> entry : series.entrySet()) {
            Series each = entry.getValue();
            svg.append(format(
                    "<rect class=\"%s\" y=\"%d\" width=\"%.1f\" height=\"%d\" rx=\"2\"/>",
                    entry.getKey().key(), y + 2, Math.max(1, each.statistics().median() * scale), ROW - 4));
            svg.append(format(
                    "<path class=\"spread\" d=\"M%.1f %dH%.1f\"/>",
                    Math.max(0, each.statistics().min() * scale),
                    y + ROW / 2,
                    each.statistics().max() * scale));
            y += ROW;
        }
        return svg.append("</svg>").toString();
    }
}
