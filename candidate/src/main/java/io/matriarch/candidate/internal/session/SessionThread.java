package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The thread that owns the state of a session. It never runs blocking calls or user code. */
final class SessionThread extends ScheduledThreadPoolExecutor {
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
