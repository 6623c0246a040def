package io.matriarch.server.config;

import java.security.Security;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the settings for SASL between servers: quorum.auth.* and the JAAS sections (SURFACE-8.4, ELECTION-1.10). */
final class QuorumSaslReader {
    private static final String PREFIX = "quorum.auth.";
    private static final String ENABLE = PREFIX + "enableSasl";
    private static final String PRINCIPAL = PREFIX + "kerberos.servicePrincipal";

    private final Settings settings;

    QuorumSaslReader(Settings settings) {
        this.settings = settings;
    }

    /** Returns null if SASL is disabled or if the settings are invalid. */
    @Nullable
    QuorumSasl read() {
        boolean isEnabled = settings.strictBoolean(ENABLE, false);
        boolean authenticates = settings.strictBoolean(PREFIX + "learnerRequireSasl", false);
        boolean requires = settings.strictBoolean(PREFIX + "serverRequireSasl", false);
        if (!isEnabled) {
            complainIfRequired("learnerRequireSasl", authenticates);
            complainIfRequired("serverRequireSasl", requires);
            return null;
        }
        if (requires && !authenticates) {
            settings.add(
                    PREFIX + "serverRequireSasl",
                    "requires " + PREFIX + "learnerRequireSasl=true as well, or the servers reject each other");
        }
        int problems = settings.problems().size();
        JaasFile file = JaasFile.load(settings, ENABLE, true);
        if (file == null) {
            return null;
        }
        String server = serverSection(settings);
        String learner = learnerSection();
        QuorumSasl.Ticket ticket =
                file.credentials().isKerberos(learner) ? ticket() : new QuorumSasl.Ticket(learner, "", "");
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
            complainWithoutDigest();
        }
        return settings.problems().size() > problems
                ? null
                : new QuorumSasl(
                        authenticates,
                        requires,
                        sasl.initiator(),
                        sasl.acceptor(),
                        file.reloadable(List.of(server, learner), sasl, reader));
    }

    private void complainWithoutDigest() {
        if (settings.strictBoolean("fips-mode", false)) {
            settings.add(
                    ENABLE,
                    "DIGEST-MD5 is not allowed with fips-mode=true; use Kerberos or TLS between servers instead");
        }
        if (Security.getProviders("SaslServerFactory.DIGEST-MD5") == null) {
            settings.add(ENABLE, "this JVM does not support the SASL mechanism DIGEST-MD5 (module java.security.sasl)");
        }
    }

    /** Compat: a realm in the value is accepted but ignored. The realm of a host-based principal comes from krb5.conf. */
    private QuorumSasl.Ticket ticket() {
        String text = settings.textOr(PRINCIPAL, "zkquorum/localhost").strip();
        int realm = text.indexOf('@');
        String name = realm < 0 ? text : text.substring(0, realm);
        int slash = name.indexOf('/');
        if (slash < 1 || slash != name.lastIndexOf('/') || slash == name.length() - 1) {
            settings.add(PRINCIPAL, "must be name/host, such as zkquorum/_HOST");
            return new QuorumSasl.Ticket(learnerSection(), "", "");
        }
        return new QuorumSasl.Ticket(learnerSection(), name.substring(0, slash), name.substring(slash + 1));
    }

    static String serverSection(Settings settings) {
        return settings.textOr(PREFIX + "server.saslLoginContext", "QuorumServer");
    }

    private String learnerSection() {
        return settings.textOr(PREFIX + "learner.saslLoginContext", "QuorumLearner");
    }

    private void complainIfRequired(String key, boolean isRequired) {
        if (isRequired) {
            settings.add(PREFIX + key, "requires " + ENABLE + "=true");
        }
    }
}
