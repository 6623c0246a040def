package io.matriarch.spring;

import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.internal.job.ZonedSchedule;
import io.matriarch.candidate.internal.job.ZonedTimes;
import java.time.Instant;
import java.time.ZoneId;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.StringUtils;

/**
 * A {@link Schedule} defined by Spring's six-field {@link CronExpression}. It yields the same times as {@code @Scheduled}, except that it
 * handles daylight saving changes as {@link Schedule#cron} does.
 */
public final class CronSchedule implements ZonedSchedule {
    private final CronExpression expression;
    private final ZoneId zone;
    private final ZonedTimes times;

    private CronSchedule(CronExpression expression, ZoneId zone) {
        this.expression = expression;
        this.zone = zone;
        String[] fields = StringUtils.tokenizeToStringArray(expression.toString(), " "); // a macro has been expanded
        this.times = new ZonedTimes((from, lastDay) -> expression.next(from.minusNanos(1)), fields[1], fields[2], zone);
    }

    /**
     * Parses an expression such as {@code 0 0 3 * * MON-FRI} or {@code @daily}.
     *
     * @throws IllegalArgumentException if the expression is invalid or never matches
     */
    public static CronSchedule parse(String expression, ZoneId zone) {
        CronSchedule schedule = new CronSchedule(CronExpression.parse(expression), zone);
        schedule.next(Instant.now());
        return schedule;
    }

    /** Returns the zone of the expression's times. */
    @Override
    public ZoneId zone() {
        return zone;
    }

    /** Returns the same expression in another zone. */
    @Override
    public Schedule withZone(ZoneId other) {
        return new CronSchedule(expression, other);
    }

    @Override
    public Instant next(Instant after) {
        Instant next = times.find(after);
        if (next == null) {
            throw new IllegalArgumentException("The cron expression '" + expression + "' never matches");
        }
        return next;
    }

    @Override
    public String toString() {
        return expression + " " + zone;
    }
}
