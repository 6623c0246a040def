package io.matriarch.server.config;

import java.security.Security;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the settings for SASL between servers: quorum.auth.* and the JAAS sections (SURFACE-8.4, ELECTION-1.10). */
final class QuorumSaslReader {

    private final Settings settings;

    QuorumSaslReader(Settings settings) {
        this.settings = settings;
    }

    /** Returns null if SASL is disabled or if the settings are invalid. */
    @Nullable
    QuorumSasl read() {
        boolean isEnabled = settings.get(ConfigKeys.QUORUM_SASL);
        boolean authenticates = settings.get(ConfigKeys.LEARNER_SASL);
        boolean requires = settings.get(ConfigKeys.SERVER_SASL);
        if (!isEnabled) {
            complainIfRequired(ConfigKeys.LEARNER_SASL, authenticates);
            complainIfRequired(ConfigKeys.SERVER_SASL, requires);
            return null;
        }
        if (requires && !authenticates) {
            settings.add(
                    ConfigKeys.SERVER_SASL,
                    "requires " + ConfigKeys.LEARNER_SASL + "=true as well, or the servers reject each other");
        }
        int problems = settings.problems().size();
        JaasFile file = JaasFile.load(settings, ConfigKeys.QUORUM_SASL, true);
        if (file == null) {
            return null;
        }
        String server = settings.get(ConfigKeys.SERVER_SECTION);
        String learner = settings.get(ConfigKeys.LEARNER_SECTION);
        QuorumSasl.Ticket ticket =
                file.credentials().isKerberos(learner) ? ticket(learner) : new QuorumSasl.Ticket(learner, "", "");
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
        if (settings.get(ConfigKeys.FIPS_MODE)) {
            settings.add(
                    ConfigKeys.QUORUM_SASL,
                    "DIGEST-MD5 is not allowed with fips-mode=true; use Kerberos or TLS between servers instead");
        }
        if (Security.getProviders("SaslServerFactory.DIGEST-MD5") == null) {
            settings.add(
                    ConfigKeys.QUORUM_SASL,
                    "this JVM does not support the SASL mechanism DIGEST-MD5 (module java.security.sasl)");
        }
    }

    /** Compat: a realm in the value is accepted but ignored. The realm of a host-based principal comes from krb5.conf. */
    private QuorumSasl.Ticket ticket(String learner) {
        String text = settings.get(ConfigKeys.SERVICE_PRINCIPAL);
        int realm = text.indexOf('@');
        String name = realm < 0 ? text : text.substring(0, realm);
        int slash = name.indexOf('/');
        if (slash < 1 || slash != name.lastIndexOf('/') || slash == name.length() - 1) {
            settings.add(ConfigKeys.SERVICE_PRINCIPAL, "must be name/host, such as zkquorum/_HOST");
            return new QuorumSasl.Ticket(learner, "", "");
        }
        return new QuorumSasl.Ticket(learner, name.substring(0, slash), name.substring(slash + 1));
    }

    private void complainIfRequired(Key<?> key, boolean isRequired) {
        if (isRequired) {
            settings.add(key, "requires " + ConfigKeys.QUORUM_SASL + "=true");
        }
    }
}
