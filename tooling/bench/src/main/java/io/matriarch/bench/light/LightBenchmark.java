package io.matriarch.bench.light;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.run.Build;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.run.Machine;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.bench.summary.Ratio;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.SystemLoad;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.load.SequentialClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Measures nearly idle ensembles. They run one at a time, because a neighbor would keep the CPUs awake and change the latency. */
public final class LightBenchmark {
    /** Enough for the JVM of the benchmark to compile the code that sends a request. */
    private static final int CLIENT_WARM_UP_REQUESTS = 10_000;

    private final LightSettings settings;
    private final LightTiming timing;
    private final PrintWriter out;
    private final PrintWriter progress;
    private final List<String> notes = new ArrayList<>();

    /** Creates the benchmark. */
    public LightBenchmark(LightSettings settings, PrintWriter out, PrintWriter progress) {
        this.settings = settings;
        this.timing = settings.timing();
        this.out = out;
        this.progress = progress;
    }

    /** Runs all rounds, even after a failure, prints the results, and returns them as JSON. */
    public ObjectNode run(Machine machine, Consumer<String> failures) throws IOException, InterruptedException {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("idleMillis", timing.idle().toMillis())
                .put("agingRequests", timing.agingRequests())
                .put("confidence", Ratio.CONFIDENCE);
        boolean hasEtcd = settings.isEtcdWanted() && EtcdEnsemble.isInstalled(settings.etcd());
        if (hasEtcd) {
            String version = EtcdEnsemble.version(settings.etcd());
            json.put("etcdVersion", version);
            note("etcd version: " + version);
        } else if (settings.isEtcdWanted()) {
            note("note: etcd is not measured, because it was not found "
                    + (settings.etcd() == null ? "on the PATH" : "in " + settings.etcd())
                    + ". Install it, or name its directory with --etcd.");
        }
        Build base = settings.base();
        if (base != null) {
            json.put("base", base.label());
            note("Matriarch base: " + base.label());
        }
        settings.jvmFlags().forEach(json.putArray("jvmFlags")::add);
        if (!settings.jvmFlags().isEmpty()) {
            note("additional JVM options of Matriarch: " + String.join(" ", settings.jvmFlags()));
        }
        SystemLoad.note(machine.loadAverage(), machine.cpus()).ifPresent(this::note);
        List<List<LightSubject>> groups = new ArrayList<>();
        for (LightTransport transport : settings.transports()) {
            settings.states().forEach(state -> groups.add(subjects(transport, state, hasEtcd)));
        }
        LightReport report = runRounds(groups, failures);
        print(report, machine);
        for (LightState state : settings.states()) {
            json.putObject(state.label())
                    .put("durationMillis", timing.load(state).toMillis())
                    .set("results", report.json(state));
        }
        notes.forEach(json.putArray("notes")::add);
        return json;
    }

    private void print(LightReport report, Machine machine) {
        out.println();
        out.println("Light workload: 3 servers, 20 writes and 80 reads per second at a follower; rounds: "
                + settings.rounds());
        for (LightState state : settings.states()) {
            out.println(state.label() + ": measured for "
                    + TimeSpan.format(timing.load(state).toMillis()) + " after "
                    + (state == LightState.AGED ? timing.agingRequests() + " requests" : "the start"));
        }
        out.println(machine.line());
        report.lines().forEach(out::println);
        notes.forEach(out::println);
        out.flush();
    }

    private List<LightSubject> subjects(LightTransport transport, LightState state, boolean hasEtcd) {
        List<LightSubject> subjects = new ArrayList<>();
        for (Flavor flavor : settings.flavors()) {
            subjects.add(new LightSubject(transport, state, Implementation.of(flavor), null));
        }
        if (hasEtcd) {
            subjects.add(new LightSubject(transport, state, Implementation.ETCD, null));
        }
        if (settings.base() != null) {
            subjects.add(new LightSubject(transport, state, Implementation.MATRIARCH, settings.base()));
        }
        return subjects;
    }

    private LightReport runRounds(List<List<LightSubject>> groups, Consumer<String> failures)
            throws IOException, InterruptedException {
        Duration minimum = groups.stream()
                .flatMap(List::stream)
                .map(subject -> timing.minimum(subject.state()))
                .reduce(Duration.ZERO, Duration::plus)
                .multipliedBy(settings.rounds());
        progress.println("The light workload takes at least " + TimeSpan.format(minimum.toMillis())
                + ". See --rounds, --state and --duration.");
        LightReport report = new LightReport(groups);
        Runner.ofGroups(groups)
                .warmUpRounds(timing.isQuick() ? 0 : 1)
                .rounds(settings.rounds())
                .alternating()
                .dataIn(settings.directory(), settings.isDataKept())
                .onFailure((turn, e) -> {
                    String failure = name(turn) + ": " + (e.getMessage() == null ? e.toString() : e.getMessage());
                    failures.accept(failure);
                    progress.println("failed: " + failure);
                    notes.add("failed: " + failure.lines().findFirst().orElse(""));
                })
                .run(turn -> {
                    if (turn.round() >= 1) {
                        report.add(turn.subject(), turn.round(), measure(turn));
                    } else if (turn.subject().state() == settings.states().get(0)) {
                        warmUpClient(turn);
                    }
                });
        return report;
    }

