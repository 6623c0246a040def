package io.matriarch.bench.load;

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
 * Up to many thousand clients with a session each, spread over all servers, that all do the same. A lost session or a refused request
 * ends the measurement with an exception; a broken connection is made anew, and the client begins again with its question.
 */
public final class Swarm implements AutoCloseable {
    private static final int SMALL_BUFFER_BYTES = 4 * 1024;
    private static final int POLL_MILLIS = 20;
    private static final long RETRY_CHECK_NANOS = Duration.ofMillis(POLL_MILLIS).toNanos();

    private final Selector selector;
    private final List<SwarmClient> clients = new ArrayList<>();
    private Histogram latencies = LoadClient.newHistogram();
    private long checkedNanos = System.nanoTime();

    /** Nobody connects yet. */
    public Swarm(List<InetSocketAddress> servers, int size) throws IOException {
        this(servers, size, SMALL_BUFFER_BYTES);
    }

    /** @param bufferBytes of each client in both directions: its requests under way must fit in */
    public Swarm(List<InetSocketAddress> servers, int size, int bufferBytes) throws IOException {
        selector = Selector.open();
        for (int i = 0; i < size; i++) {
            clients.add(new SwarmClient(selector, servers, i, bufferBytes));
        }
    }

    /**
     * Every client asks so often, one request at a time; those without a connection connect first, and resume their session.
     *
     * @return milliseconds until all were answered
     * @throws IOException if that takes longer than the bound
     */
    public double serve(Question question, int each, Duration bound) throws IOException {
        return serve(question, each, 1, bound);
    }

    /** The same with more requests at a time. */
    public double serve(Question question, int each, int window, Duration bound) throws IOException {
        long startNanos = System.nanoTime();
        for (SwarmClient client : clients) {
            client.ask(question, window, each);
        }
        await("all responses", SwarmClient::isDone, bound);
        return (System.nanoTime() - startNanos) / 1e6;
    }

    /** All ask without a rest for a time: first unmeasured, then measured. */
    public LoadResult load(Question question, int window, Duration warmUp, Duration measured) throws IOException {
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

    /** Waits until each of these clients had so many notifications of watches since it exists. */
    public void awaitHeard(long each, Duration bound) throws IOException {
        await("all notifications", client -> client.heard() >= each, bound);
    }

    /** All hang up and keep their sessions. */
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
        // To look at all of them after each step would take this client longer than the servers take.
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
