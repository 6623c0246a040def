package io.matriarch.bench.report;

import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.load.LoadResult;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The context of one run of an experiment: its directory, the implementation under test, and the results so far. */
final class ExperimentContext {
    static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int QUICK_DIVISOR = 50;

    private final Path directory;
    private final Implementation implementation;
    private final boolean isQuick;
    private final List<Value> values = new ArrayList<>();

    ExperimentContext(Path directory, Implementation implementation, boolean isQuick) {
        this.directory = directory;
        this.implementation = implementation;
        this.isQuick = isQuick;
    }

    Implementation implementation() {
        return implementation;
    }

    Path directory() {
        return directory;
    }

    List<Value> values() {
        return List.copyOf(values);
    }

    /** Returns the given size, or a fiftieth of it in a smoke test. */
    int size(int full) {
        return isQuick ? Math.max(1, full / QUICK_DIVISOR) : full;
    }

    /** Returns the given duration, or one second in a smoke test. */
    Duration time(double seconds) {
        return Duration.ofMillis((long) (isQuick ? 1_000 : seconds * 1000));
    }

    /** Returns the ensemble options that all experiments use. The heap must be large enough for the tree. */
    EnsembleOptions options(int servers, int heapMegabytes) {
        return EnsembleOptions.of(directory, implementation.flavor(), servers)
                .withHeapMegabytes(heapMegabytes)
                .withApacheLogLevel("WARN");
    }

    /** Starts an ensemble and waits until it is serving. The timeout is long, to allow for a busy machine. */
    EnsembleProcess start(EnsembleOptions options) {
        return EnsembleProcess.start(options, TIMEOUT);
    }

    void add(ReportMetric metric, double value) {
        add(metric, value, 0);
    }

    void add(ReportMetric metric, double value, double cpuMicros) {
        values.add(new Value(metric, value, cpuMicros));
    }

    /** The throughput of a load, and the server CPU time per operation. */
    record Rate(LoadResult result, double cpuMicros) {
        /**
         * Computes the rate of a load during which the servers used {@code usedMicros} of CPU time.
         * @throws IOException if no response was received
         */
        static Rate of(LoadResult result, double usedMicros) throws IOException {
            long count = result.latencies().getTotalCount();
            if (count == 0) {
                throw new IOException("no response received in " + result.elapsed());
            }
            return new Rate(result, usedMicros / count);
        }
    }

    /** Warms up and then measures a continuous load. */
    static Rate rate(EnsembleProcess servers, Swarm swarm, RequestGenerator requests, int window, Duration time)
            throws IOException {
        swarm.load(requests, window, time.dividedBy(3), Duration.ZERO);
        double before = cpuMicros(servers);
        LoadResult result = swarm.load(requests, window, Duration.ZERO, time);
        return Rate.of(result, cpuMicros(servers) - before);
    }

    void addRate(ReportMetric metric, Rate rate) {
        add(metric, rate.result().perSecond(), rate.cpuMicros());
    }

    static double cpuMicros(EnsembleProcess ensemble) {
        return ensemble.cpuTime().toNanos() / 1e3;
    }
}
