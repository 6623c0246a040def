package io.matriarch.server;

import io.matriarch.server.metrics.Detail;
import io.matriarch.server.metrics.Latency;
import io.matriarch.server.metrics.Metrics;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long this process stood still, be it for a garbage collection or because the machine had no time for it: whoever
 * sleeps wakes up later by that. On the JDK's own timer thread, which has nothing else to do.
 */
final class PauseMeter {
    /** Compat: as often as Apache's monitor, if that is switched on. */
    private static final int SLEEP_MILLIS = 500;

    private final Latency pauses;
    private final EventLoop loop;

    private PauseMeter(Latency pauses, EventLoop loop) {
        this.pauses = pauses;
        this.loop = loop;
    }

    /** Until {@code loop} ends. */
    static void measure(Metrics metrics, EventLoop loop) {
        new PauseMeter(
                        metrics.latency("jvm_pause_time_ms", Detail.TAIL,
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
