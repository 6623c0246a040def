package io.matriarch.harness.load;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Generates load over many sessions on all servers, from the calling thread. A broken connection or a failed request aborts the measurement
 * with an exception, because its results would be invalid.
 */
public final class LoadClient implements AutoCloseable {
    private static final Duration ANSWER_BOUND = Duration.ofSeconds(30);
    private static final long HIGHEST_NANOS = Duration.ofSeconds(60).toNanos();
    private static final long SELECT_MILLIS = 100;

    private final Selector selector;
    private final List<LoadConnection> connections = new ArrayList<>();
    private Histogram latencies = newHistogram();

    /**
     * Connects and creates the znodes for the load. Each connection has its own znodes.
     * @param connectionsPerServer sessions per server
     * @param znodesPerConnection znodes that each session reads and writes
     * @param payloadBytes data size of each znode
     */
    public LoadClient(
            List<InetSocketAddress> servers, int connectionsPerServer, int znodesPerConnection, int payloadBytes)
            throws IOException {
        this(servers, connectionsPerServer, znodesPerConnection, payloadBytes, null);
    }

    /** Connects over TLS, or in plaintext if {@code tls} is null, and creates the znodes for the load. */
    public LoadClient(
            List<InetSocketAddress> servers,
            int connectionsPerServer,
            int znodesPerConnection,
            int payloadBytes,
            @Nullable SSLContext tls)
            throws IOException {
        selector = Selector.open();
        try {
            byte[] payload = new byte[payloadBytes];
            for (int i = 0; i < connectionsPerServer * servers.size(); i++) {
                InetSocketAddress server = servers.get(i % servers.size());
                connections.add(new LoadConnection(selector, server, i, znodesPerConnection, payload, tls));
            }
            await("all sessions", () -> connections.stream().allMatch(LoadConnection::isEstablished));
            for (LoadConnection connection : connections) {
                connection.prepare();
            }
            drain();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Runs a load: warms up, measures, and then waits for the remaining responses.
     * @param warmUp the warm-up time
     * @param measured the measurement time
     */
    public LoadResult run(Load load, Duration warmUp, Duration measured) throws IOException {
        long startNanos = System.nanoTime();
        keepBusyUntil(startNanos + warmUp.toNanos(), load);
        latencies = newHistogram();
        long errorsBefore = errors();
        long measuredFromNanos = System.nanoTime();
        long cpuBefore = cpuNanos();
        keepBusyUntil(measuredFromNanos + measured.toNanos(), load);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - measuredFromNanos);
        Duration cpu = Duration.ofNanos(cpuNanos() - cpuBefore);
        Histogram result = latencies;
        latencies = newHistogram();
        drain();
        return new LoadResult(elapsed, cpu, result, errors() - errorsBefore);
    }

    /** Runs a load on idle connections, waits for all responses, and returns their number. No request is left uncounted. */
    public long burst(Load load, Duration duration) throws IOException {
        latencies.reset();
        keepBusyUntil(System.nanoTime() + duration.toNanos(), load);
        drain();
        return latencies.getTotalCount();
    }

    /**
     * Runs a load while an action takes place.
     * @param warmUp the time before the action
     * @param happening the action; must not block
     * @param measured the time after the action
     * @return the maximum latency in milliseconds of all requests in flight at or after the action, including those that complete after
     *     {@code measured}
     */
    public double slowestMillis(Load load, Duration warmUp, Runnable happening, Duration measured) throws IOException {
        keepBusyUntil(System.nanoTime() + warmUp.toNanos(), load);
        latencies = newHistogram();
        happening.run();
        keepBusyUntil(System.nanoTime() + measured.toNanos(), load);
        drain();
        return latencies.getMaxValue() / 1e6;
    }

    @Override
    public void close() throws IOException {
        for (LoadConnection connection : connections) {
            connection.close();
        }
        selector.close();
    }

    private void keepBusyUntil(long deadlineNanos, Load load) throws IOException {
        for (LoadConnection connection : connections) {
            connection.fill(load);
        }
        while (System.nanoTime() - deadlineNanos < 0) {
            selector.select(SELECT_MILLIS);
            for (Iterator<SelectionKey> ready = selector.selectedKeys().iterator(); ready.hasNext(); ready.remove()) {
                LoadConnection connection = (LoadConnection) ready.next().attachment();
                connection.ready(latencies);
                connection.fill(load);
            }
        }
    }

    private void drain() throws IOException {
        await("all responses", () -> connections.stream().allMatch(connection -> connection.outstanding() == 0));
        for (LoadConnection connection : connections) {
            int error = connection.lastError();
            if (error != 0 && error != Frames.NODE_EXISTS) {
                throw new IOException("a request failed with error " + error);
            }
        }
    }

    private void await(String what, BooleanSupplier condition) throws IOException {
        long deadlineNanos = System.nanoTime() + ANSWER_BOUND.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw new IOException("timed out waiting for " + what + " after " + ANSWER_BOUND);
            }
            selector.select(SELECT_MILLIS);
            for (Iterator<SelectionKey> ready = selector.selectedKeys().iterator(); ready.hasNext(); ready.remove()) {
                ((LoadConnection) ready.next().attachment()).ready(latencies);
            }
        }
    }

    private long errors() {
        return connections.stream().mapToLong(LoadConnection::errors).sum();
    }

    static Histogram newHistogram() {
        return new Histogram(HIGHEST_NANOS, 3);
    }

    static long cpuNanos() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime()
                : 0;
    }
}
