package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import io.matriarch.wire.text.Sizes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of one setting: its syntax, default, range, documentation and explanation. The {@code *Keys} class of its subject
 * configures it during class initialization. After that, a key is immutable.
 *
 * @param <T> the type of the parsed value
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class Key<T> {

    /** The places in which a setting can be given. */
    enum Source {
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
    enum Feature {
        ALWAYS,
        ADMIN_PORT,
        ENSEMBLE,
        CLIENT_TLS,
        QUORUM_TLS,
        PROMETHEUS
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
    private final Syntax<T> syntax;
    private final T defaultValue;
    final String section;
    String description = "";
    String unit = "";
    String shownDefault = "";
    int min = Integer.MIN_VALUE;
    int max = Integer.MAX_VALUE;
    int correctedMin = Integer.MIN_VALUE;
    int correctedMax = Integer.MAX_VALUE;
    OutOfRange outOfRange = OutOfRange.REJECT;
    private String rangeMessage = "";
    String warning = "";
    String defaultEffect = "";
    private Source source = Source.FILE_OR_PROPERTY;
    private Feature feature;
    private boolean isVerbatim;
    boolean isLenient;
    boolean isFileOnlyInZooKeeper;
    int sinceMinor;
    private boolean isConditional;
    private boolean isSecret;
    private boolean isProtective;
    private boolean rejectsClients;
    private @Nullable Boolean protectiveState;
    private @Nullable Explanation explanation;
    private String template = "";
    private String offTemplate = "";
    private int offBelow = Integer.MIN_VALUE;

    Key(String name, Syntax<T> syntax, T defaultValue, String section, Feature feature) {
        this.name = name;
        this.syntax = syntax;
        this.defaultValue = defaultValue;
        this.section = section;
        this.feature = feature;
    }

    /** Sets the description in docs/reference/configuration.md, in Markdown. The default, range and source are added to it. */
    Key<T> doc(String markdown) {
        description = markdown;
        return this;
    }

    /** Replaces the default in docs/reference/configuration.md, for a default that is computed or stands for "not set". */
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

    /** Treats a parsed value outside these bounds as the nearest bound, with a warning. The default is exempt. */
    Key<T> correctedTo(int least, int most) {
        correctedMin = least;
        correctedMax = most;
        return this;
    }

    /** Treats a lower value as {@code least}, with a warning unless {@code message} is empty. */
    Key<T> raisedTo(int least, String message) {
        warning = message;
        return atLeast(least).outOfRange(OutOfRange.RAISE);
    }

    /** For {@link BooleanSyntax#YES_NO}: sets the effect of the default, for an invalid value, and the warning for the other value. */
    Key<T> warns(String effectOfDefault, String otherwise) {
        defaultEffect = effectOfDefault;
        warning = otherwise;
        return this;
    }

    Key<T> from(Source places) {
        source = places;
        return this;
    }

    /** Deviation: ZooKeeper ignores {@code -Dzookeeper.NAME} for this key, and Matriarch applies it. See {@link InertSettings}. */
    Key<T> fileOnlyInZooKeeper() {
        isFileOnlyInZooKeeper = true;
        return this;
    }

    /** Marks a key that clients or other servers can notice, and that releases before ZooKeeper 3.{@code minor} ignore. */
    Key<T> sinceZooKeeper3(int minor) {
        sinceMinor = minor;
        return this;
    }

    /** Overrides the feature of the section. */
    Key<T> partOf(Feature other) {
        feature = other;
        return this;
    }

    /** Keeps the whitespace around a system property's value. */
    Key<T> verbatim() {
        isVerbatim = true;
        return this;
    }

    /** Parses the value only on request, because other settings decide whether it is used. */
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
        this.template = template;
        return this;
    }

    /** Also sets the effect of false, of empty text, or of a number below 1. */
    Key<T> explain(String on, String off) {
        return explain(on, 1, off);
    }

    /** Also sets the effect of a number below {@code least}. */
    Key<T> explain(String on, int least, String off) {
        offBelow = least;
        offTemplate = off;
        return explain(on);
    }

    /** Sets an effect that depends on other settings. */
    Key<T> explain(Explanation computed) {
        explanation = computed;
        return this;
    }

    /** Returns the name. A name that ends in a dot is a prefix, which takes any suffix. */
    String name() {
        return name;
    }

    T defaultValue() {
        return defaultValue;
    }

    /** Returns this key's entry, or else the default. */
    @SuppressWarnings("unchecked") // each value has the type of its key
    T valueIn(Map<Key<?>, Object> values) {
        return (T) values.getOrDefault(this, defaultValue);
    }

    Source source() {
        return source;
    }

    Feature feature() {
        return feature;
    }

    boolean isPrefix() {
        return name.endsWith(".");
    }

    /** Returns whether the value is parsed only on request. */
    boolean isConditional() {
        return isConditional || isPrefix();
    }

    boolean isSecret() {
        return isSecret;
    }

    boolean isProtective() {
        return isProtective;
    }

    /** Returns the state in which a protective switch protects; null for any other key. */
    @Nullable
    Boolean protectiveState() {
        return protectiveState;
    }

    /** Returns whether ignoring this value would admit clients that it rejects. */
    boolean rejectsClientsWith(String text) {
        return rejectsClients && Boolean.valueOf(text.strip()).equals(protectiveState);
    }

    /** Returns whether the declaration has a template for {@link #effectIn}. */
    boolean hasTemplate() {
        return !template.isEmpty();
    }

    boolean isYesNo() {
        return syntax instanceof BooleanSyntax words && words.isYesNo();
    }

    /** Parses the given text. Returns {@code otherwise} if that is null, or if the syntax selects the default. */
    T parse(@Nullable String given, T otherwise, Settings settings) {
        T value = given == null ? null : syntax.parse(this, isVerbatim ? given : given.strip(), settings);
        return value == null ? otherwise : value;
    }

    /** An empty {@code zookeeper.*} property counts as unset, whereas an empty number in a file is an error. */
    boolean isEmptyProperty(String text, Settings settings) {
        return text.isEmpty() && !settings.has(this) && source != Source.JVM_OPTION;
    }

    /** Parses the {@code -DNAME} form of a {@link Source#ANY} key, which must be an integer. Returns the default for null. */
    T parseUnprefixed(@Nullable String given, Settings settings) {
        try {
            return given == null
                    ? defaultValue
                    : parse(Integer.valueOf(given.strip()).toString(), defaultValue, settings);
        } catch (NumberFormatException e) {
            reportInvalid("must be a whole number", settings);
            return defaultValue;
        }
    }

    /** Reports an error, or for a lenient key a warning that the default applies. */
    void reportInvalid(String error, Settings settings) {
        if (isLenient) {
            settings.warn(this, error + "; using the default" + (shownDefault.isEmpty() ? ", " + defaultValue : ""));
        } else {
            settings.add(this, error);
        }
    }

    /** Returns the error for a value that is out of range, or null if it is in range. */
    @Nullable
    String rangeError(int value) {
        if (value >= min && value <= max) {
            return null;
        }
        return rangeMessage.isEmpty() ? "must be at least " + min : rangeMessage;
    }

    /** Returns the error for a value in a complete configuration, which can also come from code, or null if the value is valid. */
    @Nullable
    String validate(Object value) {
        return value instanceof Integer number && outOfRange != OutOfRange.BY_RULE && !value.equals(defaultValue)
                ? rangeError(number)
                : null;
    }

    /** Explains the effective value. {@code fullName} includes the suffix of a prefix key. */
    String effectIn(ServerConfig config, String fullName) {
        if (config.isStandalone() && (feature == Feature.ENSEMBLE || feature == Feature.QUORUM_TLS)) {
            return Explanation.STANDALONE;
        }
        if (hasTemplate()) {
            return fillTemplate(config.get(this), config.tickMillis());
        }
        return explanation == null ? Explanation.NONE : explanation.of(config, fullName);
    }

    private String fillTemplate(Object value, int tickMillis) {
        if (!(value instanceof Number number)) {
            boolean isOff = !offTemplate.isEmpty() && (value.equals(false) || value.equals(""));
            return isOff ? offTemplate : template.replace("{}", isSecret ? "***" : value.toString());
        }
        if (!offTemplate.isEmpty() && number.doubleValue() < offBelow) {
            return offTemplate;
        }
        long size = number.longValue() * (unit.equals("KiB") ? 1024 : 1);
        return template.replace("{}", value.toString())
                .replace("{time}", Explanation.time(number.longValue() * (unit.equals("ticks") ? tickMillis : 1)))
                .replace("{bytes}", Sizes.exact(size))
                .replace("{half}", Long.toString(number.longValue() / 2))
                .replace("{half bytes}", Sizes.exact(size / 2));
    }

    /** Returns the name, for use in messages. */
    @Override
    public String toString() {
        return name;
    }
}
