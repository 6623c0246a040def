package io.matriarch.bench.report;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.run.Implementation;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.CycleLoad;
import io.matriarch.harness.load.LoadResult;
import io.matriarch.harness.load.Outage;
import io.matriarch.harness.load.OutageProbe;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.ShortSession;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Benchmarks of freshly started servers, warmed-up servers and leader failover. */
final class LoadExperiments {
    static final int HEAP_MEGABYTES = 1024;
    static final int PAYLOAD_BYTES = 1024;
    static final int BIG_BUFFER_BYTES = 256 * 1024;
    private static final int SMALL_HEAP_MEGABYTES = 512;
    private static final int ZNODES = 64;
    private static final int KILLS = 3;

    private LoadExperiments() {}

    static List<Experiment> all() {
        return List.of(
                Experiment.headline("young-start", LoadExperiments::coldStart),
                Experiment.headline("young-load", context -> coldLoad(context, 10, ReportMetric.YOUNG_WRITES)),
                Experiment.headline("young-reads", context -> coldLoad(context, 0, ReportMetric.YOUNG_READS)),
                Experiment.headline("young-sessions", LoadExperiments::coldSessions),
                Experiment.headline("warm", LoadExperiments::warm),
                Experiment.full("kill-5", context -> kill(context, 5, ReportMetric.KILL_5)));
    }

    private static void coldStart(ExperimentContext context) throws IOException {
        try (EnsembleProcess ensemble = EnsembleProcess.create(context.options(3, HEAP_MEGABYTES));
                OutageProbe probe = new OutageProbe(null, ensemble.clientAddresses(), 1)) {
            Outage outage = probe.measure(ensemble::startAll, ExperimentContext.TIMEOUT);
            context.add(ReportMetric.COLD_START, millis(outage.ofServing()));
        }
    }

