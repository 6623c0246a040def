package io.matriarch.bench.wan;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.SystemLoad;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Calibrates each emulated network, and then runs the rounds of each implementation on it. */
public final class WanBenchmark {

    private final Settings settings;
    private final List<Topology> topologies;
    private final List<WanWorkload> workloads;
    private final double fsyncMillis;
    private final boolean hasConditionalCommits;
    private final List<String> failures = new ArrayList<>();

    /**
     * The options that this benchmark shares with the others.
     * @param flavors the implementations to measure; etcd is added if these are all and it is installed
     * @param etcd the directory of etcd, or null to use the PATH
     * @param only prefixes of the workloads to run; empty for the default workloads
     * @param clients connections to the leader in the pipelined workload
     * @param dataDirectory receives and keeps the servers' data; null for a temporary directory
     */
    public record Settings(
            List<Flavor> flavors,
            @Nullable Path etcd,
            List<String> only,
            int rounds,
            Duration duration,
            int servers,
            int clients,
            int window,
            int kills,
            int heapMegabytes,
            @Nullable Path dataDirectory) {}

    /**
     * Validates the options.
     * @throws picocli.CommandLine.ParameterException if one is invalid
     */
    public WanBenchmark(WanOptions options, Settings settings) {
        this.settings = settings;
        topologies = options.topologies(settings.servers());
        workloads = options.workloads(settings.only());
        fsyncMillis = options.fsyncMillis();
        hasConditionalCommits = options.hasConditionalCommits();
    }

    /**
     * Runs the benchmark inside a {@link PrivateNetwork}, and returns whether every round succeeded.
     * @param json the file that also receives the results, or null
     */
    public boolean run(PrintWriter out, PrintWriter progress, @Nullable Path json)
            throws IOException, InterruptedException {
        List<Implementation> systems = new ArrayList<>(
                settings.flavors().stream().map(Implementation::of).toList());
        if (systems.size() == Flavor.values().length) {
            if (EtcdEnsemble.isInstalled(settings.etcd())) {
                systems.add(Implementation.ETCD);
            } else {
                progress.println("note: etcd is not measured; add it to the PATH, or specify --etcd DIR");
            }
        }
        SystemLoad.note().ifPresent(out::println);
        Path root = settings.dataDirectory() == null
                ? ChildProcesses.temporaryDirectory("matriarch-bench")
                : Files.createDirectories(settings.dataDirectory());
        ObjectMapper mapper = JsonMapper.shared();
        ObjectNode document = mapper.createObjectNode().put("schema", 1);
        ArrayNode networks = document.putArray("networks");
        for (Topology topology : topologies) {
            WanReport report = measure(topology, systems, root, progress);
            out.println();
            out.println(report.table());
            report.writeTo(networks.addObject());
        }
        failures.forEach(
                failure -> out.println("failed: " + failure.lines().findFirst().orElse("")));
        if (json != null) {
            document.putPOJO("failures", failures);
            Files.write(json, mapper.writerWithDefaultPrettyPrinter().writeValueAsBytes(document));
            progress.println("results written to " + json);
        }
        return failures.isEmpty();
    }

    private WanReport measure(Topology topology, List<Implementation> systems, Path root, PrintWriter progress)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(root, "rtt-" + topology.rttMillis() + "-");
        Path programs = ChildProcesses.temporaryDirectory("matriarch-bench-programs");
        List<WanResult> results = new ArrayList<>();
        try (EmulatedHosts hosts = new EmulatedHosts(topology, fsyncMillis, programs)) {
            progress.println(topology);
            Floors floors = Floors.calibrate(hosts, directory);
            floors.links().values().forEach(link -> progress.println("  measured: " + link));
            Consumer<WanResult> listener = result -> {
                results.add(result);
                progress.println("  " + WanReport.line(result));
            };
            Runner.of(systems)
                    .rounds(settings.rounds())
                    .alternating()
                    .dataIn(directory, settings.dataDirectory() != null)
                    .onFailure((turn, e) -> {
                        failures.add(topology + ", " + name(turn) + ": " + e.getMessage());
                        progress.println("  failed: " + e.getMessage());
                    })
                    .run(turn -> {
                        progress.println(name(turn));
                        hosts.heal();
                        Implementation system = turn.subject();
                        try (Cluster cluster = cluster(system, hosts, turn.directory())) {
                            new WanRound(settings, hosts, floors, system.label(), cluster, listener).run(workloads);
                        }
                    });
            return new WanReport(floors, results);
        }
    }

    private String name(Turn<Implementation> turn) {
        return "round " + turn.round() + "/" + settings.rounds() + ", "
                + turn.subject().label();
    }

    private Cluster cluster(Implementation system, EmulatedHosts hosts, Path directory) {
        if (system == Implementation.ETCD) {
            return new EtcdCluster(hosts, settings.etcd(), directory);
        }
        return new ZabCluster(
                hosts,
                EnsembleOptions.of(directory, system.flavor(), hosts.topology().servers())
                        .withHeapMegabytes(settings.heapMegabytes())
                        .withSetting("matriarch.conditionalCommits", String.valueOf(hasConditionalCommits))
                        .withApacheLogLevel("WARN"));
    }
}
