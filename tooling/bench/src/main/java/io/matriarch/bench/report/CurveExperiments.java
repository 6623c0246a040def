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
            points.add(Experiment.curve("curve-clients-" + clients, site -> clients(site, clients)));
        }
        for (int watchers : WATCHERS) {
            points.add(Experiment.curve(
                    "curve-watches-" + watchers, site -> ManyClientsExperiments.watchersCurve(site, watchers)));
        }
        for (int bytes : VALUE_BYTES) {
            points.add(Experiment.curve("curve-value-" + bytes, site -> valueSize(site, bytes)));
        }
        for (int servers : SERVERS) {
            points.add(Experiment.curve("curve-servers-" + servers, site -> servers(site, servers)));
        }
        for (int znodes : ZNODES) {
            if (znodes * HEAP_BYTES_PER_ZNODE < memoryBytes() / 2) {
                TreeExperiments.TargetMetrics shown = new TreeExperiments.TargetMetrics(
                        ReportMetric.CURVE_ZNODES_RESTART, ReportMetric.CURVE_ZNODES_BYTES, false, znodes);
                points.add(
                        Experiment.curve("curve-znodes-" + znodes, site -> TreeExperiments.tree(site, znodes, shown)));
            }
        }
        return points;
    }

    private static void clients(ExperimentContext site, int clients) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm first = new Swarm(ensemble.clientAddresses(), 1, LoadExperiments.BIG_BUFFER_BYTES);
                Swarm swarm = new Swarm(ensemble.clientAddresses(), clients)) {
            RequestGenerator writes = LoadExperiments.prepare(first, 10);
            first.load(writes, 64, site.time(2), Duration.ZERO);
            swarm.serve(writes, 1, ExperimentContext.BOUND);
            site.addRate(
                    ReportMetric.CURVE_CLIENTS_WRITES,
                    clients,
                    ExperimentContext.rate(ensemble, swarm, writes, 1, site.time(2)));
            site.addRate(
                    ReportMetric.CURVE_CLIENTS_READS,
                    clients,
                    ExperimentContext.rate(ensemble, swarm, LoadExperiments.question(0), 1, site.time(2)));
        }
    }

    private static void valueSize(ExperimentContext site, int bytes) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm swarm = new Swarm(ensemble.clientAddresses(), 8, bytes + 4096)) {
            swarm.serve(RequestGenerator.create("/value", 0), 1, ExperimentContext.BOUND);
            RequestGenerator writes = RequestGenerator.write("/value", bytes);
            site.addRate(
                    ReportMetric.CURVE_VALUE_SIZE,
                    bytes,
                    ExperimentContext.rate(ensemble, swarm, writes, 1, site.time(3)));
        }
    }

    private static void servers(ExperimentContext site, int servers) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(servers, CURVE_HEAP_MEGABYTES));
                Swarm swarm = new Swarm(ensemble.clientAddresses(), 16, LoadExperiments.BIG_BUFFER_BYTES)) {
            RequestGenerator writes = LoadExperiments.prepare(swarm, 10);
            site.addRate(
                    ReportMetric.CURVE_SERVERS,
                    servers,
                    ExperimentContext.rate(ensemble, swarm, writes, 16, site.time(4)));
        }
    }

    private static long memoryBytes() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : 0;
    }
}
