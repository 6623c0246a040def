package io.matriarch.candidate;

import io.matriarch.candidate.internal.job.Cron;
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
        long millis = period.toMillis();
        return after -> Instant.ofEpochMilli(Math.floorDiv(after.toEpochMilli(), millis) * millis + millis);
    }

    /**
     * Returns the schedule of a crontab(5) expression: five fields (minute, hour, day of month, month, day of week), or a macro such as
     * {@code @daily}. A range of days may end on Sunday, as in {@code sat-sun}. No other range wraps around.
     *
     * <p>A field is a comma-separated list of {@code *}, values, ranges ({@code 9-17}) and steps (<code>*&#47;5</code>, {@code 9-17/2}).
     * If neither day field starts with {@code *}, a date has to match only one of them.
     * The macros are {@code @hourly}, {@code @daily}, {@code @midnight}, {@code @weekly}, {@code @monthly}, {@code @yearly} and
     * {@code @annually}.
     *
     * <p>Daylight saving changes are handled as by cron(8). If the minute or the hour starts with {@code *}, the schedule follows the
     * clock: skipped times are not due, and repeated times are due twice. Otherwise, skipped times are due once, at the moment of the
     * change, and repeated times are due only the first time.
     *
     * <p>A change of more than three hours counts as a correction, and all expressions follow the new time.
     *
     * <p>Differences from cron(8): {@code 5/10} is accepted and means {@code 5-59/10}. Several skipped times result in one run.
     * {@code @reboot}, cronie's random values ({@code ~}) and expressions that are never due, such as {@code 0 0 31 2 *}, throw
     * IllegalArgumentException.
     *
     * @throws IllegalArgumentException if the expression is invalid or never due
     */
    static Schedule cron(String expression, ZoneId zone) {
        return Cron.parse(Objects.requireNonNull(expression, "expression"), Objects.requireNonNull(zone, "zone"));
    }
}
