package io.matriarch.server.link;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs periodic checks at the multiples of their periods, so that they share one wakeup of an idle event loop. */
public final class Periodic {
    private Periodic() {}

    /** Runs {@code task} until it throws or the loop stops. The first run is at most one period away, and missed runs are skipped. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the event loop
    public static void run(EventLoop loop, Duration period, Runnable task) {
        long periodNanos = period.toNanos();
        Runnable next = () -> {
            task.run();
            run(loop, period, task);
        };
        loop.schedule(next, periodNanos - Math.floorMod(System.nanoTime(), periodNanos), TimeUnit.NANOSECONDS);
    }
}
