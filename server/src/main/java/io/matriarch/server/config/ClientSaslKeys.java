package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Source.JVM_OPTION;

import io.matriarch.server.config.Key.Feature;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The SASL settings of the client port: its JAAS section and the mapping of user names (SURFACE-8.2). Compat: SASL is enabled whenever the
 * JAAS file has that section.
 */
final class ClientSaslKeys {
    private static final String SUPER = "super";

    static final Section SECTION = new Section("Security", Feature.ALWAYS);

    static final Key<String> SASL_SECTION = SECTION.text("sasl.serverconfig", "Server")
            .protective()
            .doc("The server uses this section of the JAAS file to [authenticate"
                    + " clients](../guide/authentication.md#clients-with-passwords).")
            .explain(Effect.LOGIN);
    static final Key<String> JAAS_FILE = SECTION.text("java.security.auth.login.config", "")
            .from(JVM_OPTION)
            .protective()
            .doc("This is the path of the JAAS file, which configures SASL for clients and between servers.");
    static final Key<String> SUPER_PASSWORD = SECTION.text("SASLAuthenticationProvider.superPassword", "")
            .verbatim()
            .secret()
            .conditional()
            .shownDefault("from the JAAS file")
            .doc("This overrides the password of the SASL user `super`.")
            .explain("the password of the SASL user super");
    static final Key<String> SUPER_USER = SECTION.text("superUser", "")
            .conditional()
            .doc("This SASL user is a superuser.")
            .explain(Effect.SUPERUSER);
    static final Key<String> MORE_SUPER_USERS = SECTION.text("superUser.", "")
            .doc("Each line makes one more SASL user a superuser.")
            .explain(Effect.SUPERUSER);
    static final Key<String> ANY_SASL_USER = SECTION.text("letAnySaslUserDoX", "")
            .verbatim()
            .conditional()
            .doc("An ACL entry with this id matches every SASL user.")
            .explain("an ACL entry with this id matches every SASL user");
    static final Key<Boolean> REMOVE_HOST = SECTION.boolOrFalse("kerberos.removeHostFromPrincipal", false)
            .conditional()
            .doc(
                    "If true, the server removes the host from a principal's [id in ACLs](../guide/authentication.md#clients-with-kerberos).")
            .explain(Effect.PRINCIPAL);
    static final Key<Boolean> REMOVE_REALM = SECTION.boolOrFalse("kerberos.removeRealmFromPrincipal", false)
            .conditional()
            .doc("If true, the server removes the realm from a principal's id in ACLs.")
            .explain(Effect.PRINCIPAL);
    static final Key<String> AUTH_TO_LOCAL = SECTION.text("security.auth_to_local", "DEFAULT")
            .verbatim()
            .conditional()
            .doc("These rules map Kerberos principals to short names.")
            .explain(Effect.PRINCIPAL);

    private ClientSaslKeys() {}

    /** Returns null if SASL is disabled for clients or if the settings are invalid. */
    static @Nullable ClientSasl sasl(Settings settings) {
        boolean isNamed = settings.isGiven(SASL_SECTION);
        String section = settings.get(SASL_SECTION);
        JaasFile file = JaasFile.load(settings, isNamed ? SASL_SECTION : JAAS_FILE, isNamed);
        if (file == null) {
            return null;
        }
        if (!isNamed && !file.credentials().has(section)) {
            explainDisabled(settings, file, section);
            return null;
        }
        String superPassword = settings.get(SUPER_PASSWORD);
        Function<JaasCredentials, QuorumSasl.@Nullable Acceptor> reader =
                credentials -> withSuperPassword(credentials.acceptor(section, false), superPassword);
        QuorumSasl.Acceptor acceptor = reader.apply(file.credentials());
        if (!superPassword.isEmpty()
                && acceptor instanceof QuorumSasl.Passwords known
                && !known.byUser().containsKey(SUPER)) {
            settings.warn(
                    SUPER_PASSWORD,
                    "has no effect without user_super=\"…\" in section " + section + " of the JAAS file");
        }
        // Compat: the server starts, because clients without SASL can still use it.
        if (acceptor instanceof QuorumSasl.Passwords && settings.get(QuorumSaslKeys.FIPS_MODE)) {
            settings.warn(
                    QuorumSaslKeys.FIPS_MODE,
                    "the users in section " + section + " of the JAAS file cannot log in, because their passwords need"
                            + " DIGEST-MD5; use Kerberos or certificates, or set fips-mode=false");
        }
        PrincipalNames names = names(settings);
        return acceptor == null || names == null
                ? null
                : new ClientSasl(
                        acceptor, names, superUsers(settings), file.reloadable(List.of(section), acceptor, reader));
    }

