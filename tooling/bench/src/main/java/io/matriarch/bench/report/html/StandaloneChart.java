package io.matriarch.bench.report.html;

import static io.matriarch.bench.report.html.Markup.escape;
import static io.matriarch.bench.report.html.Markup.format;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.run.Implementation;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Renders a curve as a standalone SVG file with a title and a legend, for use in documents. It has its own styles, because image viewers
 * may not support the CSS variables of the HTML page.
 */
final class StandaloneChart {
    private static final int HEAD = 52;
    private static final int LEGEND_STEP = 150;
    private static final String STYLE = "text{fill:#59625d;font:13px Helvetica,Arial,sans-serif}"
            + ".title{fill:#1d2320;font-size:16px;font-weight:bold}"
            + ".grid{stroke:#dde3e0}.line{fill:none;stroke-width:2.5}"
            + "rect.matriarch,circle.matriarch{fill:#1b7f4b}.line.matriarch{stroke:#1b7f4b}"
            + "rect.apache,circle.apache{fill:#9aa3a0}.line.apache{stroke:#9aa3a0}"
            + "rect.etcd,circle.etcd{fill:#4a86c5}.line.etcd{stroke:#4a86c5}";

    private StandaloneChart() {}

    /** Returns the complete SVG document. */
    static String svg(ReportMetric metric, Map<Implementation, NavigableMap<Double, Series>> curves) {
        StringBuilder svg = new StringBuilder(format(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\"><style>%s</style>%n",
                CurvePlot.WIDTH, CurvePlot.HEIGHT + HEAD, STYLE));
        svg.append("<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n");
        svg.append(format(
                "<text class=\"title\" x=\"20\" y=\"24\">%s (%s)</text>%n", escape(metric.title()), metric.unit()));
        int x = 20;
        for (Implementation implementation : curves.keySet()) {
            svg.append(format(
                    "<rect class=\"%s\" x=\"%d\" y=\"35\" width=\"14\" height=\"10\"/>", implementation.key(), x));
            svg.append(format("<text x=\"%d\" y=\"45\">%s</text>%n", x + 20, implementation.label()));
            x += LEGEND_STEP;
        }
        String drawing = new CurvePlot(metric, curves).drawing();
        return svg.append(format("<g transform=\"translate(0 %d)\">", HEAD))
                .append(drawing)
                .append("</g>\n</svg>\n")
                .toString();
    }
}
