package io.matriarch.server.config;

import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates the credentials in JAAS sections, both at startup and on reload. Password login modules are never run and only their
 * options are read, so ZooKeeper's classes are not needed. The Kerberos login module comes from the JDK.
 *
 * <p>The users of all login modules in a section count, and a user's last password applies. A syntax error or a misspelled Server section
 * prevents startup. Users or a SASL provider that no client can use cause a warning.
 */
final class JaasCredentials {
    private static final String USER = "user_";
    /** Deviation: a second password of a user. ZooKeeper ignores the option, so it can read the same file. */
    private static final String ALTERNATE = "alternate_";

    private final Configuration sections;
    private final Consumer<String> errors;
    private final Consumer<String> warnings;

    JaasCredentials(Configuration sections, Consumer<String> errors, Consumer<String> warnings) {
        this.sections = sections;
        this.errors = errors;
        this.warnings = warnings;
    }

    /** Returns whether the section exists and has a login module. */
    boolean has(String section) {
        return !modules(section).isEmpty();
    }

    /** Returns whether the section has a {@code user_NAME} option. */
    boolean hasUsers(String section) {
        return modules(section).stream()
                .flatMap(module -> module.getOptions().keySet().stream())
                .anyMatch(option -> option.startsWith(USER));
    }

    /** Compat: one Kerberos module makes the whole section use Kerberos. */
    boolean isKerberos(String section) {
        return !kerberosOptions(section).isEmpty();
    }

    /** Returns how a section verifies incoming connections, or null after reporting that the section is missing. */
    QuorumSasl.@Nullable Acceptor acceptor(String section, boolean needsUsers) {
        if (!check(section, true)) {
            return null;
        }
        if (isKerberos(section)) {
            if (hasUsers(section)) {
                warnings.accept(describe(section) + " uses Kerberos, so its user_NAME options have no effect");
            }
            return new QuorumSasl.Keys(section);
        }
        Map<String, String> passwords = optionsFrom(section, USER);
        Map<String, String> alternates = optionsFrom(section, ALTERNATE);
        for (String user : List.copyOf(alternates.keySet())) {
            if (!passwords.containsKey(user)) {
                warnings.accept(
                        ALTERNATE + user + " in " + describe(section) + " has no effect without " + USER + user);
                alternates.remove(user);
            }
        }
        if (passwords.isEmpty()) {
            (needsUsers ? errors : warnings)
                    .accept(describe(section) + " has no user_NAME=\"password\" option, so every login fails");
        }
        return new QuorumSasl.Passwords(passwords, alternates);
    }

    /** Returns the first user name and password of a section, or null after reporting an error. */
    QuorumSasl.@Nullable Password password(String section) {
        for (AppConfigurationEntry module : modules(section)) {
            if (module.getOptions().get("username") instanceof String user
                    && module.getOptions().get("password") instanceof String password) {
                return new QuorumSasl.Password(user, password);
            }
        }
        errors.accept("the learner section of the JAAS file needs username and password options");
        return null;
    }

    /** Reports a missing section and unusable Kerberos options. Returns whether the section exists. */
    boolean check(String section, boolean needsKeys) {
        if (!has(section)) {
            errors.accept("section " + section + " is missing from the JAAS file; add it to the file set by -D"
                    + JaasFile.OPTION + "=FILE");
            return false;
        }
        kerberosOptions(section).stream().findFirst().ifPresent(options -> checkKeys(section, options, needsKeys));
        return true;
    }

    /** Reports a change to a Kerberos section. Whether such a change works shows only at the next login, when it is too late to undo. */
    void checkSameKerberos(String section, JaasCredentials earlier) {
        if (!kerberosOptions(section).equals(earlier.kerberosOptions(section))) {
            errors.accept(
                    "the Kerberos settings of section " + section + " have changed; restart the server to apply them");
        }
    }

    /** Compat: the users of all modules count, and a later module overrides an earlier one. */
    private Map<String, String> optionsFrom(String section, String prefix) {
        Map<String, String> byUser = new TreeMap<>();
        for (AppConfigurationEntry module : modules(section)) {
            module.getOptions().forEach((option, value) -> {
                if (option.startsWith(prefix)) {
                    String earlier = byUser.put(option.substring(prefix.length()), String.valueOf(value));
                    if (earlier != null && !earlier.equals(value)) {
                        warnings.accept(
                                describe(section) + " sets " + option + " twice, and only the last value applies");
                    }
                    if (String.valueOf(value).contains("\uFFFD")) {
                        warnings.accept(
                                option + " in " + describe(section) + " is not valid UTF-8; save the file as UTF-8");
                    }
                } else if (option.toLowerCase(Locale.ROOT)
                        .replaceFirst("[.-]", "_")
                        .contains(prefix)) {
                    warnings.accept(
                            option + " in " + describe(section) + " has no effect; retype it as " + prefix + "NAME");
                }
            });
        }
        return byUser;
    }

    private List<Map<String, Object>> kerberosOptions(String section) {
        return modules(section).stream()
                .filter(module -> module.getLoginModuleName().contains("Krb5"))
                .<Map<String, Object>>map(module -> new HashMap<>(module.getOptions()))
                .toList();
    }

    private List<AppConfigurationEntry> modules(String section) {
        AppConfigurationEntry[] modules = sections.getAppConfigurationEntry(section);
        return modules == null ? List.of() : List.of(modules);
    }

    private void checkKeys(String section, Map<String, ?> options, boolean needsKeys) {
        String keyTab = String.valueOf(options.get("keyTab"));
        String path = keyTab.startsWith("file:") ? keyTab.substring("file:".length()) : keyTab;
        boolean usesKeyTab = "true".equalsIgnoreCase(String.valueOf(options.get("useKeyTab")));
        if (usesKeyTab && options.containsKey("keyTab") && !new File(path).canRead()) {
            errors.accept("keyTab " + path + " of " + describe(section) + " cannot be read");
        }
        if (needsKeys && !"true".equalsIgnoreCase(String.valueOf(options.get("storeKey")))) {
            errors.accept(describe(section) + " needs storeKey=true to accept incoming connections");
        }
    }

    private static String describe(String section) {
        return "section " + section + " of the JAAS file";
    }
}
