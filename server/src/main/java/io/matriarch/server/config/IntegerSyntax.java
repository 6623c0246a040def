package io.matriarch.server.config;

import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The syntaxes of whole numbers, which also apply the range of the key. */
enum IntegerSyntax implements Syntax<Integer> {
    /** An invalid value is an error, unless the key is lenient. */
    STRICT,
    /** An invalid value causes a warning, and the default applies. */
    OR_DEFAULT;

    private static final Pattern WHOLE_NUMBER = Pattern.compile("[+-]?[0-9]+");

    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX]\\p{XDigit}{1,15}");

    @Override
    public @Nullable Integer parse(Key<Integer> key, String text, Settings settings) {
        if (this == OR_DEFAULT) {
            return text.isEmpty() ? null : parseIntegerOrWarn(key, text, settings);
        }
        Integer value = key.isEmptyProperty(text, settings) ? null : parseInteger(key, text, settings);
        if (value == null || value.equals(key.defaultValue())) {
            return value;
        }
        int usable = Math.max(key.correctedMin, Math.min(key.correctedMax, value));
        if (usable != value) {
            settings.correct(key, usable);
        }
        return usable;
    }

    private static @Nullable Integer parseInteger(Key<?> key, String text, Settings settings) {
        if (key.source() == Key.Source.JVM_OPTION) {
            return decodeInteger(key, text, settings);
        }
        if (key.isLenient && HEXADECIMAL.matcher(text).matches()) {
            return parseInteger(key, Long.decode(text).toString(), settings);
        }
        if (!WHOLE_NUMBER.matcher(text).matches()) {
            key.reportInvalid("must be a whole number" + Syntax.remedyFor(text), settings);
            return null;
        }
        // Clamp on overflow: such a count or timeout is never reached anyway.
        BigInteger number = new BigInteger(text);
        int limit = number.signum() > 0 ? Integer.MAX_VALUE : Integer.MIN_VALUE;
        int value = number.bitLength() < Integer.SIZE ? number.intValue() : limit;
        if (key.outOfRange == Key.OutOfRange.RAISE && value < key.min) {
            if (!key.warning.isEmpty()) {
                settings.warn(key, key.warning);
            }
            return key.min;
        }
        String error = key.outOfRange == Key.OutOfRange.REJECT ? key.rangeError(value) : null;
        if (error != null) {
            key.reportInvalid(error, settings);
            return null;
        }
        return value;
    }

    /** Compat: a JVM option can also be hexadecimal or octal. */
    private static @Nullable Integer decodeInteger(Key<?> key, String text, Settings settings) {
        boolean isChecked = key.outOfRange == Key.OutOfRange.REJECT;
        try {
            long value = Long.decode(text);
            if (!isChecked || (value >= key.min && value <= key.max)) {
                return (int) Math.min(Integer.MAX_VALUE, value);
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        key.reportInvalid(
                "must be a whole number" + (isChecked ? ", at least " + key.min : " of " + key.unit), settings);
        return null;
    }

    private static @Nullable Integer parseIntegerOrWarn(Key<?> key, String text, Settings settings) {
        try {
            int value = Integer.parseInt(text);
            if (value >= key.min && value <= key.max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        settings.warn(
                key, "must be a whole number from " + key.min + " to " + key.max + "; using " + key.defaultValue());
        return null;
    }
}
