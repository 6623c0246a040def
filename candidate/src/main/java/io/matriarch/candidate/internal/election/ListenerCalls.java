package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user code of a candidacy: its listener, one event at a time, and its {@link LeadingTask}. The interrupt of the task never
 * waits for the listener.
 */
final class ListenerCalls {
    /** The pause before a leader whose listener threw rejoins the election. */
    private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(5);

    private final Candidate candidate;
    private final Session session;
    private final @Nullable Consumer<CandidacyEvent> listener;
    private final @Nullable LeadingTask task;
    private final SerialExecutor executor;

    ListenerCalls(Candidate candidate, Session session, CandidateOptions options) {
        SteppedTask work = options.task();
        this.candidate = candidate;
        this.session = session;
        this.listener = options.listener();
        this.task = work == null ? null : new LeadingTask(work, candidate);
        this.executor = new SerialExecutor(session.userThreads().by(options.executor()));
    }

    /** Whether the calling thread is inside the listener or the task, and would wait for itself. */
    boolean isCurrent() {
        return executor.isCurrent() || (task != null && task.isCurrentThread());
    }

    /** Runs the action on the session's thread after all events so far, even if the listener's executor has been shut down. */
    void afterwardsOnSession(Runnable action) {
        if (listener == null && task == null) {
            session.execute(action);
        } else {
            executor.execute(() -> session.execute(action));
            session.later(Lease.graceNanos(session.requestedTimeoutMillis()), this::runIfStalled);
        }
    }

    void runIfStalled() {
        executor.runIfStalled(session.userThreads());
    }

    void deliver(CandidacyEvent event) {
        if (listener == null && event instanceof CandidacyEvent.Warning warning) {
            session.warn(warning.message());
        } else if (listener != null || (task != null && event instanceof CandidacyEvent.Leading)) {
            executor.execute(() -> listen(event));
        }
    }

    /** Stops the work of a leadership. The result completes when the listener and the task have returned. */
    CompletableFuture<Void> deliverEnd(Lease lease, CandidacyEvent event) {
        LeadingTask work = task;
        if (listener == null && work == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (work != null) {
            session.userThreads().execute(() -> work.interrupt(lease));
        }
        CompletableFuture<Void> returned = new CompletableFuture<>();
        executor.execute(() -> {
            listen(event);
            if (work != null) {
                work.awaitEnd(lease);
            }
            returned.complete(null);
        });
        return returned;
    }

    /** Names the user code that keeps the work of a leadership from having stopped. */
    String whyRunning(Lease lease) {
        if (task != null && task.isRunning(lease)) {
            return "its task has ignored the interrupt";
        }
        if (lease.resources().isClosing()) {
            return "a resource is still being closed";
        }
        return listener == null ? "its holder has not closed it" : "its listener has not returned";
    }

    /** Runs on the listener's executor. A leader whose work could not start resigns. */
    private void listen(CandidacyEvent event) {
        try {
            if (listener != null) {
                listener.accept(event);
            }
            if (task != null && event instanceof CandidacyEvent.Leading leading) {
                task.start(leading.leadership());
            }
        } catch (Throwable e) { // an Error in user code too
            String what = "the listener threw " + e + " on the event "
                    + event.getClass().getSimpleName();
            if (event instanceof CandidacyEvent.Leading leading
                    && leading.leadership().isCurrent()) {
                deliverWarning(what + "; resigning, and rejoining in " + REST_AFTER_FAILURE.toSeconds() + " s");
                candidate.resign(REST_AFTER_FAILURE);
            } else if (!(event instanceof CandidacyEvent.Warning)) {
                deliverWarning(what);
            }
            UserThreads.reportUncaught(e);
        }
    }

    private void deliverWarning(String what) {
        session.execute(() -> deliver(CandidacyEvent.Warning.of(what)));
    }
}
