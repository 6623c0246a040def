package io.matriarch.cli.option;

import static io.matriarch.wire.text.DurationUnit.MAX_MILLIS;

import io.matriarch.wire.text.DurationUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a command-line duration, such as {@code 500ms}, {@code 1.5s}, {@code 30m}, {@code 2h} or {@code 7d}, into milliseconds. A value that
 * does not fit is rejected, never rounded.
 *
 * <p>This converter requires a unit. The nested ones are for options whose users already rely on the meaning of a bare number.
 */
public final class TimeSpan implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        return wholeMillis(text, null, MAX_MILLIS);
    }

    /** A converter that accepts a bare number, about which {@link BareNumberWarnings} warns. */
    interface WithDefaultUnit {
        /** Returns the suffix that a bare number implies. */
        String unit();
    }

    /** Also accepts a bare number of seconds. The result is in milliseconds. */
    public static final class OrSeconds implements ITypeConverter<Long>, WithDefaultUnit {
        @Override
        public String unit() {
            return "s";
        }

        @Override
        public Long convert(String text) {
            return wholeMillis(text, DurationUnit.S, MAX_MILLIS);
        }
    }

    /** Also accepts a bare number of milliseconds. */
    public static final class OrMillis implements ITypeConverter<Long>, WithDefaultUnit {
        @Override
        public String unit() {
            return "ms";
        }

        @Override
        public Long convert(String text) {
            return wholeMillis(text, DurationUnit.MS, MAX_MILLIS);
        }
    }

    /** Like {@link OrMillis}, for a value that must fit an int, such as a session timeout. */
    public static final class OrIntMillis implements ITypeConverter<Integer>, WithDefaultUnit {
        @Override
        public String unit() {
            return "ms";
        }

        @Override
        public Integer convert(String text) {
            return (int) wholeMillis(text, DurationUnit.MS, Integer.MAX_VALUE);
        }
    }

    /** Like {@link OrMillis}, for a value that may have a fraction of a millisecond. */
    public static final class OrFractionalMillis implements ITypeConverter<Double>, WithDefaultUnit {
        @Override
        public String unit() {
            return "ms";
        }

        @Override
        public Double convert(String text) {
            return converted(() -> DurationUnit.parseMillis(text, DurationUnit.MS, MAX_MILLIS))
                    .doubleValue();
        }
    }

    /** Formats a duration as an option accepts it. */
    public static String format(long millis) {
        return DurationUnit.format(millis);
    }

    private static long wholeMillis(String text, @Nullable DurationUnit bareUnit, long maxMillis) {
        return converted(() -> DurationUnit.parseWholeMillis(text, bareUnit, maxMillis));
    }

    private static <T> T converted(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
