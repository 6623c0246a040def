package io.matriarch.bench.report;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Benchmarks with thousands of clients: connection time, notification time and memory use. */
final class ManyClientsExperiments {
    private static final int CLIENTS = 5_000;
    private static final int CHANGES = 10;
    private static final int IDLE_SESSIONS = 10_000;
    private static final int IDLE_MILLIS = 3000;
    private static final int WATCHES = 1_000_000;
    private static final int WATCHERS = 100;
    private static final int MULTI = 100;

    private ManyClientsExperiments() {}

    static List<Experiment> all() {
        return List.of(
                Experiment.headline("crowd", ManyClientsExperiments::manyClients),
                Experiment.full("memory-sessions", ManyClientsExperiments::sessions),
                Experiment.full("memory-watches", ManyClientsExperiments::watches));
    }

    private static void manyClients(ExperimentContext context) throws IOException {
        RequestGenerator join = RequestGenerator.join("/clients");
        try (EnsembleProcess ensemble = context.start(context.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm writer = new Swarm(ensemble.clientAddresses(), 1);
                Swarm clients = new Swarm(ensemble.clientAddresses(), context.size(CLIENTS))) {
            writer.serve(RequestGenerator.create("/clients", 0), 1, ExperimentContext.TIMEOUT);
            double before = ExperimentContext.cpuMicros(ensemble);
            double opened = clients.serve(join, 2, ExperimentContext.TIMEOUT);
            context.add(
                    ReportMetric.CROWD_OPENED,
                    opened,
                    (ExperimentContext.cpuMicros(ensemble) - before) / context.size(CLIENTS));
            for (int change = 1; change <= CHANGES; change++) {
                context.add(ReportMetric.FAN_OUT, notifyWatchers(clients, writer, change));
            }
            clients.leave();
            writer.leave();
            ensemble.servers().forEach(ServerProcess::signalKill);
            ensemble.servers().forEach(ServerProcess::kill);
            ensemble.startAll();
            // Every client must resume its session. A lost session fails the benchmark.
            double back = clients.serve(join, 2, ExperimentContext.TIMEOUT);
            context.add(ReportMetric.CROWD_BACK, back, ExperimentContext.cpuMicros(ensemble) / context.size(CLIENTS));
        }
    }

    /**
     * Sets a watch from every client and then changes the znode.
     * @param change the total number of notifications that each client must then have received
     * @return the milliseconds from the write until the last notification
     */
    private static double notifyWatchers(Swarm clients, Swarm writer, int change) throws IOException {
        clients.serve(RequestGenerator.watch("/clients"), 1, ExperimentContext.TIMEOUT);
        long startNanos = System.nanoTime();
        writer.serve(RequestGenerator.write("/clients", 0), 1, ExperimentContext.TIMEOUT);
        clients.awaitNotifications(change, ExperimentContext.TIMEOUT);
        return (System.nanoTime() - startNanos) / 1e6;
    }

    private static void sessions(ExperimentContext context) throws IOException {
        int count = context.size(IDLE_SESSIONS);
        RequestGenerator nothing = RequestGenerator.watch("/");
        try (EnsembleProcess ensemble = touched(context);
                Swarm first = new Swarm(ensemble.clientAddresses(), Math.max(1, count / 10));
                Swarm swarm = new Swarm(ensemble.clientAddresses(), count)) {
            // Exclude the one-time allocations caused by the first sessions.
            first.serve(nothing, 0, ExperimentContext.TIMEOUT);
            becomeIdle();
            LiveMemory before = LiveMemory.of(ensemble.server(1));
            swarm.serve(nothing, 0, ExperimentContext.TIMEOUT);
            becomeIdle();
            LiveMemory after = LiveMemory.of(ensemble.server(1));
            context.add(ReportMetric.SESSION_BYTES, (after.heapBytes() - before.heapBytes()) / (double) count);
            context.add(
                    ReportMetric.SESSION_OUTSIDE_BYTES,
                    Math.max(0, after.residentBytes() - before.residentBytes()) / (double) count);
        }
    }

    /** Waits until the servers release the buffers that they keep for recently active clients. */
    private static void becomeIdle() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(IDLE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while sessions became idle");
        }
    }

    /** A hundred clients watch the same ten thousand znodes. */
    private static void watches(ExperimentContext context) throws IOException {
        int znodes = context.size(WATCHES) / WATCHERS;
        try (EnsembleProcess ensemble = touched(context);
                Swarm writer = new Swarm(ensemble.clientAddresses(), 1, LoadExperiments.BIG_BUFFER_BYTES);
                Swarm watchers = new Swarm(ensemble.clientAddresses(), WATCHERS, LoadExperiments.BIG_BUFFER_BYTES)) {
            writer.serve(RequestGenerator.createEach("/watched"), 1, ExperimentContext.TIMEOUT);
            writer.serve(
                    RequestGenerator.createChildren("/watched", MULTI, 0), znodes / MULTI, ExperimentContext.TIMEOUT);
            watchers.serve(RequestGenerator.watch("/"), 1, ExperimentContext.TIMEOUT);
            LiveMemory before = LiveMemory.of(ensemble.server(1));
            watchers.serve(RequestGenerator.watchChildren("/watched0"), znodes, 64, ExperimentContext.TIMEOUT);
            LiveMemory after = LiveMemory.of(ensemble.server(1));
            context.add(
                    ReportMetric.WATCH_BYTES, (after.heapBytes() - before.heapBytes()) / ((double) znodes * WATCHERS));
        }
    }

    private static EnsembleProcess touched(ExperimentContext context) {
        return context.start(context.options(1, LoadExperiments.HEAP_MEGABYTES).withJvmFlag(LiveMemory.TOUCH));
    }
}
