package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.config.Problem.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a configuration by key, and the errors and warnings found so far. System properties serve as fallbacks for missing
 * keys. {@link #get} parses a value as its declaration specifies.
 */
final class Settings implements ConfigErrorSink {
    /** Compat: the prefix of the system property that corresponds to a key. */
    static final String PREFIX = "zookeeper.";

    private final Path file;
    private final UnaryOperator<String> systemProperties;
    private Map<Path, String> unwritten = Map.of();
    private final Map<String, Setting> settings = new LinkedHashMap<>();
    private final Map<String, Setting> memberSettings = new LinkedHashMap<>();
    private final List<Setting> lines = new ArrayList<>();
    private final Set<String> options = new TreeSet<>();
    private final Set<String> usedProperties = new HashSet<>();
    private final Set<Problem> problems = new LinkedHashSet<>();
    private final Set<String> withoutEffect = new HashSet<>();
    private final Map<String, Setting> misspelled = new HashMap<>();
    private final Map<Key<?>, Object> parsed = new HashMap<>();

    /** The kind of the errors that are found now, unless they name their own. */
    private Kind errorKind = Kind.INVALID;

    /**
     * Creates empty settings.
     *
     * @param systemProperties returns null for a property that is not set
     */
    Settings(Path file, UnaryOperator<String> systemProperties) {
        this.file = file;
        this.systemProperties = systemProperties;
    }

    /** Returns settings in which no key is set, so that every value is its default. */
    static Settings unset() {
        return new Settings(Path.of(""), name -> null);
    }

    /** Returns the path of zoo.cfg. */
    Path file() {
        return file;
    }

    static String withoutPrefix(String property) {
        return property.startsWith(PREFIX) ? property.substring(PREFIX.length()) : property;
    }

    /** Returns the errors sorted by their line in zoo.cfg. Errors without such a line come last, in the order found. */
    List<Problem> errors() {
        List<Problem> errors = problems(true);
        if (errors.size() > 1) {
            errors.sort(Comparator.comparingInt(error ->
                    error.line() > 0 && error.source().equals(file.toString()) ? error.line() : Integer.MAX_VALUE));
        }
        return errors;
    }

    List<Problem> warnings() {
        return problems(false);
    }

    private List<Problem> problems(boolean areErrors) {
        List<Problem> selected = new ArrayList<>();
        for (Problem problem : problems) {
            if (problem.kind().isError() == areErrors) {
                selected.add(problem);
            }
        }
        return selected;
    }

    boolean hasErrors() {
        return !problems(true).isEmpty();
    }

    /** Forgets the problems that have been found so far. */
    void clearProblems() {
        problems.clear();
    }

    /** Returns the lines and JVM options that set supported keys and are not overridden. */
    List<Setting> given() {
        List<Setting> given = new ArrayList<>(settings.values());
        given.addAll(memberSettings.values());
        for (Setting option : options()) {
            if (isRead(option) && !settings.containsKey(option.name())) {
                given.add(option);
            }
        }
        return given;
    }

    private static boolean isRead(Setting option) {
        return option.key().startsWith(PREFIX)
                ? ConfigKeys.isPrefixedOption(option.name())
                : ConfigKeys.isUnprefixedOption(option.key());
    }

    /** Returns the JVM options, sorted by name. */
    List<Setting> options() {
        List<Setting> all = new ArrayList<>();
        for (String name : options) {
            String value = systemProperty(name);
            if (value != null) {
                all.add(Setting.option("", name, value));
            }
        }
        return all;
    }

    /** Supplies the contents of files that do not exist yet. */
    void setPendingFiles(Map<Path, String> textByFile) {
        unwritten = Map.copyOf(textByFile);
    }

    /** Records the names of the JVM options, and reports those that have no effect. The file must have been read. */
    void addOptions(Collection<String> propertyNames) {
        options.addAll(propertyNames);
        for (Setting option : options()) {
            String name = option.key();
            // Compat: in ZooKeeper, keys in the file override system properties.
            if (name.startsWith(PREFIX) ? isInFile(option.name()) : settings.containsKey(name)) {
                continue;
            }
            if (isRead(option)) {
                checkJoinedSecret(option, Objects.requireNonNullElse(systemProperties.apply(name), ""));
            } else if (KeySpelling.isUnreadOption(name)
                    && !IgnoredZooKeeperKeys.isHarmless(option.name(), option.value())) {
                // Other code in this process can have options with such names.
                boolean isShared = !name.startsWith(PREFIX) || IgnoredZooKeeperKeys.isForClientsToo(option.name());
                if (!isShared || KeySpelling.suggestion(name) != null) {
                    report(Kind.WARNING, option, KeySpelling.advice(option));
                }
            }
        }
    }

    private void checkJoinedSecret(Setting parseable, String written) {
        if (!parseable.value().equals(written) && !TrailingComment.isIn(parseable.value())) {
            report(
                    Kind.IGNORED_SECURITY,
                    parseable,
                    "contains another setting with a secret; put each setting on its own line");
        }
    }

    /** Returns the sorted keys that start with {@code prefix}, from both the file and the JVM options. */
    NavigableSet<String> keysFrom(String prefix) {
        NavigableSet<String> keys = new TreeSet<>();
        settings.keySet().stream().filter(key -> key.startsWith(prefix)).forEach(keys::add);
        options.stream()
                .filter(name -> name.startsWith(PREFIX + prefix))
                .forEach(name -> keys.add(name.substring(PREFIX.length())));
        return keys;
    }

    /** Reads a file, or the content supplied for it by {@link #setPendingFiles}. */
    byte[] read(Path path, FileLimit limit) throws IOException {
        String text = unwritten.get(path);
        return text == null ? limit.read(path) : text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Records a line, whether or not it has an effect. Returns it with the {@linkplain Secrets#parseable value to parse}. */
    Setting addLine(Setting written) {
        Setting setting = written.withValue(Secrets.parseable(written.key(), written.value()));
        checkJoinedSecret(setting, written.value());
        lines.add(setting);
        return setting;
    }

    /** Returns all lines in the order in which they were read. */
    List<Setting> lines() {
        return lines;
    }

    /** Returns whether this system property supplied a value that is missing from the file. */
    boolean isUsed(String property) {
        return usedProperties.contains(property);
    }

    /** Adds a membership setting. Compat: if a key is repeated, the last value applies. */
    void addMember(Setting setting) {
        Setting earlier = memberSettings.put(setting.key(), setting);
        if (earlier != null && earlier.value().equals(setting.value())) {
            memberSettings.put(setting.key(), earlier);
            report(Kind.WARNING, setting, "duplicates line " + earlier.line());
        } else if (earlier != null) {
            report(Kind.WARNING, setting, "overrides line " + earlier.line() + "; ids must be unique");
        }
    }

    /** Adds any other setting. If a key is repeated, the last value applies. */
    void add(Setting setting) {
        Setting earlier = settings.put(setting.key(), setting);
        if (earlier != null) {
            report(Kind.WARNING, setting, "overrides line " + earlier.line());
        }
    }

    /** Records and reports a line that has no effect. {@link NearMisses} adds an error if the server is less protected without it. */
    void addWithoutEffect(Setting setting) {
        withoutEffect.add(setting.key());
        if (!IgnoredZooKeeperKeys.isHarmless(setting.key(), setting.value())) {
            report(Kind.WARNING, setting, KeySpelling.advice(setting));
            String meant = KeySpelling.suggestion(setting.key());
            if (meant != null && ConfigKeys.isSupported(meant)) {
                misspelled.put(meant, setting);
            }
        }
    }

    /** Returns whether the file has a line for {@code key}, even one without effect. */
    boolean isInFile(String key) {
        return settings.containsKey(key) || withoutEffect.contains(key);
    }

    /** Returns the server, group and weight lines, in order. */
    Collection<Setting> memberSettings() {
        return memberSettings.values();
    }

    /** Returns the line that sets {@code key}, including membership keys, or null if there is none. */
    @Nullable
    Setting line(String key) {
        return settings.getOrDefault(key, memberSettings.get(key));
    }

    @Nullable
    Setting line(Key<?> key) {
        return line(key.name());
    }

    /** Runs {@code reader}, whose errors are of this kind unless they name their own. A kind that is no error applies to all of them. */
    <T extends @Nullable Object> T withErrorsOf(Kind kind, Supplier<T> reader) {
        Kind outer = errorKind;
        errorKind = kind;
        try {
            return reader.get();
        } finally {
            errorKind = outer;
        }
    }

    /** Reports a problem with a file, or with a line that has no setting. {@code line} is 0 for the whole file. */
    void report(Kind kind, Path source, int line, String detail) {
        problems.add(new Problem(kind, source.toString(), line, "", null, detail));
    }

    void report(Kind kind, Setting setting, String detail) {
        problems.add(setting.problem(kind, detail));
    }

    /** Reports a problem with the value of {@code key}, at its line or JVM option if it has one. */
    @Override
    public void report(Kind named, String key, String detail) {
        Kind kind = named == Kind.INVALID || (named.isError() && !errorKind.isError()) ? errorKind : named;
        Setting setting = origin(key);
        Setting meant = misspelled.get(key);
        if (setting != null) {
            report(kind, setting, kind.isError() && setting.hasComment() ? TrailingComment.ADVICE : detail);
        } else if (meant != null) {
            report(kind, meant, "is unknown, so " + key + " is missing; correct the spelling");
        } else {
            problems.add(new Problem(kind, file.toString(), 0, key, null, detail));
        }
    }

    private @Nullable Setting origin(String key) {
        Setting line = line(key);
        String property = systemProperty(key) != null ? key : PREFIX + key;
        String value = systemProperty(property);
        return line != null || value == null ? line : Setting.option("", property, value);
    }

    /** Adds an error about a setting with which ZooKeeper starts. */
    void refuse(Kind kind, Key<?> key, String detail) {
        report(kind, key.name(), detail);
    }

    void warn(Key<?> key, String detail) {
        warn(key.name(), detail);
    }

    void warn(String key, String detail) {
        report(Kind.WARNING, key, detail);
    }

    /** Replaces a parsed number with the nearest usable one, and warns. */
    void correct(Key<Integer> key, int value) {
        warn(key, "is out of range and is treated as " + value);
        parsed.put(key, value);
    }

    /** Returns whether the file sets the key. */
    boolean has(Key<?> key) {
        return settings.containsKey(key.name());
    }

    /** Returns a system property by its full name, such as jute.maxbuffer, or null if it is not set. */
    @Nullable
    String systemProperty(String name) {
        String value = systemProperties.apply(name);
        return value == null ? null : Secrets.parseable(name, value);
    }

    /** Returns the value in the file, or else the system property {@code zookeeper.<key>}, or else null. */
    @Nullable
    String text(String key) {
        Setting setting = settings.get(key);
        if (setting != null) {
            return setting.value();
        }
        String property = systemProperty(PREFIX + key);
        if (property != null) {
            usedProperties.add(PREFIX + key);
        }
        return property;
    }

    String textOr(String key, String otherwise) {
        return Objects.requireNonNullElse(text(key), otherwise);
    }

    /** Returns whether the key has a value that is not blank. */
    boolean isGiven(Key<?> key) {
        return !textOr(key.name(), "").isBlank();
    }

    /** Parses a setting and reports an invalid value. */
    <T> T get(Key<T> key) {
        return get(key, key.defaultValue());
    }

    /** Like {@link #get(Key)}, with a default that depends on other settings. */
    <T> T get(Key<T> key, T otherwise) {
        String text;
        if (key.source() == Key.Source.JVM_OPTION) {
            text = systemProperty(key.name());
        } else {
            text = key.source() == Key.Source.FILE && !has(key) ? null : text(key.name());
        }

        T value = text == null && key.source() == Key.Source.ANY
                ? key.parseUnprefixed(systemProperty(key.name()), this)
                : key.parse(text, otherwise, this);

        parsed.put(key, value);
        return value;
    }

    /** Parses these settings now, even if their feature is off. Messages appear in the order in which settings are parsed. */
    void parse(Key<?>... keys) {
        for (Key<?> key : keys) {
            get(key);
        }
    }

    /** Returns the value that {@link #get} has parsed, or else the default. Reports nothing. */
    <T> T parsed(Key<T> key) {
        return key.valueIn(parsed);
    }

    /** Replaces a parsed value with one that another setting implies. */
    <T> void override(Key<T> key, T value) {
        parsed.put(key, value);
    }

    /** Returns the mutable map of the values that have been parsed so far. */
    Map<Key<?>, Object> parsed() {
        return parsed;
    }
}
