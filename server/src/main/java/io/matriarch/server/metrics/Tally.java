package io.matriarch.server.metrics;

import java.util.concurrent.atomic.AtomicLong;

/** A cheaper {@link Counter} for the request path. Only one thread can add to it. */
public final class Tally {
    private final AtomicLong value = new AtomicLong();
    private volatile long valueAtReset;

    /** Adds 1. */
    void increment() {
        add(1);
    }

    /** Adds {@code amount}, which must not be negative. */
    public void add(long amount) {
        value.setOpaque(value.getPlain() + amount);
    }

    long value() {
        return value.getOpaque() - valueAtReset;
    }

    void reset() {
        valueAtReset = value.getOpaque();
    }
}
