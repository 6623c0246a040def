package io.matriarch.console;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.ClassicEnsemble;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.text.Hex;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The servers and the clients that the console finds. */
@Timeout(60)
@VerifyTier
class ConsoleDiscoveryTest {
    @Test
    void theConsoleOutlivesTheOnlyServerThatItWasGiven(@TempDir Path directory) throws Exception {
        try (ClassicEnsemble ensemble = new ClassicEnsemble(directory, true, List.of());
                RunningConsole console = new RunningConsole(ensemble.address(1), null, false)) {
            assertThat(console.get("overview").path("servers")).hasSize(3);
            assertThat(console.get("znode?path=/").has("error")).isFalse();
            console.suggest(new SuggestedCommands(ensemble.address(1), List.of("--context", "/my ops"), null));
            assertThat(console.get("overview").path("connectionOptions").asString())
                    .contains(ensemble.address(3), "--context '/my ops'");

            ensemble.kill(1);
            JsonNode overview = await().until(
                            () -> console.get("overview"),
                            json -> !json.at("/servers/0/failure").isNull());
            assertThat(overview.path("servers").findValuesAsString("sid")).containsExactly("1", "2", "3");
            assertThat(overview.at("/servers/1/failure").isNull()).isTrue();
            await("the session has moved").until(() -> console.get("znode?path=/"), root -> !root.has("error"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undiscoveredServersAreReported(boolean isPeerAllowed, @TempDir Path directory) throws Exception {
        try (ClassicEnsemble ensemble =
                new ClassicEnsemble(directory, false, isPeerAllowed ? List.of() : List.of(1, 2, 3))) {
            for (int sid = 1; sid <= 3; sid++) {
                try (RunningConsole console = new RunningConsole(ensemble.address(sid), null, false)) {
                    for (String endpoint : List.of("sessions", "load", "elections")) {
                        assertThat(console.get(endpoint).path("omissions").toString())
                                .as(endpoint)
                                .contains("--servers");
                    }
                    JsonNode overview = console.get("overview");
                    assertThat(overview.path("omissions").toString()).contains("--servers");
                    assertThat(overview.path("say").asString()).doesNotContain("Healthy");
                    assertThat(overview.path("warnings").toString()).doesNotContain("--config");
                    assertThat(console.get("members").path("say").asString()).contains("unknown");
                }
            }
        }
    }

    @Test
    void aServerThatIsDownIsReported_andAWholeEnsembleIsNot() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3, settings -> settings.fourLetterWords(List.of("*")))) {
            String all = ensemble.connectString();
            String third = ensemble.server(3).connectString();
            List<String> endpoints = List.of("sessions", "load", "elections", "overview");
            try (RunningConsole console = new RunningConsole(all, null, false)) {
                for (String endpoint : endpoints) {
                    assertThat(console.get(endpoint).path("omissions"))
                            .as(endpoint)
                            .hasToString("[]");
                }
            }
            ensemble.server(3).stop();
            ensemble.leader();
            try (RunningConsole console = new RunningConsole(all, null, false)) {
                for (String endpoint : endpoints) {
                    assertThat(console.get(endpoint).path("omissions").toString())
                            .as(endpoint)
                            .contains(third);
                }
            }
        }
    }

    @Test
    void unknownEphemeralsAreReported() throws Exception {
        try (TestEnsemble ensemble =
                        TestEnsemble.start(1, settings -> settings.fourLetterWords(List.of("srvr", "peer", "cons")));
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, false)) {
            JsonNode omissions = console.get("sessions").path("omissions");
            assertThat(omissions).hasSize(1);
            assertThat(omissions.get(0).asString()).contains("dump");
        }
    }

    @Test
    void aSequentialSiblingDoesNotHideAnElection() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, false)) {
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            try {
                client.create("/backup-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                client.create("/jobs", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.create("/jobs/c-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
                assertThat(console.get("candidates").at("/elections/0/path").asString())
                        .isEqualTo("/jobs");
            } finally {
                client.close();
            }
        }
    }

    @Test
    void anOutageIsNotReportedAsNoCandidates() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, false)) {
            assertThat(console.get("znode?path=/").has("error")).isFalse();
            ensemble.server(1).stop();
            assertThat(console.send("GET", "/api/v1/candidates", "").statusCode())
                    .isEqualTo(503);
        }
    }

    @Test
    void theConsolesOwnSessionIsLabeledAndListedLast() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1, settings -> settings.fourLetterWords(List.of("*")));
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, false)) {
            console.get("znode?path=/");
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            try {
                client.exists("/", false);
                JsonNode list = console.get("sessions");
                assertThat(list.path("sessions").findValuesAsString("console")).containsExactly("false", "true");
                assertThat(list.at("/sessions/0/session").asString()).isEqualTo(Hex.of(client.getSessionId()));
                assertThat(list.path("consoleSessions").asInt()).isEqualTo(1);
            } finally {
                client.close();
            }
        }
    }
}
