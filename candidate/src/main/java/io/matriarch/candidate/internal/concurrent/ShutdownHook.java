package io.matriarch.candidate.internal.concurrent;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes recipes when a signal stops the JVM, or its last thread ends. The hook is registered only while it has a recipe, so that it keeps
 * no class loader alive. Thread-safe.
 */
public final class ShutdownHook {
    private static final long EXIT_CHECK_MILLIS = 100;

    private static final Set<Runnable> CLOSERS = new HashSet<>();
    private static @Nullable Thread hook;

    private ShutdownHook() {}

    /** Runs {@code close} at shutdown, unless the recipe is {@code closed} first. It must return within a bounded time. */
    public static void add(Runnable close, CompletableFuture<?> closed) {
        synchronized (CLOSERS) {
            CLOSERS.add(close);
            if (hook == null) {
                Thread thread = new Thread(ShutdownHook::run, "matriarch-shutdown");
                hook = thread;
                unlessShuttingDown(() -> Runtime.getRuntime().addShutdownHook(thread));
            }
        }
        CompletableFuture<Void> _ = closed.thenRun(() -> remove(close));
    }

    private static void remove(Runnable close) {
        synchronized (CLOSERS) {
            CLOSERS.remove(close);
            Thread thread = hook;
            if (CLOSERS.isEmpty() && thread != null) {
                hook = null;
                unlessShuttingDown(() -> Runtime.getRuntime().removeShutdownHook(thread));
            }
        }
    }

    private static void unlessShuttingDown(Runnable change) {
        try {
            change.run();
        } catch (IllegalStateException e) {
            // The hooks are running.
        }
    }

    private static void run() {
        List<Runnable> closers;
        synchronized (CLOSERS) {
            closers = isExitCalled() ? List.of() : List.copyOf(CLOSERS);
        }
        CountDownLatch closed = new CountDownLatch(closers.size());
        UserThreads threads = new UserThreads("matriarch-shutdown");
        for (Runnable close : closers) {
            threads.execute(() -> {
                try {
                    close.run();
                } finally {
                    closed.countDown();
                }
            });
        }
        try {
            boolean isOver = false;
            while (!isOver) {
                isOver = closed.await(EXIT_CHECK_MILLIS, TimeUnit.MILLISECONDS) || isExitCalled();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether a thread is inside {@code System.exit}, which never returns. It may be a task that the hook would wait for, or an overrun
     * callback that must stop the process at once.
     */
    private static boolean isExitCalled() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                        && frame.getMethodName().equals("exit"));
    }
}
