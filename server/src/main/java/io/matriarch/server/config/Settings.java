package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a configuration by key, and the errors and warnings found so far. System properties serve as fallbacks for missing
 * keys. {@link #get} parses a value as its declaration specifies.
 */
final class Settings implements ConfigErrorSink {
    /** Compat: the prefix of the system property that corresponds to a key. */
    static final String PREFIX = "zookeeper.";

    private static final int DECIMAL = 10;

    private final Path file;
    private final UnaryOperator<String> systemProperties;
    private Map<Path, String> unwritten = Map.of();
    private final Map<String, Setting> settings = new LinkedHashMap<>();
    private final Map<String, Setting> memberSettings = new LinkedHashMap<>();
    private final List<Setting> lines = new ArrayList<>();
    private final Set<String> options = new TreeSet<>();
    private final Set<String> usedProperties = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> withoutEffect = new HashSet<>();
    private final Map<String, Setting> misspelled = new HashMap<>();
    private final Map<Key<?>, Object> parsed = new HashMap<>();
    private final Map<String, Restriction> restrictionByProblem = new HashMap<>();
    private int directoryProblems;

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

    /** Returns the errors sorted by their line in zoo.cfg. Errors without such a line come last, in the order found. */
    List<String> orderedProblems() {
        List<String> ordered = explained(problems);
        ordered.sort(Comparator.comparingInt(this::lineOf));
        return ordered;
    }

    /** Replaces the errors that a trailing comment has caused with one error that names it, and masks joined secrets. */
    private List<String> explained(List<String> errors) {
        List<String> explained = new ArrayList<>();
        CommentCheck comments = new CommentCheck(this);
        for (String error : errors) {
            String cause = comments.explain(error);
            if (cause.equals(error) || !explained.contains(cause)) {
                explained.add(cause);
            }
        }
        explained.replaceAll(Secrets::shownText);
        return explained;
    }

    /**
     * A value that the server reads.
     *
     * @param line the line that sets it; null for a JVM option
     * @param name the key of the line, or the full name of the option
     */
    record Given(@Nullable Setting line, String name, String value) {
        String key() {
            return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
        }

        /** Returns the text with which every message about this value starts. */
        String subject() {
            return line == null ? optionText(name, value, "") : line.subject();
        }
    }

    /** Returns the lines and JVM options that set supported keys and are not overridden. */
    List<Given> given() {
        List<Given> given = new ArrayList<>();
        for (Map<String, Setting> byKey : List.of(settings, memberSettings)) {
            for (Setting line : byKey.values()) {
                given.add(new Given(line, line.key(), line.value()));
            }
        }
        for (String name : options) {
            Given option = new Given(null, name, Objects.requireNonNullElse(systemProperty(name), ""));
            boolean isRead = name.startsWith(PREFIX)
                    ? ConfigKeys.isPrefixedOption(option.key())
                    : ConfigKeys.isUnprefixedOption(name);
            if (isRead && !settings.containsKey(option.key())) {
                given.add(option);
            }
        }
        return given;
    }

    private int lineOf(String problem) {
        String prefix = file + ":";
        int end = problem.indexOf(": ", prefix.length() - 1);
        if (!problem.startsWith(prefix) || end <= prefix.length()) {
            return Integer.MAX_VALUE;
        }
        return Integer.parseInt(problem, prefix.length(), end, DECIMAL);
    }

    /** Returns the mutable list of errors, one line each. */
    List<String> problems() {
        return problems;
    }

    /** Returns the mutable list of warnings, one line each. */
    List<String> warnings() {
        return warnings;
    }

    /** Returns the warnings with joined secrets masked. */
    List<String> shownWarnings() {
        return warnings.stream().map(Secrets::shownText).toList();
    }

    /** Supplies the contents of files that do not exist yet. */
    void setPendingFiles(Map<Path, String> textByFile) {
        unwritten = Map.copyOf(textByFile);
    }

    /** Records the names of the JVM options. */
    void addOptions(Collection<String> propertyNames) {
        options.addAll(propertyNames);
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

    /** Records a line, whether or not it has an effect. */
    void addLine(Setting setting) {
        lines.add(setting);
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
            warnings.add(setting.problem("duplicates line " + earlier.line()));
        } else if (earlier != null) {
            warnings.add(setting.problem("overrides line " + earlier.line() + "; ids must be unique"));
        }
    }

    /** Adds any other setting. If a key is repeated, the last value applies. */
    void add(Setting setting) {
        Setting earlier = settings.put(setting.key(), setting);
        if (earlier != null) {
            warnings.add(setting.problem("overrides line " + earlier.line() + KeyAdvice.forOverride(earlier, setting)));
        }
    }

    /** Records that the file has a line for {@code key} that has no effect. */
    void addWithoutEffect(String key) {
        withoutEffect.add(key);
    }

    /** Records that {@code setting} is probably a misspelling of {@code key}. */
    void addMisspelled(String key, Setting setting) {
        misspelled.put(key, setting);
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

    @Override
    public void add(Key<?> key, String text) {
        add(key.name(), text);
    }

    void warn(Key<?> key, String text) {
        warn(key.name(), text);
    }

    @Override
    public void addDirectory(Key<?> key, String text) {
        directoryProblems++;
        add(key, text);
    }

    @Override
    public void addProbableMistake(String key, String text) {
        warn(key, text);
    }

    /** Adds an error about a setting with which ZooKeeper starts. */
    void refuse(Restriction restriction, Key<?> key, String text) {
        int first = problems.size();
        add(key, text);
        attribute(restriction, first);
    }

    /** Attributes the errors from index {@code first} on to a restriction, unless they already have one. */
    void attribute(Restriction restriction, int first) {
        for (String problem : problems.subList(first, problems.size())) {
            restrictionByProblem.putIfAbsent(problem, restriction);
        }
    }

    /** Returns the errors that are attributed to a restriction, by its ID. */
    Map<String, List<String>> refusals() {
        Map<String, List<String>> refusals = new HashMap<>();
        for (String problem : problems) {
            Restriction restriction = restrictionByProblem.get(problem);
            if (restriction != null) {
                refusals.computeIfAbsent(restriction.id(), id -> new ArrayList<>())
                        .add(problem);
            }
        }
        refusals.replaceAll((id, errors) -> explained(errors));
        return refusals;
    }

    /** Replaces a parsed number with the nearest usable one, and warns. */
    void correct(Key<Integer> key, int value) {
        warn(key, "is out of range and is treated as " + value);
        parsed.put(key, value);
    }

    /** Adds a warning about {@code key}. */
    void warn(String key, String text) {
        warnings.add(textOf(key, text));
    }

    /** Returns whether all errors concern the state of directories. */
    boolean isOnlyDirectories() {
        return directoryProblems == problems.size();
    }

    /** Returns whether the file sets the key. */
    boolean has(Key<?> key) {
        return settings.containsKey(key.name());
    }

    /** Adds an error about {@code key}, with its line or JVM option if it has one. */
    @Override
    public void add(String key, String text) {
        problems.add(textOf(key, text));
    }

    private String textOf(String key, String text) {
        Setting setting = line(key);
        String property = systemProperty(key) != null ? key : PREFIX + key;
        String value = systemProperty(property);
        if (setting != null) {
            return setting.problem(text);
        }
        Setting meant = misspelled.get(key);
        if (value == null && meant != null) {
            return meant.problem("is unknown, so " + key + " is missing; correct the spelling");
        }
        return value != null ? optionText(property, value, text) : file + ": " + key + ": " + text;
    }

    /** Returns a system property by its full name, such as jute.maxbuffer, or null if it is not set. */
    @Nullable
    String systemProperty(String name) {
        return systemProperties.apply(name);
    }

    static String optionText(String property, String value, String text) {
        return "-D" + property + "=" + Excerpt.ofValue(Secrets.shown(property, value)) + ": " + text;
    }

    /** Warns about a JVM option that is unsupported or probably misspelled. */
    void checkOption(String property) {
        String key = property.startsWith(PREFIX) ? property.substring(PREFIX.length()) : "";
        String value = systemProperty(property);
        // Compat: in ZooKeeper, keys in the file override system properties.
        if (value == null || isInFile(key) || settings.containsKey(property)) {
            return;
        }
        String warning = KeyAdvice.forOption(property, value);
        if (warning != null) {
            warnings.add(optionText(property, value, warning));
        }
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
        int known = problems.size();
        T value = text == null && key.source() == Key.Source.ANY
                ? key.parseUnprefixed(systemProperty(key.name()), this)
                : key.parse(text, otherwise, this);
        if (text != null && problems.size() > known && TrailingComment.isIn(text)) {
            // The error stands. The intended value keeps it from causing errors on other lines.
            value = key.parse(TrailingComment.removeFrom(text), otherwise, this);
        }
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
