package io.matriarch.server.metrics;

import io.matriarch.server.metrics.Family.Amount;
import io.matriarch.server.metrics.Family.Sample;
import io.matriarch.server.metrics.Family.Spread;
import java.util.Map;

/**
 * Writes the Prometheus text exposition format, version 0.0.4.
 *
 * <pre>
 * # HELP readlatency latency of read requests, in ms
 * # TYPE readlatency summary
 * readlatency{quantile="0.5"} 0.081
 * readlatency_count 1234.0
 * readlatency_sum 120.5
 * </pre>
 */
public final class PrometheusText {
    /** The HTTP content type of this format. */
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final double[] NONE = {};
    private static final double[] MEDIAN = {0.5};
    private static final double[] TAIL = {0.5, 0.9, 0.99};

    private final StringBuilder text = new StringBuilder();

    /** Receives one sample: its name with labels, and its value. */
    interface Sink {
        void sample(String nameWithLabels, double value);
    }

    void add(Family family) {
        String name = family.name();
        text.append("# HELP ").append(name).append(' ').append(escaped(family.help()));
        text.append("\n# TYPE ")
                .append(name)
                .append(' ')
                .append(typeOf(family.type()))
                .append('\n');
        family.samples().forEach(sample -> visit(family, sample, this::line));
    }

    private void line(String nameWithLabels, double value) {
        // Java's number format is valid for Prometheus, except for infinity.
        String number = Double.isInfinite(value) ? (value > 0 ? "+Inf" : "-Inf") : Double.toString(value);
        text.append(nameWithLabels).append(' ').append(number).append('\n');
    }

    private static String typeOf(Family.Type type) {
        return switch (type) {
            case COUNTER -> "counter";
            case GAUGE -> "gauge";
            case TOTALS, SUMMARY, DETAILED_SUMMARY -> "summary";
        };
    }

    /** Passes each Prometheus line of {@code sample} to {@code sink}. */
    static void visit(Family family, Sample sample, Sink sink) {
        String name = family.name();
        String labels = labels(sample.labels());
        if (sample.value() instanceof Amount amount) {
            sink.sample(name + inBraces(labels), amount.number().doubleValue());
        } else if (sample.value() instanceof Spread spread) {
            Distribution distribution = spread.distribution();
            for (double share : sharesOf(family.type())) {
                String quantile = (labels.isEmpty() ? "" : labels + ",") + "quantile=\"" + share + "\"";
                sink.sample(name + inBraces(quantile), distribution.recent().at(share));
            }
            sink.sample(name + "_count" + inBraces(labels), (double) distribution.count());
            sink.sample(name + "_sum" + inBraces(labels), distribution.sum());
        }
    }

    private static double[] sharesOf(Family.Type type) {
        return switch (type) {
            case DETAILED_SUMMARY -> TAIL;
            case SUMMARY -> MEDIAN;
            case COUNTER, GAUGE, TOTALS -> NONE;
        };
    }

    private static String inBraces(String labels) {
        return labels.isEmpty() ? "" : "{" + labels + "}";
    }

    private static String labels(Map<String, String> labels) {
        StringBuilder text = new StringBuilder();
        labels.forEach((label, value) -> text.append(text.isEmpty() ? "" : ",")
                .append(label)
                .append("=\"")
                .append(escaped(value).replace("\"", "\\\""))
                .append('"'));
        return text.toString();
    }

    private static String escaped(String words) {
        return words.replace("\\", "\\\\").replace("\n", "\\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
