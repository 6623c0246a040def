package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;

import io.matriarch.server.config.Key.Feature;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The settings of SASL between servers (SURFACE-8.4, ELECTION-1.10). */
final class QuorumSaslKeys {
    static final Section FIPS = new Section("Security", Feature.ALWAYS);

    static final Key<Boolean> FIPS_MODE = FIPS.bool("fips-mode", false)
            .protectiveIf(true)
            .conditional()
            .lenient()
            .doc("If true, neither clients nor servers can authenticate with SASL passwords (DIGEST-MD5).")
            .explain(Effect.FIPS);

    static final Section SECTION = new Section("TLS and SASL between servers", ENSEMBLE, Effect.AUTHENTICATION);

    static final Key<Boolean> QUORUM_SASL = SECTION.bool("quorum.auth.enableSasl", false)
            .fileOnlyInZooKeeper()
            .protectiveIf(true)
            .doc(
                    "If true, the server supports [SASL between servers](../guide/authentication.md#sasl-between-servers).");
    static final Key<Boolean> LEARNER_SASL = SECTION.bool("quorum.auth.learnerRequireSasl", false)
            .fileOnlyInZooKeeper()
            .protectiveIf(true)
            .doc("If true, the server authenticates itself when it connects to another server.");
    static final Key<Boolean> SERVER_SASL = SECTION.bool("quorum.auth.serverRequireSasl", false)
            .fileOnlyInZooKeeper()
            .protectiveIf(true)
            .doc("If true, the server rejects servers that do not authenticate.");
    static final Key<String> LEARNER_SECTION = SECTION.text("quorum.auth.learner.saslLoginContext", "QuorumLearner")
            .fileOnlyInZooKeeper()
            .verbatim()
            .conditional()
            .doc("The server uses this section of the JAAS file for outgoing connections.");
    static final Key<String> SERVER_SECTION = SECTION.text("quorum.auth.server.saslLoginContext", "QuorumServer")
            .fileOnlyInZooKeeper()
            .verbatim()
            .conditional()
            .doc("The server uses this section of the JAAS file for incoming connections.");
    static final Key<String> SERVICE_PRINCIPAL = SECTION.text(
                    "quorum.auth.kerberos.servicePrincipal", "zkquorum/localhost")
            .fileOnlyInZooKeeper()
            .conditional()
            .doc(
                    "This is the Kerberos principal of the other servers. `_HOST` stands for the host in their server lines.");

    private QuorumSaslKeys() {}

    /** Returns null if SASL is disabled or if the settings are invalid. */
    static @Nullable QuorumSasl sasl(Settings settings) {
        boolean isEnabled = settings.get(QUORUM_SASL);
        boolean authenticates = settings.get(LEARNER_SASL);
        boolean requires = settings.get(SERVER_SASL);
        if (!isEnabled) {
            rejectIfRequired(settings, LEARNER_SASL, authenticates);
            rejectIfRequired(settings, SERVER_SASL, requires);
            return null;
        }
        if (requires && !authenticates) {
            settings.add(SERVER_SASL, "requires " + LEARNER_SASL + "=true as well, or the servers reject each other");
        }
        int errors = settings.errors().size();
        JaasFile file = JaasFile.load(settings, QUORUM_SASL, true);
        if (file == null) {
            return null;
        }
        String server = settings.get(SERVER_SECTION);
        String learner = settings.get(LEARNER_SECTION);
        QuorumSasl.Ticket ticket = file.credentials().isKerberos(learner)
                ? ticket(settings, learner)
                : new QuorumSasl.Ticket(learner, "", "");
        Function<JaasCredentials, @Nullable QuorumSasl> reader = credentials -> {
            QuorumSasl.Acceptor acceptor = credentials.acceptor(server, true);
            if (!credentials.check(learner, false)) {
                return null;
            }
            QuorumSasl.Initiator initiator = credentials.isKerberos(learner) ? ticket : credentials.password(learner);
            return acceptor == null || initiator == null
                    ? null
                    : new QuorumSasl(authenticates, requires, initiator, acceptor);
        };
        QuorumSasl sasl = reader.apply(file.credentials());
        if (sasl == null) {
            return null;
        }
        if (sasl.acceptor() instanceof QuorumSasl.Passwords || sasl.initiator() instanceof QuorumSasl.Password) {
            checkDigestAvailable(settings);
        }
        return settings.errors().size() > errors
                ? null
                : new QuorumSasl(
                        authenticates,
                        requires,
                        sasl.initiator(),
                        sasl.acceptor(),
                        file.reloadable(List.of(server, learner), sasl, reader));
    }

