package io.matriarch.candidate.internal.concurrent;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes values to a listener one at a time, and skips those that were superseded while it was busy. Thread-safe. */
public final class LatestValue<T> {
    private final SerialExecutor executor;
    private final Consumer<T> listener;
    private final AtomicReference<@Nullable T> undelivered = new AtomicReference<>();

    public LatestValue(Executor threads, Consumer<T> listener) {
        this.executor = new SerialExecutor(threads);
        this.listener = listener;
    }

    public void offer(T value) {
        if (undelivered.getAndSet(value) == null) {
            executor.execute(() -> listener.accept(Objects.requireNonNull(undelivered.getAndSet(null))));
        }
    }
}
