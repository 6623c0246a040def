package io.matriarch.server.metrics;

import io.matriarch.server.metrics.Family.Amount;
import io.matriarch.server.metrics.Family.Sample;
import io.matriarch.server.metrics.Family.Spread;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Builds the fields of {@code mntr} and {@code /commands/monitor} in one of ZooKeeper's two formats (SURFACE-5.1).
 *
 * <pre>
 * avg_readlatency, min_…, max_…, cnt_…, sum_…, p50_…      the default; integers except for the average
 * readlatency{quantile="0.5"}, readlatency_count, …       with the Prometheus provider; all floating-point
 * </pre>
 */
final class MonitorFields {
    private final Map<String, Object> fields;
    private final boolean isLabelled;

    MonitorFields(Map<String, Object> infoFields, boolean isLabelled) {
        this.fields = new LinkedHashMap<>(infoFields);
        this.isLabelled = isLabelled;
    }

    Map<String, Object> asMap() {
        return fields;
    }

    void add(Family family) {
        if (family.name().equals(BuildMetrics.INFO)) {
            // Compat: Telegraf rejects the whole response if a key contains a date. zk_version has the same facts.
            return;
        } else if (family.name().startsWith(Readings.CLIENT_CERTIFICATE)) {
            // A subject is no valid part of a key either.
            return;
        }
        if (isLabelled) {
            for (Sample sample : family.samples()) {
                PrometheusText.visit(family, sample, (name, value) -> fields.put(name, finite(value)));
            }
        } else {
            addPlain(family);
        }
    }

    /**
     * Deviation: ZooKeeper copies a label, such as the name of a znode, into the key. Exporters use the key as a metric name, and Prometheus
     * discards a whole scrape for one invalid name. A label that is valid keeps its text. Another gets a number if its substitute is taken.
     */
    private void addPlain(Family family) {
        Set<String> taken = new HashSet<>();
        family.samples().forEach(sample -> taken.add(labelOf(sample)));
        for (Sample sample : family.samples()) {
            String label = labelOf(sample);
            String valid = validName(label);
            String unique = valid;
            for (int number = 2; !valid.equals(label) && !taken.add(unique); number++) {
                unique = valid + "_" + number;
            }
            addPlain(sample.labels().isEmpty() ? family.name() : unique + "_" + family.name(), family, sample);
        }
    }

    private static String labelOf(Sample sample) {
        return String.join("_", sample.labels().values());
    }

    /** Punctuation becomes an underscore, as in the exporters. Other characters get their code, so that names in any script stay distinct. */
    private static String validName(String label) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < label.length(); i++) {
            char c = label.charAt(i);
            if (c >= 0x80) {
                name.append('u').append(HexFormat.of().toHexDigits(c));
            } else {
                name.append(Character.isLetterOrDigit(c) ? c : '_');
            }
        }
        return name.toString();
    }

    /** Compat: JSON has no NaN, so ZooKeeper writes it as a string. */
    private static Object finite(double value) {
        return Double.isFinite(value) ? value : (Object) Double.toString(value);
    }

    private void addPlain(String name, Family family, Sample sample) {
        if (sample.value() instanceof Amount amount) {
            fields.put(name, amount.number());
        } else if (sample.value() instanceof Spread spread) {
            Distribution distribution = spread.distribution();
            fields.put("avg_" + name, Math.round(distribution.average() * 1e4) / 1e4);
            fields.put("min_" + name, Math.round(distribution.min()));
            fields.put("max_" + name, Math.round(distribution.max()));
            fields.put("cnt_" + name, distribution.count());
            fields.put("sum_" + name, Math.round(distribution.sum()));
            if (family.type() == Family.Type.DETAILED_SUMMARY) {
                fields.put("p50_" + name, rounded(distribution, 0.5));
                fields.put("p95_" + name, rounded(distribution, 0.95));
                fields.put("p99_" + name, rounded(distribution, 0.99));
                fields.put("p999_" + name, rounded(distribution, 0.999));
            }
        }
    }

    /** Compat: the result is 0 if there are no values. */
    private static long rounded(Distribution distribution, double share) {
        return Math.round(distribution.recent().at(share));
    }
}
