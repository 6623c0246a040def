package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.util.concurrent.CancellationException;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The thread that owns the state of a session. It never runs blocking calls or user code. */
final class SessionThread extends ScheduledThreadPoolExecutor {
    /** The tasks that overtake the others. Each is also in the executor's queue, which wakes the thread for it. */
    private final DelayQueue<RunnableScheduledFuture<?>> urgent = new DelayQueue<>();

    private volatile @Nullable Thread thread;

    SessionThread(String name) {
        super(1);
        setThreadFactory(task -> {
            Thread made = new Thread(task, name);
            made.setDaemon(true);
            thread = made;
            return made;
        });
        setRemoveOnCancelPolicy(true);
        setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Submits a task. Returns false, and drops the task, if the session is closed. */
    boolean run(Runnable task) {
        return after(0, task) != null;
    }

    /** Schedules a task, which is dropped if the session is closed first. Returns null if it is already closed. */
    @Nullable
    ScheduledFuture<?> after(long nanos, Runnable task) {
        try {
            return schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return null;
        }
    }

    /** As {@link #after}, for a task that is never canceled. */
    @SuppressWarnings("FutureReturnValueIgnored") // afterExecute reports its exceptions
    void later(long nanos, Runnable task) {
        after(nanos, task);
    }

    /** As {@link #after}, but once the task is due, it waits only for the running task and for earlier urgent ones. */
    @Nullable
    ScheduledFuture<?> urgentlyAfter(long nanos, Runnable task) {
        ScheduledFuture<?> scheduled = after(nanos, task);
        if (scheduled != null) {
            urgent.add((RunnableScheduledFuture<?>) scheduled);
        }
        return scheduled;
    }

    @Override
    protected void beforeExecute(Thread worker, Runnable next) {
        for (RunnableScheduledFuture<?> due = urgent.poll(); due != null; due = urgent.poll()) {
            if (!due.isDone()) {
                boolean isQueued = remove(due); // otherwise it is the next task, which the executor reports
                due.run();
                if (isQueued) {
                    afterExecute(due, null);
                }
            }
        }
    }

    /** Reports a task's exception, which would otherwise stay in a future that is never read. */
    @Override
    protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
        super.afterExecute(task, thrown);
        if (task instanceof Future<?> future && future.isDone() && !future.isCancelled()) {
            try {
                future.get();
            } catch (ExecutionException e) {
                UserThreads.reportUncaught(e.getCause() == null ? e : e.getCause());
            } catch (CancellationException e) {
                // The task was canceled.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