    /** Reports every sign that the operator expects clients to log in, although the JAAS configuration has no section for that. */
    private static void explainDisabled(Settings settings, JaasFile file, String section) {
        String required = "SASL authentication of clients requires a JAAS file with the section " + section;
        superUserKeys(settings).forEach(key -> settings.warn(key, "has no effect: " + required));
        for (String key : settings.keysFrom(AuthenticationKeys.AUTH_PROVIDER.name())) {
            if (settings.textOr(key, "").strip().endsWith(".SASLAuthenticationProvider")) {
                settings.warn(key, "no client can log in: " + required);
            }
        }
        if (file.isRegularFile() && file.sectionNames().isEmpty()) {
            settings.warn(JaasFile.OPTION, "the file has no sections with a login module; " + required);
        }
        String quorum = settings.get(QuorumSaslKeys.SERVER_SECTION);
        for (String name : file.sectionNames()) {
            if (name.equals(quorum) || name.matches("Client|QuorumLearner|Kafka.*")) {
                continue;
            }
            if (KeySpelling.distance(name.toLowerCase(Locale.ROOT), "server", 1) >= 0) {
                settings.add(
                        JaasFile.OPTION,
                        "section " + name + " would be ignored, so no client could log in; rename it to " + section
                                + Syntax.remedyFor(name));
            } else if (!name.contains("Kafka") && file.credentials().hasUsers(name)) {
                settings.warn(
                        JaasFile.OPTION,
                        "the users in section " + name + " cannot log in; rename it to " + section + ", or set "
                                + SASL_SECTION + "=" + name);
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

    private static @Nullable PrincipalNames names(Settings settings) {
        boolean keepsHost = !settings.get(REMOVE_HOST);
        boolean keepsRealm = !settings.get(REMOVE_REALM);
        try {
            return PrincipalNames.of(settings.get(AUTH_TO_LOCAL), keepsHost, keepsRealm);
        } catch (IllegalArgumentException e) {
            settings.add(AUTH_TO_LOCAL, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private static Set<String> superUsers(Settings settings) {
        Set<String> users = new TreeSet<>();
        superUserKeys(settings).forEach(key -> users.add(settings.textOr(key, "")));
        return users;
    }

    private static List<String> superUserKeys(Settings settings) {
        return settings.keysFrom(SUPER_USER.name()).stream()
                .filter(key -> key.equals(SUPER_USER.name()) || key.startsWith(MORE_SUPER_USERS.name()))
                .filter(key -> !settings.textOr(key, "").isEmpty())
                .toList();
    }

    private enum Effect implements Explanation {
        LOGIN,
        SUPERUSER,
        PRINCIPAL;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case LOGIN ->
                    config.clientAccess().sasl() != null
                            ? "clients can authenticate with SASL, using this section of the JAAS file"
                            : "SASL authentication of clients is disabled";
                case SUPERUSER ->
                    config.clientAccess().sasl() != null
                            ? "this SASL user is a superuser"
                            : "has no effect: SASL authentication of clients is disabled";
                case PRINCIPAL -> {
                    ClientSasl sasl = config.clientAccess().sasl();
                    yield sasl == null
                            ? "has no effect: SASL authentication of clients is disabled"
                            : "the principal zk/host@REALM appears in ACLs as "
                                    + sasl.names().idOf("zk/host@REALM", "REALM");
                }
            };
        }
    }
}
