package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits up to 30 seconds for a condition that has no notification. */
final class Polling {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private Polling() {}

    /** Code that throws an AssertionError until the condition holds. */
    interface Assertion {
        void check() throws Exception;
    }

    static void until(Callable<Boolean> condition) throws Exception {
        untilAsserted(() -> assertThat(condition.call()).as("awaited condition").isTrue());
    }

    static void untilAsserted(Assertion assertion) throws Exception {
        long start = System.nanoTime();
        while (true) {
            try {
                assertion.check();
                return;
            } catch (AssertionError e) {
                if (System.nanoTime() - start > TIMEOUT_NANOS
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(INTERVAL_NANOS);
            }
        }
    }
}
