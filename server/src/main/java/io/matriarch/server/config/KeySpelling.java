package io.matriarch.server.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the real keys that are nearest to an unknown key. Suggestions, the masking of secrets and the refusal of mistyped protective
 * settings all use this one measure. It disregards case, punctuation, invisible characters and the prefixes of JVM options and environment
 * variables. It counts typing errors and missing or extra leading parts.
 */
final class KeySpelling {
    private static final int MISSING_PREFIX = 1;
    /** The cost of one dropped, added, replaced or swapped letter. */
    private static final int EDIT = 2;

    private static final int EXTRA_PREFIX = 3;
    /** An ignored family takes any suffix, so a key that is listed by its full name is more likely. */
    private static final int IGNORED_FAMILY = 5;

    private static final int UNRELATED = Integer.MAX_VALUE;
    private static final int LONGEST_KEY = 200;

    /** The prefixes of JVM options and environment variables, including common misspellings of "zookeeper". */
    private static final Pattern PREFIXES = Pattern.compile("^(d?(zo+ke*p+e?r|zoocfg|zoo|zk))+");

    /** Keys of Kafka's ZooKeeper client that resemble ZooKeeper's own. Kafka's files and processes can contain both kinds. */
    private static final Set<String> KAFKA_KEYS =
            Set.of("zookeeper.ssl.protocol", "zookeeper.ssl.enabled.protocols", "zookeeper.ssl.cipher.suites");

    private KeySpelling() {}

    /**
     * A real key, and its distance from the typed key.
     *
     * @param name the full name; for a family such as {@code server.}, it includes the typed suffix or a placeholder
     */
    record Match(String name, int cost) {
        /** Returns whether the keys differ by one typing error at most, or by a missing prefix. */
        boolean isNear() {
            return cost <= EDIT;
        }

        boolean hasExtraPrefix() {
            return cost == EXTRA_PREFIX;
        }
    }

    /** Returns the real keys that are equally near to {@code key}, the least qualified first. Empty if no key is similar. */
    static List<Match> nearest(String key) {
        List<Match> nearest = new ArrayList<>();
        if (key.length() > LONGEST_KEY) {
            return nearest;
        }
        Typed typed = new Typed(key);
        for (RealKey real : RealKey.ALL) {
            Match match = real.isFamily ? typed.matchFamily(real) : new Match(real.name, typed.costOf(real));
            int least = nearest.isEmpty() ? UNRELATED - 1 : nearest.get(0).cost();
            if (match.cost() < least) {
                nearest.clear();
            }
            if (match.cost() <= least && !nearest.contains(match)) {
                nearest.add(match);
            }
        }
        nearest.sort(Comparator.comparingInt(match -> depthOf(match.name())));
        // Of the keys that the typed key ends with, the longest explains the most.
        boolean hasExtraPrefix = !nearest.isEmpty() && nearest.get(0).hasExtraPrefix();
        return hasExtraPrefix ? List.of(nearest.get(nearest.size() - 1)) : nearest;
    }

    /** Returns the number of dots in a key. */
    static int depthOf(String name) {
        return name.length() - name.replace(".", "").length();
    }

    /** Returns whether a system property without ZooKeeper's prefix seems to be meant for the server, and not for other code. */
    static boolean isForServer(String property) {
        String letters = letters(property);
        if (property.startsWith("matriarch.")
                || property.startsWith("java.security.auth")
                || PREFIXES.matcher(letters).find()
                || (ConfigKeys.isSupported(property) && !property.equals("ssl.protocol"))) {
            return true;
        }
        for (String option : RealKey.OPTIONS) {
            if (editCost(letters, option, 1) != UNRELATED) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the key belongs to Kafka's ZooKeeper client. */
    static boolean isKafkaKey(String key) {
        return KAFKA_KEYS.contains(key);
    }

    /** Returns the protective key that an unsupported key in zoo.cfg resembles closely enough to prevent startup, or null. */
    static @Nullable Key<?> ofFileKey(String key) {
        List<Match> nearest = isKafkaKey(key) ? List.of() : nearest(key);
        // ZooKeeper repeats some names below another prefix, for another port.
        boolean isInFamily = IgnoredZooKeeperKeys.meaningOf(key.replaceFirst("^zookeeper\\.", "")) != null;
        for (Key<?> candidate : ConfigKeys.protective()) {
            for (Match match : nearest) {
                boolean isClose = match.hasExtraPrefix()
                        ? !isInFamily
                        : match.cost() <= EDIT * tolerance(letters(candidate.name()));
                if (isClose && candidate.equals(ConfigKeys.find(match.name()))) {
                    return candidate;
                }
            }
        }
        return null;
    }

    /** Returns the protective key that a system property resembles without being a working option, or null. */
    static @Nullable Key<?> ofProperty(String name) {
        boolean isWorking = name.startsWith(Settings.PREFIX)
                ? ConfigKeys.isSupported(name.substring(Settings.PREFIX.length()))
                : name.equals(JaasFile.OPTION);
        return isWorking || !isForServer(name) ? null : ofFileKey(name);
    }

    /** Returns the protective key that {@code text} ends with, or null. */
    static @Nullable Key<?> atEndOf(String text) {
        Key<?> found = null;
        for (Key<?> candidate : ConfigKeys.protective()) {
            boolean isMatch =
                    text.endsWith(candidate.name()) || (candidate.isPrefix() && text.contains(candidate.name()));
            if (isMatch
                    && (found == null
                            || candidate.name().length() > found.name().length())) {
                found = candidate;
            }
        }
        return found;
    }

    /** Returns the number of typing errors that leave no doubt: one in a short key, and up to three in a long one. */
    private static int tolerance(String letters) {
        return letters.length() < 12 ? 1 : letters.length() < 24 ? 2 : 3;
    }

    /** Returns the ASCII letters and digits of a key, in lowercase. */
    private static String letters(String key) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < key.length(); i++) {
            if (isLetter(key.charAt(i))) {
                letters.append(Character.toLowerCase(key.charAt(i)));
            }
        }
        return letters.toString();
    }

