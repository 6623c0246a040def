package io.matriarch.bench.join;

import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/** Clients that each write 1 KiB every 10 ms. The fixed rate gives both implementations the same load. */
final class PacedWriters implements AutoCloseable {
    static final int WRITES_PER_SECOND_EACH = 100;

    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos() / WRITES_PER_SECOND_EACH;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PATH = "/writers";
    private static final int PAYLOAD_BYTES = 1024;

    private final Swarm clients;
    private final RequestGenerator write = RequestGenerator.write(PATH, PAYLOAD_BYTES);

    PacedWriters(List<InetSocketAddress> servers, int writesPerSecond) throws IOException {
        clients = new Swarm(servers, writesPerSecond / WRITES_PER_SECOND_EACH);
    }

    /** Connects, and writes as fast as possible for this time. */
    void warmUp(Duration time) throws IOException {
        clients.serve(RequestGenerator.create(PATH, PAYLOAD_BYTES), 1, TIMEOUT);
        clients.load(write, 1, time, Duration.ZERO);
    }

    /** Writes until the condition holds, and returns the latency of each interval's slowest write in microseconds. */
    Histogram writeUntil(BooleanSupplier isDone) throws IOException {
        Histogram micros = new Histogram(3);
        while (!isDone.getAsBoolean()) {
            long nextNanos = System.nanoTime() + INTERVAL_NANOS;
            micros.recordValue(Math.round(clients.serve(write, 1, TIMEOUT) * 1000));
            LockSupport.parkNanos(nextNanos - System.nanoTime());
        }
        return micros;
    }

    Histogram writeFor(Duration time) throws IOException {
        long endNanos = System.nanoTime() + time.toNanos();
        return writeUntil(() -> System.nanoTime() - endNanos >= 0);
    }

    @Override
    public void close() throws IOException {
        clients.close();
    }
}
