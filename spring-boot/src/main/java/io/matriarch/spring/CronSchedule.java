package io.matriarch.spring;

import io.matriarch.candidate.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.springframework.scheduling.support.CronExpression;

/** A {@link Schedule} defined by Spring's six-field {@link CronExpression}. It yields the same times as {@code @Scheduled}. */
public final class CronSchedule implements Schedule {
    private final CronExpression expression;
    private final ZoneId zone;

    private CronSchedule(CronExpression expression, ZoneId zone) {
        this.expression = expression;
        this.zone = zone;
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

    @Override
    public Instant next(Instant after) {
        ZonedDateTime next = expression.next(after.atZone(zone));
        if (next == null) {
            throw new IllegalArgumentException("The cron expression '" + expression + "' never matches");
        }
        return next.toInstant();
    }

    @Override
    public String toString() {
        return expression + " " + zone;
    }
}
