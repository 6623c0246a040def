package io.matriarch.candidate.internal.concurrent;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes recipes when a signal stops the JVM, or its last thread ends. The hook is registered only while it has a recipe, so that it keeps
 * no class loader alive. Thread-safe.
 */
public final class ShutdownHook {
    private static final long POLL_MILLIS = 100;

    /** The threads that run an overrun callback. */
    private static final Set<Thread> CALLBACKS = ConcurrentHashMap.newKeySet();

    private static final Set<Runnable> CLOSERS = new HashSet<>();
    private static @Nullable Thread hook;

    private ShutdownHook() {}

    /** Runs {@code close} at shutdown, unless the recipe is {@code closed} first. It must return within a bounded time. */
    public static void add(Runnable close, CompletableFuture<?> closed) {
        synchronized (CLOSERS) {
            CLOSERS.add(close);
            if (hook == null) {
                Thread thread = new HookThread();
                hook = thread;
                unlessShuttingDown(() -> Runtime.getRuntime().addShutdownHook(thread));
            }
        }
        CompletableFuture<Void> _ = closed.thenRun(() -> remove(close));
    }

    /** Runs an overrun callback. It must be able to end the process at once, so the hook stops waiting if it calls {@code System.exit}. */
    public static void runOverrunCallback(Runnable callback) {
        CALLBACKS.add(Thread.currentThread());
        try {
            callback.run();
        } finally {
            CALLBACKS.remove(Thread.currentThread());
        }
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

    private static void closeAll() {
        List<Runnable> closers;
        synchronized (CLOSERS) {
            closers = List.copyOf(CLOSERS);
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
                isOver = closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)
                        || CALLBACKS.stream().anyMatch(ShutdownHook::isExiting);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isExiting(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName())
                        && frame.getMethodName().equals("exit"));
    }

    /**
     * Does not start after {@code System.exit}, which never returns: its caller may be a task that the hook would wait for. The JDK starts
     * hooks on the thread that has initiated the shutdown. On a JVM that did not, the exit would wait for the closers' timeouts.
     */
    private static final class HookThread extends Thread {
        HookThread() {
            super(ShutdownHook::closeAll, "matriarch-shutdown");
        }

        @Override
        public void start() {
            if (!isExiting(Thread.currentThread())) {
                super.start();
            }
        }
    }
}
