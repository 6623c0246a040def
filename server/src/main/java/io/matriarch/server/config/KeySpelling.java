package io.matriarch.server.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;
import org.jspecify.annotations.Nullable;

/**
 * Finds the real key that an unknown key stands for. Suggestions and the refusal of mistyped protective settings use this one measure. It
 * disregards case, punctuation, invisible characters and the prefixes of JVM options and environment variables. It counts typing errors and
 * missing or extra leading parts.
 */
final class KeySpelling {
    private static final int MISSING_PREFIX = 1;

    /** The cost of one dropped, added, replaced or swapped letter. */
    private static final int EDIT = 2;

    private static final int EXTRA_PREFIX = 3;
    private static final int UNRELATED = Integer.MAX_VALUE;
    private static final int LONGEST_KEY = 200;

    /** The prefixes of JVM options and environment variables, including common misspellings of "zookeeper". */
    private static final Pattern PREFIXES = Pattern.compile("^(d?(zo+ke*p+e?r|zoocfg|zoo|zk))+");

    /** The letters of a JVM option that is meant for the server, although it lacks ZooKeeper's prefix. */
    private static final Pattern OWN_OPTION = Pattern.compile(
            "^(matriarch|jute|znode|readonlymode|javasecurityauth)|^(j|.{0,2}ava).*loginconf|maxbuffer$|onlymode");

    private static final Pattern NOT_LETTERS = Pattern.compile("[^a-zA-Z0-9]+");

    /** The places at which the suffix of a family can start. */
    private static final Pattern BOUNDARY = Pattern.compile("(?<=\\p{Alnum})\\P{Alnum}|(?<=[a-z])[A-Z]");

    /** Keys of Kafka's ZooKeeper client that resemble ZooKeeper's own. Kafka's files and processes can contain both kinds. */
    private static final Set<String> KAFKA_KEYS =
            Set.of("zookeeper.ssl.protocol", "zookeeper.ssl.enabled.protocols", "zookeeper.ssl.cipher.suites");

    private KeySpelling() {}

    /** Returns the edit distance, in which a swap counts as one edit, or -1 if it is above {@code limit}. */
    static int distance(String from, String to, int limit) {
        return new DamerauLevenshteinDistance(limit).apply(from, to);
    }

    /** Returns the keys that are equally near to {@code key}. Empty if none is similar, or if ZooKeeper has that key. */
    static List<String> nearest(String key) {
        String name = Settings.withoutPrefix(key);
        if (key.length() > LONGEST_KEY || IgnoredZooKeeperKeys.isListed(name)) {
            return List.of();
        }
        // ZooKeeper repeats some names below another prefix, for another port.
        boolean isInFamily = IgnoredZooKeeperKeys.meaningOf(name) != null;
        int least = isInFamily ? 2 * EDIT : UNRELATED - 1;
        List<String> nearest = new ArrayList<>();
        Typed typed = new Typed(key);
        for (RealKey real : RealKey.ALL) {
            int cost = real.name.endsWith(".") ? typed.costOfFamily(real) : typed.costOf(real);
            if (cost <= least && !(isInFamily && cost == EXTRA_PREFIX)) {
                if (cost < least) {
                    nearest.clear();
                    least = cost;
                }
                nearest.add(real.name);
            }
        }
        // Of the keys that the typed key ends with, the longest explains the most.
        return least == EXTRA_PREFIX
                ? List.of(Collections.max(nearest, Comparator.comparingInt(String::length)))
                : nearest;
    }

    /** Returns the nearest key that has an effect, or null. */
    static @Nullable String suggestion(String key) {
        return nearest(key).stream()
                .filter(name -> !IgnoredZooKeeperKeys.isListed(name))
                .min(Comparator.comparingInt(String::length))
                .orElse(null);
    }

