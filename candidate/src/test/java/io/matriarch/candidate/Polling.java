package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for a condition that has no notification, by default up to 30 seconds. */
public final class Polling {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private Polling() {}

    /** Code that throws an AssertionError until the condition holds. */
    public interface Assertion {
        void check() throws Exception;
    }

    /** Awaitility without its default handler for uncaught exceptions, which would catch those that concurrent tests throw on purpose. */
    public static ConditionFactory await() {
        return Awaitility.await().dontCatchUncaughtExceptions();
    }

    public static void until(Callable<Boolean> condition) throws Exception {
        assertThat(poll(TIMEOUT, condition, holds -> holds))
                .as("awaited condition")
                .isTrue();
    }

    public static void untilAsserted(Assertion assertion) throws Exception {
        untilAsserted(TIMEOUT, assertion);
    }

    static void untilAsserted(Duration timeout, Assertion assertion) throws Exception {
        Optional<AssertionError> failure = poll(timeout, () -> failureOf(assertion), Optional::isEmpty);
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /**
     * Returns the first value that is accepted, or the last value after the timeout or an interrupt. This is much cheaper than polling an
     * assertion, because each failure in AssertJ searches the class path and builds several stack traces.
     */
    static <T> T poll(Duration timeout, Callable<T> source, Predicate<T> isAccepted) throws Exception {
        long start = System.nanoTime();
        long intervalNanos = MIN_INTERVAL_NANOS;
        while (true) {
            T value = source.call();
            if (isAccepted.test(value)
                    || System.nanoTime() - start > timeout.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                return value;
            }
            LockSupport.parkNanos(intervalNanos);
            intervalNanos = Math.min(2 * intervalNanos, MAX_INTERVAL_NANOS);
        }
    }

    private static Optional<AssertionError> failureOf(Assertion assertion) throws Exception {
        try {
            assertion.check();
            return Optional.empty();
        } catch (AssertionError e) {
            return Optional.of(e);
        }
    }
}
