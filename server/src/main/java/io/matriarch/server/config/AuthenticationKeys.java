package io.matriarch.server.config;

import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.server.config.Key.Feature;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The settings that select the authentication schemes of clients and ACLs (SURFACE-8, CLIENT-11.7). */
final class AuthenticationKeys {
    private static final String SASL = AuthenticationRules.SASL;

    static final Section SECTION = new Section("Security", Feature.ALWAYS);

    static final Key<Boolean> ENFORCE_AUTH = SECTION.bool("enforce.auth.enabled", false)
            .sinceZooKeeper3(7)
            .protectiveIf(true)
            .rejectsClients()
            .conditional()
            .lenient()
            .doc(
                    "If true, [clients must authenticate](../guide/authentication.md#clients-that-must-authenticate) with one of the"
                            + " schemes in `enforce.auth.schemes`.")
            .explain(Effect.REQUIRED);
    static final Key<Set<String>> ENFORCED_SCHEMES = SECTION.key("enforce.auth.schemes", Syntax.NAMES, Set.of())
            .protective()
            .conditional()
            .doc("This lists the schemes, separated by commas, that satisfy `enforce.auth.enabled`.")
            .explain(Effect.REQUIRED);
    static final Key<Boolean> REQUIRE_SASL = SECTION.bool("sessionRequireClientSASLAuth", false)
            .sinceZooKeeper3(5)
            .protectiveIf(true)
            .rejectsClients()
            .lenient()
            .doc("If true, clients must authenticate with SASL.")
            .explain(Effect.REQUIRED);
    static final Key<Boolean> ALLOW_FAILED_SASL = SECTION.boolOrFalse("allowSaslFailedClients", false)
            .protectiveIf(false)
            .doc("If true, a client whose SASL authentication fails stays connected as an unauthenticated client.")
            .explain(
                    "a client whose SASL authentication fails is served as an unauthenticated client",
                    "a client whose SASL authentication fails is disconnected");
    // Compat: only the exact value "yes" disables ACL checks.
    static final Key<Boolean> SKIP_ACL = SECTION.key("skipACL", BooleanSyntax.EXACT_YES_NO, false)
            .verbatim()
            .protectiveIf(false)
            .warns(
                    "ACLs are enforced",
                    "ACLs are not enforced: every client can read, change and delete any znode, and can change the"
                            + " membership if reconfigEnabled=true")
            .doc(
                    "With `yes`, the server stores and returns ACLs but does not enforce them. Use the same value on all servers.")
            .explain("ACLs are not enforced", "ACLs are enforced");
    static final Key<Boolean> DIGEST_SCHEME = SECTION.bool("DigestAuthenticationProvider.enabled", true)
            .sinceZooKeeper3(7)
            .protectiveIf(false)
            .rejectsClients()
            .lenient()
            .doc("If false, the `digest` scheme grants no access.")
            .explain(Effect.DIGEST);
    static final Key<String> DIGEST_ALGORITHM = SECTION.text("DigestAuthenticationProvider.digestAlg", "SHA1")
            .sinceZooKeeper3(7)
            .protective()
            .conditional()
            .doc("The server hashes passwords with this Java digest algorithm. Use the same value on all servers.")
            .explain(Effect.HASH);
    static final Key<String> SUPER_DIGEST = SECTION.text("DigestAuthenticationProvider.superDigest", "")
            .secret()
            .doc("This defines a superuser, who bypasses all ACLs. The value is `super:` followed by the"
                    + " [digest](../guide/authentication.md#digest-and-the-superuser).")
            .explain("a client with this user's password is a superuser", "no digest superuser is configured");
    static final Key<String> AUTH_PROVIDER = SECTION.text("authProvider.", "")
            .protective()
            .doc("Each line adds an [authentication scheme](../guide/authentication.md) to the built-in"
                    + " `world`, `digest` and `ip`.")
            .explain("ACLs can use this scheme");

    static final Section ENSEMBLE_SCHEME = new Section("Security", Feature.ALWAYS);

    static final Key<Set<String>> ENSEMBLE_NAMES = ENSEMBLE_SCHEME
            .key("ensembleAuthName", Syntax.NAMES, Set.of())
            .sinceZooKeeper3(6)
            .protective()
            .conditional()
            .shownDefault("any name")
            .doc("This lists the names of the ensemble. The server rejects a client that requests a different name.")
            .explain(Effect.NAMES);

