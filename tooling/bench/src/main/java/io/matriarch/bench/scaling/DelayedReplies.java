package io.matriarch.bench.scaling;

import io.matriarch.harness.proxy.StreamInterceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Adds a round-trip time to a connection by delaying what the server sends. Pipelined replies wait concurrently. */
record DelayedReplies(Duration delay) implements StreamInterceptor {
    @Override
    public void copyToClient(InputStream server, OutputStream client) throws IOException {
        byte[] buffer = new byte[64 << 10];
        try (ExecutorService writer = Executors.newSingleThreadExecutor()) {
            for (int length = server.read(buffer); length >= 0; length = server.read(buffer)) {
                long dueNanos = System.nanoTime() + delay.toNanos();
                byte[] bytes = Arrays.copyOf(buffer, length);
                writer.execute(() -> writeAt(dueNanos, bytes, client));
            }
        }
    }

    private static void writeAt(long dueNanos, byte[] bytes, OutputStream client) {
        try {
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            client.write(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            // The client has disconnected, so the other direction closes the connection.
        }
    }
}
