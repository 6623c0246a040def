package io.matriarch.server.config;

import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;

/** Describes the effect of the authentication keys, for {@link KeyDescriptions}. */
final class AuthKeyDescriptions {
    private AuthKeyDescriptions() {}

    static void putInto(Map<String, Function<ServerConfig, String>> meanings) {
        meanings.put(
                "DigestAuthenticationProvider.superDigest",
                c -> c.superDigest().isPresent()
                        ? "a client with this user's password is a superuser"
                        : "no digest superuser is configured");
        meanings.put(
                "DigestAuthenticationProvider.enabled",
                c -> c.clientAccess().rules().digestAlgorithm() == null
                        ? "the digest scheme is disabled"
                        : "clients can authenticate with a password (digest scheme)");
        meanings.put(
                "DigestAuthenticationProvider.digestAlg",
                c -> c.clientAccess().rules().digestAlgorithm() == null
                        ? "has no effect: the digest scheme is disabled"
                        : "passwords are hashed with "
                                + c.clientAccess().rules().digestAlgorithm() + "; use the same value on all servers");
        meanings.put(
                "ensembleAuthName",
                c -> c.clientAccess().rules().ensembles() == null
                        ? "has no effect without authProvider.ensemble"
                        : "clients that request a different ensemble name are rejected");
        meanings.put("authProvider.", c -> "ACLs can use this scheme");
        meanings.put("superUser", AuthKeyDescriptions::superUser);
        meanings.put("superUser.", AuthKeyDescriptions::superUser);
        meanings.put("SASLAuthenticationProvider.superPassword", c -> "the password of the SASL user super");
        meanings.put(
                "console.enabled",
                c -> c.admin().console().isEnabled()
                        ? "the web console is served at /console on the admin port"
                        : "the web console is disabled");
        meanings.put(
                "console.allowWrites",
                c -> c.admin().console().mayWrite()
                        ? "console users can change znodes with their own credentials"
                        : "the web console is read-only");
        meanings.put(
                "console.passwordPath",
                c -> c.admin().console().password() != null
                        ? "the web console requires the password in this file"
                        : "has no effect: the web console is disabled");
        meanings.put(
                "sasl.serverconfig",
                c -> c.clientAccess().sasl() != null
                        ? "clients can authenticate with SASL, using this section of the JAAS file"
                        : "SASL authentication of clients is disabled");
        meanings.put(
                "allowSaslFailedClients",
                c -> c.clientAccess().rules().allowsFailedSasl()
                        ? "a client whose SASL authentication fails is served as an unauthenticated client"
                        : "a client whose SASL authentication fails is disconnected");
        meanings.put("letAnySaslUserDoX", c -> "an ACL entry with this id matches every SASL user");
        meanings.put("kerberos.removeHostFromPrincipal", AuthKeyDescriptions::names);
        meanings.put("kerberos.removeRealmFromPrincipal", AuthKeyDescriptions::names);
        meanings.put("security.auth_to_local", AuthKeyDescriptions::names);
        for (String key :
                new String[] {"enforce.auth.enabled", "enforce.auth.schemes", "sessionRequireClientSASLAuth"}) {
            meanings.put(key, AuthKeyDescriptions::required);
        }
    }

    private static String superUser(ServerConfig config) {
        return config.clientAccess().sasl() != null
                ? "this SASL user is a superuser"
                : "has no effect: SASL authentication of clients is disabled";
    }

    private static String names(ServerConfig config) {
        ClientSasl sasl = config.clientAccess().sasl();
        return sasl == null
                ? "has no effect: SASL authentication of clients is disabled"
                : "the principal zk/host@REALM appears in ACLs as "
                        + sasl.names().idOf("zk/host@REALM", "REALM");
    }

    private static String required(ServerConfig config) {
        return config.clientAccess().rules().required().isEmpty()
                ? "clients are not required to authenticate"
                : "clients must authenticate with "
                        + String.join(
                                " or ",
                                new TreeSet<>(config.clientAccess().rules().required()));
    }
}
