package io.matriarch.compat.advisories;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.tls.Extension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Checks that two servers form no quorum if one cannot prove that it is a member. */
final class PeerChecks {
    private static final String WRONG_HOST = "not for the configured host|matches neither a configured member"
            + "|No subject alternative names matching|Failed to verify (both )?host";

    private PeerChecks() {}

    static void hostIsVerifiedInFipsMode(TestedProduct product) throws IOException {
        TlsSetup tls = new TlsSetup(product.keyDirectory("fips"));
        Path key = tls.issue("elsewhere", Extension.alternativeNames("dns:elsewhere.example"));
        assertNoQuorum(
                product.create(
                        "fips", 2, options -> tls.withQuorumKey(options, key).withSetting("fips-mode", "true")),
                WRONG_HOST);
    }

    /** The certificate has only the name that a reverse lookup of the servers' address returns. */
    static void reverseDnsCanBeDisabled(TestedProduct product) throws IOException {
        Path directory = product.keyDirectory("reverse-dns").toAbsolutePath();
        TlsSetup tls = new TlsSetup(directory);
        Path key = tls.issue("reverse", Extension.alternativeNames("dns:reverse.example"));
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 reverse.example localhost\n");
        assertNoQuorum(
                product.create(
                        "reverse-dns",
                        2,
                        options -> tls.withQuorumKey(options, key)
                                .withJvmFlag("-Djdk.net.hosts.file=" + hosts)
                                .withSetting("fips-mode", "false")
                                .withSetting("ssl.quorum.allowReverseDnsLookup", "false")),
                WRONG_HOST);
    }

    static void unauthenticatedPeerIsRejected(TestedProduct product) throws IOException {
        Path directory =
                Files.createDirectories(product.keyDirectory("peer-sasl").toAbsolutePath());
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="secret"; };
                QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="secret"; };
                """);
        EnsembleProcess pair = product.create(
                "peer-sasl",
                2,
                options -> requiringSasl(options)
                        .withJvmFlag("-Djava.security.auth.login.config=" + jaas)
                        .withSetting("fips-mode", "false"));
        // The server with the larger id opens the election connection, so server 1 decides.
        TestedProduct.removeSettings(pair.server(2), "quorum.auth.");
        assertNoQuorum(pair, "it did not authenticate|Learner not trying to authenticate");
    }

    static EnsembleOptions requiringSasl(EnsembleOptions options) {
        return options.withSetting("quorum.auth.enableSasl", "true")
                .withSetting("quorum.auth.learnerRequireSasl", "true")
                .withSetting("quorum.auth.serverRequireSasl", "true");
    }

    /** Runs the servers until one serves clients, or one logs a match for {@code rejection}. */
    static void assertNoQuorum(EnsembleProcess pair, String rejection) {
        Pattern pattern = Pattern.compile(rejection);
        try (pair) {
            pair.startAll();
            await("a quorum, or the log line " + rejection)
                    .until(() -> isServing(pair)
                            || pattern.matcher(
                                            TestedProduct.logOf(pair.server(1)) + TestedProduct.logOf(pair.server(2)))
                                    .find());
            assertThat(isServing(pair)).as("the servers formed a quorum").isFalse();
        }
    }

    private static boolean isServing(EnsembleProcess pair) {
        return pair.servers().stream().anyMatch(server -> server.status().isPresent());
    }
}
