package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands with wrong TLS settings. Their timeouts exceed that of the test, so they must stop as soon as they know the cause. */
@VerifyTier
@Timeout(120)
class TlsMismatchTest {
    @TempDir
    private static Path directory;

    private static MatriarchServer server;

    /** The server's certificate names only 127.0.0.1. */
    @BeforeAll
    static void start() throws Exception {
        TestIdentity ca = TestIdentity.root("ca");
        TestIdentity other = TestIdentity.root("other");
        Files.writeString(directory.resolve("ca.pem"), ca.certificatePem());
        Files.writeString(directory.resolve("other.pem"), other.certificatePem());
        Files.writeString(
                directory.resolve("server.pem"), ca.issue("server", 30).pem());
        Files.writeString(directory.resolve("ann.pem"), ca.issue("ann", 30).pem());
        Files.writeString(
                directory.resolve("stranger.pem"), other.issue("stranger", 30).pem());
        server = MatriarchServer.start(ServerConfig.load(Files.writeString(
                directory.resolve("zoo.cfg"), """
                dataDir=%1$s/data
                admin.enableServer=false
                nio.sessionlessCnxnTimeout=600000
                clientPortAddress=127.0.0.1
                clientPort=%2$d
                secureClientPortAddress=127.0.0.1
                secureClientPort=%3$d
                ssl.keyStore.location=%1$s/server.pem
                ssl.trustStore.location=%1$s/ca.pem
                """.formatted(directory, FreePorts.next(), FreePorts.next()))));
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, true,  ,         ,      the port requires TLS",
        "127.0.0.1, false, ann,      ca,    the port does not use TLS",
        "127.0.0.1, true,  ,         ca,    requires a client certificate",
        "127.0.0.1, true,  stranger, ca,    stranger.pem",
        "127.0.0.1, true,  ann,      other, must contain the servers' CA",
        "localhost, true,  ann,      ca,    does not name the host localhost"
    })
    void commandsNameTheCause(String host, boolean isTlsPort, String key, String trust, String cause)
            throws IOException {
        String options = "--servers " + host + ":" + (isTlsPort ? server.secureClientPort() : server.clientPort())
                + (trust == null ? "" : " --client-configuration " + settings(key, trust, false));
        for (String command : List.of(
                "ensemble status --timeout 10m OPTIONS",
                "ensemble safe-to-stop 1 --timeout 10m OPTIONS",
                "ensemble verify --timeout 10m OPTIONS",
                "shell --wait 10m OPTIONS ls /",
                "leader /a --timeout 10m OPTIONS")) {
            assertThat(failure(command.replace("OPTIONS", options))).as(command).contains(cause, "--context");
        }
    }

    @Test
    void reverseLookupOfTheClient_isExplained_andTheAdviceWorks() throws IOException {
        String shell = "shell --wait 10m --servers 127.0.0.1:" + server.secureClientPort() + " --client-configuration ";
        assertThat(failure(shell + settings("ann", "ca", true) + " ls /"))
                .contains("does not name the host localhost", "zookeeper.sasl.client=false");
        assertThat(run(shell + settings("ann", "ca", false) + " ls /", new StringWriter()))
                .isZero();
    }

    @Test
    void logLinesOfLibraries_goToStandardError() {
        ProcessResult result = ProcessCommand.java(Start.class, "-Dmatriarch.log.level=WARN")
                .arguments("leader", "/a", "--timeout=10m", "--servers", "127.0.0.1:" + server.secureClientPort())
                .separateErrors()
                .run();
        assertThat(result.output()).isEmpty();
        assertThat(result.errors()).contains("WARN", "requires TLS");
    }

    private static Path settings(String key, String trust, boolean usesSasl) throws IOException {
        return Files.write(
                Files.createTempFile(directory, "client", ".properties"),
                List.of(
                        "zookeeper.client.secure=true",
                        "zookeeper.sasl.client=" + usesSasl,
                        "zookeeper.sasl.client.allowReverseDnsLookup=true",
                        key == null ? "" : "zookeeper.ssl.keyStore.location=" + directory.resolve(key + ".pem"),
                        "zookeeper.ssl.trustStore.location=" + directory.resolve(trust + ".pem")));
    }

    private static String failure(String command) {
        StringWriter output = new StringWriter();
        assertThat(run(command, output)).as("%s: %s", command, output).isNotZero();
        return output.toString().replaceAll("\\s+", " ");
    }

    private static int run(String command, StringWriter output) {
        PrintWriter writer = new PrintWriter(output, true);
        return Main.commandLine().setOut(writer).setErr(writer).execute(command.split(" "));
    }
}