    /** Returns the protective key that an unsupported key resembles, or null. */
    static @Nullable Key<?> protectiveKey(String key) {
        List<String> nearest = KAFKA_KEYS.contains(key) ? List.of() : nearest(key);
        return ConfigKeys.protective().stream()
                .filter(candidate -> nearest.contains(candidate.name()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a system property seems to be meant for the server, and does not work under this name. */
    static boolean isUnreadOption(String property) {
        if (property.startsWith(Settings.PREFIX)) {
            String key = Settings.withoutPrefix(property);
            // Compat: in a program that embeds the server, ZooKeeper's parser copies the server lines into the
            // system properties.
            return !ConfigKeys.isSupported(key)
                    && !ConfigKeys.isNumbered(key)
                    && !ConfigKeys.isLoggingOption(key)
                    && !KAFKA_KEYS.contains(property);
        }
        String letters = letters(property);
        return !ConfigKeys.isUnprefixedOption(property)
                && (PREFIXES.matcher(letters).find()
                        || OWN_OPTION.matcher(letters).find()
                        || (ConfigKeys.isSupported(property) && !property.equals("ssl.protocol")));
    }

    /** Explains a setting that the server does not read. The advice names a key that has an effect, in a place where it is read. */
    static String advice(Setting unread) {
        String meant = suggestion(unread.key());
        if (meant == null) {
            String meaning = IgnoredZooKeeperKeys.meaningOf(unread.name());
            return meaning == null ? "is unknown and has no effect; check the spelling" : "has no effect: " + meaning;
        }
        boolean isRightPlace = unread.isOption() ? ConfigKeys.isPrefixedOption(meant) : !ConfigKeys.isJvmOption(meant);
        return isRightPlace && !meant.equals(unread.name())
                ? "is unknown and has no effect; did you mean " + (unread.isOption() ? Settings.PREFIX : "")
                        + withPlaceholder(meant) + "?"
                : "has no effect; " + remedy(meant, unread.isOption());
    }

    /** Says how to set the key {@code name} so that it is read, preferably in the place that the user chose. */
    static String remedy(String name, boolean isOption) {
        if (ConfigKeys.isJvmOption(name)) {
            return "pass it to the JVM as -D" + name;
        } else if (!isOption) {
            return "write the key as " + withPlaceholder(name);
        }
        return ConfigKeys.isPrefixedOption(name)
                ? "write the option as -D" + Settings.PREFIX + withPlaceholder(name)
                : "set " + withPlaceholder(name) + " in the configuration file";
    }

    private static String withPlaceholder(String name) {
        return name.endsWith(".") ? name + (ConfigKeys.isMembership(name) ? "N" : "NAME") : name;
    }

    /** Returns the ASCII letters and digits of a key, in lowercase. */
    private static String letters(String key) {
        return NOT_LETTERS.matcher(key).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Returns the letters after each separator. */
    private static List<String> tails(String key, Pattern separator) {
        return separator
                .matcher(key)
                .results()
                .map(found -> letters(key.substring(found.end())))
                .toList();
    }

    /** A key of Matriarch or ZooKeeper. A name that ends in a dot is a family, which takes a suffix. */
    private record RealKey(String name, String letters, List<String> tails) {
        private static final Pattern DOT = Pattern.compile("\\.(?=.)");

        static final List<RealKey> ALL = Stream.concat(
                        ConfigKeys.names().stream(), IgnoredZooKeeperKeys.names().stream())
                .map(name -> new RealKey(name, KeySpelling.letters(name), KeySpelling.tails(name, DOT)))
                .toList();

        /** Allows the typing errors that leave no doubt: one in a short key, and up to three in a long one. */
        int editCost(String typed) {
            int edits = distance(typed, letters, letters.length() < 12 ? 1 : letters.length() < 24 ? 2 : 3);
            return edits < 0 ? UNRELATED : EDIT * edits;
        }
    }

    /** A key as the user wrote it. */
    private static final class Typed {
        private final String key;
        private final List<String> readings;
        private final List<String> tails;

        Typed(String key) {
            this.key = key;
            this.readings = readings(key);
            this.tails = tails(key, NOT_LETTERS);
        }

        private static List<String> readings(String key) {
            return Stream.of(letters(key), PREFIXES.matcher(letters(key)).replaceFirst(""))
                    .distinct()
                    .toList();
        }

        int costOf(RealKey real) {
            int least = tails.contains(real.letters) ? EXTRA_PREFIX : UNRELATED;
            for (String reading : readings) {
                least = Math.min(least, real.editCost(reading));
                least = Math.min(least, real.tails.contains(reading) ? MISSING_PREFIX : UNRELATED);
            }
            return least;
        }

        /** Compares the key without its suffix, which is a number or, except for members, a name. */
        int costOfFamily(RealKey family) {
            List<String> stems = new ArrayList<>(readings(key.replaceFirst("\\d+[^a-zA-Z]*$", "")));
            if (!ConfigKeys.isMembership(family.name)) {
                BOUNDARY.matcher(key)
                        .results()
                        .forEach(found -> stems.addAll(readings(key.substring(0, found.start()))));
            }
            int least = stems.stream().mapToInt(family::editCost).min().orElse(UNRELATED);
            String suffix = ConfigKeys.isMembership(family.name) ? "\\d+" : ".+";
            return key.matches(".*[^a-zA-Z0-9]" + Pattern.quote(family.name) + suffix)
                    ? Math.min(least, EXTRA_PREFIX)
                    : least;
        }
    }
}
