package io.matriarch.candidate.internal.election;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A health check for one candidacy that is not polled while it is certain to pass. Thread-safe. */
public final class SignaledCheck implements BooleanSupplier {
    private final BooleanSupplier check;
    private final BooleanSupplier isCertain;
    private final AtomicReference<@Nullable Runnable> waiting = new AtomicReference<>();

    /**
     * Wraps a check.
     *
     * @param isCertain whether {@code check} will pass until the next {@link #signal}; runs on the session's thread, and must not block
     */
    public SignaledCheck(BooleanSupplier check, BooleanSupplier isCertain) {
        this.check = check;
        this.isCertain = isCertain;
    }

    /** Returns the wrapped check. */
    public BooleanSupplier check() {
        return check;
    }

    @Override
    public boolean getAsBoolean() {
        return check.getAsBoolean();
    }

    /** Resumes polling. Call it after every change that can end the certainty. Does not block. */
    public void signal() {
        Runnable next = waiting.getAndSet(null);
        if (next != null) {
            next.run();
        }
    }

    /** Runs {@code next} once, as soon as the check may fail. */
    void whenUncertain(Runnable next) {
        // Register first, so that a concurrent signal is not lost.
        waiting.set(next);
        if (!isCertain.getAsBoolean()) {
            signal();
        }
    }
}
