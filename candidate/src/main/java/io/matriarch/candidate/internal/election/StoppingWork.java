package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.concurrent.ShutdownHook;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WarningLimiter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work of leaderships that have ended, and holds back every step that lets another candidate lead until it has stopped. Work
 * that outlasts its time to stop is <em>stuck</em>. If the candidate has a bound for it, it is then <em>abandoned</em>, and the steps go
 * ahead. Used on the session's thread.
 */
final class StoppingWork {
    private static final String NO_TIME_TO_STOP =
            "its work has had no time to stop, probably because this process was paused";

    private enum State {
        STOPPING,
        STUCK,
        ABANDONED
    }

    private final Candidate candidate;
    private final Session session;
    private final ListenerCalls listener;
    private final Consumer<Leadership> overrun;
    private final @Nullable Duration abandonAfter;
    private final Consumer<String> warnings;
    private final Problems.Slot problem;

    private final Map<Lease, State> leases = new HashMap<>();
    private final Deque<Step> steps = new ArrayDeque<>();

    private static final class Step {
        final Runnable action;

        /** Whether the listener has handled all events before this step. */
        boolean isReached;

        Step(Runnable action) {
            this.action = action;
        }
    }

    StoppingWork(
            Candidate candidate,
            Session session,
            ListenerCalls listener,
            CandidateOptions options,
            boolean isSessionOwn) {
        this.candidate = candidate;
        this.session = session;
        this.listener = listener;
        this.overrun = options.overrun();
        this.abandonAfter = options.abandonAfter();
        this.problem = session.problems().newSlot();
        // A session of the candidacy's own leaves warnings to the listener, which is blocked during an overrun.
        this.warnings =
                isSessionOwn ? new WarningLimiter(WarningLimiter.LOGGED, session.userThreads())::report : session::warn;
    }

    /** Holds a problem while work is stuck. */
    Problems.Slot problem() {
        return problem;
    }

    boolean isStuck() {
        return leases.containsValue(State.STUCK) || isAbandoned();
    }

    boolean isAbandoned() {
        return leases.containsValue(State.ABANDONED);
    }

    /** Closes the resources of a lease that has ended, and waits for them and for {@code returned}, which stands for the user's code. */
    void add(Lease lease, CompletableFuture<Void> returned) {
        CompletableFuture<Void> stopped =
                CompletableFuture.allOf(lease.resources().closeAll(session.userThreads()), returned);
        if (stopped.isDone()) {
            return;
        }
        leases.put(lease, State.STOPPING);
        long timeToStopNanos = lease.timeToStop().toNanos();
        session.later(timeToStopNanos, () -> {
            if (!stopped.isDone()) {
                overran(lease, timeToStopNanos == 0 ? NO_TIME_TO_STOP : listener.whyRunning(lease));
            }
        });
        ScheduledFuture<?> bound =
                abandonAfter == null ? null : session.after(Deadline.nanos(abandonAfter), () -> abandon(lease));
        CompletableFuture<Void> _ = stopped.thenRun(() -> session.execute(() -> stopped(lease, bound)));
    }

    /** Runs the action after all events so far have been handled and all work has stopped, or once work has been abandoned. */
    void afterwards(Runnable action) {
        Step step = new Step(action);
        steps.add(step);
        listener.afterwardsOnSession(() -> {
            step.isReached = true;
            runSteps();
        });
        if (isAbandoned()) {
            session.execute(this::runSteps);
        }
    }

    private void runSteps() {
        while (!steps.isEmpty() && (isAbandoned() || (steps.element().isReached && leases.isEmpty()))) {
            steps.remove().action.run();
        }
    }

    private void overran(Lease lease, String why) {
        if (!leases.replace(lease, State.STOPPING, State.STUCK)) {
            return;
        }
        new SerialExecutor(session.userThreads())
                .execute(() -> ShutdownHook.runOverrunCallback(() -> overrun.accept(lease)));
        listener.runIfStalled();
        String outcome = abandonAfter == null
                ? "No other candidate can lead until it returns or this session ends. " + LeaseResources.STUCK_ADVICE
                : "Another candidate leads " + abandonAfter.toMillis()
                        + " ms after that end, and this one stays out of the election until the work has stopped.";
        String what = "The leadership of " + candidate.path() + " has ended, but " + why + ". " + outcome;
        problem.set(new Problem(Problem.Cause.OVERRUN, what));
        warnings.accept(what);
        candidate.workChanged();
    }

    private void abandon(Lease lease) {
        overran(lease, listener.whyRunning(lease));
        lease.abandon();
        leases.put(lease, State.ABANDONED);
        candidate.workChanged();
        runSteps();
    }

    private void stopped(Lease lease, @Nullable ScheduledFuture<?> bound) {
        if (bound != null) {
            bound.cancel(false);
        }
        if (leases.remove(lease) != State.STOPPING) {
            if (!isStuck()) {
                problem.clear();
            }
            candidate.workChanged();
        }
        runSteps();
    }
}
