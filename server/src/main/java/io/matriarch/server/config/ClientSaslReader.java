package io.matriarch.server.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the SASL settings of the client port: its JAAS section and the mapping of user names (SURFACE-8.2). Compat: SASL is enabled
 * whenever the JAAS file has that section.
 */
final class ClientSaslReader {

    private static final String SUPER = "super";

    private final Settings settings;

    ClientSaslReader(Settings settings) {
        this.settings = settings;
    }

    /** Returns null if SASL is disabled for clients or if the settings are invalid. */
    @Nullable
    ClientSasl read() {
        boolean isNamed = settings.isGiven(ConfigKeys.SASL_SECTION);
        String section = settings.get(ConfigKeys.SASL_SECTION);
        JaasFile file = JaasFile.load(settings, isNamed ? ConfigKeys.SASL_SECTION : ConfigKeys.JAAS_FILE, isNamed);
        if (file == null) {
            return null;
        }
        if (!isNamed && !file.credentials().has(section)) {
            explainDisabled(file, section);
            return null;
        }
        String superPassword = settings.get(ConfigKeys.SUPER_PASSWORD);
        Function<JaasCredentials, QuorumSasl.@Nullable Acceptor> reader =
                credentials -> withSuperPassword(credentials.acceptor(section, false), superPassword);
        QuorumSasl.Acceptor acceptor = reader.apply(file.credentials());
        if (!superPassword.isEmpty()
                && acceptor instanceof QuorumSasl.Passwords known
                && !known.byUser().containsKey(SUPER)) {
            settings.warn(
                    ConfigKeys.SUPER_PASSWORD,
                    "has no effect without user_super=\"…\" in section " + section + " of the JAAS file");
        }
        PrincipalNames names = names();
        return acceptor == null || names == null
                ? null
                : new ClientSasl(acceptor, names, superUsers(), file.reloadable(List.of(section), acceptor, reader));
    }

    /** Reports every sign that the operator expects clients to log in, although the JAAS configuration has no section for that. */
    private void explainDisabled(JaasFile file, String section) {
        String required = "SASL authentication of clients requires a JAAS file with the section " + section;
        superUserKeys().forEach(key -> settings.warn(key, "has no effect: " + required));
        for (String key : settings.keysFrom(ConfigKeys.AUTH_PROVIDER.name())) {
            if (settings.textOr(key, "").strip().endsWith(".SASLAuthenticationProvider")) {
                settings.warn(key, "no client can log in: " + required);
            }
        }
        if (file.isRegularFile() && file.sectionNames().isEmpty()) {
            settings.warn(JaasFile.OPTION, "the file has no sections; " + required);
        }
        String quorum = settings.get(ConfigKeys.SERVER_SECTION);
        for (String name : file.sectionNames()) {
            if (name.equals(section)) {
                settings.warn(JaasFile.OPTION, "section " + name + " has no login module, so no client can log in");
            } else if (!name.equals(quorum) && KeySpelling.distance(name.toLowerCase(Locale.ROOT), "server") <= 1) {
                settings.add(
                        JaasFile.OPTION,
                        "section " + name + " would be ignored, so no client could log in; rename it to " + section);
            } else if (!name.equals(quorum)
                    && !name.contains("Kafka")
                    && file.credentials().hasUsers(name)) {
                settings.warn(
                        JaasFile.OPTION,
                        "the users in section " + name + " cannot log in; rename it to " + section + ", or set "
                                + ConfigKeys.SASL_SECTION + "=" + name);
            }
        }
    }

    /** Compat: superPassword overrides the passwords in the JAAS file but does not add the user. */
    private static QuorumSasl.@Nullable Acceptor withSuperPassword(
            QuorumSasl.@Nullable Acceptor acceptor, String password) {
        if (password.isEmpty() || !(acceptor instanceof QuorumSasl.Passwords known)) {
            return acceptor;
        }
        Map<String, String> passwords = new TreeMap<>(known.byUser());
        Map<String, String> alternates = new TreeMap<>(known.alternatesByUser());
        passwords.replace(SUPER, password);
        alternates.remove(SUPER);
        return new QuorumSasl.Passwords(passwords, alternates);
    }

    private @Nullable PrincipalNames names() {
        boolean keepsHost = !settings.get(ConfigKeys.REMOVE_HOST);
        boolean keepsRealm = !settings.get(ConfigKeys.REMOVE_REALM);
        try {
            return PrincipalNames.of(settings.get(ConfigKeys.AUTH_TO_LOCAL), keepsHost, keepsRealm);
        } catch (IllegalArgumentException e) {
            settings.add(ConfigKeys.AUTH_TO_LOCAL, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private Set<String> superUsers() {
        Set<String> users = new TreeSet<>();
        superUserKeys().forEach(key -> users.add(settings.textOr(key, "")));
        return users;
    }

    private List<String> superUserKeys() {
        return settings.keysFrom(ConfigKeys.SUPER_USER.name()).stream()
                .filter(key ->
                        key.equals(ConfigKeys.SUPER_USER.name()) || key.startsWith(ConfigKeys.MORE_SUPER_USERS.name()))
                .filter(key -> !settings.textOr(key, "").isEmpty())
                .toList();
    }
}
