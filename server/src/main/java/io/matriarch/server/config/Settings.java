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
 * All settings of a configuration by their keys, with the system properties that stand in for missing ones, and what was
 * found wrong or without effect so far. Every family of keys has a reader that takes its values from here.
 */
final class Settings implements Complaints {
    /** Compat: of the system property that stands for a key of the file. */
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

    /** @param systemProperties answers null for what is not set */
    Settings(Path file, UnaryOperator<String> systemProperties) {
        this.file = file;
        this.systemProperties = systemProperties;
    }

    /** The zoo.cfg that all began with. */
    Path file() {
        return file;
    }

    /** What makes a start impossible, as found; by the lines of zoo.cfg if they have one. */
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

    /** What makes a start impossible, one line each; readers add to it. */
    List<String> problems() {
        return problems;
    }

    /** What the operator should know, one line each; readers add to it. */
    List<String> warnings() {
        return warnings;
    }

    /** Has files that are not there yet read as if they were. */
    void foresee(Map<Path, String> textByFile) {
        unwritten = Map.copyOf(textByFile);
    }

    /** Which options the JVM was given, without their values. */
    void addOptions(Collection<String> propertyNames) {
        options.addAll(propertyNames);
    }

    /** The keys that begin with {@code prefix}, of the file and of options of the JVM, in order. */
    NavigableSet<String> keysFrom(String prefix) {
        NavigableSet<String> keys = new TreeSet<>();
        settings.keySet().stream().filter(key -> key.startsWith(prefix)).forEach(keys::add);
        options.stream()
                .filter(name -> name.startsWith(PREFIX + prefix))
                .forEach(name -> keys.add(name.substring(PREFIX.length())));
        return keys;
    }

    /** The bytes of a file. */
    InputStream open(Path path) throws IOException {
        String text = unwritten.get(path);
        return text == null
                ? Files.newInputStream(path)
                : new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Remembers a line as it was read, whatever comes of it. */
    void addLine(Setting setting) {
        lines.add(setting);
    }

    /** All lines in the order in which they were read. */
    List<Setting> lines() {
        return lines;
    }

    /** Whether a value was taken from this system property, since the file has none. */
    boolean isUsed(String property) {
        return usedProperties.contains(property);
    }

    /** Takes a setting that describes members; a key that was there already is a problem. */
    void addMember(Setting setting) {
        Setting earlier = memberSettings.putIfAbsent(setting.key(), setting);
        if (earlier != null && earlier.value().equals(setting.value())) {
            warnings.add(setting.problem("duplicates line " + earlier.line()));
        } else if (earlier != null) {
            problems.add(setting.problem("this key is already set on line " + earlier.line() + "; ids must be unique"));
        }
    }

    /** Takes any other setting; the last of a key counts. */
    void add(Setting setting) {
        Setting earlier = settings.put(setting.key(), setting);
        if (earlier != null) {
            warnings.add(setting.problem("overrides line " + earlier.line()));
        }
    }

    /** Remembers that the file has a line for {@code key}, though it has no effect. */
    void addWithoutEffect(String key) {
        withoutEffect.add(key);
    }

    /** Remembers that {@code setting} was perhaps meant to be {@code key}. */
    void addMisspelt(String key, Setting setting) {
        misspelt.put(key, setting);
    }

    /** Whether the file has a line for {@code key}, with an effect or without. */
    boolean isInFile(String key) {
        return has(key) || withoutEffect.contains(key);
    }

    /** Lines of servers, groups and weights in their order. */
    Collection<Setting> memberSettings() {
        return memberSettings.values();
    }

    /** The line of {@code key}, of members or of anything else; null if there is none. */
    @Nullable
    Setting line(String key) {
        return settings.getOrDefault(key, memberSettings.get(key));
    }

    @Override
    public void addDirectory(String key, String text) {
        directoryProblems++;
        add(key, text);
    }

    /** Names {@code key} as something that the operator should know. */
    void warn(String key, String text) {
        warnings.add(textOf(key, text));
    }

    /** Whether all that is wrong is the state of directories. */
    boolean isOnlyDirectories() {
        return directoryProblems == problems.size();
    }

    boolean has(String key) {
        return settings.containsKey(key);
    }

    /** Names {@code key}, with its line or JVM option if it has one, as what makes the start impossible. */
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

    /** A JVM option that is no setting of a file, such as jute.maxbuffer; null if it is not set. */
    @Nullable
    String systemProperty(String name) {
        return systemProperties.apply(name);
    }

    static String optionText(String property, String value, String text) {
        return "-D" + property + "=" + Secrets.shown(property, value) + ": " + text;
    }

    /**
     * Judges an option of the JVM that Apache's server knows and this one does not: it is named, with what happens here.
     */
    void checkOption(String property) {
        String key = property.startsWith(PREFIX) ? property.substring(PREFIX.length()) : "";
        String value = systemProperty(property);
        // Compat: Apache's server writes the keys of the file over its system properties.
        if (value == null || key.isEmpty() || isInFile(key)) {
            return;
        }
        String meaning = ApacheKeys.meaningOf(key);
        boolean isSilent =
                ConfigKeys.isSupported(key) || ConfigKeys.isHarmless(key, value) || ApacheKeys.isForClientsToo(key);
        if (meaning != null && !isSilent) {
            warnings.add(optionText(property, value, "has no effect: " + meaning));
        } else if (meaning == null && !isSilent && !key.contains("log")) {
            // What the scripts of Apache's server set for its log is left alone.
            String nearest = ConfigKeys.nearest(key);
            if (nearest != null) {
                warnings.add(optionText(
                        property, value, "is unknown and has no effect; did you mean " + PREFIX + nearest + "?"));
            }
        }
    }

    /** The value in the file, else that of the system property {@code zookeeper.<key>}. */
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

    /** A whole number; anything else is a problem. */
    int number(String key, int otherwise) {
        String text = textOr(key, "").strip();
        if (text.isEmpty() && !has(key)) {
            return otherwise;
        }
        if (!WHOLE_NUMBER.matcher(text).matches()) {
            add(key, "must be a whole number" + Setting.remedyFor(text));
            return otherwise;
        }
        // More than fits means as much as there is: a count or a time that is never reached.
        BigInteger value = new BigInteger(text);
        return value.min(MOST).max(LEAST).intValue();
    }

    /** The same where less than {@code least} is a problem, too. */
    int atLeast(int least, String key, int otherwise) {
        int value = number(key, otherwise);
        if (value < least) {
            add(key, "must be at least " + least);
            return otherwise;
        }
        return value;
    }

    /** A decimal number; anything else is a problem. */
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
            // Told below.
        }
        add(key, "must be a decimal number such as 0.33");
        return otherwise;
    }

    /** True or false in any case; anything else is a problem. */
    boolean isTrue(String key, boolean otherwise) {
        String text = textOr(key, String.valueOf(otherwise)).toLowerCase(Locale.ROOT);
        if (!text.equals("true") && !text.equals("false")) {
            add(key, "must be true or false" + Setting.remedyFor(text));
        }
        return text.equals("true");
    }

    /** Compat: the same where Apache's server takes every text but "true" for false, and goes on. */
    boolean isOn(String key, boolean otherwise) {
        String text = textOr(key, String.valueOf(otherwise)).strip().toLowerCase(Locale.ROOT);
        if (!text.equals("true") && !text.equals("false")) {
            warn(key, "is treated as false, like any value other than true in ZooKeeper; use true or false");
        }
        return text.equals("true");
    }

    /** A path; null if the key is missing or names nothing. */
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
