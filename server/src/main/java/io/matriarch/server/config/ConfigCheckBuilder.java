package io.matriarch.server.config;

import io.matriarch.server.config.ConfigLine.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the report of {@code --check}. Each problem belongs to one line, to one JVM option, or to neither. */
final class ConfigCheckBuilder {
    /** Keys that are reported even when unset, because their defaults can surprise operators. */
    private static final List<Key<?>> WORTH_KNOWING = List.of(
            DataKeys.DATA_LOG_DIR,
            EnsembleKeys.TICK_TIME,
            ClientKeys.MAX_CLIENT_CONNECTIONS,
            ClientKeys.MAX_SESSION_TIMEOUT,
            DataKeys.PURGE_INTERVAL,
            ClientKeys.FOUR_LETTER_WORDS,
            AdminKeys.ADMIN_PORT,
            ZnodeKeys.JUTE_MAX_BUFFER);

    private final Settings settings;
    private final ServerConfig config;
    private final List<Problem> problems;
    private final List<Problem> warnings;

    /**
     * Creates the matcher.
     *
     * @param config the parsed configuration, which must not be used to start a server if there are errors
     */
    ConfigCheckBuilder(Settings settings, ServerConfig config) {
        this.settings = settings;
        this.config = config;
        this.problems = settings.errors();
        this.warnings = settings.warnings();
    }

    ConfigCheck check() {
        int exitCode = ConfigException.exitCodeOf(problems);
        List<ConfigLine> lines = new ArrayList<>();
        for (Setting setting : settings.lines()) {
            lines.add(lineOf(setting));
        }
        List<ConfigLine> flags = new ArrayList<>();
        for (Setting option : settings.options()) {
            ConfigLine line = optionOf(option);
            if (line != null) {
                flags.add(line);
            }
        }
        return new ConfigCheck(
                settings.file(),
                lines,
                flags,
                exitCode == 0 ? defaults() : List.of(),
                Problem.texts(problems),
                Problem.texts(warnings),
                exitCode == 0 ? Optional.of(config) : Optional.empty(),
                exitCode);
    }

    private ConfigLine lineOf(Setting setting) {
        String key = setting.key();
        String problem = removeFindings(problems, setting);
        String warning = removeFindings(warnings, setting);
        boolean isRead = ConfigKeys.isSupported(key) || ConfigKeys.isMembership(key);
        Setting counting = settings.line(key);
        Effect effect = Effect.USED;
        String meaning;
        if (problem != null) {
            effect = Effect.REFUSED;
            meaning = problem;
        } else if (isRead && counting != null && !counting.equals(setting)) {
            effect = Effect.IGNORED;
            meaning = "line " + counting.line() + " of " + counting.file() + " sets the same key and takes precedence";
        } else if (warning != null) {
            effect = isRead ? Effect.DOUBTFUL : Effect.IGNORED;
            meaning = warning;
        } else if (IgnoredZooKeeperKeys.isObsolete(key)) {
            effect = Effect.IGNORED;
            meaning = "has no effect, as in every ZooKeeper release";
        } else if (!isRead) {
            meaning = "matches the server's built-in behavior";
        } else {
            meaning = effectOf(key);
        }
        return new ConfigLine(
                setting.file(), setting.line(), setting.shownKey(), setting.shownValue(), effect, meaning);
    }

    /** Returns null for an option that does not affect the server. */
    private @Nullable ConfigLine optionOf(Setting option) {
        String name = option.key();
        String key = name.startsWith(Settings.PREFIX) ? name.substring(Settings.PREFIX.length()) : "";
        String problem = removeFindings(problems, option);
        String warning = removeFindings(warnings, option);
        Effect effect;
        String meaning;
        if (problem != null) {
            effect = Effect.REFUSED;
            meaning = problem;
        } else if (!key.isEmpty() && settings.isInFile(key)) {
            effect = Effect.IGNORED;
            meaning = "the configuration file also sets this key and takes precedence";
        } else if (warning != null) {
            effect = ConfigKeys.isSupported(key) ? Effect.DOUBTFUL : Effect.IGNORED;
            meaning = warning;
        } else if (settings.isUsed(name) || isUnprefixedOption(name)) {
            effect = Effect.USED;
            meaning = effectOf(key.isEmpty() ? name : key);
        } else if (ConfigKeys.isSupported(key)) {
            effect = Effect.IGNORED;
            meaning = "is ignored: the key is read only from the file, or belongs to a disabled feature";
        } else {
            return null;
        }
        return new ConfigLine(null, 0, option.shownKey(), option.shownValue(), effect, meaning);
    }

    private List<ConfigLine> defaults() {
        List<ConfigLine> defaults = new ArrayList<>();
        for (Key<?> key : WORTH_KNOWING) {
            String name = key.name();
            boolean isSet = settings.has(key)
                    || settings.isUsed(Settings.PREFIX + name)
                    || (isUnprefixedOption(name) && settings.systemProperty(name) != null);
            if (!isSet) {
                defaults.add(new ConfigLine(null, 0, name, "", Effect.DEFAULT, effectOf(name)));
            }
        }
        return defaults;
    }

    private String effectOf(String key) {
        return Excerpt.ofMessage(ConfigKeys.effectOf(key, config));
    }

    /** The JAAS option has no explanation, and is listed only if it causes an error or a warning. */
    private static boolean isUnprefixedOption(String name) {
        Key<?> key = ConfigKeys.find(name);
        return key != null
                && key.hasTemplate()
                && (key.source() == Key.Source.JVM_OPTION || key.source() == Key.Source.ANY);
    }

    /** Removes and returns the {@code findings} about one setting, or returns null if there are none. */
    private static @Nullable String removeFindings(List<Problem> findings, Setting setting) {
        List<String> found = findings.stream()
                .filter(finding -> finding.isAbout(setting))
                .map(Problem::meaning)
                .distinct()
                .toList();
        findings.removeIf(finding -> finding.isAbout(setting));
        return found.isEmpty() ? null : String.join("; ", found);
    }
}
