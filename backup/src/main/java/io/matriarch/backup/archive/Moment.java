package io.matriarch.backup.archive;

import io.matriarch.wire.Zxid;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/** A position in a history as an operator gives it: a zxid, a time or {@code latest}. */
public sealed interface Moment {
    /** The transaction with this zxid. */
    record AtZxid(Zxid zxid) implements Moment {}

    /** A time, in the zone that the operator gave or else in the local one. */
    record AtTime(ZonedDateTime time) implements Moment {
        public long millis() {
            return time.toInstant().toEpochMilli();
        }
    }

    /** The newest transaction of the source. */
    record Latest() implements Moment {}

    /**
     * A bare number. {@link Archive#interpret} decides whether it is a zxid or a time.
     *
     * @param asTime the number as Unix time in seconds or milliseconds; null if that is not a recent time
     */
    record Decimal(long value, @Nullable AtTime asTime) implements Moment {}

    /** Formats a time with the zone in which it was resolved. */
    static String format(long millis, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                        Instant.ofEpochMilli(millis).atZone(zone)) + " (time zone "
                + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone) + ")";
    }
}
