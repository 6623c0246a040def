package io.matriarch.bench.join;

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
 * One join of an empty server to two servers that are under write load.
 * @param join the time from starting the process until a write through it is acknowledged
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
