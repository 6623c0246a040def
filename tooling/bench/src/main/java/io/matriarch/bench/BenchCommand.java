package io.matriarch.bench;

import io.matriarch.bench.candidates.CandidatesCommand;
import io.matriarch.bench.candidates.KillsCommand;
import io.matriarch.bench.commands.CommandsCommand;
import io.matriarch.bench.compare.CompareCommand;
import io.matriarch.bench.fairness.FairnessCommand;
import io.matriarch.bench.join.JoinCommand;
import io.matriarch.bench.light.LightBenchmark;
import io.matriarch.bench.light.LightSettings;
import io.matriarch.bench.light.LightState;
import io.matriarch.bench.light.LightTiming;
import io.matriarch.bench.light.LightTransport;
import io.matriarch.bench.minority.MinorityCommand;
import io.matriarch.bench.report.ReportRun;
import io.matriarch.bench.run.Build;
import io.matriarch.bench.run.Machine;
import io.matriarch.bench.scaling.ScalingCommand;
import io.matriarch.bench.wan.PrivateNetwork;
import io.matriarch.bench.wan.WanBenchmark;
import io.matriarch.bench.wan.WanOptions;
import io.matriarch.bench.workload.Workload;
import io.matriarch.bench.workload.WorkloadBenchmark;
import io.matriarch.bench.workload.WorkloadSettings;
import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.cli.option.ParserSettings;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code matriarch bench}: benchmarks Matriarch and Apache ZooKeeper alternately and prints both results and their ratio. Exits with 0 if
 * every round succeeded, otherwise with 1.
 */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        subcommands = {
            CandidatesCommand.class,
            CommandsCommand.class,
            CompareCommand.class,
            FairnessCommand.class,
            JoinCommand.class,
            KillsCommand.class,
            MinorityCommand.class,
            ScalingCommand.class
        },
        description = "Benchmarks Matriarch and Apache ZooKeeper on this machine and compares the results.")
public final class BenchCommand implements Callable<Integer> {
    private static final Duration QUICK_DURATION = Duration.ofSeconds(2);
    private static final Duration QUICK_LIGHT_DURATION = Duration.ofSeconds(1);

    @Spec
    @Nullable
    CommandSpec spec;

