package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of one setting, which parses and explains its values. {@link ConfigKeys} configures each instance with the
 * package-private methods during class initialization. After that, a key is immutable.
 *
 * @param <T> the type of the parsed value
 */
@Internal
public final class Key<T> {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[+-]?[0-9]+");
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX]\\p{XDigit}{1,15}");
    private static final Set<String> OFF = Set.of("no", "off", "0", "disabled");

    /** The places in which a setting can be given. */
    public enum Source {
        /** zoo.cfg, or else {@code -Dzookeeper.NAME}. */
        FILE_OR_PROPERTY,
        /** Only zoo.cfg. */
        FILE,
        /** zoo.cfg or the dynamic configuration file. */
        MEMBERSHIP,
        /** Only {@code -DNAME}. */
        JVM_OPTION,
        /** zoo.cfg, or else {@code -Dzookeeper.NAME}, or else {@code -DNAME}. */
        ANY
    }

    /** The part of the server that must be in use for a setting to matter. */
    public enum Feature {
        ALWAYS,
        ADMIN_PORT,
        ENSEMBLE,
        CLIENT_TLS,
        QUORUM_TLS
    }

    /** Receives the errors and warnings about a value. */
    public interface Reporter {
        /** Reports an error, which prevents startup. */
        void add(Key<?> key, String text);

        /** Reports a warning. */
        void warn(Key<?> key, String text);
    }

    /** The syntax of a value, and the handling of an invalid one. */
    enum Type {
        TEXT,
        DECIMAL,
        INTEGER,
        /** An invalid value causes a warning, and the default applies. */
        INTEGER_OR_DEFAULT,
        BOOLEAN,
        /** An invalid value causes a warning, and the default applies. */
        BOOLEAN_OR_DEFAULT,
        /** Compat: any value other than true means false. An invalid value causes a warning. */
        BOOLEAN_OR_FALSE,
        /** Compat: any value other than true means false, without a warning. */
        TRUE_OR_ANYTHING,
        /** Like {@link #BOOLEAN_OR_DEFAULT}, with the words yes and no. */
        YES_NO
    }

    /** The handling of an integer that is out of range. */
    enum OutOfRange {
        /** An error at parse time. */
        REJECT,
        /** The minimum applies. */
        RAISE,
        /** An error when the complete configuration is validated. */
        REJECT_LATER,
        /** A rule decides whether the range applies, and calls {@link Key#rangeError}. */
        BY_RULE
    }

    private final String name;
    private final Type type;
    private final T defaultValue;
    final String section;
    String description = "";
    String unit = "";
    String shownDefault = "";
    int min = Integer.MIN_VALUE;
    int max = Integer.MAX_VALUE;
    private OutOfRange outOfRange = OutOfRange.REJECT;
    private String rangeMessage = "";
    private String warning = "";
    private String defaultEffect = "";
    private Source source = Source.FILE_OR_PROPERTY;
    private Feature feature;
    private boolean isVerbatim;
    private boolean isLenient;
    private boolean isConditional;
    private boolean isSecret;
    private boolean isProtective;
    private boolean rejectsClients;
    private @Nullable Boolean protectiveState;
    private String explanation = "";
    private String offExplanation = "";
    private int offBelow = Integer.MIN_VALUE;

    Key(String name, Type type, T defaultValue, String section, Feature feature) {
        this.name = name;
        this.type = type;
        this.defaultValue = defaultValue;
        this.section = section;
        this.feature = feature;
    }

    /** Sets the description in docs/configuration.md, in Markdown. The default, range and source are added to it. */
    Key<T> doc(String markdown) {
        description = markdown;
        return this;
    }

    /** Replaces the default in docs/configuration.md, for a default that is computed or stands for "not set". */
    Key<T> shownDefault(String markdown) {
        shownDefault = markdown;
        return this;
    }

    Key<T> unit(String name) {
        unit = name;
        return this;
    }

    Key<T> atLeast(int least) {
        min = least;
        return this;
    }

    /** Sets the inclusive range, and the error for a value outside it. */
    Key<T> range(int least, int most, String message) {
        max = most;
        rangeMessage = message;
        return atLeast(least);
    }

    Key<T> outOfRange(OutOfRange handling) {
        outOfRange = handling;
        return this;
    }

    /** Treats a lower value as {@code least}, with a warning unless {@code message} is empty. */
    Key<T> raisedTo(int least, String message) {
        warning = message;
        return atLeast(least).outOfRange(OutOfRange.RAISE);
    }

    /** For {@link Type#YES_NO}: sets the effect of the default, which an invalid value selects, and the warning for the other value. */
    Key<T> warns(String effectOfDefault, String otherwise) {
        defaultEffect = effectOfDefault;
        warning = otherwise;
        return this;
    }

    Key<T> from(Source places) {
        source = places;
        return this;
    }

    /** Overrides the feature of the section. */
    Key<T> partOf(Feature other) {
        feature = other;
        return this;
    }

    /** Keeps the whitespace around a system property's value, and makes yes and no case-sensitive. */
    Key<T> verbatim() {
        isVerbatim = true;
        return this;
    }

    /** Parses the value only if a reader requests it, because other settings decide whether it is used. */
    Key<T> conditional() {
        isConditional = true;
        return this;
    }

    /**
     * Compat: accepts the invalid values with which ZooKeeper runs, with a warning. An invalid number selects the default. A switch accepts
     * only other words for false, because ZooKeeper also reads "yes" as false.
     */
    Key<T> lenient() {
        isLenient = true;
        return this;
    }

    /** Masks the value in all output. */
    Key<T> secret() {
        isSecret = true;
        return this;
    }

    /** Makes a misspelling an error, because the server would be less protected without the setting. */
    Key<T> protective() {
        isProtective = true;
        return this;
    }

    /** Like {@link #protective()}, for a switch that protects in the given state. */
    Key<T> protectiveIf(boolean state) {
        protectiveState = state;
        return protective();
    }

    /** Marks a protective switch that rejects clients. It prevents startup if it is in a file of JVM flags that Matriarch does not read. */
    Key<T> rejectsClients() {
        rejectsClients = true;
        return this;
    }

    /**
     * Sets the effect that {@code --check} prints. The placeholders are <code>{}</code> for the value, <code>{time}</code> for a duration
     * in ms or ticks, <code>{bytes}</code> for a size in bytes or KiB, and <code>{half}</code> and <code>{half bytes}</code> for half the
     * value.
     */
    Key<T> explain(String template) {
        explanation = template;
        return this;
    }

    /** Also sets the effect of false, of empty text, or of a number below 1. */
    Key<T> explain(String on, String off) {
        return explain(on, 1, off);
    }

    /** Also sets the effect of a number below {@code least}. */
    Key<T> explain(String on, int least, String off) {
        offBelow = least;
        offExplanation = off;
        return explain(on);
    }

    /** Returns the name. A name that ends in a dot is a prefix, which takes any suffix. */
    public String name() {
        return name;
    }

    public T defaultValue() {
        return defaultValue;
    }

    public Source source() {
        return source;
    }

    public Feature feature() {
        return feature;
    }

    public boolean isPrefix() {
        return name.endsWith(".");
    }

    /** Returns whether the value is parsed only if a reader requests it. */
    public boolean isConditional() {
        return isConditional || isPrefix();
    }

    public boolean isSecret() {
        return isSecret;
    }

    boolean isProtective() {
        return isProtective;
    }

    /** Returns the state in which a protective switch protects; null for any other key. */
    public @Nullable Boolean protectiveState() {
        return protectiveState;
    }

    /** Returns whether ignoring this value would admit clients that it rejects. */
    public boolean rejectsClientsWith(String text) {
        return rejectsClients && Boolean.valueOf(text.strip()).equals(protectiveState);
    }

    /** Returns whether the declaration has a template for {@link #effectOf}. */
    public boolean isExplained() {
        return !explanation.isEmpty();
    }

    boolean isYesNo() {
        return type == Type.YES_NO;
    }

    /**
     * Parses a value. After an error, it returns a substitute so that the other settings can still be checked.
     *
     * @param given the text; null if the key is not set
     * @param isInFile whether the text is from a file, where an empty number is an error. An empty system property counts as unset
     * @param otherwise the default
     */
    @SuppressWarnings("unchecked") // the factories in ConfigKeys match T to the type
    public T parse(@Nullable String given, boolean isInFile, T otherwise, Reporter reporter) {
        if (given == null) {
            return otherwise;
        }
        String text = isVerbatim ? given : given.strip();
        boolean isUnset = text.isEmpty() && !isInFile && source != Source.JVM_OPTION;
        Object value =
                switch (type) {
                    case TEXT -> text;
                    case DECIMAL -> isUnset ? null : parseDecimal(text, reporter);
                    case INTEGER -> isUnset ? null : parseInteger(text, reporter);
                    case INTEGER_OR_DEFAULT -> text.isEmpty() ? null : parseIntegerOrWarn(text, reporter);
                    case YES_NO -> parseYesNo(isVerbatim ? given : given.toLowerCase(Locale.ROOT), reporter);
                    case BOOLEAN -> parseBoolean(given.toLowerCase(Locale.ROOT), reporter);
                    case BOOLEAN_OR_DEFAULT, BOOLEAN_OR_FALSE, TRUE_OR_ANYTHING -> parseBoolean(text, reporter);
                };
        return value == null ? otherwise : (T) value;
    }

    /** Parses the {@code -DNAME} form of a {@link Source#ANY} key, which must be an integer. Returns the default for null. */
    public T parseUnprefixed(@Nullable String given, Reporter reporter) {
        try {
            return given == null
                    ? defaultValue
                    : parse(Integer.valueOf(given.strip()).toString(), false, defaultValue, reporter);
        } catch (NumberFormatException e) {
            reportInvalid("must be a whole number", reporter);
            return defaultValue;
        }
    }

    private void reportInvalid(String error, Reporter reporter) {
        if (isLenient) {
            reporter.warn(this, error + "; using the default" + (shownDefault.isEmpty() ? ", " + defaultValue : ""));
        } else {
            reporter.add(this, error);
        }
    }

    private @Nullable Double parseDecimal(String text, Reporter reporter) {
        try {
            double value = Double.parseDouble(text);
            if (!Double.isNaN(value)) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        reportInvalid("must be a decimal number such as 0.33", reporter);
        return null;
    }

    private @Nullable Integer parseInteger(String text, Reporter reporter) {
        if (source == Source.JVM_OPTION) {
            return decodeInteger(text, reporter);
        }
        if (isLenient && HEXADECIMAL.matcher(text).matches()) {
            return parseInteger(Long.decode(text).toString(), reporter);
        }
        if (!WHOLE_NUMBER.matcher(text).matches()) {
            reportInvalid("must be a whole number" + remedyFor(text), reporter);
            return null;
        }
        // Clamp on overflow: such a count or timeout is never reached anyway.
        BigInteger number = new BigInteger(text);
        int limit = number.signum() > 0 ? Integer.MAX_VALUE : Integer.MIN_VALUE;
        int value = number.bitLength() < Integer.SIZE ? number.intValue() : limit;
        if (outOfRange == OutOfRange.RAISE && value < min) {
            if (!warning.isEmpty()) {
                reporter.warn(this, warning);
            }
            return min;
        }
        String error = outOfRange == OutOfRange.REJECT ? rangeError(value) : null;
        if (error != null) {
            reportInvalid(error, reporter);
            return null;
        }
        return value;
    }

    /** Compat: a JVM option can also be hexadecimal or octal. */
    private @Nullable Integer decodeInteger(String text, Reporter reporter) {
        boolean isChecked = outOfRange == OutOfRange.REJECT;
        try {
            long value = Long.decode(text);
            if (!isChecked || (value >= min && value <= max)) {
                return (int) Math.min(Integer.MAX_VALUE, value);
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        reportInvalid("must be a whole number" + (isChecked ? ", at least " + min : " of " + unit), reporter);
        return null;
    }

    private @Nullable Integer parseIntegerOrWarn(String text, Reporter reporter) {
        try {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        reporter.warn(this, "must be a whole number from " + min + " to " + max + "; using " + defaultValue);
        return null;
    }

    private @Nullable Boolean parseBoolean(String text, Reporter reporter) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false") || type == Type.TRUE_OR_ANYTHING) {
            return text.equalsIgnoreCase("true");
        }
        boolean isOff = isLenient && (OFF.contains(text) || (text.isEmpty() && defaultValue.equals(false)));
        if (type == Type.BOOLEAN && !isOff) {
            reporter.add(this, "must be true or false" + remedyFor(text));
        } else if (type == Type.BOOLEAN_OR_FALSE || isOff) {
            reporter.warn(this, "is treated as false, like any value other than true in ZooKeeper; use true or false");
        } else if (!text.isEmpty()) {
            reporter.warn(this, "must be true or false; using " + defaultValue);
        }
        return type == Type.BOOLEAN_OR_DEFAULT ? null : Boolean.FALSE;
    }

    private @Nullable Boolean parseYesNo(String text, Reporter reporter) {
        String usual = defaultValue.equals(true) ? "yes" : "no";
        if (!text.equals("yes") && !text.equals("no")) {
            reporter.warn(this, "must be yes or no; using " + usual + ", so " + defaultEffect);
            return null;
        }
        if (!text.equals(usual)) {
            reporter.warn(this, warning);
        }
        return text.equals("yes");
    }

    /** Returns the error for a value that is out of range, or null if it is in range. */
    public @Nullable String rangeError(int value) {
        if (value >= min && value <= max) {
            return null;
        }
        return rangeMessage.isEmpty() ? "must be at least " + min : rangeMessage;
    }

    /** Returns the error for a value in a complete configuration, which can also come from code, or null if the value is valid. */
    public @Nullable String validate(Object value) {
        return value instanceof Integer number && outOfRange != OutOfRange.BY_RULE && !value.equals(defaultValue)
                ? rangeError(number)
                : null;
    }

    /** Returns the effect of a value, from the declared template. */
    public String effectOf(Object value, int tickMillis) {
        if (!(value instanceof Number number)) {
            boolean isOff = !offExplanation.isEmpty() && (value.equals(false) || value.equals(""));
            return isOff ? offExplanation : explanation.replace("{}", isSecret ? "***" : value.toString());
        }
        if (!offExplanation.isEmpty() && number.doubleValue() < offBelow) {
            return offExplanation;
        }
        long size = number.longValue() * (unit.equals("KiB") ? 1024 : 1);
        return explanation
                .replace("{}", value.toString())
                .replace("{time}", time(number.longValue() * (unit.equals("ticks") ? tickMillis : 1)))
                .replace("{bytes}", bytes(size))
                .replace("{half}", Long.toString(number.longValue() / 2))
                .replace("{half bytes}", bytes(size / 2));
    }

    /** Formats a duration in seconds if that is exact, and otherwise in milliseconds. */
    public static String time(long millis) {
        return millis % 1000 == 0 && millis > 0 ? millis / 1000 + " s" : millis + " ms";
    }

    /** Formats a size in the largest unit that is exact. */
    public static String bytes(long count) {
        for (int shift : new int[] {30, 20, 10}) {
            if (count >= 1L << shift && count % (1L << shift) == 0) {
                return (count >> shift) + " " + "KMG".charAt(shift / 10 - 1) + "iB";
            }
        }
        return count + " bytes";
    }

    /** Returns a hint to append to an error if {@code value} contains quotes, a trailing comment or a character outside ASCII. */
    public static String remedyFor(String value) {
        if (value.startsWith("\"") || value.startsWith("'")) {
            return "; remove the quotes";
        }
        if (value.contains("#")) {
            return "; put the comment on a separate line";
        }
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) > '~') {
                return "; retype it without invisible or non-ASCII characters";
            }
        }
        return "";
    }

    /** Returns the name, for use in messages. */
    @Override
    public String toString() {
        return name;
    }
}
