package io.matriarch.compat;

import io.matriarch.wire.text.DurationUnit;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The time in which a seeded run may start further work. Work that has started always finishes. Thread-safe. */
public final class TimeBudget {
    private final Duration length;
    private final LongSupplier nanoTime;
    private final long startNanos;

    TimeBudget(Duration length, LongSupplier nanoTime) {
        this.length = length;
        this.nanoTime = nanoTime;
        startNanos = nanoTime.getAsLong();
    }

    /** Returns a budget that starts now. */
    public static TimeBudget start(Duration length) {
        return new TimeBudget(length, System::nanoTime);
    }

    /** Parses a duration as {@code matriarch soak --for} does, and throws IllegalArgumentException if it is invalid. */
    public static Duration parse(String text) {
        return Duration.ofMillis(DurationUnit.parseWholeMillis(text, null, DurationUnit.MAX_MILLIS));
    }

    public boolean hasTime() {
        return hasTime(0, 1, 1);
    }

    /**
     * Returns whether one of several tasks that queue for a pool of threads has time. The tasks run in waves, and each wave gets an equal
     * share of the budget. Otherwise the first wave would use all of it.
     *
     * @param task the position in the queue, counted from 0
     */
    public boolean hasTime(int task, int tasks, int threads) {
        Duration limit = length.multipliedBy(task / threads + 1).dividedBy(Math.ceilDiv(tasks, threads));
        return Duration.ofNanos(nanoTime.getAsLong() - startNanos).compareTo(limit) < 0;
    }
}
