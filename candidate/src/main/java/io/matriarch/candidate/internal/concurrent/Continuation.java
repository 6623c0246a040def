package io.matriarch.candidate.internal.concurrent;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The rest of a task that has returned in order to wait without a thread. Its host calls either {@code next} or {@code cancel}, once.
 *
 * @param ready completes when the task should continue
 * @param cancel releases what the task holds, and does not block
 */
public record Continuation(CompletableFuture<?> ready, Step next, Runnable cancel) {
    /** A part of a task. It may block. */
    @FunctionalInterface
    public interface Step {
        /** Returns the rest of the task, or nothing if the task has ended. A step that ends the task or throws releases what it holds. */
        Optional<Continuation> run() throws Exception;
    }
}
