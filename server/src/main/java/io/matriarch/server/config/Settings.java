package io.matriarch.server.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a configuration by key, and the errors and warnings found so far. System properties serve as fallbacks for missing
 * keys. The reader of each group of keys takes its values from here.
 */
final class Settings implements ConfigErrorSink {
    /** Compat: the prefix of the system property that corresponds to a key. */
    static final String PREFIX = "zookeeper.";

    private static final int DECIMAL = 10;
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[+-]?[0-9]+");
    private static final BigInteger MOST = BigInteger.valueOf(Integer.MAX_VALUE);
    private static final BigInteger LEAST = BigInteger.valueOf(Integer.MIN_VALUE);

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
    private final Map<String, Setting> misspelt = new HashMap<>();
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

    /** Returns the path of zoo.cfg. */
    Path file() {
        return file;
    }

    /** Returns the errors sorted by their line in zoo.cfg. Errors without such a line come last, in the order found. */
    List<String> orderedProblems() {
        List<String> ordered = new ArrayList<>(problems);
        ordered.sort(Comparator.comparingInt(this::lineOf));
        return ordered;
    }

    private int lineOf(String problem) {
        String prefix = file + ":";
        int end = problem.indexOf(": ", prefix.length() - 1);
        if (!problem.startsWith(prefix) || end <= prefix.length()) {
            return Integer.MAX_VALUE;
        }
        return Integer.parseInt(problem, prefix.length(), end, DECIMAL);
    }

    /** Returns the mutable list of errors, one line each. Readers add to it. */
    List<String> problems() {
        return problems;
    }

