package io.matriarch.bench.join;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.OutageProbe;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.HdrHistogram.Histogram;

/**
 * One join of an empty server to two servers that are under write load, or to one server that has no quorum.
 * @param join the time from starting the process until a write through it is acknowledged; without a quorum, until it has stored the data
 * @param before the writers' latencies before the join, in microseconds
 * @param during the writers' latencies during the join and shortly afterward, in microseconds
 * @param leaderCpu the CPU time that the leader used during the join
 * @param joinerPeakMegabytes the peak resident memory of the joiner until it served; NaN without Linux's {@code /proc}
 */
record JoinRun(
        Duration join,
        Histogram before,
        Histogram during,
        Duration leaderCpu,
        Duration joinerCpu,
        double joinerPeakMegabytes) {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration BEFORE = Duration.ofSeconds(3);
    private static final Duration AFTER = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** Starts servers 2 and 3 from the snapshot, and then measures the join of server 1. */
    static JoinRun measure(EnsembleOptions options, GeneratedSnapshot snapshot, int writesPerSecond)
            throws IOException {
        try (EnsembleProcess ensemble = EnsembleProcess.create(options)) {
            List<ServerProcess> members = List.of(ensemble.server(2), ensemble.server(3));
            for (ServerProcess member : members) {
                snapshot.installIn(member.directory().resolve("data"));
            }
            members.forEach(ServerProcess::start);
            ensemble.awaitServing(TIMEOUT);
            try (PacedWriters writers = new PacedWriters(
                    members.stream().map(ServerProcess::clientAddress).toList(), writesPerSecond)) {
                writers.warmUp(WARM_UP);
                return join(ensemble.leader(), ensemble.server(1), writers);
            } catch (IOException e) {
                throw ensemble.withLogTails(e);
            }
        }
    }

    /** Starts all servers from the snapshot, kills servers 1 and 2, and measures how server 1 gets the data back after a wipe. */
    static JoinRun measureWithoutLeader(EnsembleOptions options, GeneratedSnapshot snapshot)
            throws IOException, InterruptedException {
        try (EnsembleProcess ensemble = EnsembleProcess.create(options)) {
            for (ServerProcess member : ensemble.servers()) {
                snapshot.installIn(member.directory().resolve("data"));
            }
            ensemble.startAll();
            ensemble.awaitServing(TIMEOUT);
            // As in the other mode, the source's own startup work is not measured.
            Thread.sleep(WARM_UP.plus(BEFORE).toMillis());
            ServerProcess joiner = ensemble.server(1);
            ServerProcess source = ensemble.server(3);
            joiner.kill();
            ensemble.server(2).kill();
            Path data = joiner.directory().resolve("data/version-2");
            Files.move(data, joiner.directory().resolve("lost"));
            if (!Await.isTrueWithin(TIMEOUT, () -> source.status().isEmpty())) {
                throw ensemble.withLogTails(new IOException(source + " serves without a quorum"));
            }
            Duration sourceCpuBefore = source.cpuTime();
            long startNanos = System.nanoTime();
            joiner.start();
            if (!Await.isTrueWithin(TIMEOUT, POLL_INTERVAL, () -> hasEpoch(data) || !joiner.isAlive())
                    || !joiner.isAlive()) {
                throw ensemble.withLogTails(new IOException(joiner + " did not receive the data"));
            }
            return new JoinRun(
                    Duration.ofNanos(System.nanoTime() - startNanos),
                    new Histogram(1),
                    new Histogram(1),
                    source.cpuTime().minus(sourceCpuBefore),
                    joiner.cpuTime(),
                    peakMegabytes(joiner));
        }
    }

    /** Both implementations write a positive currentEpoch once the snapshot is durable. */
    private static boolean hasEpoch(Path data) {
        try {
            return Files.readString(data.resolve("currentEpoch")).strip().matches("[1-9][0-9]*");
        } catch (IOException notCreated) {
            return false;
        }
    }

    private static JoinRun join(ServerProcess leader, ServerProcess joiner, PacedWriters writers) throws IOException {
        Histogram before = writers.writeFor(BEFORE);
        Duration leaderCpuBefore = leader.cpuTime();
        joiner.start();
        FutureTask<Duration> join = new FutureTask<>(() -> {
            try (OutageProbe probe = new OutageProbe(null, List.of(joiner.clientAddress()), 1)) {
                return probe.measure(() -> {}, TIMEOUT).ofServing();
            }
        });
        Thread thread = new Thread(join, "join-probe");
        thread.setDaemon(true);
        thread.start();
        Histogram during = writers.writeUntil(() -> join.isDone() || !joiner.isAlive());
        if (!join.isDone()) {
            throw new IOException(joiner + " exited while it was joining");
        }
        Duration leaderCpu = leader.cpuTime().minus(leaderCpuBefore);
        Duration joinerCpu = joiner.cpuTime();
        double joinerPeakMegabytes = peakMegabytes(joiner);
        during.add(writers.writeFor(AFTER));
        try {
            return new JoinRun(join.get(), before, during, leaderCpu, joinerCpu, joinerPeakMegabytes);
        } catch (ExecutionException e) {
            throw new IOException(joiner + " did not join: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + joiner + " was joining");
        }
    }

    private static double peakMegabytes(ServerProcess server) throws IOException {
        Path status = Path.of("/proc", Long.toString(server.pid()), "status");
        return (Files.exists(status) ? Files.readAllLines(status) : List.<String>of())
                .stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToDouble(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024.0)
                        .findFirst()
                        .orElse(Double.NaN);
    }
}
