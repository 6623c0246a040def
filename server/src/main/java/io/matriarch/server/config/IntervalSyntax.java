package io.matriarch.server.config;

import java.math.BigInteger;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The syntax of an interval: a whole number with an optional unit, which defaults to hours. The parsed value is in milliseconds. */
final class IntervalSyntax implements Syntax<Long> {
    static final long HOUR_MILLIS = 3_600_000;

    private static final long MINUTE_MILLIS = 60_000;
    private static final long MAX_MILLIS = Integer.MAX_VALUE * HOUR_MILLIS;
    private static final Pattern INTERVAL = Pattern.compile("([+-]?[0-9]+)(ms|[smhd]|)");

    @Override
    public @Nullable Long parse(Key<Long> key, String text, Settings settings) {
        if (key.isEmptyProperty(text, settings)) {
            return null;
        }
        Matcher interval = INTERVAL.matcher(text.toLowerCase(Locale.ROOT));
        if (!interval.matches()) {
            key.reportInvalid(
                    "must be a whole number of hours, or have one of the units ms, s, m, h or d, as in 30m"
                            + Syntax.remedyFor(text),
                    settings);
            return null;
        }
        TimeUnit unit = switch (interval.group(2)) {
            case "ms" -> TimeUnit.MILLISECONDS;
            case "s" -> TimeUnit.SECONDS;
            case "m" -> TimeUnit.MINUTES;
            case "d" -> TimeUnit.DAYS;
            default -> TimeUnit.HOURS;
        };
        // Deviation: ZooKeeper 3.10 overflows above 24 days, which can disable purging.
        return new BigInteger(interval.group(1))
                .multiply(BigInteger.valueOf(unit.toMillis(1)))
                .min(BigInteger.valueOf(MAX_MILLIS))
                .max(BigInteger.valueOf(-MAX_MILLIS))
                .longValue();
    }

    /** Formats a positive interval to follow the word "every". */
    static String describe(long millis) {
        if (millis % MINUTE_MILLIS != 0) {
            return Explanation.time(millis);
        }
        boolean isHours = millis % HOUR_MILLIS == 0;
        long count = millis / (isHours ? HOUR_MILLIS : MINUTE_MILLIS);
        String unit = isHours ? "hour" : "minute";
        return count == 1 ? unit : count + " " + unit + "s";
    }
}