    /** Returns the settings of a tool, which needs only the learner's section and accepts no one; null if they are invalid. */
    static @Nullable QuorumSasl outgoing(Settings settings) {
        JaasFile file = JaasFile.load(settings, QUORUM_SASL, true);
        String learner = settings.get(LEARNER_SECTION);
        if (file == null || !file.credentials().check(learner, false)) {
            return null;
        }
        QuorumSasl.Initiator initiator = file.credentials().isKerberos(learner)
                ? ticket(settings, learner)
                : file.credentials().password(learner);
        if (initiator == null) {
            return null;
        } else if (initiator instanceof QuorumSasl.Password) {
            checkDigestAvailable(settings);
        }
        QuorumSasl sasl = new QuorumSasl(true, true, initiator, new QuorumSasl.Passwords(Map.of()));
        // A Kerberos login finds its section through the holder.
        return new QuorumSasl(
                true, true, initiator, sasl.acceptor(), file.reloadable(List.of(learner), sasl, changed -> sasl));
    }

    private static void checkDigestAvailable(Settings settings) {
        if (settings.get(FIPS_MODE)) {
            settings.add(
                    QUORUM_SASL,
                    "DIGEST-MD5 is not allowed with fips-mode=true; use Kerberos or TLS between servers instead");
        }
        if (Security.getProviders("SaslServerFactory.DIGEST-MD5") == null) {
            settings.add(
                    QUORUM_SASL, "this JVM does not support the SASL mechanism DIGEST-MD5 (module java.security.sasl)");
        }
    }

    /** Compat: a realm in the value is accepted but ignored. The realm of a host-based principal comes from krb5.conf. */
    private static QuorumSasl.Ticket ticket(Settings settings, String learner) {
        String text = settings.get(SERVICE_PRINCIPAL);
        int realm = text.indexOf('@');
        String name = realm < 0 ? text : text.substring(0, realm);
        int slash = name.indexOf('/');
        if (slash < 1 || slash != name.lastIndexOf('/') || slash == name.length() - 1) {
            settings.add(SERVICE_PRINCIPAL, "must be name/host, such as zkquorum/_HOST");
            return new QuorumSasl.Ticket(learner, "", "");
        }
        return new QuorumSasl.Ticket(learner, name.substring(0, slash), name.substring(slash + 1));
    }

    private static void rejectIfRequired(Settings settings, Key<?> key, boolean isRequired) {
        if (isRequired) {
            settings.add(key, "requires " + QUORUM_SASL + "=true");
        }
    }

    private enum Effect implements Explanation {
        FIPS,
        AUTHENTICATION;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case FIPS ->
                    "SASL passwords (DIGEST-MD5) are " + (config.get(FIPS_MODE) ? "refused" : "allowed")
                            + "; host names in certificates are verified regardless of this setting";
                case AUTHENTICATION ->
                    config.quorumSasl()
                            .map(sasl -> sasl.requires()
                                    ? "connecting servers must authenticate with SASL"
                                    : "SASL between servers is enabled but not required")
                            .orElse("SASL between servers is disabled: quorum.auth.enableSasl is not true");
            };
        }
    }
}
