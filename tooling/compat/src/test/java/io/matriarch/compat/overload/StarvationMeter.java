package io.matriarch.compat.overload;

import com.sun.management.OperatingSystemMXBean;
import io.matriarch.harness.ensemble.ServerProcess;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Measures the generator's own scheduling stalls and the CPU use of unrelated processes, which distinguish a busy machine from a slow server. */
final class StarvationMeter {
    private static final long INTERVAL_NANOS = 20_000_000;

    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final List<ServerProcess> servers;
    private final long startNanos = System.nanoTime();
    private final long startCpuNanos = system.getProcessCpuTime();
    private final long[] lastCpuMillis;
    private long serverCpuMillis;
    private long lastNanos = startNanos;
    private long stallNanos;
    private int samples;

    StarvationMeter(List<ServerProcess> servers) {
        this.servers = servers;
        lastCpuMillis = servers.stream()
                .mapToLong(server -> server.cpuTime().toMillis())
                .toArray();
        // Each call returns the load since the previous call.
        system.getCpuLoad();
    }

    /** Waits for a short interval, and records how late this thread continues. */
    void sample() {
        LockSupport.parkNanos(INTERVAL_NANOS);
        long now = System.nanoTime();
        stallNanos = Math.max(stallNanos, now - lastNanos - INTERVAL_NANOS);
        lastNanos = now;
        if (++samples % 10 == 0) {
            addServerCpu();
        }
    }

    long elapsedMillis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    SeedResult.Timing finish(long slowestMillis, String slowestRequest) {
        addServerCpu();
        long generatorCpuMillis = (system.getProcessCpuTime() - startCpuNanos) / 1_000_000;
        double own = (serverCpuMillis + generatorCpuMillis) / (1.0 + elapsedMillis()) / system.getAvailableProcessors();
        long otherPercent = Math.max(0, Math.round(100 * (system.getCpuLoad() - own)));
        return new SeedResult.Timing(
                elapsedMillis(),
                slowestMillis,
                slowestRequest,
                stallNanos / 1_000_000,
                serverCpuMillis,
                generatorCpuMillis,
                otherPercent);
    }

    private void addServerCpu() {
        for (int i = 0; i < lastCpuMillis.length; i++) {
            long millis = servers.get(i).cpuTime().toMillis();
            // The time starts at zero again when a server restarts.
            serverCpuMillis += Math.max(0, millis - lastCpuMillis[i]);
            lastCpuMillis[i] = millis;
        }
    }
}