    @Option(names = "--quick", description = "Run one short round as a smoke test. The results are not reliable.")
    boolean isQuick;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds; results are medians (default 5).")
    int rounds = 5;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            description = "Measurement time per workload and round (default 5s; the light workload has 60s young,"
                    + " 30s aged and 6s idle). A bare number is in seconds.")
    long durationMillis = 5000;

    @Option(
            names = "--only",
            paramLabel = "WORKLOAD",
            split = ",",
            description = "Run only these workloads: light-plaintext, light-tls, write-pipelined, write-one-at-a-time,"
                    + " create-pipelined, read-pipelined,"
                    + " read-one-at-a-time, mix-pipelined, mix-one-at-a-time, failover, failover-moved, silence,"
                    + " hand-over, hand-over-calm (both Matriarch only), cold-start."
                    + " A prefix, such as write, selects all that match. The light workloads take 5 minutes"
                    + " each per round, and do not run by default.")
    List<String> only = new ArrayList<>();

    @Option(
            names = "--tls",
            description = "Measure TLS overhead: run write-pipelined, read-pipelined, tls-write-pipelined,"
                    + " tls-read-pipelined and tls-handshake on a port that accepts both plaintext and TLS.")
    boolean isTls;

    @Option(
            names = "--flavor",
            paramLabel = "NAME",
            description = "Measure only one implementation: matriarch or apache. No ratio is printed.")
    @Nullable
    String flavor;

    @Option(
            names = "--kills",
            paramLabel = "N",
            description = "Leader kills per round in the failover workloads (default 3).")
    int kills = 3;

    @Option(names = "--hand-overs", paramLabel = "N", description = "Leadership transfers per round (default 6).")
    int transfers = 6;

    @Option(names = "--servers", paramLabel = "N", description = "Servers per ensemble, 1 to 9 (default 3).")
    int servers = 3;

    @Option(names = "--clients", paramLabel = "N", description = "Client connections per server (default 4).")
    int connectionsPerServer = 4;

    @Option(
            names = "--window",
            paramLabel = "N",
            description = "Requests in flight per connection when pipelined, 1 to 256 (default 64).")
    int window = 64;

    @Option(names = "--heap", paramLabel = "MB", description = "Heap size per server (default 1024).")
    int heapMegabytes = 1024;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for server data, on the disk to measure. It is kept after the run."
                    + " Default: a temporary directory.")
    @Nullable
    Path dataDirectory;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON.")
    @Nullable
    Path json;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Run the benchmarks of docs/internals/results.md and write DIR/report.txt."
                    + " Results already in DIR are reused. Can be combined with --quick, --only, --flavor"
                    + " and --data-dir.")
    @Nullable
    Path report;

    @Option(
            names = "--full",
            description = "With --report: also run five servers, large trees and the memory benchmarks.")
    boolean isFull;

    @Option(names = "--runs", paramLabel = "N", description = "With --report: runs per benchmark (default 3).")
    int runs = 3;

    @Option(
            names = "--etcd",
            paramLabel = "DIR",
            description = "Directory of etcd, for the light workload, --report and --rtt (default: the PATH).")
    @Nullable
    Path etcd;

    @Option(
            names = "--state",
            paramLabel = "NAME",
            description = "Run the light workload in only one state: young (the first minute after a start) or aged"
                    + " (after 180,000 requests).")
    @Nullable
    String state;

    @Option(
            names = "--base",
            paramLabel = "COMMIT",
            description = "Also run the light workload on this commit of Matriarch, or a directory with a checkout.")
    @Nullable
    String base;

    @Mixin
    WanOptions wan = new WanOptions();

    /** Creates the command; picocli sets the options. */
    public BenchCommand() {}

    /** Runs the command. The exit code is 0 on success, 1 if a round failed, and 2 for invalid options. */
    public static void main(String[] arguments) {
        ArgumentEncoding.exitIfDamaged(arguments);
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return ParserSettings.apply(new CommandLine(new BenchCommand()));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {

        PrintWriter out = spec().commandLine().getOut();
        PrintWriter err = spec().commandLine().getErr();
        List<LightTransport> transports = lightTransports();
        if (wan.isRequested()) {
            return emulatedNetwork(out, err);
        }
        if (report != null) {
            return report(report, err);
        }
        WorkloadSettings settings = settings();
        WorkloadBenchmark.LightRun light = transports.isEmpty()
                ? null
                : new LightBenchmark(lightSettings(transports, settings, err), out, err)::run;
        return new WorkloadBenchmark(settings).run(out, err, json, light) ? 0 : 1;
    }

    /** Returns the selected variants of the light workload, and checks its options. */
    List<LightTransport> lightTransports() {
        List<LightTransport> chosen = List.of();
        if (report == null && !wan.isRequested()) {
            chosen = LightTransport.matching(only);
            require(chosen.isEmpty() || servers == 3, "The light workload has 3 servers: remove --servers " + servers);
        }
        for (String option : List.of("--base", "--state")) {
            require(
                    !chosen.isEmpty() || !isGiven(option),
                    option + " applies only to the light workload: select it with --only light");
        }
        return chosen;
    }

    List<LightState> lightStates() {
        List<LightState> chosen = Arrays.stream(LightState.values())
                .filter(each -> state == null || each.label().equalsIgnoreCase(state))
                .toList();
        require(!chosen.isEmpty(), "Unknown state '" + state + "' for --state: expected young or aged");
        return chosen;
    }

    private boolean isGiven(String option) {
        return spec().commandLine().getParseResult().hasMatchedOption(option);
    }

    private LightSettings lightSettings(List<LightTransport> transports, WorkloadSettings common, PrintWriter err)
            throws IOException, InterruptedException {
        List<LightState> states = lightStates();
        Build build = null;
        if (base != null) {
            try {
                build = Build.find(base, Installation.home().orElse(Path.of(".")));
            } catch (IllegalArgumentException e) {
                throw new ParameterException(spec().commandLine(), String.valueOf(e.getMessage()), e);
            }
            build.prepare(err::println);
        }
        Duration duration = isGiven("--duration") ? common.duration() : null;
        // JVMFLAGS would also apply to this JVM, which generates the load.
        String serverFlags = System.getenv().getOrDefault("SERVER_JVMFLAGS", "");
        return new LightSettings(
                transports,
                states,
                common.flavors(),
                build,
                flavor == null || etcd != null,
                etcd,
                common.rounds(),
                new LightTiming(isQuick ? QUICK_LIGHT_DURATION : duration, isQuick),
                Arrays.stream(serverFlags.split("\\s+"))
                        .filter(flag -> !flag.isEmpty())
                        .toList(),
                heapMegabytes,
                common.directory(),
                common.isDataKept());
    }

    private int report(Path directory, PrintWriter err) throws IOException, InterruptedException {
        require(runs >= 1, "--runs must be at least 1");
        for (String prefix : only) {
            require(
                    ReportRun.names().stream().anyMatch(name -> name.startsWith(prefix)),
                    "Unknown benchmark '" + prefix + "' for --only: with --report, expected one of "
                            + String.join(", ", ReportRun.names()));
        }
        List<Flavor> chosen = flavors();
        Installation.prepare(err::println);
        Path data = dataDirectory == null ? ChildProcesses.temporaryDirectory("matriarch-bench") : dataDirectory;
        ReportRun run = new ReportRun(
                new ReportRun.Settings(
                        directory,
                        Machine.inspect(data).line(),
                        isFull,
                        isQuick ? 1 : runs,
                        isQuick,
                        only,
                        chosen,
                        data,
                        etcd),
                line -> {
                    err.println(line);
                    err.flush();
                });
        boolean isSuccessful = run.run();
        err.println("report written to " + directory.resolve(ReportRun.REPORT).toAbsolutePath());
        return isSuccessful ? 0 : 1;
    }

    private int emulatedNetwork(PrintWriter out, PrintWriter err) throws IOException, InterruptedException {
        requireValidSizes();
        CommandLine.ParseResult given = spec().commandLine().getParseResult();
        WanBenchmark benchmark = new WanBenchmark(
                wan,
                new WanBenchmark.Settings(
                        flavors(),
                        etcd,
                        only,
                        given.hasMatchedOption("--rounds") && !isQuick ? rounds : 1,
                        isQuick ? QUICK_DURATION : Duration.ofMillis(durationMillis),
                        servers,
                        connectionsPerServer,
                        window,
                        kills,
                        heapMegabytes,
                        dataDirectory));
        try {
            if (PrivateNetwork.isEntered()) {
                return benchmark.run(out, err, json) ? 0 : 1;
            }
            Installation.prepare(err::println);
            return PrivateNetwork.run(BenchCommand.class, given.originalArgs());
        } catch (IOException e) {
            err.println("The benchmark failed: " + e.getMessage());
            return 1;
        }
    }

    private void requireValidSizes() {
        require(rounds >= 1, "--rounds must be at least 1");
        require(
                durationMillis >= 1000 && durationMillis <= Duration.ofDays(365).toMillis(),
                "--duration must be at least 1s and at most 365d, not " + TimeSpan.format(durationMillis));
        require(kills >= 1, "--kills must be at least 1");
        require(transfers >= 1, "--hand-overs must be at least 1");
        require(servers >= 1 && servers <= 9, "--servers must be from 1 to 9");
        require(connectionsPerServer >= 1, "--clients must be at least 1");
        require(window >= 1 && window <= 256, "--window must be from 1 to 256");
        require(heapMegabytes >= 64, "--heap must be at least 64");
    }

    private WorkloadSettings settings() throws IOException {
        requireValidSizes();
        boolean isDataKept = dataDirectory != null;
        Path directory = isDataKept ? dataDirectory : ChildProcesses.temporaryDirectory("matriarch-bench");
        Duration duration = isQuick ? QUICK_DURATION : Duration.ofMillis(durationMillis);
        return new WorkloadSettings(
                workloads(),
                flavors(),
                isQuick ? 1 : rounds,
                duration,
                duration.dividedBy(2),
                servers,
                connectionsPerServer,
                window,
                1024,
                kills,
                transfers,
                heapMegabytes,
                directory.toAbsolutePath(),
                isDataKept);
    }

    Set<Workload> workloads() {
        Set<Workload> offered = EnumSet.copyOf(Workload.TLS_COMPARISON);
        if (!isTls) {
            offered = EnumSet.allOf(Workload.class);
            offered.removeIf(Workload::isSecure);
        }
        if (only.isEmpty()) {
            return offered;
        }
        Set<Workload> chosen = EnumSet.noneOf(Workload.class);
        for (String prefix : only) {
            Set<Workload> matching = offered.stream()
                    .filter(w -> Workload.withLabel(prefix)
                            .map(w::equals)
                            .orElse(w.label().startsWith(prefix)))
                    .collect(Collectors.toSet());
            require(
                    !matching.isEmpty()
                            || !LightTransport.matching(List.of(prefix)).isEmpty(),
                    "Unknown workload '" + prefix + "' for --only " + (isTls ? "with" : "without")
                            + " --tls: see --help for the names");
            chosen.addAll(matching);
        }
        return chosen;
    }

    private List<Flavor> flavors() {
        List<Flavor> chosen = Arrays.stream(Flavor.values())
                .filter(f -> flavor == null || f.name().equalsIgnoreCase(flavor))
                .toList();
        require(!chosen.isEmpty(), "--flavor must be matriarch or apache");
        for (Flavor each : chosen) {
            require(
                    Installation.offers(each),
                    "Cannot start " + each.label() + " servers: run this command in a built checkout of Matriarch");
        }
        return chosen;
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec().commandLine(), message);
        }
    }

    private CommandSpec spec() {
        if (spec == null) {
            throw new IllegalStateException("the command was not started by picocli");
        }
        return spec;
    }
}
