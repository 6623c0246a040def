package io.matriarch.harness.ensemble;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls a condition outside this process until a timeout. */
final class Await {
    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(10);

    private Await() {}

    /** Returns whether the condition became true within the timeout. It is evaluated at least once. */
    static boolean isTrueWithin(Duration bound, BooleanSupplier condition) {
        return isTrueWithin(bound, DEFAULT_INTERVAL, condition);
    }

    static boolean isTrueWithin(Duration bound, Duration interval, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + bound.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(interval.toNanos());
        }
        return true;
    }
}
