package io.matriarch.server.metrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A snapshot of all metrics of a server, which can be formatted for Prometheus, {@code mntr} or the admin port. */
public final class Readings {
    /** Starts the name of every metric whose label is a client's subject. The most urgent sample comes first. */
    public static final String CLIENT_CERTIFICATE = "matriarch_client_certificate_";

    /** Ends the name of every metric whose label is a znode. */
    static final String PER_NAMESPACE = "_per_namespace";

    private final Map<String, Object> infoFields;
    private final List<Family> families;
    private final List<Family> ofJvm;
    private final boolean isLabelled;
    private @Nullable String prometheusPage;

    /**
     * Creates a snapshot.
     *
     * @param infoFields the textual fields by key, such as version and server_state
     * @param families the server's own metrics
     * @param ofJvm the JVM and process metrics; empty if they are disabled
     * @param isLabelled whether {@code mntr} uses Prometheus names and labels. Compat: ZooKeeper does so with its Prometheus provider
     */
    public Readings(Map<String, Object> infoFields, List<Family> families, List<Family> ofJvm, boolean isLabelled) {
        this.infoFields = new LinkedHashMap<>(infoFields);
        this.families = List.copyOf(families);
        this.ofJvm = List.copyOf(ofJvm);
        this.isLabelled = isLabelled;
    }

    /** Returns these readings without the labels that the caller may not see. */
    public Readings forCaller(VisibleNames visible) {
        if (visible.ofClients() && visible.ofZnodes()) {
            return this;
        }
        List<Family> shown = families.stream()
                .filter(family -> visible.ofZnodes() || !family.name().endsWith(PER_NAMESPACE))
                .map(family -> visible.ofClients() || !family.name().startsWith(CLIENT_CERTIFICATE)
                        ? family
                        : mostUrgent(family))
                .toList();
        return new Readings(infoFields, shown, ofJvm, isLabelled);
    }

    /** Keeps the first sample without its subject, so that the alert still fires. */
    private static Family mostUrgent(Family family) {
        List<Family.Sample> first = family.samples().stream()
                .limit(1)
                .map(sample -> new Family.Sample(Map.of(), sample.value()))
                .toList();
        return new Family(family.name(), family.type(), family.help(), first);
    }

    /** Returns the value of a counter or gauge without labels, or null if it is missing. */
    public @Nullable Number amount(String name) {
        for (Family family : families) {
            if (family.name().equals(name)
                    && family.samples().size() == 1
                    && family.samples().get(0).value() instanceof Family.Amount amount) {
                return amount.number();
            }
        }
        return null;
    }

    /** Returns the metrics in the Prometheus text format ({@link PrometheusText#CONTENT_TYPE}). */
    public synchronized String prometheusPage() {
        String known = prometheusPage;
        if (known == null) {
            PrometheusText text = new PrometheusText();
            families.forEach(text::add);
            ofJvm.forEach(text::add);
            known = text.toString();
            prometheusPage = known;
        }
        return known;
    }

    /**
     * Returns the fields of {@code /commands/monitor} in order, excluding those that all commands have. The values are strings, integers
     * and finite floating-point numbers.
     */
    public Map<String, Object> monitorFields() {
        MonitorFields fields = new MonitorFields(infoFields, isLabelled);
        families.forEach(fields::add);
        if (isLabelled) {
            ofJvm.forEach(fields::add);
        }
        return fields.asMap();
    }

    /** Returns the response to {@code mntr}, with one line per field. */
    public String mntr() {
        StringBuilder text = new StringBuilder();
        monitorFields()
                .forEach((key, value) -> text.append("zk_")
                        .append(key)
                        .append('\t')
                        .append(value)
                        .append('\n'));
        return text.toString();
    }
}
