package io.matriarch.candidate.internal.concurrent;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the JVM running while a recipe has work to run. The library's other threads are daemons, so a {@code main} method that returns
 * would otherwise end that work silently. All recipes share one thread. Thread-safe.
 */
public final class KeepAlive {
    private static final Object LOCK = new Object();

    /** The callback of a close that was the last statement of main can run after main has returned. */
    private static final Duration LAST_CLOSE = Duration.ofSeconds(1);

    private static int holders;
    private static Runnable end = () -> {};

    private KeepAlive() {}

    /** Keeps the JVM running until {@code closed} completes. */
    public static void until(CompletableFuture<?> closed) {
        synchronized (LOCK) {
            if (holders++ == 0) {
                Thread starter = Thread.currentThread();
                CompletableFuture<Void> released = new CompletableFuture<>();
                Thread thread = new Thread(() -> hold(starter, released), "matriarch-keep-alive");
                thread.setDaemon(false);
                thread.start();
                end = () -> {
                    released.complete(null);
                    thread.interrupt();
                };
            }
        }
        CompletableFuture<?> _ = closed.whenComplete((result, failure) -> release());
    }

    private static void hold(Thread starter, CompletableFuture<Void> released) {
        if (starter.getName().equals("main")) {
            try {
                starter.join();
                Thread.sleep(LAST_CLOSE);
                System.getLogger("io.matriarch.candidate")
                        .log(
                                System.Logger.Level.INFO,
                                "The main thread has ended. Jobs, shares and candidacies keep the JVM running until they"
                                        + " are closed.");
            } catch (InterruptedException _) {
                // Everything is closed, or a foreign interrupt, which must not end the JVM.
            }
        }
        released.join();
    }

    private static void release() {
        synchronized (LOCK) {
            if (--holders == 0) {
                end.run();
            }
        }
    }
}
