package io.matriarch.candidate.internal.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A thread pool for user code, which must not block or kill the session's thread. That thread renews leases and triggers the overrun
 * callback. Threads start on demand and exit when idle.
 */
public final class UserThreads implements Executor {
    private static final long IDLE_SECONDS = 5;

    private final ThreadPoolExecutor threads;

    public UserThreads(String name) {
        threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    /** Runs the task on its own thread, or on the calling thread if no thread can be created. */
    @Override
    public void execute(Runnable task) {
        try {
            threads.execute(task);
        } catch (OutOfMemoryError e) {
            reportUncaught(e);
            task.run();
        }
    }

    /**
     * Returns an executor that uses the user's {@code chosen} executor, and this pool if that is null or rejects a task. The user's
     * executor may block or run a task inline, so it is called on a pool thread. Tasks must not throw, and must do nothing when run a
     * second time.
     */
    public Executor by(@Nullable Executor chosen) {
        return chosen == null
                ? this
                : task -> execute(() -> {
                    try {
                        chosen.execute(task);
                    } catch (Throwable refused) { // the listener must run even if the user's executor throws
                        task.run();
                    }
                });
    }

    /** The number of threads that are running a task. */
    public int activeCount() {
        return threads.getActiveCount();
    }

    /** The approximate number of tasks that have been handed to a thread. */
    public long taskCount() {
        return threads.getTaskCount();
    }

    /** Lets idle threads end at once. Callbacks that are submitted later still run. */
    public void release() {
        threads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }

    /** Passes an exception from user code to the current thread's uncaught exception handler. */
    public static void reportUncaught(Throwable thrown) {
        Thread thread = Thread.currentThread();
        try {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
        } catch (Throwable ignored) { // the handler is user code too
            // There is nowhere left to report it.
        }
    }
}
