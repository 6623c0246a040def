package io.matriarch.server;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.StreamInterceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A proxy that limits the rate of a server's output, and forwards only its first bytes until {@link #release}. */
final class SlowReader implements AutoCloseable {
    private static final int SLICE_MILLIS = 10;
    private static final int BUFFER_BYTES = 64 << 10;

    private final int sliceBytes;
    private final AtomicLong allowanceBytes;
    private final ClientProxy proxy;

    SlowReader(int target, int bytesPerSecond, long firstBytes) {
        sliceBytes = bytesPerSecond / 1000 * SLICE_MILLIS;
        allowanceBytes = new AtomicLong(firstBytes);
        proxy = ClientProxy.raw(target, Throttle::new);
    }

    /** Removes the limit on the total. The rate limit remains. */
    void release() {
        allowanceBytes.set(Long.MAX_VALUE / 2);
    }

    int port() {
        return proxy.port();
    }

    @Override
    public void close() {
        proxy.close();
    }

    private final class Throttle implements StreamInterceptor {
        @Override
        public void configure(Socket server) throws IOException {
            server.setReceiveBufferSize(BUFFER_BYTES);
        }

        /** Ends when the socket is closed, because {@code available()} then throws. */
        @Override
        public void copyToClient(InputStream server, OutputStream client) throws IOException {
            for (long dueNanos = System.nanoTime();
                    ;
                    dueNanos += Duration.ofMillis(SLICE_MILLIS).toNanos()) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                long count = Math.min(allowanceBytes.get(), Math.min(server.available(), sliceBytes));
                if (count > 0) {
                    allowanceBytes.addAndGet(-count);
                    client.write(server.readNBytes((int) count));
                }
            }
        }
    }
}
