package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.concurrent.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The futures that wait for a candidate to lead. They are completed on user threads, because their dependent actions may block. Used on the
 * session's thread, except for {@link #await}.
 */
final class LeadershipWaiters {
    private final Executor threads;
    private final List<CompletableFuture<Leadership>> waiting = new ArrayList<>();

    LeadershipWaiters(Executor threads) {
        this.threads = threads;
    }

    void add(CompletableFuture<Leadership> next) {
        waiting.removeIf(CompletableFuture::isDone); // timed out or cancelled
        waiting.add(next);
    }

    void grant(Leadership leadership) {
        waiting.forEach(next -> grant(next, leadership));
        waiting.clear();
    }

    void grant(CompletableFuture<Leadership> next, Leadership leadership) {
        threads.execute(() -> next.complete(leadership));
    }

    void fail(String why) {
        waiting.forEach(next -> fail(next, why));
        waiting.clear();
    }

    void fail(CompletableFuture<Leadership> next, String why) {
        threads.execute(() -> next.completeExceptionally(new IllegalStateException(why)));
    }

    /** Returns empty after the timeout. Throws IllegalStateException if the future has failed. */
    static Optional<Leadership> await(CompletableFuture<Leadership> next, Duration timeout)
            throws InterruptedException {
        try {
            return Optional.of(next.get(Deadline.nanos(timeout), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    e.getCause() == null ? "" : e.getCause().getMessage(), e);
        } finally {
            next.cancel(false);
        }
    }
}
