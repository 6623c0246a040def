package io.matriarch.core.port;

/**
 * The readings of both clocks at one instant.
 *
 * @param nanos monotonic time in nanoseconds, with an arbitrary origin; used only for timeouts
 * @param wallMillis wall-clock time in milliseconds since 1970, which may jump; used only for stored values such as transaction headers and
 *     session ids
 */
public record Now(long nanos, long wallMillis) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Returns the monotonic time {@code millis} after this instant, in nanoseconds. */
    public long plusMillis(long millis) {
        return nanos + millis * NANOS_PER_MILLI;
    }

    /** Converts nanoseconds to whole milliseconds. */
    public static long millis(long nanos) {
        return nanos / NANOS_PER_MILLI;
    }

    /** Whole milliseconds from {@code earlierNanos} to this instant. */
    public long millisSince(long earlierNanos) {
        return (nanos - earlierNanos) / NANOS_PER_MILLI;
    }

    /** Whether {@code deadlineNanos} has been reached. Long.MAX_VALUE means no deadline and is never reached. */
    public boolean isAtOrAfter(long deadlineNanos) {
        return deadlineNanos != Long.MAX_VALUE && nanos - deadlineNanos >= 0;
    }
}
