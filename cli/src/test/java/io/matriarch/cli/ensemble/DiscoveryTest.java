package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.ClassicEnsemble;
import io.matriarch.cli.explain.ExplainCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands against ensembles whose server lines have no client addresses. */
@Timeout(120)
@VerifyTier
class DiscoveryTest {
    @TempDir
    Path directory;

    private String run(String... args) {
        StringWriter out = new StringWriter();
        new CommandLine(new EnsembleCommand())
                .addSubcommand(new ExplainCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(args);
        return out.toString().replaceAll("\\s+", " ");
    }

    private JsonNode status(String servers) throws IOException {
        return new JsonMapper().readTree(run("status", "--json", "--servers", servers));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void oneAddressIsEnoughIfTheMembersShareAClientPort(int withoutPeer) throws Exception {
        try (ClassicEnsemble ensemble =
                new ClassicEnsemble(directory, true, List.of(1, 2, 3).subList(0, withoutPeer))) {
            String one = ensemble.address(1);
            JsonNode status = status(one);
            assertThat(status.path("servers").findValuesAsString("sid")).containsExactly("1", "2", "3");
            assertThat(status.path("servingVoters").asInt()).isEqualTo(3);
            assertThat(status.path("warnings").toString()).doesNotContain("lags");
            assertThat(run("safe-to-stop", "2", "--servers", one)).startsWith("yes");
            assertThat(run("rolling-restart", "--servers", one)).contains(ensemble.address(2), ensemble.address(3));
            if (withoutPeer == 1) {
                assertThat(run("explain", "--list", "--servers", one)).contains("Epoch ");
            }

            int follower = status.path("leader").asInt() == 2 ? 3 : 2;
            ensemble.kill(follower);
            assertThat(status(one).path("warnings").toString())
                    .contains("server " + follower + " did not respond", ensemble.address(follower));
        }
    }

    @Test
    void anotherServerAtTheAddressOfAMemberDoesNotCount() throws Exception {
        try (ClassicEnsemble ensemble = new ClassicEnsemble(directory, true, List.of())) {
            Address third = Address.parse(ensemble.address(3));
            ensemble.kill(3);
            try (MatriarchServer stranger = MatriarchServer.start(ServerConfig.builder()
                    .dataDir(directory.resolve("stranger"))
                    .clientAddress(third.host(), third.port())
                    .build())) {
                assertThat(stranger.awaitServing(Duration.ofSeconds(60))).isTrue();
                assertThat(status(ensemble.address(1)).at("/servers/2/failure").asString())
                        .contains("another server");
            }
        }
    }

    @Test
    void membersWithOtherClientPortsAreNotReportedAsDown() throws Exception {
        try (ClassicEnsemble ensemble = new ClassicEnsemble(directory, false, List.of())) {
            JsonNode status = status(ensemble.address(1));
            assertThat(status.path("notAsked").toString()).isEqualTo("[2,3]");
            assertThat(status.path("warnings").toString()).doesNotContain("did not respond");
        }
    }

    @Test
    void serversWithoutConfAreIdentifiedOnOneHost() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3, settings -> settings.fourLetterWords(List.of("srvr")))) {
            JsonNode servers = status(ensemble.connectString()).path("servers");
            assertThat(servers.findValuesAsString("sid")).containsExactly("1", "2", "3");
            assertThat(servers.findValuesAsString("address"))
                    .isEqualTo(ensemble.servers().stream()
                            .map(TestServer::connectString)
                            .toList());
        }
    }

    @Test
    void anOutageDoesNotAskForAddressesThatWereGiven() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            String all = ensemble.connectString();
            ensemble.kill(2);
            ensemble.kill(3);
            assertThat(status(all).path("notAsked")).isEmpty();
            assertThat(List.of(
                            run("status", "--servers", all),
                            run("safe-to-stop", "2", "--servers", all),
                            run("rolling-restart", "--servers", all)))
                    .allSatisfy(text -> assertThat(text)
                            .contains("not respond")
                            .doesNotContain("with --servers", "to --servers", "queried"));
        }
    }

    @Test
    void aSharedAddressInAConfigurationFileNamesNoServer() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3, settings -> settings.fourLetterWords(List.of("srvr")))) {
            Path config = Files.writeString(
                    directory.resolve("zoo.cfg"),
                    "server.1=127.0.0.1:1:2\nserver.2=127.0.0.1:3:4\nserver.3=127.0.0.1:5:6\nclientPort="
                            + ensemble.server(1).clientPort());
            JsonNode status = new JsonMapper().readTree(run("status", "--json", "--config", config.toString()));
            assertThat(status.path("servers").findValuesAsString("sid")).containsExactly("1");
        }
    }
}
