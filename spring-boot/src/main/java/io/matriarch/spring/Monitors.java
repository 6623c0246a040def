package io.matriarch.spring;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits during shutdown, which interrupts the closing thread itself if that thread is in a {@link LeaderOnly} method. */
final class Monitors {
    private Monitors() {}

    /** Polls until the condition is true or the deadline has passed. Keeps the interrupt flag. */
    static void poll(BooleanSupplier condition, long deadlineNanos) {
        boolean wasInterrupted = false;
        while (!condition.getAsBoolean() && deadlineNanos - System.nanoTime() > 0) {
            wasInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(RunningCalls.POLL_INTERVAL.toNanos());
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits on a monitor that the caller holds, until the condition is true or the deadline has passed. Keeps the interrupt flag. */
    static void awaitUninterruptibly(Object monitor, BooleanSupplier condition, long deadlineNanos) {
        boolean wasInterrupted = false;
        while (!condition.getAsBoolean() && deadlineNanos - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(monitor, deadlineNanos - System.nanoTime());
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
