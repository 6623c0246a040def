package io.matriarch.candidate.internal.concurrent;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs tasks on another executor, one at a time and in order. A task that throws is reported and does not affect later tasks. */
public final class SerialExecutor {
    /** The executor whose task the current thread is running. */
    private static final ThreadLocal<@Nullable SerialExecutor> CURRENT = new ThreadLocal<>();

    private final Executor target;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean isRunning;

    /** The runnable that was last submitted to the target executor. */
    private Runnable handedOver = () -> {};

    public SerialExecutor(Executor target) {
        this.target = target;
    }

    /** Whether the calling thread is running a task of this executor. */
    public boolean isCurrent() {
        return CURRENT.get() == this;
    }

    /** Whether the calling thread is running a task of any SerialExecutor. */
    public static boolean isAnyCurrent() {
        return CURRENT.get() != null;
    }

    public void execute(Runnable task) {
        Runnable run;
        synchronized (waiting) {
            waiting.add(task);
            if (isRunning) {
                return;
            }
            isRunning = true;
            AtomicBoolean hasStarted = new AtomicBoolean();
            run = () -> {
                if (hasStarted.compareAndSet(false, true)) {
                    runAll();
                }
            };
            handedOver = run;
        }
        target.execute(run);
    }

    /** Runs the waiting tasks on {@code other} if the target executor accepted but never started them, for example after a shutdown. */
    public void runIfStalled(Executor other) {
        Runnable run;
        synchronized (waiting) {
            run = handedOver;
        }
        other.execute(run);
    }

    private void runAll() {
        for (Runnable task = next(); task != null; task = next()) {
            CURRENT.set(this);
            try {
                task.run();
            } catch (Throwable e) { // an Error in one listener must not stop the process's elections
                UserThreads.reportUncaught(e);
            } finally {
                CURRENT.remove();
            }
        }
    }

    private @Nullable Runnable next() {
        synchronized (waiting) {
            Runnable task = waiting.poll();
            isRunning = task != null;
            return task;
        }
    }
}
