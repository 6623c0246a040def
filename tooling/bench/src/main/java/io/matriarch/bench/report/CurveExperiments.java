package io.matriarch.bench.report;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The points of all scaling curves. Each point is a separate experiment, so that an interrupted report can resume. */
final class CurveExperiments {
    private static final int[] CLIENTS = {1, 10, 100, 1_000, 10_000};
    private static final int[] WATCHERS = {1, 10, 100, 1_000, 10_000};
    private static final int[] ZNODES = {1_000, 10_000, 100_000, 1_000_000, 10_000_000};
    private static final int[] VALUE_BYTES = {10, 100, 1_000, 10_000, 100_000, 1_000_000};
    private static final int[] SERVERS = {1, 3, 5, 7, 9};
    private static final int CURVE_HEAP_MEGABYTES = 512;
    private static final long HEAP_BYTES_PER_ZNODE = 1100;

    private CurveExperiments() {}

    /** Returns all points, except for trees that do not fit in this machine's memory. */
    static List<Experiment> all() {
        List<Experiment> points = new ArrayList<>();
        for (int clients : CLIENTS) {
            points.add(Experiment.curve("curve-clients-" + clients, context -> clients(context, clients)));
        }
        for (int watchers : WATCHERS) {
            points.add(Experiment.curve(
                    "curve-watches-" + watchers, context -> ManyClientsExperiments.watchersCurve(context, watchers)));
        }
        for (int bytes : VALUE_BYTES) {
            points.add(Experiment.curve("curve-value-" + bytes, context -> valueSize(context, bytes)));
        }
        for (int servers : SERVERS) {
            points.add(Experiment.curve("curve-servers-" + servers, context -> servers(context, servers)));
        }
        for (int znodes : ZNODES) {
            if (znodes * HEAP_BYTES_PER_ZNODE < memoryBytes() / 2) {
                TreeExperiments.TargetMetrics shown = new TreeExperiments.TargetMetrics(
                        ReportMetric.CURVE_ZNODES_RESTART, ReportMetric.CURVE_ZNODES_BYTES, false, znodes);
                points.add(Experiment.curve(
                        "curve-znodes-" + znodes, context -> TreeExperiments.tree(context, znodes, shown)));
            }
        }
        return points;
    }

    private static void clients(ExperimentContext context, int clients) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm first = new Swarm(ensemble.clientAddresses(), 1, LoadExperiments.BIG_BUFFER_BYTES);
                Swarm swarm = new Swarm(ensemble.clientAddresses(), clients)) {
            RequestGenerator writes = LoadExperiments.prepare(first, 10);
            first.load(writes, 64, context.time(2), Duration.ZERO);
            swarm.serve(writes, 1, ExperimentContext.TIMEOUT);
            context.addRate(
                    ReportMetric.CURVE_CLIENTS_WRITES,
                    clients,
                    ExperimentContext.rate(ensemble, swarm, writes, 1, context.time(2)));
            context.addRate(
                    ReportMetric.CURVE_CLIENTS_READS,
                    clients,
                    ExperimentContext.rate(ensemble, swarm, LoadExperiments.requests(0), 1, context.time(2)));
        }
    }

    private static void valueSize(ExperimentContext context, int bytes) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm swarm = new Swarm(ensemble.clientAddresses(), 8, bytes + 4096)) {
            swarm.serve(RequestGenerator.create("/value", 0), 1, ExperimentContext.TIMEOUT);
            RequestGenerator writes = RequestGenerator.write("/value", bytes);
            context.addRate(
                    ReportMetric.CURVE_VALUE_SIZE,
                    bytes,
                    ExperimentContext.rate(ensemble, swarm, writes, 1, context.time(3)));
        }
    }

    private static void servers(ExperimentContext context, int servers) throws IOException {
        try (EnsembleProcess ensemble = context.start(context.options(servers, CURVE_HEAP_MEGABYTES));
                Swarm swarm = new Swarm(ensemble.clientAddresses(), 16, LoadExperiments.BIG_BUFFER_BYTES)) {
            RequestGenerator writes = LoadExperiments.prepare(swarm, 10);
            context.addRate(
                    ReportMetric.CURVE_SERVERS,
                    servers,
                    ExperimentContext.rate(ensemble, swarm, writes, 16, context.time(4)));
        }
    }

    private static long memoryBytes() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : 0;
    }
}
