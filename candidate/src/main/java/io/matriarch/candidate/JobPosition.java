package io.matriarch.candidate;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a {@link ScheduledJob} in its schedule. A schedule is code and cannot be stored, but a leader whose schedule gives
 * another {@code next} knows that it has changed.
 *
 * @param from times up to this one have been started or skipped
 * @param next the first time after {@code from}, or a time that was missed before the schedule changed at {@code from}
 */
record JobPosition(Instant from, Instant next) {
    /** Whether {@code next} is a missed time of the former schedule. */
    boolean isCarriedOver() {
        return !next.isAfter(from);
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
