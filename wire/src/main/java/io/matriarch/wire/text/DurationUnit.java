package io.matriarch.wire.text;

import java.util.Locale;

/** The units of a duration in options and messages. Each is written as its name in lowercase. */
public enum DurationUnit {
    D(86_400_000),
    H(3_600_000),
    M(60_000),
    S(1000),
    MS(1);

    private final long millis;

    DurationUnit(long millis) {
        this.millis = millis;
    }

    public long millis() {
        return millis;
    }

    /** Formats a duration in the largest unit that represents it exactly. */
    public static String format(long millis) {
        for (DurationUnit unit : values()) {
            if (millis != 0 && millis % unit.millis == 0) {
                return millis / unit.millis + unit.name().toLowerCase(Locale.ROOT);
            }
        }
        return "0s";
    }
}
