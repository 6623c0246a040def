package io.matriarch.harness.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;

/** A load of eight clients that repeatedly connect, perform an operation and disconnect. */
public final class CycleLoad {
    private static final int THREADS = 8;

    private final List<InetSocketAddress> servers;
    private final Cycle cycle;
    private final AtomicInteger next = new AtomicInteger();

    /** One cycle of a client, from connect to disconnect. */
    public interface Cycle {
        /**
         * Connects, performs the operation and disconnects.
         * @param number a unique number for this cycle
         */
        void run(InetSocketAddress server, int number) throws IOException;
    }

    /** Creates the load without starting it. */
    public CycleLoad(List<InetSocketAddress> servers, Cycle cycle) {
        this.servers = List.copyOf(servers);
        this.cycle = cycle;
    }

    /** Runs the load; see {@link LoadClient#run}. */
    public LoadResult run(Duration warmUp, Duration measured) throws IOException {
        keepBusy(warmUp);
        long cpuBefore = LoadClient.cpuNanos();
        long startNanos = System.nanoTime();
        Histogram latencies = keepBusy(measured);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return new LoadResult(elapsed, Duration.ofNanos(LoadClient.cpuNanos() - cpuBefore), latencies, 0);
    }

    private Histogram keepBusy(Duration time) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            long endNanos = System.nanoTime() + time.toNanos();
            List<Future<Histogram>> results = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                InetSocketAddress server = servers.get(i % servers.size());
                results.add(threads.submit(() -> repeatUntil(endNanos, server)));
            }
            Histogram all = LoadClient.newHistogram();
            for (Future<Histogram> result : results) {
                all.add(result.get());
            }
            return all;
        } catch (ExecutionException e) {
            throw new IOException("a client failed: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            threads.shutdownNow();
        }
    }

    private Histogram repeatUntil(long endNanos, InetSocketAddress server) throws IOException {
        Histogram latencies = LoadClient.newHistogram();
        while (System.nanoTime() - endNanos < 0) {
            long startNanos = System.nanoTime();
            cycle.run(server, next.getAndIncrement());
            latencies.recordValue(System.nanoTime() - startNanos);
        }
        return latencies;
    }
}
