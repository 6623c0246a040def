package io.matriarch.server.config;

import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reports mistyped protective settings as errors. Deviation: ZooKeeper ignores them and starts without the protection. A mistake that
 * weakens nothing, for example because the correct key is also set, remains a warning. Runs after all other readers.
 */
final class NearMisses {
    private static final String UNPROTECTED = "would be ignored and leave the server unprotected; ";
    /** An assignment inside a value. A missing line break, a trailing backslash or misplaced quotes put it there. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?\\s*[=:](?=\\s*(\\S*))");
    /** A key and a value separated by a non-ASCII character, such as a non-breaking space. */
    private static final Pattern GLUED = Pattern.compile("(\\p{Graph}+)\\P{ASCII}+(\\p{Graph}+)");

    private final Settings settings;
    private final ConfigValues values;

    NearMisses(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    /** Checks the lines of the file, the JVM options with these names, and the values of the protective keys. */
    void check(Collection<String> options) {
        settings.lines().forEach(this::checkLine);
        options.stream().sorted().forEach(this::checkOption);
        for (ProtectiveKey key : ProtectiveKey.ALL) {
            String option = settings.systemProperty(Settings.PREFIX + key.name());
            if (key.isFileOnly() && option != null && isLost(key, option)) {
                // The name is spelled correctly and may be meant for other code in this process.
                settings.warn(key.name(), "has no effect as a JVM option; " + remedy(key, true));
            }
            if (key.isRelevant().test(values) && key.hasUnsafeValue(settings)) {
                String value = settings.textOr(key.name(), "");
                Setting line = settings.line(key.name());
                refuse(
                        line != null ? line.problem("") : Settings.optionText(Settings.PREFIX + key.name(), value, ""),
                        "the value must be true or false" + Setting.remedyFor(value));
            }
        }
    }

    private void checkLine(Setting line) {
        if (line.key().equals(ConfigFile.MALFORMED)) {
            return;
        }
        if (!ConfigKeys.isSupported(line.key()) && !ConfigKeys.isMembership(line.key())) {
            Matcher glued = GLUED.matcher(line.key());
            boolean isGlued = line.value().isEmpty() && glued.matches();
            ProtectiveKey meant = KeySpelling.ofFileKey(isGlued ? glued.group(1) : line.key());
            if (isLost(meant, isGlued ? glued.group(2) : line.value())) {
                refuse(line.problem(""), remedy(meant, false) + Setting.remedyFor(line.key()));
            }
        }
        ProtectiveKey inner = lostInside(line.value());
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
        ProtectiveKey meant = KeySpelling.ofProperty(name);
        if (isLost(meant, value)) {
            refuse(Settings.optionText(name, value, ""), remedy(meant, true) + Setting.remedyFor(name));
        }
        ProtectiveKey inner = name.startsWith(Settings.PREFIX) ? lostInside(value) : null;
        if (inner != null) {
            refuse(
                    Settings.optionText(name, value, ""),
                    "pass " + inner.name() + " as a separate option, outside the quotes");
        }
    }

    private @Nullable ProtectiveKey lostInside(String value) {
        int comment = value.indexOf('#');
        Matcher assignment = ASSIGNMENT.matcher(comment < 0 ? value : value.substring(0, comment));
        while (assignment.find()) {
            ProtectiveKey key = KeySpelling.atEndOf(assignment.group(1));
            if (isLost(key, assignment.group(2))) {
                return key;
            }
        }
        return null;
    }

    private boolean isLost(@Nullable ProtectiveKey key, String intended) {
        return key != null && key.isRelevant().test(values) && key.isLost(intended, settings);
    }

    private static String remedy(ProtectiveKey key, boolean isOption) {
        String name = key.name().endsWith(".") ? key.name() + "NAME" : key.name();
        if (name.equals(JaasFile.OPTION)) {
            return "pass it to the JVM as -D" + name;
        }
        if (isOption && key.isFileOnly()) {
            return "set " + name + " in the configuration file";
        }
        return isOption ? "write the option as -D" + Settings.PREFIX + name : "write the key as " + name;
    }

    /** Replaces the warnings about a setting with an error. {@code subject} is the text with which all messages about it start. */
    private void refuse(String subject, String remedy) {
        settings.warnings().removeIf(warning -> warning.startsWith(subject));
        if (settings.problems().stream().noneMatch(problem -> problem.startsWith(subject))) {
            settings.problems().add(subject + UNPROTECTED + remedy);
        }
    }
}
