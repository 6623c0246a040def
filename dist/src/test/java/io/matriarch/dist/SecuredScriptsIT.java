package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.dist.Installation.Answer;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.tls.TestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts, and the commands that {@code adopt} prints, against a server that accepts only mutual TLS. */
class SecuredScriptsIT {
    private static Installation installation;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        installation = Installation.below(directory);
        installation.with("XDG_CONFIG_HOME", installation.file("empty").toString());
        TestIdentity servers = TestIdentity.root("servers");
        TestIdentity clients = TestIdentity.root("clients");
        write("server-ca.pem", servers.certificatePem());
        write("client-ca.pem", clients.certificatePem());
        write("server.pem", servers.issue("server", 365).pem());
        for (Map.Entry<String, TestIdentity> user :
                Map.of("conf", clients, "ann", clients, "stranger", servers).entrySet()) {
            String name = user.getKey();
            write(name + "/client.pem", user.getValue().issue(name, 365).pem());
            String settings =
                    """
                    zookeeper.client.secure=true
                    zookeeper.sasl.client=false
                    zookeeper.ssl.keyStore.location=%s
                    zookeeper.ssl.trustStore.location=%s
                    """.formatted(installation.file(name + "/client.pem"), installation.file("server-ca.pem"));
            write(name + "/client.properties", settings);
            write(name + "/context.properties", settings + "matriarch.servers=127.0.0.1:" + installation.port());
            write(name + "/matriarch/default-context", installation.file(name).toString());
        }
        write("data/myid", "1");
        write("data/initialize", "");
        write("conf/zoo.cfg", """
                dataDir=%1$s/data
                initLimit=10
                syncLimit=5
                standaloneEnabled=false
                reconfigEnabled=true
                server.1=127.0.0.1:%3$d:%4$d:participant
                secureClientPortAddress=127.0.0.1
                secureClientPort=%2$d
                ssl.keyStore.location=%1$s/server.pem
                ssl.trustStore.location=%1$s/client-ca.pem
                X509AuthenticationProvider.superUser=CN=ann
                sslQuorum=true
                sslQuorumReloadCertFiles=true
                ssl.quorum.keyStore.location=%1$s/server.pem
                ssl.quorum.trustStore.location=%1$s/server-ca.pem
                matriarch.quorum.membersOnly=true
                matriarch.quorum.backupSubjects=CN=backup
                admin.serverAddress=127.0.0.1
                admin.serverPort=%5$d
                admin.forceHttps=true
                admin.needClientAuth=true
                matriarch.admin.trustClientCa=true
                4lw.commands.whitelist=srvr,mntr,ruok,isro,conf,jrnl,peer
                """.formatted(
                installation.file(""), installation.port(), FreePorts.next(), FreePorts.next(), FreePorts.next()));
        // The script then connects to localhost, which the certificate does not name.
        write("conf/any.cfg", "secureClientPort=" + installation.port());
        assertThat(succeed("zkServer.sh start")).contains("STARTED");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> run("zkServer.sh status").exit() == 0);
    }

    @AfterAll
    static void stop() {
        installation.run("zkServer.sh", "stop");
    }

    @ParameterizedTest
    @CsvSource({
        "zkCli.sh whoami, CN=conf",
        "zkCli.sh --json whoami, CN=conf",
        "XDG_CONFIG_HOME=$PWD/ann zkCli.sh -waitforconnection whoami, CN=ann",
        "MATRIARCH_CONTEXT=ann zkCli.sh whoami, CN=ann",
        "MATRIARCH_CONTEXT=stranger zkCli.sh --context ann ls /, Connecting to 127.0.0.1",
        "zkCli.sh -client-configuration ann/client.properties whoami, CN=ann",
        "CLIENT_JVMFLAGS=-Dzookeeper.ssl.keyStore.location=ann/client.pem zkCli.sh whoami, CN=ann",
        "MATRIARCH_CONTEXT=stranger zkServer.sh status --context ann any.cfg, Mode: leader",
        "XDG_CONFIG_HOME=$PWD/stranger zkServer.sh status, Mode: leader",
        "CLIENT_JVMFLAGS=$(sed s/^/-D/ ann/client.properties) zkServer.sh --context=stranger status, Mode: leader"
    })
    void scriptsUseTheSelectedSettings(String command, String expected) {
        assertThat(succeed(command)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "zkCli.sh --context none -server 127.0.0.1:PORT ls /, 1, the port requires TLS",
        "zkCli.sh --context missing ls /, 2, no context named",
        "zkServer.sh status --context stranger, 1, does not trust the certificate"
    })
    void scriptsExplainWrongSettings(String command, int exitCode, String expected) {
        Answer answer = run(command.replace("PORT", Integer.toString(installation.port())));
        assertThat(answer.err()).contains(expected);
        assertThat(answer.exit()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({
        "adopt conf --client-configuration ann/client.properties",
        "adopt conf --context ann",
        "server --check --full conf/zoo.cfg"
    })
    void printedCommandsRun(String arguments) {
        List<String> printed = succeed("matriarch " + arguments)
                .replaceAll("\\\\\n *", "")
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("matriarch (shell|ensemble verify) .*"))
                .distinct()
                .toList();
        assertThat(printed).isNotEmpty();
        printed.forEach(command -> succeed(command));
    }

    @Test
    void checkWithAProtectedRoot_warnsOnlyOfTheRunningServer() {
        succeed("zkCli.sh --context ann setAcl / world:anyone:r,x509:CN=ann:cdrwa");
        assertThat(succeed("matriarch server --check conf/zoo.cfg"))
                .containsPattern("Warnings:\\s+Process \\d+ holds[^\\[]*\\[directory-lock]\\s+Ports:");
    }

    private static String succeed(String command) {
        Answer answer = run(command);
        assertThat(answer.exit()).as("%s: %s", command, answer).isZero();
        return answer.out();
    }

    private static Answer run(String command) {
        return Installation.run(
                installation.prepared(ProcessCommand.shell(command)).firstOnPath(installation.file("bin")));
    }

    private static void write(String name, String text) throws IOException {
        Files.createDirectories(installation.file(name).getParent());
        Files.writeString(installation.file(name), text);
    }
}
