package io.matriarch.server.config;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Masks passwords and digests in settings before they are logged, even if the key is misspelled. The value of an unknown key is shown only
 * if it is too short to be a secret, or if the key is similar to a known key that holds no secret.
 */
public final class Secrets {
    private static final String HIDDEN = "***";
    private static final String JOINED_ADVICE =
            "seems to contain another setting with a secret; put each setting on its own line";
    private static final int LONGEST_SHOWN = 5;

    private static final Pattern SECRET = Pattern.compile("pass|pas+w|pwd|pw$|secret|credential|digest|auth.?token");

    /** Key groups that include secrets. An unknown key in such a group could be a misspelled secret. */
    private static final Pattern WITH_SECRETS = Pattern.compile("(^|\\.)ssl\\.|^admin\\.|AuthenticationProvider\\.");

    /** Further names of credentials, which other libraries in the same JVM use. */
    private static final Pattern FOREIGN_SECRET = Pattern.compile("token|(api|access|private|license).?key");

    /** A credential inside a longer value, such as a command line, a JAAS entry or a URL. */
    private static final Pattern EMBEDDED_SECRET = Pattern.compile(
            "(pas+w|pwd|secret|credential|superdigest|token|(api|access|private).?key)[\\w.-]{0,40}[=: ]|://[^/@:]*:[^/@]*@");

    /** A secret setting that a missing line break or a trailing backslash has joined to another value. */
    private static final Pattern JOINED_SECRET = Pattern.compile("(?i)(password|superdigest)\\s*=");

    /** A message from the value of such a setting on, unless that is masked or empty. Nothing marks where the value ends. */
    private static final Pattern QUOTED_SECRET =
            Pattern.compile("(" + JOINED_SECRET.pattern() + "\\s*)(?!\\*\\*\\*|: )\\S.*", Pattern.DOTALL);

    private Secrets() {}

    /** Returns the value of any system property, including the JVM's own, masked if it could be a secret. */
    public static String shownProperty(String name, String value) {
        String key = name.toLowerCase(Locale.ROOT);
        if (name.startsWith(Settings.PREFIX) || SECRET.matcher(key).find()) {
            return shown(name, value);
        }
        boolean isSecret = FOREIGN_SECRET.matcher(key).find()
                || EMBEDDED_SECRET.matcher(value.toLowerCase(Locale.ROOT)).find();
        return isSecret ? HIDDEN : value;
    }

    /** Returns the text of a configuration file with secrets masked. */
    public static String shownFile(String text) {
        StringBuilder shown = new StringBuilder();
        boolean isContinued = false;
        for (String line : text.lines().toList()) {
            shown.append(isContinued ? HIDDEN : shownLine(line)).append('\n');
            isContinued = line.endsWith("\\");
        }
        return shown.toString();
    }

    /** Returns {@code value}, masked if {@code key} could hold a secret. */
    static String shown(String key, String value) {
        return isOpen(key.startsWith(Settings.PREFIX) ? key.substring(Settings.PREFIX.length()) : key, value)
                ? value
                : HIDDEN;
    }

    /** Returns a message about {@code value}, which it may quote, or a substitute if a secret setting is joined to that value. */
    static String shownMessage(String value, String message) {
        if (!JOINED_SECRET.matcher(value).find()) {
            return message;
        }
        return JOINED_SECRET.matcher(TrailingComment.removeFrom(value)).find() ? JOINED_ADVICE : TrailingComment.ADVICE;
    }

    /** Returns any message, shortened, and cut off at a joined secret. A message about one setting can quote the value of another. */
    static String shownText(String message) {
        return Excerpt.ofMessage(QUOTED_SECRET.matcher(message).replaceAll("$1" + HIDDEN + ": " + JOINED_ADVICE));
    }

    /** Returns any line of a file with its value masked if it could be a secret. */
    static String shownLine(String text) {
        int end = 0;
        while (end < text.length() && "=: \t".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return text.substring(0, end)
                + (end == text.length() ? "" : text.charAt(end))
                + shown(text.substring(0, end), text.substring(Math.min(text.length(), end + 1)));
    }

    private static boolean isOpen(String key, String value) {
        String name = key.toLowerCase(Locale.ROOT);
        if (value.isEmpty()) {
            return true;
        }
        if (JOINED_SECRET.matcher(value).find()) {
            return false;
        }
        if (name.endsWith("passwordpath")) {
            // A value without a path separator could be the password itself, entered by mistake.
            String path = TrailingComment.removeFrom(value);
            return path.indexOf('/') >= 0 || path.indexOf('\\') >= 0;
        }
        for (Key<?> declared : ConfigKeys.all()) {
            if (declared.name().equalsIgnoreCase(key)
                    && (declared.isSecret() || SECRET.matcher(name).find())) {
                return !declared.isSecret();
            }
        }
        if (SECRET.matcher(name).find() || isDeclaredSecret(key)) {
            return false;
        }
        if (isKnown(key)) {
            return true;
        }
        boolean isSimilar = false;
        for (KeySpelling.Match match : KeySpelling.nearest(key)) {
            String meant = match.name();
            if (isDeclaredSecret(meant)
                    || SECRET.matcher(meant.toLowerCase(Locale.ROOT)).find()) {
                return false;
            }
            // A family takes any suffix, which can be the name of a secret.
            isSimilar |= ConfigKeys.effective().contains(meant)
                    || ConfigKeys.isMembership(meant)
                    || (match.isNear() && isKnown(meant));
        }
        return isSimilar || value.length() <= LONGEST_SHOWN;
    }

    private static boolean isDeclaredSecret(String name) {
        Key<?> key = ConfigKeys.find(name);
        return key != null && key.isSecret();
    }

    private static boolean isKnown(String key) {
        return ConfigKeys.isSupported(key)
                || ConfigKeys.isMembership(key)
                || ConfigKeys.isJvmOption(key)
                || IgnoredZooKeeperKeys.names().contains(key)
                || (IgnoredZooKeeperKeys.meaningOf(key) != null
                        && !WITH_SECRETS.matcher(key).find());
    }
}
