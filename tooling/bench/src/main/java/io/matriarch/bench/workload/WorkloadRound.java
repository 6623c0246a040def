package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.Load;
import io.matriarch.harness.load.LoadClient;
import io.matriarch.harness.load.LoadResult;
import io.matriarch.harness.load.Outage;
import io.matriarch.harness.load.OutageProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the workloads once against new servers of one implementation. */
final class WorkloadRound {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(60);
    private static final int PROBES_PER_SERVER = 2;
    static final int ZNODES_PER_CONNECTION = 64;
    static final int FIRST_WARM_UP_FACTOR = 5;

    private final WorkloadSettings settings;
    private final Consumer<Measurement> results;

    WorkloadRound(WorkloadSettings settings, Consumer<Measurement> results) {
        this.settings = settings;
        this.results = results;
    }

    void run(Flavor flavor, Path directory) throws IOException {
        EnsembleOptions options = EnsembleOptions.of(directory, flavor, settings.servers())
                .withHeapMegabytes(settings.heapMegabytes())
                .withApacheLogLevel("WARN");
        if (settings.workloads().stream().anyMatch(Workload::isSecure)) {
            new TlsRound(this, settings).round(flavor, options);
            return;
        }
        try (EnsembleProcess ensemble = EnsembleProcess.create(options)) {
            coldStart(flavor, ensemble);
            ensemble.awaitServing(START_TIMEOUT);
            if ((isWanted(Workload.HAND_OVER) || isWanted(Workload.HAND_OVER_CALM))
                    && flavor == Flavor.MATRIARCH
                    && settings.servers() > 1) {
                transfers(flavor, ensemble);
            }
            boolean isKilling = isWanted(Workload.FAILOVER) || isWanted(Workload.FAILOVER_MOVED);
            boolean injectsFaults = isKilling || isWanted(Workload.SILENCE);
            List<Workload> loads = withoutCreates();
            if (injectsFaults || !loads.isEmpty()) {
                // Even with no workloads, this warms up the servers for the following measurements.
                throughput(flavor, ensemble, loads);
            }
            if (isKilling) {
                for (int i = 0; i < settings.kills(); i++) {
                    if (i > 0) {
                        // Warm up the server that was just restarted, because production servers have run for longer.
                        throughput(flavor, ensemble, List.of());
                    }
                    failover(flavor, ensemble);
                }
            }
            if (isWanted(Workload.SILENCE)) {
                silence(flavor, ensemble);
            }
            // Runs last, because the large tree that it leaves would slow down the other workloads.
            if (isWanted(Workload.CREATE_PIPELINED)) {
                throughput(flavor, ensemble, List.of(Workload.CREATE_PIPELINED));
            }
        }
    }

    private void coldStart(Flavor flavor, EnsembleProcess ensemble) throws IOException {
        try (OutageProbe probe = new OutageProbe(null, ensemble.clientAddresses(), 1)) {
            Outage outage = probe.measure(ensemble::startAll, START_TIMEOUT);
            add(Measurement.ofMillis(Workload.COLD_START, flavor, millis(outage.ofServing())));
        } catch (IOException e) {
            throw ensemble.withLogTails(e);
        }
    }

    private List<Workload> withoutCreates() {
        return Stream.of(Workload.values())
                .filter(w -> w != Workload.CREATE_PIPELINED)
                .filter(w -> isWanted(w) && w.load(settings.window()).isPresent())
                .toList();
    }

    private void throughput(Flavor flavor, EnsembleProcess ensemble, List<Workload> workloads) throws IOException {
        try (LoadClient client = new LoadClient(
                ensemble.clientAddresses(),
                settings.connectionsPerServer(),
                ZNODES_PER_CONNECTION,
                settings.payloadBytes())) {
            warmUp(client);
            for (Workload workload : workloads) {
                throughput(flavor, ensemble, client, workload);
            }
        }
    }

    void warmUp(LoadClient client) throws IOException {
        Duration each = settings.warmUp().multipliedBy(FIRST_WARM_UP_FACTOR).dividedBy(2);
        client.run(new Load(Load.Kind.WRITE, settings.window()), each, Duration.ZERO);
        client.run(new Load(Load.Kind.READ, settings.window()), each, Duration.ZERO);
    }