    private AuthenticationKeys() {}

    static ClientAccess access(Settings settings, AuthProviders providers, @Nullable ClientSasl sasl) {
        AuthenticationRules rules = providers
                .rules()
                .withDigest(providers.hasDigest() ? algorithm(settings) : null)
                .withRequired(required(settings, providers.schemes(), sasl != null))
                .withFailedSaslAllowed(settings.get(ALLOW_FAILED_SASL));
        return new ClientAccess(rules, sasl, providers.custom());
    }

    /** Returns null if there is no valid digest. */
    static @Nullable String superDigest(Settings settings) {
        String digest = settings.get(SUPER_DIGEST);
        if (digest.isEmpty()) {
            return null;
        }
        if (!digest.matches("[^:]+:[^:]+")) {
            settings.warn(
                    SUPER_DIGEST,
                    "matches no client; it must have the form user:hash, with the hash as in a digest ACL");
            return null;
        }
        return digest;
    }

    private static @Nullable String algorithm(Settings settings) {
        String name = settings.get(DIGEST_ALGORITHM);
        if (name.equals(DIGEST_ALGORITHM.defaultValue())) {
            // Every JVM supports the default. The lookup would load the security providers and slow down startup.
            return name;
        }
        try {
            MessageDigest.getInstance(name);
            return name;
        } catch (NoSuchAlgorithmException e) {
            settings.add(
                    DIGEST_ALGORITHM,
                    "this JVM does not support that digest algorithm; SHA1, SHA-256 and SHA-512 are"
                            + " always available");
            return null;
        }
    }

    /** Compat: sessionRequireClientSASLAuth takes precedence over enforce.auth.*. */
    private static Set<String> required(Settings settings, AclSchemes schemes, boolean hasSasl) {
        if (settings.get(REQUIRE_SASL)) {
            checkRequired(settings, schemes, hasSasl, REQUIRE_SASL, SASL);
            return Set.of(SASL);
        }
        if (!settings.get(ENFORCE_AUTH)) {
            return Set.of();
        }
        Set<String> required = settings.get(ENFORCED_SCHEMES);
        if (required.isEmpty()) {
            settings.add(
                    ENFORCE_AUTH, "requires " + ENFORCED_SCHEMES + ", such as " + ENFORCED_SCHEMES + "=sasl,digest");
        }
        required.forEach(scheme -> checkRequired(settings, schemes, hasSasl, ENFORCED_SCHEMES, scheme));
        if (required.contains("ip")) {
            settings.warn(ENFORCED_SCHEMES, "the ip scheme admits every client, because every client has an address");
        }
        return required;
    }

    private static void checkRequired(
            Settings settings, AclSchemes schemes, boolean hasSasl, Key<?> key, String scheme) {
        if (!schemes.has(scheme)) {
            String remedy = scheme.equals(SASL)
                    ? "add authProvider.sasl=" + AuthProviders.ZOOKEEPER_PACKAGE + "SASLAuthenticationProvider"
                    : "use a scheme that is configured";
            settings.add(
                    key,
                    "no client could authenticate with " + scheme + ", because that scheme is not" + " configured; "
                            + remedy);
        } else if (scheme.equals(SASL) && !hasSasl) {
            settings.add(
                    key,
                    "no client could authenticate with sasl: start the server with -D" + JaasFile.OPTION
                            + "=FILE, where FILE has a Server section");
        }
    }

    private enum Effect implements Explanation {
        REQUIRED,
        DIGEST,
        HASH,
        NAMES;

        @Override
        public String of(ServerConfig config, String name) {
            AuthenticationRules rules = config.clientAccess().rules();
            return switch (this) {
                case REQUIRED ->
                    rules.required().isEmpty()
                            ? "clients are not required to authenticate"
                            : "clients must authenticate with " + String.join(" or ", new TreeSet<>(rules.required()));
                case DIGEST ->
                    rules.digestAlgorithm() == null
                            ? "the digest scheme is disabled"
                            : "clients can authenticate with a password (digest scheme)";
                case HASH ->
                    rules.digestAlgorithm() == null
                            ? "has no effect: the digest scheme is disabled"
                            : "passwords are hashed with " + rules.digestAlgorithm()
                                    + "; use the same value on all servers";
                case NAMES ->
                    rules.ensembles() == null
                            ? "has no effect without authProvider.ensemble"
                            : "clients that request a different ensemble name are rejected";
            };
        }
    }
}
