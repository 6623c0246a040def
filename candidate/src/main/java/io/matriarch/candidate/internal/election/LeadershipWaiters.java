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
 * The futures that wait for a candidate to lead. They are completed on the session's thread, so their dependent actions must not block.
 * Used on that thread, except for the static methods.
 */
final class LeadershipWaiters {
    private final List<CompletableFuture<Leadership>> waiting = new ArrayList<>();

    void add(CompletableFuture<Leadership> next) {
        waiting.removeIf(CompletableFuture::isDone); // timed out or cancelled
        waiting.add(next);
    }

    void grant(Leadership leadership) {
        waiting.forEach(next -> next.complete(leadership));
        waiting.clear();
    }

    void fail(String why) {
        waiting.forEach(next -> fail(next, why));
        waiting.clear();
    }

    static void fail(CompletableFuture<Leadership> next, String why) {
        next.completeExceptionally(new IllegalStateException(why));
    }

    /** Returns a future with the outcome of {@code next} that is completed on {@code threads}. Completing it earlier cancels the wait. */
    static CompletableFuture<Leadership> relayed(CompletableFuture<Leadership> next, Executor threads) {
        CompletableFuture<Leadership> relayed = new CompletableFuture<>();
        CompletableFuture<Leadership> _ = next.whenComplete((leadership, failure) -> {
            if (failure == null) {
                threads.execute(() -> relayed.complete(leadership));
            } else if (!next.isCancelled()) {
                threads.execute(() -> relayed.completeExceptionally(failure));
            }
        });
        CompletableFuture<Leadership> _ = relayed.whenComplete((_, _) -> next.cancel(false));
        return relayed;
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
