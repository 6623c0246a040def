package io.matriarch.compat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** Keys, certificates and passwords for the links between the servers of one test, made in a directory of its own. */
final class PeerSecurity {
    private static final String PASSWORD = KeyStores.PASSWORD;

    private final Path directory;
    private final Path keys;
    private final Path trust;
    private final Path jaas;

    /** Makes a key for 127.0.0.1, a store that trusts it, and a JAAS file. */
    PeerSecurity(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.keys = this.directory.resolve("keys.jks");
        this.trust = this.directory.resolve("trust.p12");
        this.jaas = this.directory.resolve("jaas.conf");
        TestIdentity identity = TestIdentity.selfSigned("zk", TlsSetup.LOOPBACK);
        KeyStores.writeKeyStore(keys, identity);
        KeyStores.writeTrustStore(trust, identity.certificate());
        Files.writeString(jaas, """
                QuorumServer {
                    org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="between servers";
                };
                QuorumLearner {
                    org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="between servers";
                };
                """);
    }

    /** Where the stores are. */
    EnsembleOptions withStores(EnsembleOptions options) {
        return options.withSetting("ssl.quorum.keyStore.location", keys.toString())
                .withSetting("ssl.quorum.keyStore.password", PASSWORD)
                .withSetting("ssl.quorum.trustStore.location", trust.toString())
                .withSetting("ssl.quorum.trustStore.password", PASSWORD);
    }

    /** Nothing but TLS. */
    EnsembleOptions withTls(EnsembleOptions options) {
        return withStores(options).withSetting("sslQuorum", "true");
    }

    /** Everybody must know the password. */
    EnsembleOptions withSasl(EnsembleOptions options) {
        return options.withJvmFlag("-Djava.security.auth.login.config=" + jaas)
                // Without it, Apache 3.9 refuses DIGEST-MD5.
                .withSetting("fips-mode", "false")
                .withSetting("quorum.auth.enableSasl", "true")
                .withSetting("quorum.auth.learnerRequireSasl", "true")
                .withSetting("quorum.auth.serverRequireSasl", "true");
    }

    /** Returns a file for --client-configuration that gives a command the servers' JAAS file. */
    Path commandSettings() throws IOException {
        return Files.writeString(
                directory.resolve("client.properties"), "java.security.auth.login.config=" + jaas + "\n");
    }

    /** Adds lines to a server's zoo.cfg, in place of earlier ones of the same keys; for its next start. */
    static void reconfigure(ServerProcess server, Map<String, String> settings) {
        StringBuilder lines = new StringBuilder();
        settings.forEach(
                (key, value) -> lines.append(key).append('=').append(value).append('\n'));
        try {
            Files.writeString(
                    server.log().resolveSibling("zoo.cfg"),
                    lines,
                    StandardCharsets.ISO_8859_1,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change the configuration of " + server, e);
        }
    }

    /** Kills server after server, changes it, and waits until the ensemble is whole again. */
    static void rollOut(EnsembleProcess ensemble, Map<String, String> settings) {
        for (ServerProcess server : ensemble.servers()) {
            server.kill();
            reconfigure(server, settings);
            server.start();
            ensemble.awaitServing(SecuredMixedEnsembleMatrix.BOUND);
        }
    }
}
