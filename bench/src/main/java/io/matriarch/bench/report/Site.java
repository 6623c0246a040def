package io.matriarch.bench.report;

import io.matriarch.bench.ensemble.EnsembleOptions;
import io.matriarch.bench.ensemble.EnsembleProcess;
import io.matriarch.bench.ensemble.ServerProcess;
import io.matriarch.bench.load.LoadResult;
import io.matriarch.bench.load.Question;
import io.matriarch.bench.load.Swarm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Where one run of one experiment takes place: a directory, whose servers, and the figures so far. */
final class Site {
    static final Duration BOUND = Duration.ofMinutes(5);
    private static final int QUICK_DIVISOR = 50;

    private final Path directory;
    private final Contestant contestant;
    private final boolean isQuick;
    private final List<Value> values = new ArrayList<>();

    Site(Path directory, Contestant contestant, boolean isQuick) {
        this.directory = directory;
        this.contestant = contestant;
        this.isQuick = isQuick;
    }

    Contestant contestant() {
        return contestant;
    }

    Path directory() {
        return directory;
    }

    List<Value> values() {
        return List.copyOf(values);
    }

    /** So many, or a fiftieth of them when it is only to be shown that it works. */
    int size(int full) {
        return isQuick ? Math.max(1, full / QUICK_DIVISOR) : full;
    }

    /** So long, or a moment. */
    Duration time(double seconds) {
        return Duration.ofMillis((long) (isQuick ? 1_000 : seconds * 1000));
    }

    /** As the servers of all experiments are set up; the heap is what must hold the tree. */
    EnsembleOptions options(int servers, int heapMegabytes) {
        return EnsembleOptions.of(directory, contestant.flavour(), servers)
                .withHeapMegabytes(heapMegabytes)
                .withApacheLogLevel("WARN");
    }

    /** Started, and serving; on a busy machine that may take its time. */
    EnsembleProcess start(EnsembleOptions options) {
        EnsembleProcess ensemble = EnsembleProcess.create(options);
        try {
            ensemble.startAll();
            ensemble.awaitServing(BOUND);
            return ensemble;
        } catch (RuntimeException e) {
            ensemble.close();
            throw e;
        }
    }

    void add(Figure figure, double value) {
        add(figure, 0, value, 0);
    }

    void add(Figure figure, double at, double value, double cpuMicros) {
        values.add(new Value(figure, at, value, cpuMicros));
    }

    /** The rate and the price at which something was done. */
    record Rate(LoadResult result, double cpuMicros) {
        /**
         * Of a load during which the servers used so much processor time.
         *
         * @throws IOException if nothing was answered in it
         */
        static Rate of(LoadResult result, double usedMicros) throws IOException {
            long count = result.latencies().getTotalCount();
            if (count == 0) {
                throw new IOException("no response received in " + result.elapsed());
            }
            return new Rate(result, usedMicros / count);
        }
    }

    /** Lets a swarm ask without a rest; first unmeasured. */
    static Rate rate(EnsembleProcess servers, Swarm swarm, Question question, int window, Duration time)
            throws IOException {
        swarm.load(question, window, time.dividedBy(3), Duration.ZERO);
        double before = cpuMicros(servers);
        LoadResult result = swarm.load(question, window, Duration.ZERO, time);
        return Rate.of(result, cpuMicros(servers) - before);
    }

    void addRate(Figure figure, double at, Rate rate) {
        add(figure, at, rate.result().perSecond(), rate.cpuMicros());
    }

    static double cpuMicros(EnsembleProcess ensemble) {
        return ensemble.running().stream()
                .mapToDouble(server -> server.cpuTime().toNanos() / 1e3)
                .sum();
    }

    static List<InetSocketAddress> addresses(List<ServerProcess> servers) {
        return servers.stream().map(ServerProcess::clientAddress).toList();
    }
}
