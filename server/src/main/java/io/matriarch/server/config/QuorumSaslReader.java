package io.matriarch.server.config;

import java.security.Security;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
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
        JaasFile jaas = new JaasFile(settings, ENABLE);
        AppConfigurationEntry server = jaas.section(serverSection(), true);
        AppConfigurationEntry learner = jaas.section(learnerSection(), false);
        if (server == null || learner == null) {
            return null;
        }
        if (!JaasFile.isKerberos(server) || !JaasFile.isKerberos(learner)) {
            complainWithoutDigest();
        }
        QuorumSasl.Acceptor acceptor =
                JaasFile.isKerberos(server) ? new QuorumSasl.Keys(serverSection()) : passwords(server);
        QuorumSasl.Initiator initiator = JaasFile.isKerberos(learner) ? ticket() : password(learner);
        return settings.problems().size() > problems
                ? null
                : new QuorumSasl(authenticates, requires, initiator, acceptor);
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

    private QuorumSasl.Passwords passwords(AppConfigurationEntry server) {
        Map<String, String> passwords = JaasFile.passwords(server);
        if (passwords.isEmpty()) {
            settings.add(ENABLE, "the server section of the JAAS file has no user_NAME=\"password\" option");
        }
        return new QuorumSasl.Passwords(passwords);
    }

    private QuorumSasl.Password password(AppConfigurationEntry learner) {
        Object user = learner.getOptions().get("username");
        Object password = learner.getOptions().get("password");
        if (user == null || password == null) {
            settings.add(ENABLE, "the learner section of the JAAS file needs username and password options");
        }
        return new QuorumSasl.Password(String.valueOf(user), String.valueOf(password));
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

    private String serverSection() {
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
