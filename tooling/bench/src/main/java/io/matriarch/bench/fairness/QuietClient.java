package io.matriarch.bench.fairness;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.DoubleStream;

/** Reads a small znode, with a pause of one millisecond after each response, and records the latencies. */
final class QuietClient implements AutoCloseable {
    static final String PATH = "/quiet";

    private static final int WARM_UP_READS = 3000;
    private static final Request READ = new Request.GetData(PATH, false);

    private final BenchSession session;
    private final CompletableFuture<Statistics> latencies;
    private volatile boolean isStopped;

    /** Warms up, and then starts reading on a thread of its own. */
    QuietClient(InetSocketAddress server) throws IOException {
        session = new BenchSession(server);
        for (int i = 0; i < WARM_UP_READS; i++) {
            session.call(READ);
        }
        latencies = CompletableFuture.supplyAsync(this::read, task -> new Thread(task, "quiet-client").start());
    }

    private Statistics read() {
        DoubleStream.Builder millis = DoubleStream.builder();
        try {
            do {
                long startNanos = System.nanoTime();
                session.call(READ);
                millis.add((System.nanoTime() - startNanos) / 1e6);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            } while (!isStopped);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Statistics.of(millis.build().toArray());
    }

    /** Stops reading and returns the latencies in milliseconds. */
    Statistics stop() throws IOException {
        isStopped = true;
        try {
            return latencies.join();
        } catch (CompletionException e) {
            throw new IOException("the quiet client failed: " + e.getCause(), e);
        }
    }

    @Override
    public void close() throws IOException {
        isStopped = true;
        session.close();
    }
}
