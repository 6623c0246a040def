package io.matriarch.spring;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Counts the skipped calls of one method that the leader may never make, and limits the warnings about them. */
final class LostCalls {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long total;
    private long warnedAtNanos;

    /** Counts a call. Returns the total if a warning is due. */
    synchronized OptionalLong count(long nowNanos) {
        total++;
        if (total > 1 && nowNanos - warnedAtNanos < PAUSE_NANOS) {
            return OptionalLong.empty();
        }
        warnedAtNanos = nowNanos;
        return OptionalLong.of(total);
    }
}