    private static boolean isLetter(char c) {
        return c < 0x80 && Character.isLetterOrDigit(c);
    }

    /** The lengths rule out most pairs cheaply. */
    private static int editCost(String from, String to, int mostEdits) {
        int edits = Math.abs(from.length() - to.length()) > mostEdits ? UNRELATED : distance(from, to);
        return edits <= mostEdits ? EDIT * edits : UNRELATED;
    }

    /** Returns the edit distance between two strings. Swapping two adjacent characters counts as one edit. */
    static int distance(String from, String to) {
        int[] older = new int[to.length() + 1];
        int[] previous = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[to.length() + 1];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int changed = previous[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, 1 + Math.min(previous[j], row[j - 1]));
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    row[j] = Math.min(row[j], older[j - 2] + 1);
                }
            }
            older = previous;
            previous = row;
        }
        return previous[to.length()];
    }

    /** A key of Matriarch or ZooKeeper, or a family of keys with a common prefix. */
    private static final class RealKey {
        private static final List<RealKey> ALL = new ArrayList<>();
        /** The letters of the JVM options that have no {@code zookeeper.} prefix. */
        private static final List<String> OPTIONS = new ArrayList<>();

        static {
            for (String name : ConfigKeys.effective()) {
                ALL.add(new RealKey(name, false, true));
                if (ConfigKeys.isJvmOption(name)) {
                    OPTIONS.add(letters(name));
                }
            }
            for (Key<?> key : ConfigKeys.all()) {
                if (key.isPrefix()) {
                    ALL.add(new RealKey(key.name(), true, true));
                }
            }
            for (String name : IgnoredZooKeeperKeys.names()) {
                ALL.add(new RealKey(name, false, false));
            }
            for (String prefix : IgnoredZooKeeperKeys.prefixes()) {
                ALL.add(new RealKey(prefix, true, false));
            }
        }

        final String name;
        final String letters;
        final boolean isFamily;
        final boolean hasEffect;
        /** The letters after each dot. */
        final List<String> tails = new ArrayList<>();

        RealKey(String name, boolean isFamily, boolean hasEffect) {
            this.name = name;
            this.letters = letters(name);
            this.isFamily = isFamily;
            this.hasEffect = hasEffect;
            for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
                tails.add(letters(name.substring(dot)));
            }
        }
    }

    /** The readings of a typed key, or of its part before the suffix of a family. */
    private static final class Typed {
        private final String key;
        private final Set<String> readings = new LinkedHashSet<>();
        /** The letters after each separator. */
        private final List<String> tails = new ArrayList<>();

        private @Nullable List<Typed> stems;

        Typed(String key) {
            this.key = key;
            String bare = PREFIXES.matcher(letters(key)).replaceFirst("");
            readings.add(letters(key));
            readings.add(bare);
            readings.add(bare.replace("connection", "cnxn"));
            readings.remove("");
            for (int i = 1; i < key.length(); i++) {
                if (!isLetter(key.charAt(i))) {
                    tails.add(letters(key.substring(i)));
                }
            }
        }

        int costOf(RealKey real) {
            int least = real.hasEffect && tails.contains(real.letters) ? EXTRA_PREFIX : UNRELATED;
            for (String reading : readings) {
                int mostEdits = Math.max(tolerance(real.letters), reading.length() / 4);
                if (real.isFamily) {
                    mostEdits = real.letters.length() < 5 ? 0 : tolerance(real.letters);
                } else if (real.tails.contains(reading)) {
                    least = Math.min(least, MISSING_PREFIX);
                }
                least = Math.min(least, editCost(reading, real.letters, mostEdits));
            }
            return least;
        }

        Match matchFamily(RealKey family) {
            boolean isNumbered = ConfigKeys.isMembership(family.name);
            Match best = new Match(family.name, UNRELATED);
            for (Typed stem : stems()) {
                int cost = stem.costOf(family);
                if (cost == UNRELATED) {
                    continue;
                }
                String suffix = key.substring(stem.key.length()).replaceAll("^[\\W_]+|\\W+$", "");
                // A family needs a suffix. Without one, only its own name is similar enough.
                boolean isPossible = suffix.isEmpty()
                        ? family.hasEffect && cost != EXTRA_PREFIX
                        : !isNumbered || suffix.matches("\\d+");
                if (!isPossible) {
                    continue;
                }
                cost += family.hasEffect ? (suffix.isEmpty() && cost == 0 ? MISSING_PREFIX : 0) : IGNORED_FAMILY;
                if (cost < best.cost()) {
                    best = new Match(family.name + (suffix.isEmpty() ? (isNumbered ? "N" : "NAME") : suffix), cost);
                }
            }
            return best;
        }

        /** Returns the whole key, and its parts before each separator, number and capitalized word. */
        private List<Typed> stems() {
            if (stems == null) {
                stems = new ArrayList<>();
                for (int i = 1; i < key.length(); i++) {
                    char before = key.charAt(i - 1);
                    char c = key.charAt(i);
                    boolean isBoundary = !isLetter(c)
                            || (Character.isDigit(c) && !Character.isDigit(before))
                            || (Character.isUpperCase(c) && Character.isLowerCase(before));
                    if (isLetter(before) && isBoundary) {
                        stems.add(new Typed(key.substring(0, i)));
                    }
                }
                stems.add(this);
            }
            return stems;
        }
    }
}
