package io.matriarch.bench.report.html;

import static io.matriarch.bench.report.html.Markup.format;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.summary.Statistics;
import java.util.Map;
import java.util.NavigableMap;

/** Draws one line per implementation. Both axes are logarithmic, except that the number of servers is linear. */
final class CurvePlot {
    static final int WIDTH = 640;
    static final int HEIGHT = 300;
    private static final int LEFT = 70;
    private static final int RIGHT = 600;
    private static final int TOP = 16;
    private static final int BOTTOM = 250;
    private static final int LINEAR_AXIS_LIMIT = 10;

    private final ReportMetric metric;
    private final Map<Implementation, NavigableMap<Double, Series>> curves;
    private final boolean isLinear;
    private final double fromX;
    private final double toX;
    private final double fromY;
    private final double toY;

    CurvePlot(ReportMetric metric, Map<Implementation, NavigableMap<Double, Series>> curves) {
        this.metric = metric;
        this.curves = curves;
        double max = curves.values().stream()
                .mapToDouble(NavigableMap::lastKey)
                .max()
                .orElse(1);
        double min = curves.values().stream()
                .mapToDouble(NavigableMap::firstKey)
                .min()
                .orElse(1);
        isLinear = max < LINEAR_AXIS_LIMIT;
        fromX = isLinear ? 0 : Math.floor(Math.log10(min));
        toX = isLinear ? max : Math.max(fromX + 1, Math.ceil(Math.log10(max)));
        Statistics all = Statistics.of(
                curves.values().stream()
                        .flatMap(curve -> curve.values().stream())
                        .flatMap(series -> series.values().stream())
                        .toList(),
                value -> Math.max(1e-3, value.value()));
        fromY = Math.floor(Math.log10(all.min()));
        toY = Math.max(fromY + 1, Math.ceil(Math.log10(all.max())));
    }

    /** Returns the chart as SVG for a page that provides the style sheet. */
    String svg() {
        return format(
                        "<svg class=\"curve\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\">",
                        WIDTH, HEIGHT, Markup.escape(metric.title() + ", by " + metric.axis()))
                + drawing()
                + "</svg>";
    }

    /** Returns the chart's elements without the enclosing SVG element. */
    String drawing() {
        StringBuilder svg = new StringBuilder();
        for (double step = fromY; step <= toY; step++) {
            double y = y(Math.pow(10, step));
            svg.append(format("<path class=\"grid\" d=\"M%d %.1fH%d\"/>", LEFT, y, RIGHT));
            svg.append(format("<text x=\"%d\" y=\"%.1f\" text-anchor=\"end\">%s</text>", LEFT - 8, y + 4, mark(step)));
        }
        for (double step = Math.max(isLinear ? 1 : fromX, fromX); step <= toX; step++) {
            double x = x(isLinear ? step : Math.pow(10, step));
            svg.append(format("<path class=\"grid\" d=\"M%.1f %dV%d\"/>", x, TOP, BOTTOM));
            svg.append(format(
                    "<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\">%s</text>",
                    x, BOTTOM + 18, isLinear ? format("%.0f", step) : mark(step)));
        }
        svg.append(format(
                "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\">%s</text>",
                (LEFT + RIGHT) / 2, HEIGHT - 8, Markup.escape(metric.axis())));
        curves.forEach((implementation, curve) -> draw(svg, implementation, curve));
        return svg.toString();
    }

    private void draw(StringBuilder svg, Implementation implementation, NavigableMap<Double, Series> curve) {
        StringBuilder line = new StringBuilder();
        StringBuilder dots = new StringBuilder();
        curve.forEach((at, series) -> {
            double x = x(at);
            double y = y(series.statistics().median());
            line.append(format("%s%.1f %.1f", line.isEmpty() ? "M" : "L", x, y));
            dots.append(format(
                    "<circle class=\"%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"4\"><title>%s, %,.0f %s: %s %s</title></circle>",
                    implementation.key(),
                    x,
                    y,
                    implementation.label(),
                    at,
                    Markup.escape(metric.axis()),
                    Markup.number(series.statistics().median()),
                    metric.unit()));
        });
        svg.append(format("<path class=\"line %s\" d=\"%s\"/>", implementation.key(), line))
                .append(dots);
    }

    private static String mark(double decade) {
        return decade < 0
                ? format("%." + (int) -decade + "f", Math.pow(10, decade))
                : format("%,.0f", Math.pow(10, decade));
    }

    private double x(double at) {
        double position = isLinear ? at : Math.log10(at);
        return LEFT + (RIGHT - LEFT) * (position - fromX) / (toX - fromX);
    }

    private double y(double value) {
        double position = Math.log10(Math.max(1e-3, value));
        return BOTTOM - (BOTTOM - TOP) * (position - fromY) / (toY - fromY);
    }
}
