package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
@VerifyTier
class TopCommandTest {
    private final StringWriter out = new StringWriter();

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        return new CommandLine(new TopCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(arguments);
    }

    private static TestEnsemble start(int size) {
        TestEnsemble ensemble = TestEnsemble.start(size);
        ensemble.awaitServing(Duration.ofSeconds(60));
        return ensemble;
    }

    private static RawConnection connect(TestServer server) throws IOException {
        String[] address = server.connectString().split(":");
        RawConnection connection =
                new RawConnection(new InetSocketAddress(address[0], Integer.parseInt(address[1])), 60_000);
        assertThat(connection.openSession(60_000)).isNotNull();
        return connection;
    }

    private static void exists(RawConnection connection, String path, boolean watch) throws IOException {
        connection.send(new Request.Exists(path, watch));
        connection.read();
    }

    @Test
    void ranksClientsAndPathsOfAllServers() throws Exception {
        try (TestEnsemble ensemble = start(3);
                RawConnection reader = connect(ensemble.server(2));
                RawConnection watcher = connect(ensemble.server(3))) {
            for (int i = 0; i < 30; i++) {
                exists(watcher, "/watched/" + i, true);
            }
            String servers = ensemble.connectString();
            CompletableFuture<Integer> top =
                    Background.supply(() -> run("--servers", servers, "--duration", "1s", "--timeout", "60", "--json"));
            while (!top.isDone()) {
                exists(reader, "/hot", false);
            }
            assertThat(top.join()).as("%s", out).isZero();
            JsonNode load = new JsonMapper().readTree(out.toString());
            assertThat(load.path("servers")).hasSize(3);
            assertThat(load.at("/total/watches").asInt()).isEqualTo(30);
            assertThat(load.at("/paths/0/name").asString()).isEqualTo("/hot");
            assertThat(load.at("/clients/0/server").asString())
                    .isEqualTo(ensemble.server(2).connectString());
            assertThat(load.at("/clients/0/session").asString()).startsWith("0x2");

            ensemble.kill(2);
            assertThat(run(
                            "--servers",
                            ensemble.connectString(),
                            "--duration",
                            "1s",
                            "--timeout",
                            "60",
                            "--sort",
                            "watches",
                            "--limit",
                            "1"))
                    .isEqualTo(2);
            assertThat(out.toString())
                    .containsPattern(" 30  /watched/\\*\\*\n")
                    .contains("WARNING: " + ensemble.server(2).connectString(), "Unknown: ");
        }
    }

    @Test
    void countsConnectionsThatCloseDuringTheMeasurement() throws Exception {
        try (TestEnsemble ensemble = start(1)) {
            CompletableFuture<Integer> top = Background.supply(
                    () -> run("--servers", ensemble.connectString(), "--duration", "1s", "--timeout", "60", "--json"));
            while (!top.isDone()) {
                try (RawConnection connection = connect(ensemble.server(1))) {
                    exists(connection, "/short", false);
                }
            }
            JsonNode load = new JsonMapper().readTree(out.toString());
            assertThat(load.at("/hosts/0/name").asString()).isEqualTo("127.0.0.1");
            assertThat(load.at("/hosts/0/requestsPerSecond").asDouble())
                    .isGreaterThan(2 * load.at("/clients/0/requestsPerSecond").asDouble());
        }
    }

    @Test
    void namesTheSettingIfTheWordIsNotAllowed() {
        try (TestEnsemble ensemble = TestEnsemble.start(1, config -> config.fourLetterWords(List.of("srvr")))) {
            assertThat(run("--servers", ensemble.connectString(), "--follow", "--duration", "1999ms"))
                    .isEqualTo(2);
            assertThat(out.toString()).contains("'busy'", "4lw.commands.whitelist");
        }
    }

    @ParameterizedTest
    @CsvSource({"--sort, size", "--limit, 51", "--duration, 10ms"})
    void rejectsInvalidOptions(String option, String value) {
        assertThat(run("--servers", "127.0.0.1:1", option, value)).isEqualTo(2);
        assertThat(out.toString().lines().findFirst().orElseThrow()).contains(option, value);
    }
}
