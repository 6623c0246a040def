package io.matriarch.candidate.internal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Checks the settings of ZooKeeper's client, which ignores a misspelled key and treats every value of a switch but {@code true} as false.
 * Either mistake can turn off TLS or authentication. A message contains no value that could be a secret.
 */
public final class ClientKeys {
    private static final String PREFIX = "zookeeper.";

    /** The switches that protect something while they are true. */
    private static final List<String> SWITCHES = List.of(
            ZKClientConfig.SECURE_CLIENT,
            ZKClientConfig.ENABLE_CLIENT_SASL_KEY,
            "zookeeper.fips-mode",
            "zookeeper.ssl.hostnameVerification",
            "zookeeper.ssl.crl",
            "zookeeper.ssl.ocsp");

    private static final Set<String> KNOWN = known();
    private static final Pattern PLAINLY_FALSE = Pattern.compile("(?i)[\"']?(false|no|off|0)[\"']?\\s*([#;!].*)?");
    private static final Pattern SETTING =
            Pattern.compile("(zookeeper|matriarch|ssl|jute)\\.[\\w.-]+\\s*=|sslQuorum\\s*=");
    private static final int MAX_TYPING_ERRORS = 2;

    private ClientKeys() {}

    /** The keys of the client's releases up to 3.10. */
    private static Set<String> known() {
        List<String> names = new ArrayList<>(List.of("""
                clientCnxnSocket client.certReload disableAutoWatchReset hostProvider.dnsSrvRefreshIntervalSeconds kinit request.timeout
                sasl.clientconfig sasl.client.allowReverseDnsLookup sasl.client.canonicalize.hostname sasl.client.username
                server.principal server.realm shuffleDnsResponse ssl.allowReverseDnsLookup ssl.authProvider ssl.ciphersuites ssl.clientAuth
                ssl.clientHostnameVerification ssl.context.supplier.class ssl.enabledProtocols ssl.handshakeDetectionTimeoutMillis
                ssl.protocol ssl.sslProvider""".split("\\s+", -1)));
        for (String store : List.of("keyStore", "trustStore", "client.keyStore", "server.trustStore")) {
            List.of("location", "password", "passwordPath", "type")
                    .forEach(part -> names.add("ssl." + store + "." + part));
        }
        Set<String> keys = new TreeSet<>(SWITCHES);
        names.forEach(name -> keys.add(PREFIX + name));
        keys.addAll(
                List.of(ZKClientConfig.JUTE_MAXBUFFER, "java.security.auth.login.config", "java.security.krb5.conf"));
        return keys;
    }

    public static boolean isKnown(String key) {
        return KNOWN.contains(key);
    }

    /** Returns why a setting does not have the effect that its author meant; null if there is no such sign. */
    public static @Nullable String problem(String key, String value) {
        return problem(key, value, Set.of());
    }

    /** Like {@link #problem(String, String)}, but a key that resembles one of the {@code given} keys is meant for another reader. */
    public static @Nullable String problem(String key, String value, Set<String> given) {
        if (SETTING.matcher(value).find()) {
            return "the value contains another setting; put each on its own line, and do not end a line with a backslash";
        } else if (!KNOWN.contains(key)) {
            // Kafka's files have their own name for this switch.
            String meant =
                    key.equals("zookeeper.ssl.client.enable") ? ZKClientConfig.SECURE_CLIENT : nearest(key, KNOWN);
            return meant == null || given.contains(meant)
                    ? null
                    : "unknown key " + key + "; did you mean " + meant + "?";
        } else if (SWITCHES.contains(key)) {
            return switchProblem(key, value);
        } else if (key.equals(ZKClientConfig.JUTE_MAXBUFFER) && !isSize(value)) {
            return key + ": expected a number of bytes, such as 4194304" + found(value);
        } else if (key.equals(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT) && !value.matches("[+-]?\\d{1,18}")) {
            return key + ": expected a number of milliseconds" + found(value);
        }
        // A password or a file name can contain anything, and a wrong one fails loudly.
        String extra = key.matches(".*\\.(password|passwordPath|location|config|conf)") ? null : extraText(value);
        return extra == null ? null : key + ": " + extra;
    }

    /** Returns why the value of a switch is doubtful; null if it is true or plainly means false. */
    public static @Nullable String switchProblem(String key, String value) {
        return value.equalsIgnoreCase("true") || PLAINLY_FALSE.matcher(value).matches()
                ? null
                : key + ": expected true or false" + found(value);
    }

    /** Describes what a properties file keeps as part of a value although its author did not mean that; null if there is nothing. */
    public static @Nullable String extraText(String value) {
        if (value.matches("(?s)(.*\\h)?(#|;|//).*")) {
            return "the value includes a trailing comment; move it to its own line";
        } else if (value.matches("[\"'\u201C\u2018].*[\"'\u201D\u2019]")) {
            return "the value includes its quotes; remove them";
        }
        return value.matches("(?s).*[\\p{Cf}\\u00A0].*")
                ? "the value contains an invisible character; remove it"
                : null;
    }

    private static String found(String value) {
        String extra = extraText(value);
        return extra != null ? ", but " + extra : value.matches("[\\w ]{0,6}") ? ", not '" + value + "'" : "";
    }

    private static boolean isSize(String value) {
        try {
            return Integer.decode(value) > 0;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Returns why a protective switch in {@code settings} is off by mistake; null if none is. ZKClientConfig cannot list its keys. */
    public static @Nullable String problem(ZKClientConfig settings) {
        for (String key : SWITCHES) {
            String value = settings.getProperty(key);
            // Compat: the client trims every switch but this one.
            boolean isTrimmed = !key.equals(ZKClientConfig.ENABLE_CLIENT_SASL_KEY);
            String problem = value == null ? null : switchProblem(key, isTrimmed ? value.trim() : value);
            if (problem != null) {
                return problem;
            } else if (misreadForms(key).stream().anyMatch(form -> settings.getProperty(form) != null)) {
                return key
                        + " has no effect, because ZooKeeper's client cannot read a file with a byte order mark or in UTF-16;"
                        + " save the client configuration as ASCII";
            }
        }
        return null;
    }

    /** Returns what ZooKeeper's reader makes of the key after a byte order mark, or in UTF-16. It trims the outer zero bytes. */
    private static List<String> misreadForms(String key) {
        String wide = String.join("\0", key.split(""));
        return List.of(
                "\u00EF\u00BB\u00BF" + key, "\uFEFF" + key, wide, "\u00FF\u00FE" + wide, "\u00FE\u00FF\0" + wide);
    }

    /** Returns the key that differs from {@code key} only by case, punctuation, the prefix or a few typing errors; null if none does. */
    public static @Nullable String nearest(String key, Set<String> known) {
        String typed = letters(key);
        String nearest = null;
        int least = Math.min(MAX_TYPING_ERRORS, typed.length() / 4) + 1;
        for (String candidate : known) {
            int distance = candidate.equals(PREFIX + key) ? 0 : distance(typed, letters(candidate));
            if (distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    private static String letters(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** Counts the insertions, deletions, replacements and swaps that turn one text into the other. */
    private static int distance(String one, String other) {
        int[][] costs = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    costs[i][j] = i + j;
                    continue;
                }
                int replaced = costs[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                costs[i][j] = Math.min(replaced, Math.min(costs[i - 1][j], costs[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    costs[i][j] = Math.min(costs[i][j], costs[i - 2][j - 2] + 1);
                }
            }
        }
        return costs[one.length()][other.length()];
    }
}
