package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.Schedule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A crontab(5) expression with the timing of cron(8). It is parsed here because the library depends only on ZooKeeper's client. */
public final class Cron implements ZonedSchedule {
    private static final Map<String, String> MACROS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    private final String[] fields;
    private final ZoneId zone;
    private final ZonedTimes times;
    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;

    /** Whether neither day field starts with a star. A date then has to match only one of them. */
    private final boolean isEitherDay;

    private Cron(String[] fields, ZoneId zone) {
        this.fields = fields;
        this.zone = zone;
        minutes = CronField.MINUTE.parse(fields[0]);
        hours = CronField.HOUR.parse(fields[1]);
        days = CronField.DAY_OF_MONTH.parse(fields[2]);
        months = CronField.MONTH.parse(fields[3]);
        weekdays = CronField.DAY_OF_WEEK.parse(fields[4]);
        isEitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        times = new ZonedTimes(this::firstMatch, fields[0], fields[1], zone);
    }

    public static Cron parse(String expression, ZoneId zone) {
        try {
            Cron cron = new Cron(fieldsOf(expression.strip()), zone);
            if (cron.times.find(Instant.now()) == null) {
                throw new IllegalArgumentException("it is never due, because no such date and time exists in " + zone);
            }
            return cron;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Invalid cron expression '" + expression + "': " + e.getMessage() + ".", e);
        }
    }

    private static String[] fieldsOf(String expression) {
        String[] fields = MACROS.getOrDefault(expression, expression).split("\\s+", -1);
        if (fields[0].startsWith("@")) {
            throw new IllegalArgumentException(
                    "the supported macros are @yearly, @annually, @monthly, @weekly, @daily, @midnight and @hourly");
        }
        if (fields.length != 5) {
            throw new IllegalArgumentException(
                    "expected five fields (minute, hour, day of month, month, day of week), found " + fields.length);
        }
        return fields;
    }

    String expression() {
        return String.join(" ", fields);
    }

    @Override
    public ZoneId zone() {
        return zone;
    }

    @Override
    public Schedule withZone(ZoneId other) {
        return new Cron(fields, other);
    }

    @Override
    public Instant next(Instant after) {
        Instant next = times.find(after);
        if (next == null) {
            throw new IllegalStateException("The cron expression is never due after " + after + ".");
        }
        return next;
    }

    /** Returns the first matching local time at or after {@code from}, or null if there is none until {@code lastDay}. */
    private @Nullable LocalDateTime firstMatch(LocalDateTime from, LocalDate lastDay) {
        LocalDateTime time = from.minusNanos(1).truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        while (!time.toLocalDate().isAfter(lastDay)) {
            if (!matches(time.toLocalDate())) {
                time = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!hours.get(time.getHour())) {
                time = time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else if (!minutes.get(time.getMinute())) {
                time = time.plusMinutes(1);
            } else {
                return time;
            }
        }
        return null;
    }

    private boolean matches(LocalDate day) {
        boolean byMonth = days.get(day.getDayOfMonth());
        boolean byWeek = weekdays.get(day.getDayOfWeek().getValue() % 7);
        return months.get(day.getMonthValue()) && (isEitherDay ? byMonth || byWeek : byMonth && byWeek);
    }
}
