package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ConfigCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands with a correct SASL password, in and out of the FIPS mode of ZooKeeper's client. */
@Timeout(60)
@VerifyTier
class FipsModeTest {
    private static final String JAAS = "java.security.auth.login.config";

    @TempDir
    private static Path directory;

    private static MatriarchServer server;

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="ann" password="secret"; };
                """);
        System.setProperty(JAAS, jaas.toString());
        Configuration.setConfiguration(null);
        Path zooCfg = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPortAddress=127.0.0.1
                clientPort=0
                admin.enableServer=false
                authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                """.formatted(directory));
        server = MatriarchServer.start(ConfigCheck.of(zooCfg).config().orElseThrow());
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
    }

    @AfterAll
    static void stop() {
        server.close();
        System.clearProperty(JAAS);
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell whoami", "leader --path /a", "elect --path /a -- true"})
    void fipsMode_isNamedInsteadOfTheCredentials(String command) throws IOException {
        assertThat(run(command, "")).isNotZero();
        assertThat(out.toString()).contains("zookeeper.fips-mode=false").doesNotContain("credentials");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper.fips-mode=false", "zookeeper.sasl.client=false"})
    void otherSettings_connect(String setting) throws IOException {
        assertThat(run("shell whoami", setting)).as(out.toString()).isZero();
    }

    @Test
    void witness_doesNotStartWithALoginThatCannotWork() {
        int exit = Main.commandLine()
                .setErr(new PrintWriter(out, true))
                .execute("witness", "--socket", directory.resolve("witness").toString());
        assertThat(exit).isEqualTo(2);
        assertThat(out.toString()).contains("zookeeper.fips-mode=false");
    }

    @Test
    void commandWithoutASession_isUnaffected() throws IOException {
        assertThat(run("ensemble status", "")).as(out.toString()).isZero();
    }

    private int run(String command, String setting) throws IOException {
        Path settings = Files.writeString(directory.resolve("client.properties"), setting);
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(
                words.get(0).equals("ensemble") ? 2 : 1,
                List.of(
                        words.get(0).equals("shell") ? "-server" : "--servers",
                        "127.0.0.1:" + server.clientPort(),
                        "--client-configuration",
                        settings.toString()));
        return Main.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(words.toArray(String[]::new));
    }
}
