package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionKeeper;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The timeout of one blocking call. It strictly limits waiting for other clients. Waiting for the servers gets at least
 * {@link #REPLY_NANOS} while they are reachable, so that a call with a timeout of zero still makes one attempt.
 */
public final class TimeLimit {
    private static final long REPLY_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** The interval at which a wait for a reply checks that the servers are still reachable. */
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final SessionKeeper keeper;
    private final long startNanos = System.nanoTime();
    private final long timeoutNanos;

    public TimeLimit(Session session, Duration timeout) {
        this.keeper = session.keeper();
        this.timeoutNanos = Deadline.nanos(Objects.requireNonNull(timeout, "timeout"));
    }

    public static TimeLimit none(Session session) {
        return new TimeLimit(session, ChronoUnit.FOREVER.getDuration());
    }

    public long remainingNanos() {
        return Math.max(0, timeoutNanos - (System.nanoTime() - startNanos));
    }

    public boolean isOver() {
        return remainingNanos() == 0;
    }

    /** Whether the caller should still wait for the servers. */
    public boolean allowsReply() {
        return !isOver() || (System.nanoTime() - startNanos < REPLY_NANOS && keeper.isReachable());
    }

    /** Waits for something that depends on other clients. Returns whether it is done, normally or not. */
    public boolean await(CompletableFuture<?> event) throws InterruptedException {
        return await(event, remainingNanos());
    }

    /** Waits for something that depends only on the servers. Returns whether it is done, normally or not. */
    public boolean awaitReply(CompletableFuture<?> reply) throws InterruptedException {
        while (!await(reply, isOver() ? SLICE_NANOS : remainingNanos())) {
            if (!allowsReply()) {
                return false;
            }
        }
        return true;
    }

    public static boolean await(CompletableFuture<?> event, long nanos) throws InterruptedException {
        try {
            event.get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException | CancellationException e) {
            // Done; the caller reads the outcome.
        }
        return true;
    }

    /** The value of a future that is done. Throws IllegalStateException with the reason if it failed. */
    public static <T> T result(CompletableFuture<T> done) {
        try {
            return done.join();
        } catch (CompletionException e) {
            throw new IllegalStateException(
                    e.getCause() == null ? "" : e.getCause().getMessage(), e);
        }
    }
}
