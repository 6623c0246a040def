package io.matriarch.candidate.internal.concurrent;

import java.time.Duration;

/** Arithmetic on monotonic times in nanoseconds. They can overflow, so only their differences are meaningful. */
public final class Deadline {
    /** Effectively infinite, but small enough to add to any time. */
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

    /** No deadline. */
    public static final long NEVER = Long.MAX_VALUE;

    private Deadline() {}

    /** Converts a duration of any length to nanoseconds. A negative duration becomes zero. */
    public static long nanos(Duration time) {
        if (time.isNegative()) {
            return 0;
        }
        return time.compareTo(Duration.ofNanos(LONGEST_NANOS)) < 0 ? time.toNanos() : LONGEST_NANOS;
    }

    public static long earlier(long a, long b) {
        if (a == NEVER || b == NEVER) {
            return a == NEVER ? b : a;
        }
        return a - b < 0 ? a : b;
    }

    public static boolean isDue(long atNanos, long now) {
        return atNanos != NEVER && now - atNanos >= 0;
    }
}
