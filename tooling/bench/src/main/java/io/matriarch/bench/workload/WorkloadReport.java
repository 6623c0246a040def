package io.matriarch.bench.workload;

import io.matriarch.bench.run.Machine;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.SystemLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats the results of a run as a table and as JSON (docs/internals/benchmarks.md). */
final class WorkloadReport {
    private static final int SCHEMA = 1;
    private static final Table TABLE = new Table()
            .left("median [min..max]", 21)
            .left("", 10)
            .right(Flavor.MATRIARCH.label(), 31)
            .right(Flavor.APACHE.label(), 31)
            .right("ratio", 6)
            .left("p50/p99 ms, Matriarch | ZooKeeper", 0);
    private static final Table PROGRESS = new Table().left("workload", 21).right("value", 12);

    private final WorkloadSettings settings;
    private final Machine machine;
    private final Instant started;
    private final List<Measurement> measurements;
    private final List<String> failures;

    WorkloadReport(
            WorkloadSettings settings,
            Machine machine,
            Instant started,
            List<Measurement> measurements,
            List<String> failures) {
        this.settings = settings;
        this.machine = machine;
        this.started = started;
        this.measurements = measurements;
        this.failures = failures;
    }

    /** Formats one measurement as a progress line. */
    static String line(Measurement measurement) {
        Workload workload = measurement.workload();
        String value = number(workload, measurement.value());
        String line =
                PROGRESS.row(workload.label(), value) + " " + workload.unit().label();
        if (Double.isNaN(measurement.p50Millis())) {
            return line;
        }
        return line
                + String.format(
                        Locale.ROOT,
                        "   p50 %.2f ms, p99 %.2f ms, client %.2f CPU, servers %.2f CPU%s",
                        measurement.p50Millis(),
                        measurement.p99Millis(),
                        measurement.clientCpus(),
                        measurement.serverCpus(),
                        measurement.errors() == 0 ? "" : ", " + measurement.errors() + " ERRORS");
    }

