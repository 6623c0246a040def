package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WarningLimiter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user code of a candidacy: its listener, one event at a time, and its {@link LeadingTask}. The interrupt of the task and the
 * overrun callback never wait for the listener.
 */
final class ListenerCalls {
    /** The pause before a leader whose listener threw rejoins the election. */
    private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(5);

    private final Candidate candidate;
    private final Session session;
    private final @Nullable Consumer<CandidacyEvent> listener;
    private final @Nullable LeadingTask task;
    private final Consumer<Leadership> overrun;
    private final Consumer<String> warnings;
    private final SerialExecutor executor;
    private final Problems.Slot problem;

    ListenerCalls(Candidate candidate, Session session, CandidateOptions options, boolean isSessionOwn) {
        CandidacyBuilder.Task work = options.task();
        this.candidate = candidate;
        this.session = session;
        this.listener = options.listener();
        this.task = work == null ? null : new LeadingTask(work, candidate);
        this.overrun = options.overrun();
        this.problem = session.problems().newSlot();
        // A session of the candidacy's own leaves warnings to the listener, which is blocked during an overrun.
        this.warnings =
                isSessionOwn ? new WarningLimiter(WarningLimiter.LOGGED, session.userThreads())::report : session::warn;
        // Without user code nothing runs there that could block the session's thread.
        this.executor = new SerialExecutor(
                listener == null && work == null
                        ? session::execute
                        : session.userThreads().by(options.executor()));
    }

    /** Holds a problem during an overrun. */
    Problems.Slot problem() {
        return problem;
    }

    /** Whether the calling thread is inside the listener or the task, and would wait for itself. */
    boolean isCurrent() {
        return executor.isCurrent() || (task != null && task.isCurrentThread());
    }

    /** Runs the action on the listener's executor, after all events so far. */
    void afterwards(Runnable action) {
        executor.execute(action);
    }

    /** As {@link #afterwards}, but runs the action on the session's thread, even if the listener's executor has been shut down. */
    void afterwardsOnSession(Runnable action) {
        executor.execute(() -> session.execute(action));
        if (listener != null || task != null) {
            session.later(
                    Lease.graceNanos(session.requestedTimeoutMillis()),
                    () -> executor.runIfStalled(session.userThreads()));
        }
    }

    void deliver(CandidacyEvent event) {
        if (listener == null && event instanceof CandidacyEvent.Warning warning) {
            session.warn(warning.message());
        } else if (listener != null || (task != null && event instanceof CandidacyEvent.Leading)) {
            executor.execute(() -> listen(event));
        }
    }

    /** Stops the work of a leadership, and calls the overrun callback if that takes until another candidate could lead. */
    void deliverEnd(Lease lease, CandidacyEvent event) {
        LeadingTask work = task;
        if (listener == null && work == null) {
            return;
        }
        if (work != null) {
            session.userThreads().execute(() -> work.interrupt(lease));
        }
        AtomicBoolean hasStopped = new AtomicBoolean();
        session.later(lease.timeToStop().toNanos(), () -> {
            if (!hasStopped.get()) {
                overran(lease);
            }
        });
        executor.execute(() -> {
            listen(event);
            if (work != null) {
                work.awaitEnd(lease);
            }
            hasStopped.set(true);
            session.execute(problem::clear);
        });
    }

    private void overran(Lease lease) {
        new SerialExecutor(session.userThreads()).execute(() -> overrun.accept(lease));
        executor.runIfStalled(session.userThreads());
        String culprit = task != null && task.isRunning(lease)
                ? "its task has ignored the interrupt"
                : "its listener has not returned";
        String what = "The leadership of " + candidate.path() + " has ended, but " + culprit
                + ". No other candidate can lead until it returns or this session ends. Use overrun(...) to stop the process in this case.";
        problem.set(new Problem(Problem.Cause.OVERRUN, what));
        warnings.accept(what);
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
