package io.matriarch.spring;

import io.matriarch.candidate.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.function.UnaryOperator;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.annotation.Scheduled;

/** The resolved schedule attributes of a {@link ScheduledOnce} method. Exactly one of {@code cron} and {@code every} is not empty. */
record JobSchedule(String cron, String zone, String every) {
    JobSchedule {
        if (cron.isEmpty() == every.isEmpty()) {
            throw new IllegalArgumentException("set exactly one of 'cron' and 'every'");
        }
    }

    static JobSchedule of(ScheduledOnce annotation, UnaryOperator<String> resolve) {
        String cron = resolve.apply(annotation.cron());
        boolean hasZone = !cron.isEmpty() && !cron.equals(Scheduled.CRON_DISABLED);
        return new JobSchedule(
                cron, hasZone ? resolve.apply(annotation.zone()) : "", resolve.apply(annotation.every()));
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

    private ZoneId zoneId() {
        try {
            return zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(zone);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("invalid zone '" + zone + "': expected an ID such as Europe/Berlin", e);
        }
    }
}
