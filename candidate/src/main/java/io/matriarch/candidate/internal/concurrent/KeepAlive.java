package io.matriarch.candidate.internal.concurrent;

import java.util.concurrent.CompletableFuture;

/**
 * Keeps the JVM running while a recipe has work to run. The library's other threads are daemons, so a {@code main} method that returns
 * would otherwise end that work silently. All recipes share one thread. Thread-safe.
 */
public final class KeepAlive {
    private static final Object LOCK = new Object();

    private static int holders;
    private static CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    private KeepAlive() {}

    /** Keeps the JVM running until {@code closed} completes. */
    public static void until(CompletableFuture<?> closed) {
        synchronized (LOCK) {
            if (holders++ == 0) {
                released = new CompletableFuture<>();
                Thread thread = new Thread(released::join, "matriarch-keep-alive");
                thread.setDaemon(false);
                thread.start();
            }
        }
        CompletableFuture<?> _ = closed.whenComplete((result, failure) -> release());
    }

    private static void release() {
        synchronized (LOCK) {
            if (--holders == 0) {
                released.complete(null);
            }
        }
    }
}
