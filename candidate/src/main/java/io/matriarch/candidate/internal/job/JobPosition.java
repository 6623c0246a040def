package io.matriarch.candidate.internal.job;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a scheduled job in its schedule. A schedule is code and cannot be stored, but a leader whose schedule gives
 * another {@code next} knows that it has changed.
 *
 * @param from times up to this one have been started or skipped
 * @param next the first time after {@code from}, or {@link Instant#MAX} if it is unknown, because the schedule has ended or failed
 */
record JobPosition(Instant from, Instant next) {
    /**
     * The end of the range after {@code from} in which this schedule had no time. Another schedule's time shortly before {@code next} stands
     * for that one: it has moved a little, or has jitter. The margin is an eighth of the interval, or half of it once {@code next} was missed.
     */
    Instant unscheduledUntil(Instant now) {
        return next.equals(Instant.MAX)
                ? from
                : next.minus(Duration.between(from, next).dividedBy(next.isAfter(now) ? 8 : 2));
    }

    String text() {
        return from + " " + next;
    }

    /** Returns null for invalid text, because the recorded runs can replace a position. */
    static @Nullable JobPosition parse(String text) {
        String[] fields = text.split(" ", -1);
        try {
            return fields.length < 2 ? null : new JobPosition(Instant.parse(fields[0]), Instant.parse(fields[1]));
        } catch (DateTimeParseException e) {
            return null;
        }
    }
}
