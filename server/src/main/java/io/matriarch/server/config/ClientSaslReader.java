package io.matriarch.server.config;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.security.auth.login.AppConfigurationEntry;
import org.jspecify.annotations.Nullable;

/**
 * Reads the SASL settings of the client port: its JAAS section and the mapping of user names (SURFACE-8.2). Compat: SASL is enabled
 * whenever the JAAS file has that section.
 */
final class ClientSaslReader {
    private static final String SECTION = "sasl.serverconfig";
    private static final String SUPER_PASSWORD = "SASLAuthenticationProvider.superPassword";
    private static final String SUPER_USER = "superUser";
    private static final String RULES = "security.auth_to_local";
    private static final String SUPER = "super";

    private final Settings settings;

    ClientSaslReader(Settings settings) {
        this.settings = settings;
    }

    /** Returns null if SASL is disabled for clients or if the settings are invalid. */
    @Nullable
    ClientSasl read() {
        AppConfigurationEntry entry = entry();
        if (entry == null) {
            superUserKeys()
                    .forEach(key -> settings.warn(
                            key,
                            "has no effect: SASL authentication of clients requires a JAAS file with the section "
                                    + section()));
            return null;
        }
        PrincipalNames names = names();
        if (names == null) {
            return null;
        }
        QuorumSasl.Acceptor acceptor = JaasFile.isKerberos(entry)
                ? new QuorumSasl.Keys(section())
                : new QuorumSasl.Passwords(passwords(entry));
        return new ClientSasl(acceptor, names, superUsers());
    }

    private String section() {
        return settings.textOr(SECTION, "Server").strip();
    }

    private @Nullable AppConfigurationEntry entry() {
        boolean isNamed = !settings.textOr(SECTION, "").isBlank();
        JaasFile file = new JaasFile(settings, isNamed ? SECTION : JaasFile.OPTION);
        try {
            boolean isThere = file.find(section()) != null;
            return isThere || isNamed ? file.section(section(), true) : null;
        } catch (SecurityException e) {
            if (isNamed || settings.systemProperty(JaasFile.OPTION) != null) {
                file.reportUnreadable(e);
            }
            return null;
        }
    }

    /** Compat: superPassword overrides a password in the JAAS file but does not add the user. */
    private Map<String, String> passwords(AppConfigurationEntry entry) {
        Map<String, String> passwords = new TreeMap<>(JaasFile.passwords(entry));
        String password = settings.textOr(SUPER_PASSWORD, "");
        if (!password.isEmpty() && passwords.replace(SUPER, password) == null) {
            settings.warn(
                    SUPER_PASSWORD,
                    "has no effect without user_super=\"…\" in section " + section() + " of the JAAS file");
        }
        return passwords;
    }

    private @Nullable PrincipalNames names() {
        boolean keepsHost = !settings.lenientBoolean("kerberos.removeHostFromPrincipal", false);
        boolean keepsRealm = !settings.lenientBoolean("kerberos.removeRealmFromPrincipal", false);
        try {
            return PrincipalNames.of(settings.textOr(RULES, "DEFAULT"), keepsHost, keepsRealm);
        } catch (IllegalArgumentException e) {
            settings.add(RULES, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private Set<String> superUsers() {
        Set<String> users = new TreeSet<>();
        superUserKeys().forEach(key -> users.add(settings.textOr(key, "")));
        return users;
    }

    private List<String> superUserKeys() {
        return settings.keysFrom(SUPER_USER).stream()
                .filter(key -> key.equals(SUPER_USER) || key.startsWith(SUPER_USER + "."))
                .filter(key -> !settings.textOr(key, "").isEmpty())
                .toList();
    }
}
