package io.matriarch.bench.report;

import io.matriarch.bench.ensemble.EnsembleProcess;
import io.matriarch.bench.ensemble.ServerProcess;
import io.matriarch.bench.load.Question;
import io.matriarch.bench.load.Swarm;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Benchmarks with thousands of clients: connection time, notification time and memory use. */
final class CrowdExperiments {
    private static final int CROWD = 5_000;
    private static final int CHANGES = 10;
    private static final int IDLE_SESSIONS = 10_000;
    private static final int IDLE_MILLIS = 3000;
    private static final int WATCHES = 1_000_000;
    private static final int WATCHERS = 100;
    private static final int MULTI = 100;

    private CrowdExperiments() {}

    static List<Experiment> all() {
        return List.of(
                Experiment.headline("crowd", CrowdExperiments::crowd),
                Experiment.full("memory-sessions", CrowdExperiments::sessions),
                Experiment.full("memory-watches", CrowdExperiments::watches));
    }

    private static void crowd(Site site) throws IOException {
        Question join = Question.join("/crowd");
        try (EnsembleProcess ensemble = site.start(site.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm writer = new Swarm(Site.addresses(ensemble.servers()), 1);
                Swarm crowd = new Swarm(Site.addresses(ensemble.servers()), site.size(CROWD))) {
            writer.serve(Question.create("/crowd", 0), 1, Site.BOUND);
            double before = Site.cpuMicros(ensemble);
            double opened = crowd.serve(join, 2, Site.BOUND);
            site.add(Figure.CROWD_OPENED, 0, opened, (Site.cpuMicros(ensemble) - before) / site.size(CROWD));
            for (int change = 1; change <= CHANGES; change++) {
                site.add(Figure.FAN_OUT, tell(crowd, writer, change));
            }
            crowd.leave();
            writer.leave();
            ensemble.servers().forEach(ServerProcess::signalKill);
            ensemble.servers().forEach(ServerProcess::kill);
            ensemble.startAll();
            // Every client must resume its session. A lost session fails the benchmark.
            double back = crowd.serve(join, 2, Site.BOUND);
            site.add(Figure.CROWD_BACK, 0, back, Site.cpuMicros(ensemble) / site.size(CROWD));
        }
    }

    /**
     * Sets a watch from every client and then changes the znode.
     * @param change the total number of notifications that each client must then have received
     * @return the milliseconds from the write until the last notification
     */
    static double tell(Swarm crowd, Swarm writer, int change) throws IOException {
        crowd.serve(Question.watch("/crowd"), 1, Site.BOUND);
        long startNanos = System.nanoTime();
        writer.serve(Question.write("/crowd", 0), 1, Site.BOUND);
        crowd.awaitHeard(change, Site.BOUND);
        return (System.nanoTime() - startNanos) / 1e6;
    }

    private static void sessions(Site site) throws IOException {
        int count = site.size(IDLE_SESSIONS);
        Question nothing = Question.watch("/");
        try (EnsembleProcess ensemble = touched(site);
                Swarm first = new Swarm(Site.addresses(ensemble.servers()), Math.max(1, count / 10));
                Swarm swarm = new Swarm(Site.addresses(ensemble.servers()), count)) {
            // Exclude the one-time allocations caused by the first sessions.
            first.serve(nothing, 0, Site.BOUND);
            becomeIdle();
            LiveMemory before = LiveMemory.of(ensemble.server(1));
            swarm.serve(nothing, 0, Site.BOUND);
            becomeIdle();
            LiveMemory after = LiveMemory.of(ensemble.server(1));
            site.add(Figure.SESSION_BYTES, (after.heapBytes() - before.heapBytes()) / (double) count);
            site.add(
                    Figure.SESSION_OUTSIDE_BYTES,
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
    private static void watches(Site site) throws IOException {
        int znodes = site.size(WATCHES) / WATCHERS;
        try (EnsembleProcess ensemble = touched(site);
                Swarm writer = new Swarm(Site.addresses(ensemble.servers()), 1, LoadExperiments.BIG_BUFFER_BYTES);
                Swarm watchers =
                        new Swarm(Site.addresses(ensemble.servers()), WATCHERS, LoadExperiments.BIG_BUFFER_BYTES)) {
            writer.serve(Question.createEach("/watched"), 1, Site.BOUND);
            writer.serve(Question.createChildren("/watched", MULTI, 0), znodes / MULTI, Site.BOUND);
            watchers.serve(Question.watch("/"), 1, Site.BOUND);
            LiveMemory before = LiveMemory.of(ensemble.server(1));
            watchers.serve(Question.watchChildren("/watched0"), znodes, 64, Site.BOUND);
            LiveMemory after = LiveMemory.of(ensemble.server(1));
            site.add(Figure.WATCH_BYTES, (after.heapBytes() - before.heapBytes()) / ((double) znodes * WATCHERS));
        }
    }

    private static EnsembleProcess touched(Site site) {
        return site.start(site.options(1, LoadExperiments.HEAP_MEGABYTES).withJvmFlag(LiveMemory.TOUCH));
    }

    /** Measures one point of the curve: the time to notify this number of watchers. */
    static void watchersCurve(Site site, int watchers) throws IOException {
        try (EnsembleProcess ensemble = site.start(site.options(3, LoadExperiments.HEAP_MEGABYTES));
                Swarm writer = new Swarm(Site.addresses(ensemble.servers()), 1);
                Swarm crowd = new Swarm(Site.addresses(ensemble.servers()), watchers)) {
            writer.serve(Question.create("/crowd", 0), 1, Site.BOUND);
            writer.load(Question.write("/crowd", 0), 1, site.time(2), Duration.ZERO);
            for (int change = 1; change <= CHANGES; change++) {
                site.add(Figure.CURVE_WATCHES, watchers, tell(crowd, writer, change), 0);
            }
        }
    }
}
