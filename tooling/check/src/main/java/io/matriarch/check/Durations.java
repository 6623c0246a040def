package io.matriarch.check;

import java.time.Duration;

/** Parses and formats durations. */
final class Durations {
    private Durations() {}

    static Duration parse(String text, String purpose) {
        if (!text.matches("[1-9]\\d{0,5}[smh]")) {
            throw new IllegalArgumentException("Invalid duration '" + text + "' for " + purpose
                    + ": expected a positive number with a unit, such as 90s, 45m or 2h.");
        }
        return Duration.parse("PT" + text);
    }

    static String format(Duration duration) {
        return duration.toSeconds() < 100
                ? duration.toSeconds() + " s"
                : duration.plusSeconds(30).toMinutes() + " min";
    }
}
