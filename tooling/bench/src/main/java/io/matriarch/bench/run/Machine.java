package io.matriarch.bench.run;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.harness.ensemble.FsyncProbe;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Describes the machine that runs the benchmark.
 * @param fileSystem type of the file system that holds the server data; fsync is free on tmpfs
 * @param loadAverage the one-minute load average before the run; negative if unavailable
 * @param fsyncMicros median time to append 1 KiB to a file on that file system and fsync it
 */
public record Machine(int cpus, String system, String java, String fileSystem, double loadAverage, double fsyncMicros) {
    private static final int FSYNCS = 200;

    /** Inspects this machine and measures fsync latency in the directory, which is created if missing. */
    public static Machine inspect(Path directory) throws IOException {
        Files.createDirectories(directory);
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"),
                Files.getFileStore(directory).type(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                fsyncMicros(directory));
    }

    /** Returns a one-line description for a report. */
    public String line() {
        return String.format(
                Locale.ROOT,
                "%d CPUs, %s, %s, %s; fsync latency for a 1 KiB append: %.0f µs",
                cpus,
                system,
                java,
                fileSystem,
                fsyncMicros);
    }

    private static double fsyncMicros(Path directory) throws IOException {
        double[] micros = new double[FSYNCS];
        try (FsyncProbe file = FsyncProbe.in(directory)) {
            for (int i = 0; i < FSYNCS; i++) {
                micros[i] = file.appendNanos() / 1e3;
            }
        }
        return Statistics.of(micros).median();
    }
}
