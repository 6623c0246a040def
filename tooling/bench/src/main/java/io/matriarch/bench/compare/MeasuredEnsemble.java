package io.matriarch.bench.compare;

import io.matriarch.bench.run.Build;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.Load;
import io.matriarch.harness.load.LoadClient;
import io.matriarch.harness.load.OutageProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Three running servers of one build, and their clients. */
final class MeasuredEnsemble implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int SERVERS = 3;
    private static final int HEAP_MEGABYTES = 1024;
    private static final int CONNECTIONS_PER_SERVER = 4;
    private static final int ZNODES_PER_CONNECTION = 64;
    private static final int PAYLOAD_BYTES = 1024;
    private static final int PROBES_PER_SERVER = 2;

    private final EnsembleProcess ensemble;
    private final int window;

    /** Connects with the first burst. It sends no pings, so its sessions could expire while the other build starts. */
    private @Nullable LoadClient client;

    /** A short load, from its first request to its last response. */
    record Burst(long requests, long elapsedNanos) {}

    MeasuredEnsemble(Build build, Path directory, int window) {
        this.window = window;
        ensemble = EnsembleProcess.start(
                EnsembleOptions.of(directory, Flavor.MATRIARCH, SERVERS)
                        .withLauncher(build.launcher())
                        .withHeapMegabytes(HEAP_MEGABYTES)
                        .withJvmFlag(CpuTime.JVM_FLAG),
                TIMEOUT);
    }

    Burst burst(ComparedLoad load, Duration duration) throws IOException {
        try {
            if (client == null) {
                client = new LoadClient(
                        ensemble.clientAddresses(), CONNECTIONS_PER_SERVER, ZNODES_PER_CONNECTION, PAYLOAD_BYTES);
            }
            long startNanos = System.nanoTime();
            long requests = client.burst(new Load(load.kind, window), duration);
            return new Burst(requests, System.nanoTime() - startNanos);
        } catch (IOException e) {
            throw ensemble.withLogTails(e);
        }
    }

    CpuTime cpuTime() throws IOException {
        return CpuTime.of(ensemble);
    }

    List<Long> pids() {
        return ensemble.servers().stream().map(ServerProcess::pid).toList();
    }

    /** Restarts the previously killed server, if any. */
    void restore() {
        ensemble.startAll();
        ensemble.awaitServing(TIMEOUT);
    }

    /** Kills the leader, and returns the time until another server acknowledges a write. No burst can follow. */
    double failoverMillis() throws IOException {
        ServerProcess leader = ensemble.leader();
        try (OutageProbe probe = new OutageProbe(null, ensemble.clientAddressesExcept(leader), PROBES_PER_SERVER)) {
            probe.connect(TIMEOUT);
            return probe.measure(leader::signalKill, TIMEOUT).ofServing().toNanos() / 1e6;
        } catch (IOException e) {
            throw ensemble.withLogTails(e);
        } finally {
            leader.kill();
        }
    }

    @Override
    public void close() throws IOException {
        ensemble.close();
        if (client != null) {
            client.close();
        }
    }
}