    /** Returns the table of medians, ranges, ratios and latencies. */
    String table() {
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                "%d servers, %d rounds, %d clients, %d in flight per client, %d bytes; %d CPUs, %s, fsync %.0f us%n%n",
                settings.servers(),
                settings.rounds(),
                settings.connectionsPerServer() * settings.servers(),
                settings.window(),
                settings.payloadBytes(),
                machine.cpus(),
                machine.fileSystem(),
                machine.fsyncMicros()));
        text.append(TABLE.header()).append(System.lineSeparator());
        for (Workload workload : Workload.values()) {
            if (settings.workloads().contains(workload)) {
                text.append(row(workload)).append(System.lineSeparator());
            }
        }
        text.append(tlsOverhead(Workload.WRITE_PIPELINED, Workload.TLS_WRITE_PIPELINED));
        text.append(tlsOverhead(Workload.READ_PIPELINED, Workload.TLS_READ_PIPELINED));
        text.append(String.format(
                Locale.ROOT,
                "%nratio: Matriarch / Apache ZooKeeper; per second: higher is better, ms: lower is better%n"));
        SystemLoad.note(machine.loadAverage(), machine.cpus())
                .ifPresent(note -> text.append(note).append(System.lineSeparator()));
        for (String failure : failures) {
            text.append("failed: ")
                    .append(failure.lines().findFirst().orElse(""))
                    .append(System.lineSeparator());
        }
        return text.toString();
    }

    /** Writes the results as JSON. */
    void writeJson(Path file, @Nullable ObjectNode light) throws IOException {
        ObjectNode root = json();
        if (light != null) {
            root.set("light", light);
        }
        Files.writeString(file, root.toPrettyString() + System.lineSeparator());
    }

    ObjectNode json() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schema", SCHEMA);
        root.put("started", started.toString());
        ObjectNode on = root.putObject("machine");
        on.put("processors", machine.cpus());
        on.put("system", machine.system());
        on.put("java", machine.java());
        on.put("fileSystem", machine.fileSystem());
        on.put("loadAverage", machine.loadAverage());
        on.put("forceMicros", machine.fsyncMicros());
        ObjectNode configuration = root.putObject("configuration");
        configuration.put("servers", settings.servers());
        configuration.put("heapMegabytes", settings.heapMegabytes());
        configuration.put("rounds", settings.rounds());
        configuration.put("durationMillis", settings.duration().toMillis());
        configuration.put("warmUpMillis", settings.warmUp().toMillis());
        configuration.put("connectionsPerServer", settings.connectionsPerServer());
        configuration.put("window", settings.window());
        configuration.put("payloadBytes", settings.payloadBytes());
        configuration.put("killsPerRound", settings.kills());
        configuration.put("handOversPerRound", settings.transfers());
        ArrayNode results = root.putArray("results");
        for (Workload workload : Workload.values()) {
            if (settings.workloads().contains(workload)) {
                results.add(json(workload));
            }
        }
        ArrayNode failed = root.putArray("failures");
        failures.forEach(failed::add);
        return root;
    }

    private ObjectNode json(Workload workload) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("workload", workload.label());
        node.put("unit", workload.unit().label());
        node.put("better", workload.unit().isMoreBetter() ? "more" : "less");
        for (Map.Entry<String, Flavor> entry :
                List.of(Map.entry("matriarch", Flavor.MATRIARCH), Map.entry("apache", Flavor.APACHE))) {
            summary(workload, entry.getValue()).ifPresent(summary -> node.set(entry.getKey(), json(summary)));
        }
        ratio(workload).ifPresent(ratio -> node.put("ratio", ratio));
        return node;
    }

    private static ObjectNode json(Summary summary) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("median", summary.statistics().median());
        node.put("min", summary.statistics().min());
        node.put("max", summary.statistics().max());
        ArrayNode values = node.putArray("values");
        summary.values().forEach(m -> values.add(m.value()));
        if (!Double.isNaN(summary.median(Measurement::p50Millis))) {
            node.put("p50Millis", summary.median(Measurement::p50Millis));
            node.put("p99Millis", summary.median(Measurement::p99Millis));
            node.put("clientCpus", summary.median(Measurement::clientCpus));
            node.put("serverCpus", summary.median(Measurement::serverCpus));
            node.put("errors", summary.errors());
        }
        return node;
    }

    private String row(Workload workload) {
        Optional<Summary> matriarch = summary(workload, Flavor.MATRIARCH);
        Optional<Summary> zookeeper = summary(workload, Flavor.APACHE);
        return TABLE.row(
                workload.label(),
                workload.unit().label(),
                matriarch.map(WorkloadReport::spread).orElse("-"),
                zookeeper.map(WorkloadReport::spread).orElse("-"),
                ratio(workload).map(r -> Table.decimal(r, 2)).orElse("-"),
                workload.unit() == Workload.Unit.PER_SECOND
                        ? matriarch.map(WorkloadReport::latencies).orElse("-") + " | "
                                + zookeeper.map(WorkloadReport::latencies).orElse("-")
                        : "");
    }

    /** Formats TLS throughput relative to plaintext, and the server CPU time per request. Empty if not measured. */
    private String tlsOverhead(Workload plaintext, Workload secure) {
        StringBuilder text = new StringBuilder();
        for (Flavor flavor : settings.flavors()) {
            Optional<Summary> before = summary(plaintext, flavor);
            Optional<Summary> after = summary(secure, flavor);
            if (before.isPresent() && after.isPresent()) {
                text.append(String.format(
                        Locale.ROOT,
                        "%s, %s: TLS reaches %.0f %% of plaintext throughput;"
                                + " server CPU time per request: %.1f us plaintext, %.1f us TLS%n",
                        flavor.label(),
                        plaintext.label(),
                        100
                                * after.get().statistics().median()
                                / before.get().statistics().median(),
                        microsEach(before.get()),
                        microsEach(after.get())));
            }
        }
        return text.toString();
    }

    private static double microsEach(Summary summary) {
        return 1e6 * summary.median(m -> m.serverCpus() / m.value());
    }

    private static String spread(Summary summary) {
        Workload workload = summary.workload();
        return number(workload, summary.statistics().median()) + " ["
                + number(workload, summary.statistics().min()) + ".."
                + number(workload, summary.statistics().max()) + "]";
    }

    private static String latencies(Summary summary) {
        return String.format(
                Locale.ROOT,
                "%.2f/%.2f",
                summary.median(Measurement::p50Millis),
                summary.median(Measurement::p99Millis));
    }

    private Optional<Summary> summary(Workload workload, Flavor flavor) {
        return Summary.of(measurements, workload, flavor);
    }

    private Optional<Double> ratio(Workload workload) {
        return summary(workload, Flavor.MATRIARCH)
                .flatMap(matriarch -> summary(workload, Flavor.APACHE)
                        .map(zookeeper -> matriarch.statistics().median()
                                / zookeeper.statistics().median()));
    }

    private static String number(Workload workload, double value) {
        return String.format(
                Locale.ROOT,
                workload.unit() == Workload.Unit.PER_SECOND ? "%,.0f" : value < 10 ? "%,.2f" : "%,.1f",
                value);
    }
}
