package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a candidate out of the election unless its health check passes. A check that exceeds its timeout is interrupted and counts as
 * failed. The next check starts only after it has returned, so a hanging check occupies one thread.
 */
final class HealthWatch {
    private final Session session;
    private final Candidate candidate;
    private final BooleanSupplier check;
    private final Duration interval;
    private final Duration timeout;

    private volatile boolean isClosed;
    private volatile @Nullable Future<?> running;

    HealthWatch(Session session, Candidate candidate, BooleanSupplier check, Duration interval, Duration timeout) {
        this.session = session;
        this.candidate = candidate;
        this.check = check;
        this.interval = interval;
        this.timeout = timeout;
    }

    /** Call before the candidacy starts, which then waits for the first check. */
    void start() {
        session.execute(() -> candidate.healthChanged(false));
        CompletableFuture<Void> _ = candidate.whenClosed().thenRun(this::close);
        session.execute(this::runCheck);
    }

    private void close() {
        isClosed = true;
        Future<?> current = running;
        if (current != null) {
            current.cancel(true);
        }
    }

    private void runCheck() {
        FutureTask<Boolean> result = new FutureTask<>(this::isHealthy);
        running = result;
        if (isClosed) {
            return;
        }
        ScheduledFuture<?> timer = session.after(Deadline.nanos(timeout), () -> timedOut(result));
        session.userThreads().execute(() -> {
            result.run();
            Thread.interrupted();
            session.execute(() -> returned(result, timer));
        });
    }

    private boolean isHealthy() {
        try {
            return check.getAsBoolean();
        } catch (Throwable e) { // an Error in user code too
            session.userThreads().execute(() -> UserThreads.reportUncaught(e));
            return false;
        }
    }

    private void timedOut(Future<Boolean> result) {
        if (!result.isDone() && !isClosed) {
            candidate.healthChanged(false);
            candidate.warn("The health check for " + candidate.path() + " did not return within " + timeout.toMillis()
                    + " ms. The candidate stays out of the election until a check passes.");
            session.userThreads().execute(() -> result.cancel(true));
        }
    }

    private void returned(Future<Boolean> result, @Nullable ScheduledFuture<?> timer) {
        if (isClosed) {
            return;
        }
        boolean isInTime = timer != null && timer.cancel(false);
        if (isInTime) {
            candidate.healthChanged(hasPassed(result));
        }
        if (isInTime && hasPassed(result) && check instanceof SignaledCheck signaled) {
            session.later(
                    Deadline.nanos(interval), () -> signaled.whenUncertain(() -> session.execute(this::runCheck)));
        } else {
            session.later(Deadline.nanos(interval), this::runCheck);
        }
    }

    private static boolean hasPassed(Future<Boolean> done) {
        try {
            return done.get();
        } catch (InterruptedException | ExecutionException | CancellationException e) {
            return false;
        }
    }
}
