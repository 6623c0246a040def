package io.matriarch.server.config;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Explains a setting that the server does not read. Any advice names a key that has an effect, in a place where it is read. */
final class KeyAdvice {
    private static final String UNKNOWN = "is unknown and has no effect; ";
    /** Compat: ZooKeeper adds its prefix to every unknown key of the file, so a key that already has it has no effect. */
    private static final Pattern PREFIXES = Pattern.compile("^(-D)?(zookeeper\\.)*");
    /** The options that ZooKeeper's scripts set for its logging configuration. */
    private static final Pattern LOGGING = Pattern.compile("\\w*log\\..*|.*logger");

    /** A setting that was copied from a shell script or a YAML list, so that the word before it has become the key. */
    private static final Pattern COPIED = Pattern.compile("(?:export|set|-)=(-?[\\w.-]+)\\h*[=:].*");

    private KeyAdvice() {}

    /** Returns the warning for a line whose key is not supported. */
    static String forLine(Setting line) {
        Matcher copied = COPIED.matcher(line.key() + "=" + line.value());
        List<String> inner = copied.matches() ? meantBy(copied.group(1)) : List.of();
        String warning = inner.isEmpty() ? explain(line.key(), line.value(), false) : suggest(inner, false);
        return warning == null ? UNKNOWN + "check the spelling" : warning;
    }

    /** Returns the addition to the error about a key where only server, group and weight lines are possible. */
    static String forMemberLine(String key) {
        return meantBy(key).stream()
                .filter(ConfigKeys::isMembership)
                .map(name -> "; did you mean " + name + "?")
                .findFirst()
                .orElse("");
    }

    /** Returns the warning for a system property; null if it works, or can be meant for other code in this process. */
    static @Nullable String forOption(String name, String value) {
        boolean isPrefixed = name.startsWith(Settings.PREFIX);
        String key = isPrefixed ? name.substring(Settings.PREFIX.length()) : name;
        // Compat: in a program that embeds the server, ZooKeeper's parser copies the server lines into the system
        // properties.
        boolean isSilent = isPrefixed
                ? ConfigKeys.isSupported(key)
                        || key.matches("(server|group|weight)\\.\\d+")
                        || IgnoredZooKeeperKeys.isHarmless(key, value)
                        || LOGGING.matcher(key).matches()
                : ConfigKeys.isJvmOption(name) || ConfigKeys.isUnprefixedOption(name) || !KeySpelling.isForServer(name);
        if (isSilent || KeySpelling.isKafkaKey(name)) {
            return null;
        }
        boolean isShared = !isPrefixed || IgnoredZooKeeperKeys.isForClientsToo(key);
        return isShared && !resemblesKeyWithEffect(key) ? null : explain(name, value, true);
    }