    private static void coldLoad(ExperimentContext context, int writesInTen, ReportMetric metric) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(3, HEAP_MEGABYTES));
                Swarm swarm = new Swarm(ensemble.clientAddresses(), 16, BIG_BUFFER_BYTES)) {
            RequestGenerator requests = prepare(swarm, writesInTen);
            double before = ExperimentContext.cpuMicros(ensemble);
            LoadResult result = swarm.load(requests, 64, Duration.ZERO, context.time(3));
            context.addRate(metric, ExperimentContext.Rate.of(result, ExperimentContext.cpuMicros(ensemble) - before));
        }
    }

    private static void coldSessions(ExperimentContext context) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(3, HEAP_MEGABYTES))) {
            double before = ExperimentContext.cpuMicros(ensemble);
            LoadResult result =
                    new CycleLoad(ensemble.clientAddresses(), ShortSession::use).run(Duration.ZERO, context.time(3));
            context.addRate(
                    ReportMetric.YOUNG_SESSIONS,
                    ExperimentContext.Rate.of(result, ExperimentContext.cpuMicros(ensemble) - before));
        }
    }

    private static void warm(ExperimentContext context) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(3, HEAP_MEGABYTES))) {
            List<InetSocketAddress> addresses = ensemble.clientAddresses();
            try (Swarm swarm = new Swarm(addresses, 16, BIG_BUFFER_BYTES)) {
                RequestGenerator writes = prepare(swarm, 10);
                swarm.load(writes, 64, context.time(4), Duration.ZERO);
                context.addRate(
                        ReportMetric.WRITES, ExperimentContext.rate(ensemble, swarm, writes, 64, context.time(3)));
                context.addRate(
                        ReportMetric.READS, ExperimentContext.rate(ensemble, swarm, requests(0), 64, context.time(3)));
                context.addRate(
                        ReportMetric.MIX, ExperimentContext.rate(ensemble, swarm, requests(1), 64, context.time(3)));
            }
            try (Swarm eight = new Swarm(addresses, 8)) {
                ExperimentContext.Rate rate = ExperimentContext.rate(ensemble, eight, requests(10), 1, context.time(3));
                context.add(ReportMetric.ONE_WRITE_8_MEDIAN, rate.result().latencyMillis(50), rate.cpuMicros());
                context.add(ReportMetric.ONE_WRITE_8_P99, rate.result().latencyMillis(99));
                linearizableReads(context, ensemble, eight);
            }
            try (Swarm one = new Swarm(addresses, 1)) {
                ExperimentContext.Rate rate = ExperimentContext.rate(ensemble, one, requests(10), 1, context.time(3));
                context.add(ReportMetric.ONE_WRITE_1_MEDIAN, rate.result().latencyMillis(50), rate.cpuMicros());
            }
            kills(context, ensemble, ReportMetric.KILL_3);
        }
    }

    /** Matriarch has linearizable reads on every server. ZooKeeper's closest equivalent is a sync followed by a read. */
    private static void linearizableReads(ExperimentContext context, EnsembleProcess ensemble, Swarm clients)
            throws IOException {
        context.addRate(
                ReportMetric.ORDINARY_READS,
                ExperimentContext.rate(ensemble, clients, requests(0), 1, context.time(2)));
        if (context.implementation() == Implementation.MATRIARCH) {
            clients.serve(RequestGenerator.linearizableReads(), 1, ExperimentContext.TIMEOUT);
            context.addRate(
                    ReportMetric.FRESH_READS,
                    ExperimentContext.rate(ensemble, clients, requests(0), 1, context.time(2)));
        } else {
            ExperimentContext.Rate pairs = ExperimentContext.rate(
                    ensemble, clients, RequestGenerator.syncAndRead("/load/c0"), 1, context.time(2));
            context.add(ReportMetric.FRESH_READS, pairs.result().perSecond() / 2, pairs.cpuMicros() * 2);
        }
    }

    private static void kill(ExperimentContext context, int servers, ReportMetric metric) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(servers, SMALL_HEAP_MEGABYTES))) {
            try (Swarm swarm = new Swarm(ensemble.clientAddresses(), 16, BIG_BUFFER_BYTES)) {
                swarm.load(prepare(swarm, 10), 64, context.time(4), Duration.ZERO);
            }
            kills(context, ensemble, metric);
        }
    }

    private static void kills(ExperimentContext context, EnsembleProcess ensemble, ReportMetric metric)
            throws IOException {
        for (int i = 0; i < KILLS; i++) {
            ServerProcess leader = ensemble.leader();
            try (OutageProbe probe = new OutageProbe(null, ensemble.clientAddressesExcept(leader), 2)) {
                probe.connect(ExperimentContext.TIMEOUT);
                context.add(
                        metric,
                        millis(probe.measure(leader::signalKill, ExperimentContext.TIMEOUT)
                                .ofServing()));
            }
            leader.kill();
            leader.start();
            ensemble.awaitServing(ExperimentContext.TIMEOUT);
            try (Swarm swarm = new Swarm(ensemble.clientAddresses(), 16, BIG_BUFFER_BYTES)) {
                // Warm up the server that was just restarted, because production servers have run for longer.
                swarm.load(requests(10), 16, context.time(1), Duration.ZERO);
            }
        }
    }

    /** Creates the znodes for the load and returns its request generator. */
    static RequestGenerator prepare(Swarm swarm, int writesInTen) throws IOException {
        swarm.serve(RequestGenerator.create("/load", 0), 1, ExperimentContext.TIMEOUT);
        swarm.serve(
                (client, number) -> RequestGenerator.create("/load/c" + number, PAYLOAD_BYTES)
                        .frame(client, number),
                ZNODES,
                ExperimentContext.TIMEOUT);
        return requests(writesInTen);
    }

    static RequestGenerator requests(int writesInTen) {
        return RequestGenerator.mix("/load", ZNODES, PAYLOAD_BYTES, writesInTen);
    }

    static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }
}