    void throughput(Flavor flavor, EnsembleProcess ensemble, LoadClient client, Workload workload) throws IOException {
        Load load = workload.load(settings.window()).orElseThrow();
        Activity requests = () -> client.run(load, settings.warmUp(), settings.duration());
        if (workload != Workload.TOP_OVERHEAD) {
            measure(flavor, ensemble, workload, requests);
        } else if (flavor == Flavor.MATRIARCH) {
            measure(flavor, ensemble, workload, () -> ContinuousTop.during(ensemble.clientAddresses(), requests));
        }
    }

    /** A client workload that returns its result. */
    interface Activity {
        LoadResult run() throws IOException;
    }

    void measure(Flavor flavor, EnsembleProcess ensemble, Workload workload, Activity activity) throws IOException {
        long startNanos = System.nanoTime();
        Duration cpuBefore = ensemble.cpuTime();
        LoadResult result = activity.run();
        double serverCpus = (double) ensemble.cpuTime().minus(cpuBefore).toNanos() / (System.nanoTime() - startNanos);
        add(new Measurement(
                workload,
                flavor,
                result.perSecond(),
                result.latencyMillis(50),
                result.latencyMillis(99),
                result.clientCpus(),
                serverCpus,
                result.errors()));
    }

    private void failover(Flavor flavor, EnsembleProcess ensemble) throws IOException {
        ServerProcess leader = ensemble.leader();
        try (OutageProbe probe =
                new OutageProbe(leader.clientAddress(), ensemble.clientAddressesExcept(leader), PROBES_PER_SERVER)) {
            probe.connect(OUTAGE_TIMEOUT);
            Outage outage = probe.measure(leader::signalKill, OUTAGE_TIMEOUT);
            add(Measurement.ofMillis(Workload.FAILOVER, flavor, millis(outage.ofServing())));
            add(Measurement.ofMillis(Workload.FAILOVER_MOVED, flavor, millis(outage.ofMoving())));
        } catch (IOException e) {
            throw ensemble.withLogTails(e);
        }
        leader.kill();
        leader.start();
        ensemble.awaitServing(START_TIMEOUT);
    }

    /** Runs before the load tests, so that the first transfer of a round runs on cold code, like an operator's first transfer. */
    private void transfers(Flavor flavor, EnsembleProcess ensemble) throws IOException {
        try (LoadClient client =
                new LoadClient(ensemble.clientAddresses(), 1, ZNODES_PER_CONNECTION, settings.payloadBytes())) {
            client.run(new Load(Load.Kind.WRITE, 1), LeadershipTransferRun.FIRST_WARM_UP, Duration.ZERO);
            for (int i = 0; i < settings.transfers(); i++) {
                LeadershipTransferRun transfer = new LeadershipTransferRun(ensemble, client);
                add(Measurement.ofMillis(Workload.HAND_OVER, flavor, transfer.slowestWriteMillis()));
                add(Measurement.ofMillis(Workload.HAND_OVER_CALM, flavor, transfer.slowestBaselineWriteMillis()));
            }
        } catch (IOException e) {
            throw ensemble.withLogTails(e);
        }
    }

    /** Runs only once per round, because ZooKeeper needs syncLimit ticks to detect a silent leader. */
    private void silence(Flavor flavor, EnsembleProcess ensemble) throws IOException {
        ServerProcess leader = ensemble.leader();
        try (OutageProbe probe = new OutageProbe(null, ensemble.clientAddressesExcept(leader), PROBES_PER_SERVER)) {
            probe.connect(OUTAGE_TIMEOUT);
            Outage outage = probe.measure(leader::pause, OUTAGE_TIMEOUT);
            add(Measurement.ofMillis(Workload.SILENCE, flavor, millis(outage.ofServing())));
        } catch (IOException e) {
            throw ensemble.withLogTails(e);
        } finally {
            leader.kill();
        }
        leader.start();
        ensemble.awaitServing(START_TIMEOUT);
    }

    private void add(Measurement measurement) {
        if (isWanted(measurement.workload())) {
            results.accept(measurement);
        }
    }

    private boolean isWanted(Workload workload) {
        return settings.workloads().contains(workload);
    }

    private static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }
}
