package io.matriarch.candidate;

import io.matriarch.candidate.internal.job.Cron;
import io.matriarch.candidate.internal.job.FixedRate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;

/** The times at which a job is due. */
@FunctionalInterface
public interface Schedule {
    /** Returns the first scheduled time that is strictly later than {@code after}. */
    Instant next(Instant after);

    /**
     * Every so often, at multiples of the period since 1970, so that all instances agree.
     *
     * @throws IllegalArgumentException if the period is shorter than a millisecond, or its milliseconds do not fit in a long
     */
    static Schedule every(Duration period) {
        Objects.requireNonNull(period, "period");
        if (period.compareTo(Duration.ofMillis(1)) < 0 || period.compareTo(Duration.ofMillis(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException(
                    "Invalid period " + period + ": expected 1 to Long.MAX_VALUE milliseconds.");
        }
        return new FixedRate(period.toMillis());
    }

    /**
     * Returns the schedule of a crontab(5) expression: five fields (minute, hour, day of month, month, day of week), or a macro such as
     * {@code @daily}. Daylight saving changes are handled as by cron(8). The syntax and the differences from cron(8) are in
     * docs/reference/libraries.md.
     *
     * <p>A job has one zone. With {@link ZoneId#systemDefault()}, it keeps the zone of its first leader on all hosts.
     *
     * @throws IllegalArgumentException if the expression is invalid or never due
     */
    static Schedule cron(String expression, ZoneId zone) {
        return Cron.parse(Objects.requireNonNull(expression, "expression"), Objects.requireNonNull(zone, "zone"));
    }
}
