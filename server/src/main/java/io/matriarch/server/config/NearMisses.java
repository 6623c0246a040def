package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports mistyped protective settings as errors. Deviation: ZooKeeper ignores them and starts without the protection. A mistake that
 * weakens nothing, for example because the correct key is also set, remains a warning. That includes a trailing comment, which stays
 * part of its value, as in ZooKeeper. Runs after all other readers.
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

    /** The entries of the whitelist that disclose data or reset statistics. */
    private static final Set<String> SENSITIVE_WORDS =
            Set.of("*", "conf", "cons", "crst", "dirs", "dump", "envi", "srst", "stat", "stmk", "wchc", "wchp", "wchs");

    private final Settings settings;
    private final ServerConfig config;

    NearMisses(Settings settings, ServerConfig config) {
        this.settings = settings;
        this.config = config;
    }

    void check() {
        settings.lines().forEach(this::checkSetting);
        settings.options().forEach(this::checkSetting);
        for (Key<?> key : ConfigKeys.protective()) {
            String option = settings.systemProperty(Settings.PREFIX + key.name());
            if (key.source() == Key.Source.FILE && option != null && isLost(key, option)) {
                // The name is spelled correctly and may be meant for other code in this process.
                settings.warn(key.name(), "has no effect as a JVM option; " + KeySpelling.remedy(key.name(), true));
            }
            if (config.uses(key.feature()) && hasUnsafeValue(key)) {
                String value = settings.textOr(key.name(), "");
                Setting line = settings.line(key.name());
                refuse(
                        line != null ? line : Setting.option("", Settings.PREFIX + key, value),
                        TrailingComment.isIn(value)
                                ? TrailingComment.ADVICE
                                : UNPROTECTED + "the value must be true or false" + Syntax.remedyFor(value));
            }
        }
        for (Setting given : settings.given()) {
            if (given.hasComment() && isWeakenedByComment(ConfigKeys.find(given.name()), given.value())) {
                refuse(given, TrailingComment.ADVICE);
            } else if (given.hasComment()) {
                settings.report(Kind.WARNING, given, TrailingComment.ADVICE);
            }
        }
    }

    private void checkSetting(Setting setting) {
        String key = setting.key();
        boolean isOption = setting.isOption();
        if (isOption
                ? KeySpelling.isUnreadOption(key)
                : !ConfigKeys.isSupported(key) && !ConfigKeys.isMembership(key)) {
            Matcher glued = GLUED.matcher(key);
            boolean isGlued = setting.value().isEmpty() && glued.matches();
            Key<?> meant = KeySpelling.protectiveKey(isGlued ? glued.group(1) : key);
            if (meant != null && isLost(meant, isGlued ? glued.group(2) : setting.value())) {
                refuse(setting, UNPROTECTED + KeySpelling.remedy(meant.name(), isOption) + Syntax.remedyFor(key));
            }
        }
        Key<?> inner = !isOption || key.startsWith(Settings.PREFIX) ? lostInside(setting.value()) : null;
        if (inner != null) {
            refuse(
                    setting,
                    UNPROTECTED
                            + (isOption
                                    ? "pass " + inner + " as a separate option, outside the quotes"
                                    : "put " + inner
                                            + " at the start of its own line, and check the line above for a trailing backslash"));
        }
    }

    /** Returns whether the comment adds entries to a list of what is allowed, or makes a protective value fall back to its default. */
    private boolean isWeakenedByComment(@Nullable Key<?> key, String value) {
        Object actual = key == null ? null : settings.parsed().get(key);
        if (key == null || actual == null) {
            return false;
        }
        String meant = TrailingComment.removeFrom(value);
        if (actual instanceof Collection<?> entries) {
            List<Object> added = new ArrayList<>(entries);
            added.retainAll(entriesOf(value.substring(meant.length())).skip(1).toList());
            added.removeAll(entriesOf(meant).toList());
            return key.equals(ClientKeys.FOUR_LETTER_WORDS)
                    ? added.stream().anyMatch(SENSITIVE_WORDS::contains)
                            && entriesOf(meant).noneMatch("*"::equals)
                    : key.isProtective() && !added.isEmpty();
        }
        // hasUnsafeValue checks the switches.
        return key.isProtective()
                && key.protectiveState() == null
                && actual.equals(key.defaultValue())
                && !meant.isEmpty()
                && !meant.equalsIgnoreCase(actual.toString());
    }

    private static Stream<String> entriesOf(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip);
    }

    private @Nullable Key<?> lostInside(String value) {
        int comment = value.indexOf('#');
        Matcher assignment = ASSIGNMENT.matcher(comment < 0 ? value : value.substring(0, comment));
        while (assignment.find()) {
            String text = assignment.group(1);
            Key<?> key = ConfigKeys.protective().stream()
                    .filter(each -> each.isPrefix() ? text.contains(each.name()) : text.endsWith(each.name()))
                    .max(Comparator.comparingInt(each -> each.name().length()))
                    .orElse(null);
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

    /** One error for a setting is enough. */
    private void refuse(Setting setting, String detail) {
        if (settings.errors().stream().noneMatch(error -> error.isAbout(setting))) {
            settings.report(Kind.IGNORED_SECURITY, setting, detail);
        }
    }
}
