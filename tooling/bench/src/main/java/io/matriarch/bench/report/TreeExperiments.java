package io.matriarch.bench.report;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.OutageProbe;
import io.matriarch.harness.load.RealisticTree;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Benchmarks of one server with a large tree: memory per znode, write latency during a snapshot, and restart time. */
final class TreeExperiments {
    private static final int ZNODE_BYTES = 100;
    private static final int PARENTS = 8;
    private static final int MULTI = 250;
    /** A server starts a snapshot after at least half this number of writes. */
    private static final int SNAP_COUNT = 6000;

    private static final int WARM_UP_WRITES = 2000;
    private static final Duration STEP = Duration.ofMillis(250);
    /** A snapshot file is considered complete when it has not grown for this many steps. */
    private static final int STILL_STEPS = 4;

    private static final long TIMEOUT_NANOS = Duration.ofMinutes(3).toNanos();

    private TreeExperiments() {}

    /** The metrics that receive the results for one tree. */
    private record TargetMetrics(ReportMetric restart, ReportMetric memory, boolean isPauseShown) {}

    /** The requests of each writer: {@code top} once, and then {@code znodes}, which creates {@code each} znodes per request. */
    private record Filling(RequestGenerator top, RequestGenerator znodes, int each) {}

    static List<Experiment> all() {
        return List.of(
                Experiment.headline(
                        "tree-200k",
                        context -> tree(
                                context,
                                200_000,
                                new TargetMetrics(ReportMetric.RESTART_200K, ReportMetric.ZNODE_BYTES, false))),
                Experiment.full(
                        "tree-1m",
                        context -> tree(
                                context,
                                1_000_000,
                                new TargetMetrics(ReportMetric.RESTART_1M, ReportMetric.ZNODE_BYTES_1M, true))),
                Experiment.full("tree-real", TreeExperiments::realShape));
    }

    /** Measures a tree with a few parents and znodes of 100 bytes. */
    private static void tree(ExperimentContext context, int znodes, TargetMetrics shown) throws IOException {
        int each = Math.min(MULTI, Math.max(1, context.size(znodes) / PARENTS));
        RequestGenerator children = RequestGenerator.createChildren("/tree", each, ZNODE_BYTES);
        measure(context, znodes, new Filling(RequestGenerator.createEach("/tree"), children, each), shown);
    }

    private static void realShape(ExperimentContext context) throws IOException {
        Filling filling = new Filling(RealisticTree.top(), new RealisticTree(PARENTS), RealisticTree.EACH);
        measure(
                context,
                1_000_000,
                filling,
                new TargetMetrics(ReportMetric.RESTART_REAL, ReportMetric.ZNODE_BYTES_REAL, false));
    }

    /** Fills a server and restarts it twice. It writes a snapshot after the first restart and loads it in the second. */
    private static void measure(ExperimentContext context, int znodes, Filling filling, TargetMetrics shown)
            throws IOException {
        int rounds = Math.max(1, context.size(znodes) / (PARENTS * filling.each()));
        int heapMegabytes = Math.max(LoadExperiments.HEAP_MEGABYTES, (int) (znodes / 1_000_000.0 * 1024));
        try (EnsembleProcess ensemble = context.start(context.options(1, heapMegabytes))) {
            ServerProcess server = ensemble.server(1);
            LiveMemory before = LiveMemory.of(server);
            try (Swarm writers = new Swarm(ensemble.clientAddresses(), PARENTS, LoadExperiments.BIG_BUFFER_BYTES)) {
                writers.serve(filling.top(), 1, ExperimentContext.TIMEOUT);
                writers.serve(filling.znodes(), rounds, ExperimentContext.TIMEOUT);
            }
            LiveMemory after = LiveMemory.of(server);
            double created = (double) PARENTS * filling.each() * rounds;
            context.add(shown.memory(), (after.heapBytes() - before.heapBytes()) / created);

            server.kill();
            Files.writeString(
                    server.directory().resolve("zoo.cfg"), "snapCount=" + SNAP_COUNT + "\n", StandardOpenOption.APPEND);
            server.start();
            server.awaitServing(ExperimentContext.TIMEOUT);
            double pause = longestWaitDuringSnapshot(server);
            if (shown.isPauseShown()) {
                context.add(ReportMetric.SNAPSHOT_PAUSE, pause);
            }

            server.kill();
            try (OutageProbe probe = new OutageProbe(null, ensemble.clientAddresses(), 1)) {
                Duration restart =
                        probe.measure(server::start, ExperimentContext.TIMEOUT).ofServing();
                context.add(shown.restart(), LoadExperiments.millis(restart));
            }
        }
    }

    /** Writes sequentially until a new snapshot is complete. The first writes are excluded, because they run on cold code. */
    private static double longestWaitDuringSnapshot(ServerProcess server) throws IOException {
        try (Swarm writer = new Swarm(List.of(server.clientAddress()), 1)) {
            writer.serve(RequestGenerator.create("/writer", 0), 1, ExperimentContext.TIMEOUT);
            RequestGenerator write = RequestGenerator.write("/writer", 0);
            writer.serve(write, WARM_UP_WRITES, ExperimentContext.TIMEOUT);
            Set<Path> old = snapshots(server);
            long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
            double longest = 0;
            long size = 0;
            int still = 0;
            while (still < STILL_STEPS) {
                if (System.nanoTime() - deadlineNanos >= 0) {
                    throw new IOException("no snapshot was written within " + Duration.ofNanos(TIMEOUT_NANOS));
                }
                longest = Math.max(
                        longest, writer.load(write, 1, Duration.ZERO, STEP).latencyMillis(100));
                long before = size;
                size = newestBytes(server, old);
                still = size > 0 && size == before ? still + 1 : 0;
            }
            return longest;
        }
    }

    private static long newestBytes(ServerProcess server, Set<Path> old) throws IOException {
        long bytes = 0;
        for (Path file : snapshots(server)) {
            // Use the first new snapshot. More follow, because the client keeps writing.
            if (!old.contains(file) && bytes == 0) {
                bytes = Files.size(file);
            }
        }
        return bytes;
    }

    private static Set<Path> snapshots(ServerProcess server) throws IOException {
        Path directory = server.directory().resolve("data").resolve("version-2");
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(f -> f.getFileName().toString().startsWith("snapshot."))
                    .sorted()
                    .collect(Collectors.toCollection(java.util.LinkedHashSet::new));
        }
    }
}
