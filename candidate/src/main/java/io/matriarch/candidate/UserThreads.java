package io.matriarch.candidate;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Threads for the users' code, so that it can neither hold up nor end the thread of the session, which renews leases and calls the
 * kill switch. They are made when there is something to run, and go when there is nothing for a while.
 */
final class UserThreads implements Executor {
    private static final long IDLE_SECONDS = 5;

    private final ThreadPoolExecutor threads;

    UserThreads(String name) {
        threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
    }

    /** Runs the task on a thread of its own; on the calling one if the system gives no more threads. */
    @Override
    public void execute(Runnable task) {
        try {
            threads.execute(task);
        } catch (OutOfMemoryError e) {
            tell(e);
            task.run();
        }
    }

    /**
     * An executor that runs tasks on the user's {@code chosen} one, and here if that is null or refuses. It may block or run them
     * at once: it is asked on a thread of its own. Tasks must throw nothing, and do nothing when they are run again.
     */
    Executor by(@Nullable Executor chosen) {
        return chosen == null
                ? this
                : task -> execute(() -> {
                    try {
                        chosen.execute(task);
                    } catch (Throwable refused) { // whatever a user's executor throws, its listener must be told
                        task.run();
                    }
                });
    }

    /** The number of threads that are running a task. */
    int activeCount() {
        return threads.getActiveCount();
    }

    /** Lets idle threads end at once. Callbacks that are submitted later still run. */
    void release() {
        threads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
    }

    /** Tells what users' code threw, as the JVM tells of a thread that ended by it. */
    static void tell(Throwable thrown) {
        Thread thread = Thread.currentThread();
        try {
            thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
        } catch (Throwable ignored) { // also a handler is users' code
            // Nobody is left to tell.
        }
    }
}
