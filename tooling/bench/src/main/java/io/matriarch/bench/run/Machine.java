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
 * @param forceMicros median time to append 1 KiB to a file on that file system and fsync it
 */
public record Machine(
        int processors, String system, String java, String fileSystem, double loadAverage, double forceMicros) {
    private static final int FORCES = 200;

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
                forceMicros(directory));
    }

    /** Returns a one-line description for the HTML report. */
    public String line() {
        return String.format(
                Locale.ROOT,
                "%d CPUs, %s, %s, %s; fsync latency for a 1 KiB append: %.0f µs",
                processors,
                system,
                java,
                fileSystem,
                forceMicros);
    }

    private static double forceMicros(Path directory) throws IOException {
        double[] micros = new double[FORCES];
        try (FsyncProbe file = FsyncProbe.in(directory)) {
            for (int i = 0; i < FORCES; i++) {
                micros[i] = file.appendNanos() / 1e3;
            }
        }
        return Statistics.of(micros).median();
    }
}