    /** Runs the client's code against throwaway servers, so that the first subject meets neither a cold client nor a cold page cache. */
    private void warmUpClient(Turn<LightSubject> turn) throws IOException, InterruptedException {
        progress.println(name(turn));
        try (LightEnsemble ensemble = create(turn)) {
            ensemble.start();
            int leader = ensemble.leader();
            AgingLoad.run(() -> ensemble.connect(follower(leader)), CLIENT_WARM_UP_REQUESTS);
            ensemble.failover(leader);
        }
    }

    private Map<LightMetric, Double> measure(Turn<LightSubject> turn) throws IOException, InterruptedException {
        progress.println(name(turn));
        try (LightEnsemble ensemble = create(turn)) {
            ensemble.start();
            int leader = ensemble.leader();
            if (turn.subject().state() == LightState.AGED) {
                age(ensemble, follower(leader));
            }
            Map<LightMetric, Double> values = measureLoad(ensemble, follower(leader), turn);
            PacedLoad.pause(timing.pauseBeforeIdle());
            ProcessUsage idle = ProcessUsage.of(ensemble.pids());
            PacedLoad.pause(timing.idle());
            values.put(LightMetric.IDLE_CPU, ProcessUsage.of(ensemble.pids()).cpuPercentSince(idle));
            if (ensemble.leader() != leader) {
                throw new IOException("the leader changed during the measurement; repeat it on a quiet machine");
            }
            // There is only one kill. A second would meet a restarted server, and one that has already run the failover
            // code.
            values.put(LightMetric.FAILOVER, ensemble.failover(leader).toNanos() / 1e6);
            progress.println("  " + LightReport.progressLine(values));
            return values;
        }
    }

    private static int follower(int leader) {
        return (leader + 1) % LightEnsemble.SERVERS;
    }

    private LightEnsemble create(Turn<LightSubject> turn) throws IOException {
        // A kept directory can contain the data of an earlier run.
        Path directory = Files.createTempDirectory(turn.directory(), "run-");
        LightSubject subject = turn.subject();
        TlsSetup tls = subject.transport() == LightTransport.TLS ? new TlsSetup(directory.resolve("keys")) : null;
        return subject.implementation() == Implementation.ETCD
                ? new LightEtcdEnsemble(settings.etcd(), directory, tls)
                : new LightZabEnsemble(subject, settings, directory, tls);
    }

    private void age(LightEnsemble ensemble, int server) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        AgingLoad.run(() -> ensemble.connect(server), timing.agingRequests());
        progress.println("  aged with " + timing.agingRequests() + " requests in "
                + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + "s");
        PacedLoad.pause(timing.pauseAfterAging());
    }

    private Map<LightMetric, Double> measureLoad(LightEnsemble ensemble, int server, Turn<LightSubject> turn)
            throws IOException, InterruptedException {
        Map<LightMetric, Double> values = new EnumMap<>(LightMetric.class);
        List<Long> pids = ensemble.pids();
        Duration duration = timing.load(turn.subject().state());
        progress.println("  measuring under load, then idle, then failover; processes " + pids);
        try (SequentialClient client = ensemble.connect(server)) {
            ProcessUsage before = ProcessUsage.of(pids);
            PacedLoad load = PacedLoad.run(client, duration);
            ProcessUsage after = ProcessUsage.of(pids);
            if (after.atNanos() - before.atNanos() > duration.toNanos() + duration.toNanos() / 10) {
                note("note: " + name(turn) + " did not sustain " + PacedLoad.REQUESTS_PER_SECOND
                        + " requests per second");
            }
            Statistics writes = Statistics.of(load.writeMillis());
            Statistics reads = Statistics.of(load.readMillis());
            values.put(LightMetric.WRITE_P50, writes.median());
            values.put(LightMetric.WRITE_P99, writes.p99());
            values.put(LightMetric.READ_P50, reads.median());
            values.put(LightMetric.READ_P99, reads.p99());
            values.put(LightMetric.CPU, after.cpuPercentSince(before));
            values.put(LightMetric.RESIDENT_MEMORY, ProcessUsage.residentMegabytes(pids));
        }
        return values;
    }

    private void note(String line) {
        notes.add(line);
        progress.println(line);
    }

    private String name(Turn<LightSubject> turn) {
        LightSubject subject = turn.subject();
        return turn.round() < 1
                ? "warming up the client, " + subject.transport().workload() + ", " + subject.label()
                : "round " + turn.round() + "/" + settings.rounds() + ", " + subject.heading() + ", " + subject.label();
    }
}
