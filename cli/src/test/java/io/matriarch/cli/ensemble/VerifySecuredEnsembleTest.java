package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.backup.BackupCommand;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ConfigCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code ensemble verify} against an in-process ensemble that requires TLS and SASL on its quorum ports. */
@Timeout(120)
@VerifyTier
class VerifySecuredEnsembleTest {
    private static final String JAAS = "java.security.auth.login.config";
    private static final List<MatriarchServer> SERVERS = new ArrayList<>();

    @TempDir
    private static Path directory;

    private static String settings;
    private static QuorumStores untrusted;

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                QuorumServer { DigestLoginModule required user_zk="secret"; };
                QuorumLearner { DigestLoginModule required username="zk" password="secret"; };
                Wrong { DigestLoginModule required username="zk" password="wrong"; };
                """);
        System.setProperty(JAAS, jaas.toString());
        Configuration.setConfiguration(null);
        untrusted = QuorumStores.create(Files.createDirectory(directory.resolve("untrusted")), "ip:127.0.0.1");
        int[] ports = freePorts(6);
        settings = QuorumStores.create(directory, "ip:127.0.0.1").settings()
                + """
                sslQuorum=true
                quorum.auth.enableSasl=true
                quorum.auth.learnerRequireSasl=true
                quorum.auth.serverRequireSasl=true
                initLimit=10
                syncLimit=5
                admin.enableServer=false
                server.1=127.0.0.1:%d:%d;127.0.0.1:%d
                server.2=127.0.0.1:%d:%d;127.0.0.1:%d
                """.formatted(ports[0], ports[1], ports[2], ports[3], ports[4], ports[5]);
        for (int id = 1; id <= 2; id++) {
            Path data = Files.createDirectory(directory.resolve("data" + id));
            Files.writeString(data.resolve("myid"), id + "\n");
            Path zooCfg = Files.writeString(data.resolve("zoo.cfg"), settings + "dataDir=" + data + "\n");
            SERVERS.add(MatriarchServer.start(ConfigCheck.of(zooCfg).config().orElseThrow()));
        }
        for (MatriarchServer server : SERVERS) {
            assertThat(server.awaitServing(Duration.ofSeconds(90))).isTrue();
        }
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(MatriarchServer::close);
        System.clearProperty(JAAS);
        Configuration.setConfiguration(null);
    }

    private static int[] freePorts(int count) {
        return IntStream.generate(FreePorts::next).limit(count).toArray();
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.3", "TLSv1.2"})
    void settingsOfAServer_joinTheLeader(String protocol) throws IOException {
        assertThat(verify(settings + "ssl.quorum.protocol=" + protocol))
                .as(out.toString())
                .isZero();
        assertThat(out.toString()).contains("equal at zxid");
    }

    @ParameterizedTest
    @CsvSource({
        "sslQuorum=false, sslQuorum",
        "quorum.auth.learnerRequireSasl=false;quorum.auth.serverRequireSasl=false, quorum.auth",
        "quorum.auth.learner.saslLoginContext=Wrong, rejected user zk",
        "quorum.auth.learner.saslLoginContext=Missing, section Missing",
        "ssl.quorum.keyStore.password=wrong, keys.p12",
        "ssl.quorum.keyStore.location=missing.p12, missing.p12",
    })
    void settingsThatCannotWork_areExplained(String lines, String fact) throws IOException {
        assertThat(verify(settings + lines.replace(';', '\n')))
                .as(out.toString())
                .isEqualTo(2);
        assertThat(out.toString()).contains(fact);
    }

    @Test
    void membersWithOneClientAddress_countAsOneServer() throws IOException {
        String port = settings.substring(settings.lastIndexOf(':') + 1).strip();
        assertThat(verify(settings.replaceAll(";127.0.0.1:\\d+", "") + "clientPort=" + port))
                .as(out.toString())
                .isEqualTo(2);
        assertThat(out.toString()).containsOnlyOnce(port + " equal").contains("not verified", "only 1 of 2 servers");
    }

    @Test
    void twoAddressesOfOneServer_countAsOneServer() throws IOException {
        String port = settings.substring(settings.lastIndexOf(':') + 1).strip();
        assertThat(verify(settings.replaceFirst(";127.0.0.1:\\d+", ";localhost:" + port)))
                .as(out.toString())
                .isEqualTo(2);
        assertThat(out.toString()).contains("not verified", "only 1 of 2 servers");
    }

    @Test
    void rejoin_usesTheStoresThatTheFilesHoldThen(@TempDir Path own) throws Exception {
        Path trusted = directory.resolve(untrusted.file().getFileName());
        Path store = Files.copy(trusted, own.resolve("renewed.p12"));
        List<Integer> ports = Pattern.compile("server\\.\\d=127.0.0.1:(\\d+)")
                .matcher(settings)
                .results()
                .map(line -> Integer.valueOf(line.group(1)))
                .toList();
        try (ClientProxy first = ClientProxy.raw(ports.get(0));
                ClientProxy second = ClientProxy.raw(ports.get(1))) {
            String text = settings.replace(trusted.toString(), store.toString())
                    .replace(":" + ports.get(0) + ":", ":" + first.port() + ":")
                    .replace(":" + ports.get(1) + ":", ":" + second.port() + ":");
            try (BackgroundVerify run =
                    new BackgroundVerify("--config", Files.writeString(own.resolve("zoo.cfg"), text), "--for", "3d")) {
                run.awaitLine("joined", 1);
                Files.copy(untrusted.file(), store, StandardCopyOption.REPLACE_EXISTING);
                first.breakConnections();
                second.breakConnections();
                assertThat(run.awaitLine("disconnected", 2).path("why").asString())
                        .contains("trust store");
                Files.copy(trusted, store, StandardCopyOption.REPLACE_EXISTING);
                run.awaitLine("joined", 2);
            }
        }
    }

    @Test
    void backup_joinsWithTheSameSettings() throws IOException {
        Path zooCfg = Files.writeString(directory.resolve("backup.cfg"), settings);
        int exit = new CommandLine(new BackupCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(
                        "--config",
                        zooCfg.toString(),
                        "--to",
                        directory.resolve("backup").toString());
        assertThat(exit).as(out.toString()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"matriarch.quorum.jaas, Own", "java.security.auth.login.config, Added"})
    void aContext_addsItsJaasFileToThatOfTheJvm(String key, String section) throws IOException {
        Files.writeString(
                directory.resolve(section),
                section + " { DigestLoginModule required username=\"zk\" password=\"secret\"; };");
        List<String> lines = new ArrayList<>(
                settings.lines().filter(line -> line.matches("(ssl|quorum).*")).toList());
        lines.add("matriarch.servers=" + settings.substring(settings.lastIndexOf(';') + 1));
        lines.add("quorum.auth.learner.saslLoginContext=" + section);
        lines.add(key + "=" + section);
        try {
            int exit = new CommandLine(new VerifyCommand())
                    .setOut(new PrintWriter(out, true))
                    .execute(
                            "--context",
                            Files.write(directory.resolve("context"), lines).toString());
            assertThat(exit).as(out.toString()).isZero();
            assertThat(Configuration.getConfiguration().getAppConfigurationEntry("QuorumLearner"))
                    .isNotNull();
        } finally {
            Configuration.setConfiguration(null);
        }
    }

    @Test
    void contextWithTlsForClientsOnly_needsAQuorumCertificate(@TempDir Path own) throws Exception {
        TestIdentity identity = TestIdentity.selfSigned("test", Extension.alternativeNames("ip:127.0.0.1"));
        String stores = "ssl.quorum.keyStore.location=" + Files.writeString(own.resolve("key.pem"), identity.pem())
                + "\nssl.quorum.trustStore.location="
                + Files.writeString(own.resolve("ca.pem"), identity.certificatePem()) + "\n";
        String clientStores = stores.replace("ssl.quorum.", "ssl.");
        int[] ports = freePorts(3);
        Files.writeString(own.resolve("myid"), "1\n");
        Path zooCfg = Files.writeString(
                own.resolve("zoo.cfg"), stores + clientStores + """
                        sslQuorum=true
                        standaloneEnabled=false
                        initLimit=10
                        syncLimit=5
                        admin.enableServer=false
                        server.1=127.0.0.1:%d:%d
                        secureClientPortAddress=127.0.0.1
                        secureClientPort=%d
                        dataDir=%s
                        """.formatted(ports[0], ports[1], ports[2], own));
        String client = "matriarch.servers=127.0.0.1:" + ports[2] + "\nzookeeper.client.secure=true\n"
                + stores.replace("ssl.quorum.", "zookeeper.ssl.");
        Path context = own.resolve("context");
        try (MatriarchServer server =
                MatriarchServer.start(ConfigCheck.of(zooCfg).config().orElseThrow())) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();

            assertThat(verify("--context", Files.writeString(context, client)))
                    .as("%s", out)
                    .isEqualTo(2);
            assertThat(out.toString())
                    .contains("no certificate for the quorum port", "ssl.quorum.keyStore.location", "ensemble/admin");
            assertThat(verify("--context", Files.writeString(context, client + "sslQuorum=true\n" + stores)))
                    .as("%s", out)
                    .isZero();
        }
    }

    @Test
    void leaderWithAnUntrustedCertificate_isRejected() throws IOException {
        assertThat(verify(settings + untrusted.settings())).as(out.toString()).isEqualTo(2);
        assertThat(out.toString()).contains("CN=test", "trust store " + untrusted.file());
    }

    @Test
    void leaderWithACertificateForAnotherHost_isRejected(@TempDir Path other) throws Exception {
        QuorumStores stores = QuorumStores.create(other, "dns:elsewhere.invalid");
        int[] ports = freePorts(3);
        String alone = stores.settings()
                + "sslQuorum=true\nstandaloneEnabled=false\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\n"
                + "server.1=127.0.0.1:%d:%d;127.0.0.1:%d\n".formatted(ports[0], ports[1], ports[2]);
        Files.writeString(other.resolve("myid"), "1\n");
        Path zooCfg = Files.writeString(
                other.resolve("zoo.cfg"), alone + "ssl.quorum.hostnameVerification=false\ndataDir=" + other + "\n");
        try (MatriarchServer server =
                MatriarchServer.start(ConfigCheck.of(zooCfg).config().orElseThrow())) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
            assertThat(verify(alone)).as(out.toString()).isEqualTo(2);
            assertThat(out.toString()).contains("elsewhere.invalid", "ssl.quorum.hostnameVerification=false");
            assertThat(verify(alone + "ssl.quorum.hostnameVerification=false"))
                    .as(out.toString())
                    .isZero();
        }
    }

    /** Runs with a configuration that has neither a dataDir nor a myid, as on an operator's machine. */
    private int verify(String text) throws IOException {
        return verify("--config", Files.writeString(directory.resolve("tool.cfg"), text + "\n"));
    }

    private int verify(String option, Path file) {
        return new CommandLine(new VerifyCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(option, file.toString(), "--full");
    }
}
