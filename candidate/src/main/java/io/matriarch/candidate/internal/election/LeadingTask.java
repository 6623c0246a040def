package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.concurrent.Continuation;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs a task while a candidate leads. Each step has a thread of its own, and a user's task is one step. Thread-safe. */
final class LeadingTask {
    /** The pause before the candidate rejoins after its task has returned, or has thrown. */
    private static final Duration REST = Duration.ofSeconds(1);

    private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(5);

    private final SteppedTask task;
    private final Candidate candidate;
    private @Nullable Run current;

    /** The task of one leadership. Its mutable fields are guarded by the enclosing instance. */
    private static final class Run {
        final Leadership leadership;

        /** Completes when the task has returned, thrown or been canceled. */
        final CompletableFuture<Void> returned = new CompletableFuture<>();

        /** Null between two steps. */
        @Nullable
        Thread thread;

        /** Null unless the task is between two steps. The caller that clears it continues or cancels the task. */
        @Nullable
        Continuation waiting;

        boolean isInterrupted;

        Run(Leadership leadership) {
            this.leadership = leadership;
        }
    }

    LeadingTask(SteppedTask task, Candidate candidate) {
        this.task = task;
        this.candidate = candidate;
    }

    /** Starts the task, unless the leadership has ended in the meantime. */
    synchronized void start(Leadership leadership) {
        if (leadership.isCurrent()) {
            Run run = new Run(leadership);
            Thread thread = newThread(run, () -> task.lead(leadership));
            run.thread = thread;
            thread.start();
            current = run;
        }
    }

    private Thread newThread(Run run, Continuation.Step step) {
        Thread thread = new Thread(() -> perform(run, step), "leading " + candidate.path());
        thread.setDaemon(true);
        return thread;
    }

    private void perform(Run run, Continuation.Step step) {
        Throwable failure = null;
        try {
            Optional<Continuation> rest = step.run();
            if (rest.isPresent() && continueLater(run, rest.get())) {
                return;
            }
        } catch (InterruptedException e) {
            // The usual end.
        } catch (Exception e) {
            if (run.leadership.isCurrent()) {
                failure = e;
            } else { // the interrupt, a closed resource or the fence has stopped it
                System.getLogger("io.matriarch.candidate")
                        .log(
                                Level.INFO,
                                () -> "The task of " + candidate.path() + " stopped after its leadership with " + e);
            }
        } catch (Throwable e) { // an Error in user code too
            failure = e;
        }
        end(run, failure);
    }

    /** Returns false, and cancels the rest, if the step has missed its interrupt. */
    private boolean continueLater(Run run, Continuation rest) {
        // Created here, so that all steps inherit the same class loader and thread-locals, whichever thread starts
        // them.
        Thread next = newThread(run, rest.next());
        boolean isWaiting;
        synchronized (this) {
            isWaiting = !run.isInterrupted;
            if (isWaiting) {
                run.thread = null;
                run.waiting = rest;
            }
        }
        if (isWaiting) {
            CompletableFuture<Void> _ = rest.ready().thenRun(() -> resume(run, rest, next));
        } else {
            rest.cancel().run();
        }
        return isWaiting;
    }

    private void resume(Run run, Continuation rest, Thread next) {
        try {
            synchronized (this) {
                if (run.waiting != null) {
                    run.waiting = null;
                    run.thread = next;
                    next.start();
                }
            }
        } catch (OutOfMemoryError e) { // no thread can be created, so another candidate should lead
            cancel(run, rest, e);
        }
    }

    private void cancel(Run run, Continuation rest, @Nullable Throwable failure) {
        try {
            rest.cancel().run();
        } finally {
            end(run, failure);
        }
    }

    private void end(Run run, @Nullable Throwable failure) {
        run.returned.complete(null);
        candidate.taskReturned(run.leadership, failure == null ? REST : REST_AFTER_FAILURE);
        if (failure != null) {
            UserThreads.reportUncaught(failure); // last, because the handler is user code too
        }
    }

    private synchronized Optional<Run> runOf(Leadership leadership) {
        return Optional.ofNullable(current).filter(run -> run.leadership == leadership);
    }

    /** Interrupts the task of a leadership that has ended. May block while a channel of the task is being closed. */
    void interrupt(Leadership ended) {
        runOf(ended).ifPresent(this::stop);
    }

    private void stop(Run run) {
        Thread thread;
        Continuation rest;
        synchronized (this) {
            run.isInterrupted = true;
            thread = run.thread;
            rest = run.waiting;
            run.waiting = null;
        }
        if (rest != null) {
            cancel(run, rest, null);
        } else if (thread != null) {
            thread.interrupt();
        }
    }

    /** Waits for the task and ignores interrupts, because the znode must not be deleted before the task has returned. */
    void awaitEnd(Leadership ended) {
        runOf(ended).ifPresent(run -> run.returned.join());
    }

    boolean isRunning(Leadership leadership) {
        return runOf(leadership).filter(run -> !run.returned.isDone()).isPresent();
    }

    synchronized boolean isCurrentThread() {
        return current != null && current.thread == Thread.currentThread();
    }
}
