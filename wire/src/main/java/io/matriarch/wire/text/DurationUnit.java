package io.matriarch.wire.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The units of a duration in options and messages. Each is written as its name in lowercase. */
public enum DurationUnit {
    D(86_400_000),
    H(3_600_000),
    M(60_000),
    S(1000),
    MS(1);

    private static final Pattern FORM = Pattern.compile("\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)(ms|[smhd])?");

    /** Leaves room to add a duration to a timestamp. */
    public static final long MAX_MILLIS = 9_999_999 * D.millis;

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

    /** Like {@link #parseMillis}, but rejects a fraction of a millisecond. */
    public static long parseWholeMillis(String text, @Nullable DurationUnit bareUnit, long maxMillis) {
        BigDecimal millis = parseMillis(text, bareUnit, maxMillis);
        if (millis.stripTrailingZeros().scale() > 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' is too precise: expected a whole number of milliseconds");
        }
        return millis.longValueExact();
    }

    /**
     * Parses a duration such as {@code 500ms}, {@code 1.5s} or {@code 7d}.
     *
     * @param bareUnit the unit of a number without one; null if a unit is required
     * @throws IllegalArgumentException if {@code text} is not a duration, or exceeds {@code maxMillis}
     */
    public static BigDecimal parseMillis(String text, @Nullable DurationUnit bareUnit, long maxMillis) {
        Matcher form = FORM.matcher(text.toLowerCase(Locale.ROOT));
        DurationUnit unit = null;
        if (form.matches()) {
            unit = form.group(2) == null
                    ? bareUnit
                    : DurationUnit.valueOf(form.group(2).toUpperCase(Locale.ROOT));
        }
        if (unit == null) {
            throw new IllegalArgumentException("'" + text + "' is not a duration: expected a number with a unit, such"
                    + " as 500ms, 90s, 30m, 2h or 7d");
        }
        BigDecimal millis = new BigDecimal(form.group(1)).multiply(BigDecimal.valueOf(unit.millis()));
        if (millis.compareTo(BigDecimal.valueOf(maxMillis)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is too long: expected at most " + format(maxMillis));
        }
        return millis;
    }
}