    private static boolean resemblesKeyWithEffect(String key) {
        for (KeySpelling.Match match : KeySpelling.nearest(key)) {
            if ((match.isNear() || match.hasExtraPrefix()) && hasEffect(match.name())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the real keys that an unsupported key can stand for, the most likely first. Empty for a key that ZooKeeper knows. */
    static List<String> meantBy(String key) {
        if (IgnoredZooKeeperKeys.names().contains(key)) {
            return List.of();
        }
        // A family of ignored keys, such as metricsProvider.*, also matches the misspellings of its listed members.
        boolean isInFamily = IgnoredZooKeeperKeys.meaningOf(key) != null;
        return KeySpelling.nearest(key).stream()
                .filter(match -> !isInFamily || match.isNear())
                .map(KeySpelling.Match::name)
                .toList();
    }

    /** Returns the addition to the warning about a repeated key. A second whitelist is usually meant to extend the first. */
    static String forOverride(Setting earlier, Setting later) {
        if (!later.key().equals(ClientKeys.FOUR_LETTER_WORDS.name())) {
            return "";
        }
        Set<String> kept = words(later);
        Set<String> lost = words(earlier);
        lost.removeAll(kept);
        lost.remove("srvr"); // always enabled
        if (lost.isEmpty() || kept.contains("*")) {
            return "";
        }
        kept.addAll(lost);
        return " and disables " + String.join(",", lost) + "; to keep all words, write " + later.key() + "="
                + String.join(",", kept);
    }

    private static Set<String> words(Setting line) {
        return new TreeSet<>(ClientKeys.FOUR_LETTER_WORDS.parse(line.value(), Set.of(), Settings.unset()));
    }

    /** Says how to set the key {@code name} so that it is read, preferably in the place that the user chose. */
    static String remedy(String name, boolean isOption) {
        if (ConfigKeys.isJvmOption(name)) {
            return "pass it to the JVM as -D" + name;
        }
        if (!isOption) {
            return "write the key as " + name;
        }
        return ConfigKeys.isPrefixedOption(name)
                ? "write the option as -D" + Settings.PREFIX + name
                : "set " + name + " in the configuration file";
    }

    private static @Nullable String explain(String typed, String value, boolean isOption) {
        String name = PREFIXES.matcher(typed).replaceFirst("");
        if (name.equals("set.acl") || name.equals("connect")) {
            return "has no effect: it is a setting of Kafka's brokers";
        }
        if (ConfigKeys.isJvmOption(name)) {
            return (isOption ? "has no effect; " : "has no effect in this file; ") + remedy(name, isOption) + "="
                    + Secrets.shown(typed, value);
        }
        if (hasEffect(name)) {
            return (isOption ? "has no effect; " : "has no effect; in this file, ") + remedy(name, isOption);
        }
        if (name.startsWith(";") || name.startsWith("//")) {
            return UNKNOWN + "start a comment with #";
        }
        // A match with an ignored family is a name that nothing reads.
        List<String> meant = meantBy(name).stream()
                .filter(key -> hasEffect(key) || IgnoredZooKeeperKeys.names().contains(key))
                .toList();
        meant = meant.isEmpty() && !IgnoredZooKeeperKeys.names().contains(name) ? longerForms(name) : meant;
        if (meant.isEmpty()) {
            String meaning = IgnoredZooKeeperKeys.meaningOf(name);
            return meaning == null ? null : "has no effect: " + meaning;
        }
        return suggest(meant, isOption);
    }

    /** Returns the keys that have one more word at the start of their last part, as admin.serverPort has for admin.port. */
    private static List<String> longerForms(String name) {
        int last = name.lastIndexOf('.') + 1;
        if (last == 0 || last == name.length()) {
            return List.of();
        }
        Pattern longer = Pattern.compile(
                Pattern.quote(name.substring(0, last)) + "[a-z]+(?=[A-Z])(?i)" + Pattern.quote(name.substring(last)));
        return ConfigKeys.all().stream()
                .map(Key::name)
                .filter(longer.asMatchPredicate())
                .toList();
    }

    private static String suggest(List<String> meant, boolean isOption) {
        String first = meant.stream().filter(KeyAdvice::hasEffect).findFirst().orElse(meant.get(0));
        return suggest(first, isOption) + alternatives(meant, first);
    }

    /** Returns the addition that lists the other keys in {@code meant}, except those that are more qualified than {@code named}. */
    static String alternatives(List<String> meant, String named) {
        List<String> others = meant.stream()
                .filter(name -> !name.equals(named) && KeySpelling.depthOf(name) <= KeySpelling.depthOf(named))
                .toList();
        return others.isEmpty() ? "" : " (also similar: " + String.join(", ", others) + ")";
    }

    private static String suggest(String nearest, boolean isOption) {
        if (!hasEffect(nearest)) {
            return UNKNOWN + nearest + " has none either: " + IgnoredZooKeeperKeys.meaningOf(nearest);
        }
        boolean isRightPlace = isOption ? ConfigKeys.isPrefixedOption(nearest) : !ConfigKeys.isJvmOption(nearest);
        return isRightPlace
                ? UNKNOWN + "did you mean " + (isOption ? Settings.PREFIX : "") + nearest + "?"
                : UNKNOWN + "if you mean " + nearest + ", " + remedy(nearest, isOption);
    }

    private static boolean hasEffect(String name) {
        return ConfigKeys.isSupported(name)
                || ConfigKeys.isJvmOption(name)
                || name.matches("(server|group|weight)\\.(\\d+|N)");
    }
}
