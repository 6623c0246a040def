package io.matriarch.server.config;

import io.matriarch.storage.PropertiesFile;
import java.io.File;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which parts of a setting may be shown. A value is shown only if its key is known to hold no secret, so a misspelled key discloses
 * nothing. The decision is made on keys and values, before any message is built from them.
 */
public final class Secrets {
    static final String HIDDEN = "***";

    private static final List<String> SECRET_WORDS = List.of("pass", "pasw", "pwd", "secret", "credential", "digest");

    private Secrets() {}

    /** Returns the value of any system property, including the JVM's own, masked if it could be a secret. */
    public static String shownProperty(String name, String value) {
        if (name.startsWith(Settings.PREFIX) || isMentionedIn(name)) {
            return shown(name, value);
        }
        boolean isSecret = Patterns.FOREIGN_NAME.matcher(name).find()
                || Patterns.EMBEDDED.matcher(value).find();
        return isSecret ? HIDDEN : value;
    }

    /** Returns the settings of a configuration file with secrets masked. Comments are omitted, because they can contain old passwords. */
    public static String shownFile(String text) {
        return Setting.listOf("", PropertiesFile.parse(text)).stream()
                .map(setting -> setting.shownKey() + "=" + shown(setting.key(), setting.value()) + "\n")
                .collect(Collectors.joining());
    }

    /** Returns {@code value}, masked unless {@code key} is known to hold no secret. */
    static String shown(String key, String value) {
        return value.isEmpty() || isOpen(Settings.withoutPrefix(key), value) ? withoutJoinedSecret(value) : HIDDEN;
    }

    /** Returns {@code key} without a secret that a missing or mistyped separator has made part of it. */
    static String shownKey(String key) {
        Matcher name = Patterns.NAME_BEFORE_TEXT.matcher(key);
        return name.find() ? key.substring(0, name.end()) + HIDDEN : key;
    }

    /**
     * Returns the value to parse. A missing line break or a trailing backslash can join a secret setting to the value of another key. That
     * secret is removed here, so that no parser can quote it.
     */
    static String parseable(String key, String value) {
        String cut = withoutJoinedSecret(value);
        Key<?> declared = cut.equals(value) ? null : ConfigKeys.find(Settings.withoutPrefix(key));
        return declared == null || declared.isSecret() ? value : cut;
    }

    /** Returns whether the text has one of the words with which secrets are named. */
    static boolean isMentionedIn(String text) {
        String lowercase = text.toLowerCase(Locale.ROOT);
        for (String word : SECRET_WORDS) {
            if (lowercase.contains(word)) {
                return true;
            }
        }
        return false;
    }

    private static String withoutJoinedSecret(String value) {
        if (!isMentionedIn(value)) {
            return value;
        }
        Matcher joined = Patterns.JOINED.matcher(value);
        return joined.find() ? value.substring(0, joined.end()) + HIDDEN : value;
    }

    private static boolean isOpen(String name, String value) {
        if (name.endsWith("passwordPath") || name.equals(IsolationKeys.SESSION_SECRETS.name())) {
            // Any other value could be the secret itself, entered instead of its file.
            int top = value.startsWith("/") ? value.indexOf('/', 1) : -1;
            return new File(top > 1 ? value.substring(0, top) : value).exists();
        }
        Key<?> declared = ConfigKeys.find(name);
        if (declared != null && !declared.isPrefix()) {
            return !declared.isSecret();
        }
        return !isMentionedIn(name)
                && (ConfigKeys.isKnown(name)
                        || ConfigKeys.isLoggingOption(name)
                        || value.equals("true")
                        || value.equals("false"));
    }

    /** A separate class, so that startup compiles no patterns for ordinary settings. */
    private static final class Patterns {
        /** Further names of credentials, which other libraries in the same JVM use. */
        static final Pattern FOREIGN_NAME = Pattern.compile("(?i)pw$|token|(api|access|private|license).?key");

        /** A credential inside a longer value, such as a command line, a JAAS entry or a URL. */
        static final Pattern EMBEDDED = Pattern.compile(
                "(?i)(pas+w|pwd|secret|credential|superdigest|token|(api|access|private).?key)[\\w.-]{0,40}[=: ]|://[^/@:]*:[^/@]*@");

        /** The start of a secret setting. The other separators need more of its name, because they also follow hosts and paths. */
        static final Pattern JOINED = Pattern.compile(
                "(?i)(pass|pasw|pwd|secret|superdigest)[\\w.]{0,40}\\s*=|(store\\.pass(word)?|\\.superpassword|\\.superdigest)(\\s*:|\\s++(?!#\\s|//|;\\s))");

        static final Pattern NAME_BEFORE_TEXT = Pattern.compile("(?is)(password(?!path$)|superdigest)(?=.)");
    }
}
