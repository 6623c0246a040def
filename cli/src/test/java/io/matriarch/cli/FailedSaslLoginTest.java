package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands with a wrong SASL password, against servers that have only TLS ports. */
@Timeout(180)
@VerifyTier
class FailedSaslLoginTest {
    private static final String JAAS = "java.security.auth.login.config";

    @TempDir
    Path directory;

    private final List<MatriarchServer> servers = new ArrayList<>();
    private final List<String> connection = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::close);
        System.clearProperty(JAAS);
        Configuration.setConfiguration(null);
    }

    @Test
    void failedSaslLogin_isReportedIfTheServersRequireOne() throws Exception {
        logIn("secret");
        start(
                "authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nsessionRequireClientSASLAuth=true");
        run(0, "backup", "--to", directory.resolve("backup"));
        run(0, "ensemble verify", "--full");

        logIn("wrong");
        assertThat(run(2, "ensemble verify", "--full")).contains("SASL");
    }

    /** A server's JAAS file, which backup needs for the quorum port, may have a Client section that does not work. */
    @Test
    void failedSaslLogin_isHarmlessIfTheServersDoNotRequireOne() throws Exception {
        logIn("wrong");
        start("authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        run(0, "backup", "--to", directory.resolve("backup"));
    }

    private void logIn(String password) throws IOException {
        Path file = Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="ann" password="%s"; };
                """.formatted(password));
        System.setProperty(JAAS, file.toString());
        Configuration.setConfiguration(null);
    }

    private void start(String authentication) throws Exception {
        TestIdentity identity =
                TestIdentity.selfSigned("test", Extension.alternativeNames("ip:127.0.0.1,dns:localhost"));
        String stores = """
                ssl.keyStore.location=%1$s
                ssl.keyStore.password=%3$s
                ssl.trustStore.location=%2$s
                ssl.trustStore.password=%3$s
                """.formatted(
                        KeyStores.writeKeyStore(directory.resolve("keys.p12"), identity),
                        KeyStores.writeTrustStore(directory.resolve("trust.p12"), identity.certificate()),
                        KeyStores.PASSWORD);
        String common = stores + """
                server.1=127.0.0.1:%d:%d
                server.2=127.0.0.1:%d:%d
                initLimit=10
                syncLimit=5
                forceSync=no
                preAllocSize=64
                fips-mode=false
                4lw.commands.whitelist=*
                secureClientPortAddress=127.0.0.1
                admin.enableServer=false
                """.formatted(FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next());
        List<String> addresses = new ArrayList<>();
        for (int id = 1; id <= 2; id++) {
            Path data = Files.createDirectory(directory.resolve("server" + id));
            Files.writeString(data.resolve("myid"), Integer.toString(id));
            int port = FreePorts.next();
            addresses.add("127.0.0.1:" + port);
            List<String> lines = List.of(common, authentication, "dataDir=" + data, "secureClientPort=" + port);
            servers.add(MatriarchServer.start(ServerConfig.load(Files.write(data.resolve("zoo.cfg"), lines))));
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
        Path client = Files.writeString(
                directory.resolve("client.properties"),
                stores.replace("ssl.", "zookeeper.ssl.") + "zookeeper.client.secure=true\nzookeeper.fips-mode=false\n");
        connection.addAll(
                List.of("--servers", String.join(",", addresses), "--client-configuration", client.toString()));
    }

    private String run(int exitCode, String command, Object... arguments) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(connection);
        Stream.of(arguments).map(String::valueOf).forEach(words::add);
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int actual = Main.commandLine().setOut(writer).setErr(writer).execute(words.toArray(String[]::new));
        assertThat(actual).as("%s: %s", command, output).isEqualTo(exitCode);
        return output.toString();
    }
}
