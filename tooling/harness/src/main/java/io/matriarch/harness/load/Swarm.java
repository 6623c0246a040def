package io.matriarch.harness.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;

/**
 * Up to many thousands of clients with one session each, spread over all servers and running the same requests. A lost session or a failed
 * request aborts the measurement with an exception. After a broken connection, the client reconnects and restarts its sequence of requests.
 */
public final class Swarm implements AutoCloseable {
    private static final int SMALL_BUFFER_BYTES = 4 * 1024;
    private static final int POLL_MILLIS = 20;
    private static final long RETRY_CHECK_NANOS = Duration.ofMillis(POLL_MILLIS).toNanos();

    private final Selector selector;
    private final List<SwarmClient> clients = new ArrayList<>();
    private Histogram latencies = LoadClient.newHistogram();
    private long checkedNanos = System.nanoTime();

    /** Creates the clients without connecting them. */
    public Swarm(List<InetSocketAddress> servers, int size) throws IOException {
        this(servers, size, SMALL_BUFFER_BYTES);
    }

    /**
     * Creates the clients without connecting them.
     * @param bufferBytes the size of each client's send and receive buffers; must hold its requests in flight
     */
    public Swarm(List<InetSocketAddress> servers, int size, int bufferBytes) throws IOException {
        selector = Selector.open();
        for (int i = 0; i < size; i++) {
            clients.add(new SwarmClient(selector, servers, i, bufferBytes));
        }
    }

    /**
     * Sends {@code each} requests per client, one at a time. Disconnected clients first connect and resume their sessions.
     * @return the milliseconds until all responses arrived
     * @throws IOException on timeout
     */
    public double serve(RequestGenerator question, int each, Duration bound) throws IOException {
        return serve(question, each, 1, bound);
    }

    /** Sends {@code each} requests per client, with {@code window} requests in flight. */
    public double serve(RequestGenerator question, int each, int window, Duration bound) throws IOException {
        long startNanos = System.nanoTime();
        for (SwarmClient client : clients) {
            client.ask(question, window, each);
        }
        await("all responses", SwarmClient::isDone, bound);
        return (System.nanoTime() - startNanos) / 1e6;
    }

    /** Sends requests continuously, first to warm up and then to measure. */
    public LoadResult load(RequestGenerator question, int window, Duration warmUp, Duration measured)
            throws IOException {
        for (SwarmClient client : clients) {
            client.ask(question, window, Long.MAX_VALUE);
        }
        passTime(warmUp);
        latencies = LoadClient.newHistogram();
        long startNanos = System.nanoTime();
        long cpuBefore = LoadClient.cpuNanos();
        passTime(measured);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        Duration cpu = Duration.ofNanos(LoadClient.cpuNanos() - cpuBefore);
        Histogram result = latencies;
        latencies = LoadClient.newHistogram();
        clients.forEach(SwarmClient::stop);
        await("the last responses", SwarmClient::isDone, Duration.ofSeconds(60));
        return new LoadResult(elapsed, cpu, result, 0);
    }

    /** Waits until each client has received {@code each} watch notifications in total. */
    public void awaitNotifications(long each, Duration bound) throws IOException {
        await("all notifications", client -> client.heard() >= each, bound);
    }

    /** Disconnects all clients without closing their sessions. */
    public void leave() {
        clients.forEach(SwarmClient::disconnect);
    }

    @Override
    public void close() throws IOException {
        leave();
        selector.close();
    }

    private void passTime(Duration time) throws IOException {
        long endNanos = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - endNanos < 0) {
            step();
        }
    }

    private void await(String what, Predicate<SwarmClient> condition, Duration bound) throws IOException {
        long deadlineNanos = System.nanoTime() + bound.toNanos();
        // Resume the scan at the first unfinished client. A full scan after each step would dominate the measurement.
        int met = 0;
        while (true) {
            while (met < clients.size() && condition.test(clients.get(met))) {
                met++;
            }
            if (met == clients.size()) {
                return;
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw new IOException("timed out waiting for " + what + " after " + bound);
            }
            step();
        }
    }

    private void step() throws IOException {
        selector.select(POLL_MILLIS);
        for (SelectionKey key : selector.selectedKeys()) {
            ((SwarmClient) key.attachment()).ready(latencies);
        }
        selector.selectedKeys().clear();
        long nowNanos = System.nanoTime();
        if (nowNanos - checkedNanos >= RETRY_CHECK_NANOS) {
            checkedNanos = nowNanos;
            clients.forEach(client -> client.timePassed(nowNanos));
        }
    }
}
