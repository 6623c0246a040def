package io.matriarch.admin.journal;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats timestamps in UTC, and durations with a precision that depends on their size. */
final class Instants {
    private static final DateTimeFormatter FULL =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Instants() {}

    /** Formats a timestamp in UTC, such as {@code 2026-11-22 19:31:04.123}. */
    static String full(long micros) {
        return FULL.format(
                Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000L), Math.floorMod(micros, 1_000_000L) * 1000L));
    }

    /** Formats a duration, such as {@code 0.41 ms}, {@code 12.3 ms}, {@code 431 ms}, {@code 5.21 s} or {@code 3 min}. */
    static String span(long micros) {
        long size = Math.abs(micros);
        if (size < 10_000) {
            return String.format(Locale.ROOT, "%.2f ms", micros / 1000.0);
        } else if (size < 100_000) {
            return String.format(Locale.ROOT, "%.1f ms", micros / 1000.0);
        } else if (size < 1_000_000) {
            return micros / 1000 + " ms";
        } else if (size < 600_000_000L) {
            return String.format(Locale.ROOT, "%.2f s", micros / 1_000_000.0);
        }
        return micros / 60_000_000L + " min";
    }

    /** Formats a signed offset in milliseconds, such as {@code +0.41} or {@code -12.30}. */
    static String offset(long micros) {
        return String.format(Locale.ROOT, "%+.2f", micros / 1000.0);
    }
}
