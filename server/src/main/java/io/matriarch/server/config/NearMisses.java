package io.matriarch.server.config;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reports mistyped protective settings as errors. Deviation: ZooKeeper ignores them and starts without the protection. A mistake that
 * weakens nothing, for example because the correct key is also set, remains a warning. Runs after all other readers.
 *
 * <p>The settings and the kinds of mistakes are listed in docs/reference/security.md.
 */
final class NearMisses {
    private static final String UNPROTECTED = "would be ignored and leave the server unprotected; ";
    /** An assignment inside a value. A missing line break, a trailing backslash or misplaced quotes put it there. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?\\s*[=:](?=\\s*(\\S{0,200}))");
    /** A key and a value separated by a non-ASCII character, such as a non-breaking space. */
    private static final Pattern GLUED = Pattern.compile("(\\p{Graph}+)\\P{ASCII}+(\\p{Graph}+)");

    private static final Set<String> ON = Set.of("true", "yes", "on", "1", "enabled", "need", "required");
    private static final Set<String> OFF = Set.of("false", "no", "off", "0", "disabled", "none", "want", "requested");

    private final Settings settings;
    private final ServerConfig config;

    NearMisses(Settings settings, ServerConfig config) {
        this.settings = settings;
        this.config = config;
    }

    /** Checks the lines of the file, the JVM options with these names, and the values of the protective keys, and comments. */
    void check(Collection<String> options) {
        settings.lines().forEach(this::checkLine);
        options.stream().sorted().forEach(this::checkOption);
        for (Key<?> key : ConfigKeys.protective()) {
            String option = settings.systemProperty(Settings.PREFIX + key.name());
            if (key.source() == Key.Source.FILE && option != null && isLost(key, option)) {
                // The name is spelled correctly and may be meant for other code in this process.
                settings.warn(key.name(), "has no effect as a JVM option; " + remedy(key, true));
            }
            if (config.uses(key.feature()) && hasUnsafeValue(key)) {
                String value = settings.textOr(key.name(), "");
                Setting line = settings.line(key.name());
                refuse(
                        line != null ? line.problem("") : Settings.optionText(Settings.PREFIX + key.name(), value, ""),
                        "the value must be true or false" + Syntax.remedyFor(value));
            }
        }
        new CommentCheck(settings).check();
    }

    private void checkLine(Setting line) {
        if (line.key().equals(ConfigFile.MALFORMED)) {
            return;
        }
        if (!ConfigKeys.isSupported(line.key()) && !ConfigKeys.isMembership(line.key())) {
            Matcher glued = GLUED.matcher(line.key());
            boolean isGlued = line.value().isEmpty() && glued.matches();
            Key<?> meant = KeySpelling.ofFileKey(isGlued ? glued.group(1) : line.key());
            if (meant != null && isLost(meant, isGlued ? glued.group(2) : line.value())) {
                refuse(line.problem(""), remedy(meant, line.key(), false));
            }
        }
        Key<?> inner = lostInside(line.value());
        if (inner != null) {
            refuse(
                    line.problem(""),
                    "put " + inner.name()
                            + " at the start of its own line, and check the line above for a trailing backslash");
        }
    }

    private void checkOption(String name) {
        String value = settings.systemProperty(name);
        if (value == null) {
            return;
        }
        Key<?> meant = KeySpelling.ofProperty(name);
        if (meant != null && isLost(meant, value)) {
            refuse(Settings.optionText(name, value, ""), remedy(meant, name, true));
        }
        Key<?> inner = name.startsWith(Settings.PREFIX) ? lostInside(value) : null;
        if (inner != null) {
            refuse(
                    Settings.optionText(name, value, ""),
                    "pass " + inner.name() + " as a separate option, outside the quotes");
        }
    }

    private @Nullable Key<?> lostInside(String value) {
        int comment = value.indexOf('#');
        Matcher assignment = ASSIGNMENT.matcher(comment < 0 ? value : value.substring(0, comment));
        while (assignment.find()) {
            Key<?> key = KeySpelling.atEndOf(assignment.group(1));
            if (isLost(key, assignment.group(2))) {
                return key;
            }
        }
        return null;
    }

    /** Returns whether the server is less protected because a setting with the value {@code intended} is ignored. */
    private boolean isLost(@Nullable Key<?> key, String intended) {
        if (key == null || !config.uses(key.feature())) {
            return false;
        }
        String meant = bare(intended);
        if (key.isPrefix()) {
            return !meant.isEmpty()
                    && settings.keysFrom(key.name()).stream()
                            .noneMatch(name -> bare(settings.textOr(name, "")).equals(meant));
        }
        String actual = actualValue(key);
        String defaultValue = key.defaultValue().toString();
        if (key.protectiveState() == null) {
            return actual == null && !meant.isEmpty() && !meant.equalsIgnoreCase(defaultValue);
        }
        return !isOpen(key, meant) && isOpen(key, bare(actual == null ? defaultValue : actual));
    }

    /** Returns whether the key is set to an invalid value that falls back to the unprotected default, unless that was intended. */
    private boolean hasUnsafeValue(Key<?> key) {
        String actual = actualValue(key);
        String text = actual == null ? "" : actual.strip();
        return isOpen(key, key.defaultValue().toString())
                && !config.get(key).equals(key.protectiveState())
                && !text.isEmpty()
                && !text.equalsIgnoreCase("true")
                && !text.equalsIgnoreCase("false")
                && !isOpen(key, bare(text));
    }

    private static boolean isOpen(Key<?> key, String bareValue) {
        Boolean protects = key.protectiveState();
        return protects != null && (protects ? OFF : ON).contains(bareValue);
    }

    private @Nullable String actualValue(Key<?> key) {
        if (key.source() == Key.Source.JVM_OPTION) {
            return settings.systemProperty(key.name());
        }
        Setting line = settings.line(key);
        if (line != null) {
            return line.value();
        }
        return key.source() == Key.Source.FILE ? null : settings.systemProperty(Settings.PREFIX + key);
    }

    /** Returns the first word of a value in lowercase, without quotes, comments and invisible characters. */
    private static String bare(String value) {
        return value.toLowerCase(Locale.ROOT).replaceFirst("^[^a-z0-9]+", "").replaceFirst("(?s)[^a-z0-9.].*", "");
    }

    private static String remedy(Key<?> key, String typed, boolean isOption) {
        List<String> others = KeyAdvice.meantBy(typed).stream()
                .filter(name -> !key.equals(ConfigKeys.find(name)))
                .toList();
        return remedy(key, isOption) + KeyAdvice.alternatives(others, key.name()) + Syntax.remedyFor(typed);
    }

    private static String remedy(Key<?> key, boolean isOption) {
        return KeyAdvice.remedy(key.isPrefix() ? key.name() + "NAME" : key.name(), isOption);
    }

    /** Replaces the warnings about a setting with an error. {@code subject} is the text with which all messages about it start. */
    private void refuse(String subject, String remedy) {
        settings.warnings().removeIf(warning -> warning.startsWith(subject));
        if (settings.problems().stream().noneMatch(problem -> problem.startsWith(subject))) {
            settings.problems().add(subject + UNPROTECTED + remedy);
        }
    }
}
