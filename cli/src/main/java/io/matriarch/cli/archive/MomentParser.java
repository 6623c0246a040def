package io.matriarch.cli.archive;

import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.archive.Moment.AtTime;
import io.matriarch.wire.Zxid;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a {@link Moment}: a zxid, {@code latest}, or an absolute, local or relative time. The forms are listed in
 * docs/reference/history.md.
 */
public final class MomentParser implements ITypeConverter<Moment> {
    private static final Pattern ZXID = Pattern.compile("0x([0-9a-f]{1,16})");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,19}");
    private static final Pattern UNIX = Pattern.compile("@([0-9]{1,11}(?:\\.[0-9]{1,9})?)");
    private static final Pattern SPAN = Pattern.compile(
            "([0-9]{1,6}) *(s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)(?![a-z]) *");
    private static final Pattern AGO = Pattern.compile("(?:" + SPAN.pattern() + "){1,5} ago");
    private static final String TIME =
            "(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})(?::(?<second>[0-9]{2})(?:[.,](?<fraction>[0-9]{1,9}))?)?(?: ?(?<half>[ap]m))?";
    private static final String ZONE = "(?: ?(?<zone>[a-z]{1,5}|[+-][0-9]{2}(?::?[0-9]{2})?))?";
    private static final String WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun),? )?";
    private static final String MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec";
    private static final String MONTH = "(?<month>" + MONTHS.replace(' ', '|') + ")";
    private static final String DAY = "(?<day>[0-9]{1,2})";
    private static final String YEAR = "(?<year>[0-9]{4})";

    /** ISO 8601, and the output of date in the C, US and British locales and with -R. */
    private static final List<Pattern> DATED = Stream.of(
                    YEAR + "-(?<month>[0-9]{2})-" + DAY + "(?:[t ]" + TIME + ")?" + ZONE + "(?:\\[[\\w/+-]+])?",
                    WEEKDAY + MONTH + " " + DAY + " " + TIME + ZONE + " " + YEAR,
                    WEEKDAY + DAY + " " + MONTH + " " + TIME + ZONE + " " + YEAR,
                    WEEKDAY + DAY + " " + MONTH + " " + YEAR + " " + TIME + ZONE)
            .map(Pattern::compile)
            .toList();

    private static final Pattern RECENT = Pattern.compile("(?=.)(?<day>today|yesterday)? ?(?:" + TIME + ")?" + ZONE);

    /** Besides the local zone's names. Others, such as CST and IST, stand for several zones. */
    private static final Map<String, Integer> HOURS_BY_ZONE = Map.of(
            "z", 0, "utc", 0, "gmt", 0, "cet", 1, "cest", 2, "est", -5, "edt", -4, "pdt", -7, "jst", 9, "eet", 2);

    private static final int RECENT_YEARS = 10;

    private final Clock clock;

    /** Creates a parser that uses the system's clock and time zone. */
    public MomentParser() {
        this(Clock.system(ZoneId.systemDefault()));
    }

    MomentParser(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Moment convert(String text) {
        String lower = text.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        try {
            Moment moment = parse(lower, text);
            if (moment != null) {
                return moment;
            }
        } catch (DateTimeException | NumberFormatException e) {
            // Reported like text that matches no form.
        }
        throw new TypeConversionException(
                "'" + text + "' is not a time or a zxid: expected a value such as 13:05, 'yesterday 13:05',"
                        + " '1h30m ago', 2026-03-01, 2026-03-01T14:05:00Z, @1772373900, 0x100000005 or latest");
    }

    private @Nullable Moment parse(String lower, String text) {
        ZonedDateTime now = ZonedDateTime.now(clock);
        Matcher zxid = ZXID.matcher(lower);
        Matcher unix = UNIX.matcher(lower);
        Matcher recent = RECENT.matcher(lower);
        if (lower.equals("latest")) {
            return new Moment.Latest();
        } else if (lower.equals("now")) {
            return new AtTime(now);
        } else if (zxid.matches()) {
            return new Moment.AtZxid(new Zxid(Long.parseLong(zxid.group(1), 16)));
        } else if (DECIMAL.matcher(lower).matches()) {
            return decimal(Long.parseLong(lower), now);
        } else if (unix.matches()) {
            return atMillis(new BigDecimal(unix.group(1)).movePointRight(3).longValue());
        } else if (AGO.matcher(lower).matches()) {
            return new AtTime(now.minus(
                    SPAN.matcher(lower).results().map(MomentParser::duration).reduce(Duration.ZERO, Duration::plus)));
        } else if (recent.matches() && (recent.group("day") != null || recent.group("hour") != null)) {
            return recent(recent, text);
        }
        return DATED.stream()
                .map(form -> form.matcher(lower))
                .filter(Matcher::matches)
                .findFirst()
                .map(dated -> dated(dated, text))
                .orElse(null);
    }

    private Moment decimal(long value, ZonedDateTime now) {
        long firstMillis = now.minusYears(RECENT_YEARS).toInstant().toEpochMilli();
        long lastMillis = now.plusDays(1).toInstant().toEpochMilli();
        long millis = value <= lastMillis / 1000 ? value * 1000 : value;
        return new Moment.Decimal(value, millis >= firstMillis && millis <= lastMillis ? atMillis(millis) : null);
    }

    private AtTime atMillis(long millis) {
        return new AtTime(Instant.ofEpochMilli(millis).atZone(clock.getZone()));
    }

    private static Duration duration(MatchResult span) {
        Duration unit = switch (span.group(2).charAt(0)) {
            case 's' -> Duration.ofSeconds(1);
            case 'm' -> Duration.ofMinutes(1);
            case 'h' -> Duration.ofHours(1);
            case 'd' -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
        };
        return unit.multipliedBy(Long.parseLong(span.group(1)));
    }

    /** A time without a day is its latest occurrence, because nothing can be restored from the future. */
    private AtTime recent(Matcher fields, String text) {
        LocalDateTime now = LocalDateTime.ofInstant(clock.instant(), zoneOf(fields, LocalDateTime.now(clock), text));
        LocalDateTime today = now.toLocalDate().atTime(timeOf(fields));
        String day = fields.group("day");
        return inZone(
                (day == null ? today.isAfter(now) : day.equals("yesterday")) ? today.minusDays(1) : today,
                fields,
                text);
    }

    private AtTime dated(Matcher fields, String text) {
        String month = fields.group("month");
        LocalDate date = LocalDate.of(
                Integer.parseInt(fields.group("year")),
                month.length() == 2 ? Integer.parseInt(month) : MONTHS.indexOf(month) / 4 + 1,
                Integer.parseInt(fields.group("day")));
        return inZone(date.atTime(timeOf(fields)), fields, text);
    }

    private static LocalTime timeOf(Matcher fields) {
        if (fields.group("hour") == null) {
            return LocalTime.MIDNIGHT;
        }
        int hour = Integer.parseInt(fields.group("hour"));
        String half = fields.group("half");
        if (half != null) {
            hour = ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12 + (half.equals("pm") ? 12 : 0);
        }
        return LocalTime.of(
                hour,
                Integer.parseInt(fields.group("minute")),
                Integer.parseInt(Objects.toString(fields.group("second"), "0")),
                new BigDecimal("0." + Objects.toString(fields.group("fraction"), "0"))
                        .movePointRight(9)
                        .intValue());
    }

    private AtTime inZone(LocalDateTime local, Matcher fields, String text) {
        ZoneId zone = zoneOf(fields, local, text);
        if (zone.getRules().getValidOffsets(local).size() != 1) {
            throw new TypeConversionException("'" + text + "' is ambiguous or does not exist in " + zone
                    + " because of a daylight saving change: add an offset, such as Z or +01:00");
        }
        return new AtTime(local.atZone(zone));
    }

    private ZoneId zoneOf(Matcher fields, LocalDateTime local, String text) {
        String name = fields.group("zone");
        if (name == null) {
            return clock.getZone();
        } else if (!Character.isLetter(name.charAt(0))) {
            return ZoneOffset.of(name);
        }
        ZonedDateTime here = local.atZone(clock.getZone());
        for (ZonedDateTime candidate : List.of(here, here.withLaterOffsetAtOverlap())) {
            if (DateTimeFormatter.ofPattern("z", Locale.ENGLISH)
                    .format(candidate)
                    .equalsIgnoreCase(name)) {
                return candidate.getOffset();
            }
        }
        Integer hours = HOURS_BY_ZONE.get(name);
        if (hours == null) {
            throw new TypeConversionException(
                    "'" + text + "' has an unknown or ambiguous time zone: replace it with an offset, such as +01:00");
        }
        return ZoneOffset.ofHours(hours);
    }
}
