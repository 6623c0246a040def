package io.matriarch.candidate.internal.job;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import org.jspecify.annotations.Nullable;

/** Maps the local times of a cron expression, in any syntax, to instants. Handles clock changes as cron(8) does. */
public final class ZonedTimes {
    /** The rarest date, February 29 on a given day of the week, recurs within 40 years. */
    private static final int SEARCH_YEARS = 41;

    /** cron(8) treats a larger difference between two consecutive minutes as a correction of the clock. */
    private static final Duration MAX_DAYLIGHT_SAVING_JUMP = Duration.ofHours(3);

    private final LocalTimes times;
    private final ZoneRules rules;

    /** Whether neither the minute nor the hour starts with a star. Only such jobs are adjusted for daylight saving changes. */
    private final boolean isFixedTime;

    /** The local times that an expression matches. */
    public interface LocalTimes {
        /** Returns the first match at or after {@code from}, or null if there is none until {@code lastDay}. */
        @Nullable
        LocalDateTime firstMatch(LocalDateTime from, LocalDate lastDay);
    }

    public ZonedTimes(LocalTimes times, String minuteField, String hourField, ZoneId zone) {
        this.times = times;
        this.rules = zone.getRules();
        this.isFixedTime = !minuteField.startsWith("*") && !hourField.startsWith("*");
    }

    /** Returns the next time, or null. Searches the periods between clock changes in order; each has a constant offset from UTC. */
    public @Nullable Instant find(Instant after) {
        ZoneOffset offset = rules.getOffset(after);
        LocalDateTime from = LocalDateTime.ofInstant(after, offset).plusNanos(1);
        LocalDate lastDay = from.toLocalDate().plusYears(SEARCH_YEARS);
        ZoneOffsetTransition start = rules.previousTransition(after.plusNanos(1));
        ZoneOffsetTransition end = rules.nextTransition(after);
        while (true) {
            if (start != null && isAdjustedFor(start) && from.isBefore(start.getDateTimeBefore())) {
                from = start.getDateTimeBefore(); // The repeated times were due before the clock was set back.
            }
            LocalDateTime match = times.firstMatch(from, lastDay);
            if (match != null && (end == null || match.isBefore(end.getDateTimeBefore()))) {
                return match.toInstant(offset);
            }
            if (match == null || end == null || match.toLocalDate().isAfter(lastDay)) {
                return null;
            }
            if (isAdjustedFor(end) && match.isBefore(end.getDateTimeAfter())) {
                return end.getInstant(); // The clock skips this time.
            }
            start = end;
            end = rules.nextTransition(start.getInstant());
            offset = start.getOffsetAfter();
            from = start.getDateTimeAfter();
        }
    }

    private boolean isAdjustedFor(ZoneOffsetTransition change) {
        return isFixedTime && change.getDuration().plusMinutes(1).abs().compareTo(MAX_DAYLIGHT_SAVING_JUMP) <= 0;
    }
}
