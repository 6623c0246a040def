package io.matriarch.server.config;

import io.matriarch.core.election.ElectionAlgorithm;
import java.util.List;

/** Reads the keys for connections between servers: the election algorithm, timeouts, listen addresses, TLS and SASL. */
final class QuorumLinkReader {
    private static final List<String> SECURITY_SWITCHES = List.of(
            "sslQuorum",
            "portUnification",
            "quorum.auth.enableSasl",
            "quorum.auth.learnerRequireSasl",
            "quorum.auth.serverRequireSasl");

    private final Settings settings;
    private final ConfigValues values;

    QuorumLinkReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    void read() {
        values.tickMillis = settings.number("tickTime", values.tickMillis);
        values.electionPortBindRetry = settings.number("electionPortBindRetry", values.electionPortBindRetry);
        values.connectTimeoutMillis = settings.number("cnxTimeout", values.connectTimeoutMillis);
        values.openingTimeoutMillis = settings.number("quorumCnxnTimeoutMs", -1);
        values.listensOnAllAddresses = settings.strictBoolean("quorumListenOnAllIPs", false);
        readAlgorithm();
    }

    /** Must run after the membership is read. Compat: a standalone server needs neither quorum key stores nor quorum JAAS sections. */
    void readSecurity() {
        if (!values.members.isEmpty() || settings.memberSettings().size() > 1) {
            values.quorumTls = TlsReader.readForServers(settings);
            values.quorumSasl = new QuorumSaslReader(settings).read();
            return;
        }
        for (String key : SECURITY_SWITCHES) {
            if (!settings.textOr(key, "false").strip().equalsIgnoreCase("false")) {
                settings.warn(key, "has no effect on a standalone server, which has no connections to other servers");
            }
        }
    }

    private void readAlgorithm() {
        Setting wanted = settings.line(ElectionRules.KEY);
        if (wanted == null) {
            return;
        }
        for (ElectionAlgorithm algorithm : ElectionAlgorithm.values()) {
            if (wanted.value().equals(String.valueOf(algorithm.number()))) {
                values.leadership = values.leadership.withAlgorithm(algorithm);
                return;
            }
        }
        settings.problems().add(wanted.problem("must be from 0 to 3; the default is 3, fast leader election"));
    }
}