    /** Returns the mutable list of warnings, one line each. Readers add to it. */
    List<String> warnings() {
        return warnings;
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

    /** Opens a file, or the content supplied for it by {@link #setPendingFiles}. */
    InputStream open(Path path) throws IOException {
        String text = unwritten.get(path);
        return text == null
                ? Files.newInputStream(path)
                : new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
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

    /** Adds a membership setting. A repeated key with a different value is an error. */
    void addMember(Setting setting) {
        Setting earlier = memberSettings.putIfAbsent(setting.key(), setting);
        if (earlier != null && earlier.value().equals(setting.value())) {
            warnings.add(setting.problem("duplicates line " + earlier.line()));
        } else if (earlier != null) {
            problems.add(setting.problem("this key is already set on line " + earlier.line() + "; ids must be unique"));
        }
    }

    /** Adds any other setting. If a key is repeated, the last value applies. */
    void add(Setting setting) {
        Setting earlier = settings.put(setting.key(), setting);
        if (earlier != null) {
            warnings.add(setting.problem("overrides line " + earlier.line()));
        }
    }

    /** Records that the file has a line for {@code key} that has no effect. */
    void addWithoutEffect(String key) {
        withoutEffect.add(key);
    }

    /** Records that {@code setting} is probably a misspelling of {@code key}. */
    void addMisspelled(String key, Setting setting) {
        misspelt.put(key, setting);
    }

    /** Returns whether the file has a line for {@code key}, even one without effect. */
    boolean isInFile(String key) {
        return has(key) || withoutEffect.contains(key);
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

    @Override
    public void addDirectory(String key, String text) {
        directoryProblems++;
        add(key, text);
    }

    /** Adds a warning about {@code key}. */
    void warn(String key, String text) {
        warnings.add(textOf(key, text));
    }

    /** Returns whether all errors concern the state of directories. */
    boolean isOnlyDirectories() {
        return directoryProblems == problems.size();
    }

    boolean has(String key) {
        return settings.containsKey(key);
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
        Setting meant = misspelt.get(key);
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
        return "-D" + property + "=" + Secrets.shown(property, value) + ": " + text;
    }

    /** Warns about a {@code zookeeper.*} JVM option that is unsupported or probably misspelled. */
    void checkOption(String property) {
        String key = property.startsWith(PREFIX) ? property.substring(PREFIX.length()) : "";
        String value = systemProperty(property);
        // Compat: in ZooKeeper, keys in the file override system properties.
        if (value == null || key.isEmpty() || isInFile(key)) {
            return;
        }
        String meaning = IgnoredZooKeeperKeys.meaningOf(key);
        boolean isSilent = ConfigKeys.isSupported(key)
                || ConfigKeys.isHarmless(key, value)
                || IgnoredZooKeeperKeys.isForClientsToo(key);
        if (meaning != null && !isSilent) {
            warnings.add(optionText(property, value, "has no effect: " + meaning));
        } else if (meaning == null && !isSilent && !key.contains("log")) {
            // The logging options that ZooKeeper's scripts set are not reported.
            String nearest = ConfigKeys.nearest(key);
            if (nearest != null) {
                warnings.add(optionText(
                        property, value, "is unknown and has no effect; did you mean " + PREFIX + nearest + "?"));
            }
        }
    }

    /** Returns the value in the file, or else the system property {@code zookeeper.<key>}, or else {@code otherwise}. */
    String textOr(String key, String otherwise) {
        Setting setting = settings.get(key);
        if (setting != null) {
            return setting.value();
        }
        String property = systemProperty(PREFIX + key);
        if (property == null) {
            return otherwise;
        }
        usedProperties.add(PREFIX + key);
        return property;
    }

    /** Reads an integer, and reports any other value as an error. */
    int number(String key, int otherwise) {
        String text = textOr(key, "").strip();
        if (text.isEmpty() && !has(key)) {
            return otherwise;
        }
        if (!WHOLE_NUMBER.matcher(text).matches()) {
            add(key, "must be a whole number" + Setting.remedyFor(text));
            return otherwise;
        }
        // Clamp on overflow: such a count or timeout is never reached anyway.
        BigInteger value = new BigInteger(text);
        return value.min(MOST).max(LEAST).intValue();
    }

    /** Reads an integer, and also reports a value below {@code least} as an error. */
    int atLeast(int least, String key, int otherwise) {
        int value = number(key, otherwise);
        if (value < least) {
            add(key, "must be at least " + least);
            return otherwise;
        }
        return value;
    }

    /** Reads a decimal number, and reports any other value as an error. */
    double fraction(String key, double otherwise) {
        String text = textOr(key, "").strip();
        if (text.isEmpty() && !has(key)) {
            return otherwise;
        }
        try {
            double value = Double.parseDouble(text);
            if (!Double.isNaN(value)) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        add(key, "must be a decimal number such as 0.33");
        return otherwise;
    }

    /** Reads true or false, ignoring case, and reports any other value as an error. */
    boolean strictBoolean(String key, boolean otherwise) {
        String text = textOr(key, String.valueOf(otherwise)).toLowerCase(Locale.ROOT);
        if (!text.equals("true") && !text.equals("false")) {
            add(key, "must be true or false" + Setting.remedyFor(text));
        }
        return text.equals("true");
    }

    /**
     * Reads a lenient boolean. Compat: as in ZooKeeper, any value other than "true" means false. An invalid value only causes a warning.
     */
    boolean lenientBoolean(String key, boolean otherwise) {
        String text = textOr(key, String.valueOf(otherwise)).strip().toLowerCase(Locale.ROOT);
        if (!text.equals("true") && !text.equals("false")) {
            warn(key, "is treated as false, like any value other than true in ZooKeeper; use true or false");
        }
        return text.equals("true");
    }

    /** Reads a path. Returns null if the key is missing, empty or invalid. */
    @Nullable
    Path path(String key) {
        Setting setting = settings.get(key);
        if (setting == null || setting.value().isEmpty()) {
            return null;
        }
        try {
            return Path.of(setting.value());
        } catch (InvalidPathException e) {
            problems.add(setting.problem("is not a valid path: " + e.getReason()));
            return null;
        }
    }
}
