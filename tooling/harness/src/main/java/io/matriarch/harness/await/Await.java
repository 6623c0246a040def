package io.matriarch.harness.await;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Waits for a condition that has no notification: {@code await().until(server::isServing)}.
 *
 * <p>Prefer {@code until(condition)} and {@code until(source, predicate)} to {@code untilAsserted}. They need much less CPU, because each
 * failure in AssertJ searches the class path and builds several stack traces.
 */
public final class Await {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long INTERVAL_STEP_MILLIS = 5;
    private static final long MAX_INTERVAL_MILLIS = 50;
    private static final Duration FIXED_INTERVAL = Duration.ofMillis(10);

    private Await() {}

    /**
     * Starts a wait of 30 seconds, unless {@code atMost} sets another timeout. The condition is evaluated immediately, and then at growing
     * intervals. It runs on the caller's thread, so the timeout does not interrupt a condition that blocks.
     */
    public static ConditionFactory await() {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(
                        (count, last) -> Duration.ofMillis(Math.min(count * INTERVAL_STEP_MILLIS, MAX_INTERVAL_MILLIS)))
                .pollInSameThread()
                // The default handler would catch the exceptions that concurrent tests throw on purpose.
                .dontCatchUncaughtExceptions();
    }

    /** Like {@link #await()}, with a description of the condition for the timeout message. */
    public static ConditionFactory await(String description) {
        return await().alias(description);
    }

    /** Like {@link #isTrueWithin(Duration, Duration, BooleanSupplier)}, with an interval of 10 ms. */
    public static boolean isTrueWithin(Duration bound, BooleanSupplier condition) {
        return isTrueWithin(bound, FIXED_INTERVAL, condition);
    }

    /**
     * Returns whether the condition became true within the timeout. It is evaluated at least once. Tests use {@link #await()}. This method
     * is for a wait that a benchmark measures or that must win a race: its interval is fixed, and it does not load Awaitility.
     */
    public static boolean isTrueWithin(Duration bound, Duration interval, BooleanSupplier condition) {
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
