package io.matriarch.spring;

import io.matriarch.candidate.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.StringUtils;

/** The resolved schedule attributes of a {@link ScheduledOnce} method. Exactly one of {@code cron} and {@code every} is not empty. */
record JobSchedule(String cron, String zone, String every, String timeLimit) {
    JobSchedule {
        if (cron.isEmpty() == every.isEmpty()) {
            throw new IllegalArgumentException("set exactly one of 'cron' and 'every'");
        }
    }

    static JobSchedule of(ScheduledOnce annotation, UnaryOperator<String> resolve) {
        String cron = resolve.apply(annotation.cron());
        boolean hasZone = !cron.isEmpty() && !cron.equals(Scheduled.CRON_DISABLED);
        return new JobSchedule(
                cron,
                hasZone ? resolve.apply(annotation.zone()) : "",
                resolve.apply(annotation.every()),
                resolve.apply(annotation.timeLimit()));
    }

    boolean isDisabled() {
        return cron.equals(Scheduled.CRON_DISABLED);
    }

    Schedule parse() {
        return cron.isEmpty() ? Schedule.every(period()) : CronSchedule.parse(cron, zoneId());
    }

    Duration period() {
        return DurationStyle.detectAndParse(every);
    }

    /** Throws IllegalArgumentException if the attribute is invalid. */
    Optional<Duration> parseTimeLimit() {
        if (timeLimit.isEmpty()) {
            return Optional.empty();
        }
        String invalid = "invalid timeLimit '" + timeLimit + "': expected a positive duration with a unit, such as 30m";
        try {
            Duration limit = DurationStyle.detectAndParse(timeLimit);
            // A bare number would be milliseconds, and would stop every run.
            if (limit.compareTo(Duration.ZERO) > 0 && !Character.isDigit(timeLimit.charAt(timeLimit.length() - 1))) {
                return Optional.of(limit);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(invalid, e);
        }
        throw new IllegalArgumentException(invalid);
    }

    /** Accepts the IDs of {@link ZoneId}, and those that {@code @Scheduled} takes from {@link java.util.TimeZone}. */
    private ZoneId zoneId() {
        try {
            return zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone);
        } catch (DateTimeException e) {
            try {
                // By its ID, because the JVM's own zone object stands for a zone that was not named.
                return ZoneId.of(
                        StringUtils.parseTimeZoneString(zone).toZoneId().getId());
            } catch (IllegalArgumentException | DateTimeException unknown) {
                throw new IllegalArgumentException(
                        "invalid zone '" + zone + "': expected an ID such as Europe/Berlin", e);
            }
        }
    }
}
