package io.matriarch.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.matriarch.cli.ensemble.ClassicEnsemble;
import io.matriarch.testkit.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The servers and the clients that the console finds. */
@Timeout(60)
class ConsoleDiscoveryTest {
    @Test
    void theConsoleOutlivesTheOnlyServerThatItWasGiven(@TempDir Path directory) throws Exception {
        try (ClassicEnsemble ensemble = new ClassicEnsemble(directory, true, List.of());
                RunningConsole console = new RunningConsole(ensemble.address(1), null, false)) {
            assertThat(console.get("overview").path("servers")).hasSize(3);
            assertThat(console.get("znode?path=/").has("error")).isFalse();

            ensemble.kill(1);
            JsonNode overview;
            do {
                overview = console.get("overview");
            } while (overview.at("/servers/0/failure").isNull());
            assertThat(overview.path("servers").findValuesAsText("sid")).containsExactly("1", "2", "3");
            assertThat(overview.at("/servers/1/failure").isNull()).isTrue();
            JsonNode root;
            do {
                root = console.get("znode?path=/"); // fails until the session has moved
            } while (root.has("error"));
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
                assertThat(list.path("sessions").findValuesAsText("console")).containsExactly("false", "true");
                assertThat(list.at("/sessions/0/session").asText()).isEqualTo(ZnodeJson.hex(client.getSessionId()));
                assertThat(list.path("consoleSessions").asInt()).isEqualTo(1);
            } finally {
                client.close();
            }
        }
    }
}
