package io.matriarch.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/** A counter that starts at 0 and only increases. Thread-safe. */
public final class Counter {
    private final LongAdder value = new LongAdder();

    /** Adds 1. */
    public void increment() {
        value.increment();
    }

    /** Adds {@code amount}, which must not be negative. */
    void add(long amount) {
        value.add(amount);
    }

    long value() {
        return value.sum();
    }

    /** Resets the counter to 0, for {@code srst}. */
    void reset() {
        value.reset();
    }
}
