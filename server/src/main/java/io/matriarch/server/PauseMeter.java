package io.matriarch.server;

import io.matriarch.server.metrics.Detail;
import io.matriarch.server.metrics.Latency;
import io.matriarch.server.metrics.Metrics;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures process pauses, whether from garbage collection or CPU starvation, by how late a sleep ends. Runs on the JDK's timer thread,
 * which is otherwise idle.
 */
final class PauseMeter {
    /** Compat: the interval of ZooKeeper's JVM pause monitor. */
    private static final int SLEEP_MILLIS = 500;

    private final Latency pauses;
    private final EventLoop loop;

    private PauseMeter(Latency pauses, EventLoop loop) {
        this.pauses = pauses;
        this.loop = loop;
    }

    /** Measures pauses until {@code loop} shuts down. */
    static void measure(Metrics metrics, EventLoop loop) {
        new PauseMeter(
                        metrics.latency(
                                "jvm_pause_time_ms",
                                Detail.TAIL,
                                "duration of process pauses, such as garbage collection, in ms"),
                        loop)
                .sleep();
    }

    private void sleep() {
        long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SLEEP_MILLIS);
        CompletableFuture.delayedExecutor(SLEEP_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    pauses.addNanos(System.nanoTime() - dueNanos);
                    if (!loop.isShuttingDown()) {
                        sleep();
                    }
                });
    }
}
