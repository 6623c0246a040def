package io.matriarch.server.config;

import io.matriarch.storage.TextFileDecoder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates sections of the JAAS file. Password login modules are never run and only their options are read, so ZooKeeper's
 * classes are not needed. The Kerberos login module comes from the JDK.
 */
final class JaasFile {
    static final String OPTION = "java.security.auth.login.config";
    private static final String USER_PREFIX = "user_";

    private final Settings settings;
    /** The setting that requires the JAAS file. Errors are reported against this key. */
    private final String key;

    JaasFile(Settings settings, String key) {
        this.settings = settings;
        this.key = key;
    }

    /** Returns the login module of a section, or null after reporting an error. */
    @Nullable
    AppConfigurationEntry section(String name, boolean needsKeys) {
        AppConfigurationEntry entry;
        try {
            entry = find(name);
        } catch (SecurityException e) {
            reportUnreadable(e);
            return null;
        }
        if (entry == null) {
            settings.add(
                    key,
                    "section " + name + " is missing from the JAAS file; start the server with -D" + OPTION
                            + "=FILE, where FILE has that"
                            + " section"
                            + byteOrderMarkHint());
            return null;
        }
        if (isKerberos(entry)) {
            checkKeys(name, entry.getOptions(), needsKeys);
        }
        return entry;
    }

    /**
     * Returns the login module of a section, or null if the section does not exist. Reports no errors.
     *
     * @throws SecurityException if the JAAS file is missing or unreadable
     */
    @Nullable
    AppConfigurationEntry find(String name) {
        AppConfigurationEntry[] entries = configuration().getAppConfigurationEntry(name);
        return entries == null || entries.length == 0 ? null : entries[0];
    }

    /** Returns this process's JAAS configuration, unless the settings being checked specify a different file. */
    private Configuration configuration() {
        String file = settings.systemProperty(OPTION);
        if (file == null || file.equals(System.getProperty(OPTION))) {
            return Configuration.getConfiguration();
        }
        try {
            return Configuration.getInstance(
                    "JavaLoginConfig", new URIParameter(Path.of(file).toUri()));
        } catch (NoSuchAlgorithmException | IllegalArgumentException e) {
            throw new SecurityException(e.getCause() == null ? e : e.getCause());
        }
    }

    void reportUnreadable(SecurityException e) {
        settings.add(
                key,
                "the JAAS file set by -D" + OPTION + " cannot be read: "
                        + withoutQuote(String.valueOf(e.getMessage())));
    }

    static boolean isKerberos(AppConfigurationEntry entry) {
        return entry.getLoginModuleName().contains("Krb5");
    }

    /** Returns the passwords from the {@code user_NAME} options, by user name. */
    static Map<String, String> passwords(AppConfigurationEntry entry) {
        Map<String, String> passwords = new TreeMap<>();
        entry.getOptions().forEach((option, value) -> {
            if (option.startsWith(USER_PREFIX)) {
                passwords.put(option.substring(USER_PREFIX.length()), String.valueOf(value));
            }
        });
        return passwords;
    }

    /** Returns a hint if the file has a byte order mark, which the JVM treats as part of the first section's name. */
    private String byteOrderMarkHint() {
        String file = settings.systemProperty(OPTION);
        try {
            return file != null && TextFileDecoder.isMarked(Files.readAllBytes(Path.of(file)))
                    ? "; " + file + " has a byte order mark or is in UTF-16: save it as UTF-8 without a byte order"
                            + " mark"
                    : "";
        } catch (IOException | InvalidPathException e) {
            return "";
        }
    }

    /** Removes the token that the JVM quotes in a parse error, because it could be a password. */
    private static String withoutQuote(String message) {
        int found = message.indexOf(", found [");
        return found < 0 ? message : message.substring(0, found);
    }

    private void checkKeys(String name, Map<String, ?> options, boolean needsKeys) {
        String keyTab = String.valueOf(options.get("keyTab"));
        String path = keyTab.startsWith("file:") ? keyTab.substring("file:".length()) : keyTab;
        boolean usesKeyTab = "true".equalsIgnoreCase(String.valueOf(options.get("useKeyTab")));
        if (usesKeyTab && options.containsKey("keyTab") && !new File(path).canRead()) {
            settings.add(key, "keyTab " + path + " of section " + name + " of the JAAS file cannot be read");
        }
        if (needsKeys && !"true".equalsIgnoreCase(String.valueOf(options.get("storeKey")))) {
            settings.add(
                    key,
                    "section " + name + " of the JAAS file needs storeKey=true to accept incoming" + " connections");
        }
    }
}
