package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.admin.observer.QuorumConnector;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ToolConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands with only a context against servers whose lines do not name their TLS ports. */
@Timeout(240)
@VerifyTier
class ContextAccessTest {
    @TempDir
    Path directory;

    private final TestIdentity ca = TestIdentity.root("ca");
    private final List<MatriarchServer> servers = new ArrayList<>();
    private final int securePort = FreePorts.next();

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::close);
    }

    @Test
    void membersWithAPlaintextAddressAreFoundAtTheirTlsPorts() throws Exception {
        start(true);
        assertMembersAreFound();
        assertThat(run(1, "shell", "reconfig", "-add", spareObserver())).contains("server 9 needs a client port");
    }

    @Test
    void aContextIsEnoughToOperateAndRestore() throws Exception {
        start(false);
        assertMembersAreFound();
        run(0, "shell", "create", "/app", "precious");
        assertThat(run(0, "shell", "getAcl", "/app")).contains("CN=admin").doesNotContain("world");
        run(0, "shell", "delete", "/app");
        run(0, "ensemble verify");
        run(0, "explain");
        String copy = directory.resolve("copy").toString();
        run(0, "backup", "--to", copy);
        assertThat(run(
                        0,
                        "history",
                        "/app",
                        "--all",
                        "--from",
                        directory.resolve("data1").toString()))
                .contains("--path /app --context " + directory + " --deleted-until");
        assertThat(run(
                        0,
                        "restore",
                        "--from",
                        copy,
                        "--at",
                        "latest",
                        "--no-wait",
                        "--save-dir",
                        directory.toString(),
                        "--yes"))
                .contains("--context " + directory);
        run(
                0,
                "restore",
                "--from",
                copy,
                "--at",
                "latest",
                "--data-dir",
                directory.resolve("offline").toString());
    }

    @Test
    void theShellAddsAMemberWithoutAClientPort() throws Exception {
        start(false);
        assertThat(run(0, "shell", "reconfig", "-add", spareObserver()))
                .contains("server.1=", "server.2=", "server.9=");
    }

    @Test
    void aServerWhoseLineNamesItsTlsPort_restartsWithOnlyTls() throws Exception {
        start(false);
        Path zooCfg = directory.resolve("data1/zoo.cfg");
        String line = run(0, "shell", "config")
                .lines()
                .filter(each -> each.startsWith("server.1="))
                .findFirst()
                .orElseThrow();
        run(0, "shell", "reconfig", "-add", line + ";127.0.0.1:" + securePort);
        assertThat(run(1, "shell", "reconfig", "-add", line)).contains("-members");
        servers.remove(0).close();

        ServerConfig config = ServerConfig.load(zooCfg);
        assertThat(config.warnings()).anyMatch(warning -> warning.contains("secureClientPort"));
        MatriarchServer restarted = MatriarchServer.start(config);
        servers.add(restarted);

        assertThat(restarted.awaitServing(Duration.ofSeconds(60))).isTrue();
        assertThat(restarted.clientPort()).isEqualTo(-1);
        run(0, "shell", "ls", "/");
    }

    @Test
    void aRefusedObserverSaysSo_andJoinsAfterItsCertificateIsReplaced() throws Exception {
        start(false);
        Path key = Files.writeString(directory.resolve("backup.pem"), clientPem("stranger"));
        assertThat(run(1, "backup", "--to", directory.resolve("copy").toString()))
                .contains("refused", "backupSubjects")
                .doesNotContain("no leader");
        Path zooCfg = Files.writeString(
                directory.resolve("backup.cfg"), "sslQuorum=true\n" + stores("ssl.quorum.", "backup"));
        ToolConfig.Observer settings = new ToolConfig.Observer(zooCfg, null);
        QuorumConnector connector = QuorumConnector.of(settings, new Network(null, 30_000));
        Files.writeString(key, "");
        assertThat(connector.withRenewedKeys(settings)).isSameAs(connector);
        Files.writeString(key, clientPem("backup"));
        EnsembleMembers members = EnsembleMembers.read(directory.resolve("data1/zoo.cfg"), true);
        ObserverConnection.join(members.quorumAddresses(), 99, connector.withRenewedKeys(settings), joined -> joined)
                .close();
    }

    private void assertMembersAreFound() {
        String second = "127.0.0.2:" + securePort;
        assertThat(run(0, "ensemble verify")).contains(second);
        assertThat(run(
                        0,
                        "ensemble verify",
                        "--config",
                        directory.resolve("data1/zoo.cfg").toString()))
                .contains(second);
    }

    private String clientPem(String name) throws Exception {
        return ca.issue(name, 100, Extension.alternativeNames("dns:" + name + ".invalid"))
                .pem();
    }

    private static String spareObserver() {
        return "server.9=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":observer";
    }

    private void start(boolean hasPlaintext) throws Exception {
        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());
        Files.writeString(
                directory.resolve("server.pem"),
                ca.issue("server", 100, Extension.alternativeNames("ip:127.0.0.1,ip:127.0.0.2,dns:localhost"))
                        .pem());
        for (String name : List.of("admin", "backup")) {
            Files.writeString(directory.resolve(name + ".pem"), clientPem(name));
        }
        Files.writeString(directory.resolve("context.properties"), """
                matriarch.servers=127.0.0.1:%d
                matriarch.acl=auth::cdrwa
                zookeeper.client.secure=true
                zookeeper.ssl.keyStore.location=admin.pem
                zookeeper.ssl.trustStore.location=ca.pem
                sslQuorum=true
                ssl.quorum.keyStore.location=backup.pem
                ssl.quorum.trustStore.location=ca.pem
                """.formatted(securePort));
        String members = IntStream.of(1, 2)
                .mapToObj(id -> "server.%d=127.0.0.%d:%d:%d".formatted(id, id, FreePorts.next(), FreePorts.next())
                        + (hasPlaintext ? ";127.0.0." + id + ":" + FreePorts.next() : ""))
                .collect(Collectors.joining("\n"));
        for (int id = 1; id <= 2; id++) {
            servers.add(MatriarchServer.start(config(id, members)));
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
    }

    private ServerConfig config(int id, String members) throws IOException {
        Path data = Files.createDirectories(directory.resolve("data" + id));
        Files.writeString(data.resolve("myid"), Integer.toString(id));
        String settings = """
                dataDir=%s
                secureClientPortAddress=127.0.0.%d
                secureClientPort=%d
                admin.serverAddress=127.0.0.%d
                admin.serverPort=%d
                admin.forceHttps=true
                admin.needClientAuth=true
                matriarch.admin.trustClientCa=true
                X509AuthenticationProvider.superUser=CN=admin
                sslQuorum=true
                matriarch.quorum.membersOnly=true
                matriarch.quorum.backupSubjects=CN=backup
                reconfigEnabled=true
                initLimit=10
                syncLimit=10
                matriarch.heartbeat.maxMillis=0
                forceSync=no
                preAllocSize=64
                """.formatted(data, id, securePort, id, FreePorts.next());
        return ServerConfig.load(Files.write(
                data.resolve("zoo.cfg"),
                List.of(settings, members, stores("ssl.", "server"), stores("ssl.quorum.", "server"))));
    }

    private String stores(String prefix, String name) {
        return prefix + "keyStore.location=" + directory.resolve(name + ".pem") + "\n" + prefix + "trustStore.location="
                + directory.resolve("ca.pem");
    }

    private String run(int exitCode, String command, String... arguments) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(List.of("--context", directory.toString()));
        words.addAll(List.of(arguments));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int actual = Main.commandLine().setOut(writer).setErr(writer).execute(words.toArray(String[]::new));
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
