package io.matriarch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.text.Hex;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Four-letter words ignore ACLs, so the console must apply them to the paths that it passes on. */
@Timeout(60)
@VerifyTier
class ConsolePrivacyTest {
    private static final String[] ANN = {Api.CREDENTIALS, "digest:ann:secret"};
    private static final String FIRST = "/jobs/secret-0000000000";
    private static final String SECOND = "/jobs/open-0000000001";
    private static final String NESTED = "/secret/open/child";

    private static TestEnsemble ensemble;
    private static RunningConsole console;
    private static ZooKeeper client;
    private static String session;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(1, settings -> settings.fourLetterWords(List.of("*")));
        console = new RunningConsole(ensemble.connectString(), null, false);
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        client.create("/jobs", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create("/jobs/secret-", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL_SEQUENTIAL);
        client.create("/jobs/open-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        client.create("/secret", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.create("/secret/open", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create(NESTED, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        for (String path : List.of("/jobs", NESTED, "/secret/absent", "/absent/child")) {
            client.exists(path, true);
        }
        session = "sessions?watches=true&find=" + Hex.of(client.getSessionId());
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        console.close();
        ensemble.close();
    }

    @Test
    void sessionsListOnlyReadablePaths() throws Exception {
        JsonNode anonymous = console.get(session).at("/sessions/0");
        assertThat(anonymous.path("ephemerals")).map(JsonNode::asString).containsExactly(SECOND);
        assertThat(anonymous.path("watches"))
                .map(JsonNode::asString)
                .containsExactlyInAnyOrder("/jobs", "/absent/child");
        assertThat(anonymous.path("ephemeralCount").asInt()).isEqualTo(3);
        assertThat(anonymous.path("hiddenEphemerals").asInt()).isEqualTo(2);
        assertThat(anonymous.path("hiddenWatches").asInt()).isEqualTo(2);

        JsonNode owner = console.get(session, ANN).at("/sessions/0");
        assertThat(owner.path("ephemerals")).map(JsonNode::asString).containsExactlyInAnyOrder(FIRST, SECOND, NESTED);
        assertThat(owner.path("watches")).hasSize(4);
    }

    @Test
    void aSearchDoesNotConfirmAProtectedName() throws Exception {
        assertThat(console.get("sessions?find=secret").path("matching").asInt(-1))
                .isZero();
        assertThat(console.get("sessions?find=secret", ANN).path("matching").asInt())
                .isEqualTo(1);
    }

    @Test
    void aCandidateBehindAHiddenLeaderIsNotFirst() throws Exception {
        assertThat(console.get(session).at("/sessions/0/positions"))
                .map(JsonNode::asInt)
                .containsExactly(1);
    }

    @Test
    void aHiddenLeadersSuccessorIsNotReportedAsTheLeader() throws Exception {
        for (String endpoint : List.of("leader?path=/jobs", "candidates?path=/jobs")) {
            assertThat(console.get(endpoint).toString()).contains("NOAUTH").doesNotContain("secret");
        }
        try (EventStreamClient events = new EventStreamClient("/api/v1/events?leader=/jobs", "", console.port)) {
            assertThat(events.next()).contains("\"leader\":null", "NOAUTH");
        }
        assertThat(console.get("candidates").path("elections")).hasToString("[]");
        assertThat(console.get("leader?path=/jobs", ANN).path("path").asString())
                .isEqualTo(FIRST);
    }

    @Test
    void matchesAreListedFirst() throws Exception {
        for (String path : List.of(FIRST, SECOND, NESTED)) {
            assertThat(console.get("sessions?ephemerals=1&find=" + path, ANN).at("/sessions/0/ephemerals"))
                    .map(JsonNode::asString)
                    .containsExactly(path);
        }
        assertThat(console.get("sessions?ephemerals=0").path("error").asString())
                .isEqualTo("BAD_REQUEST");
    }

    @Test
    void loadListsOnlyReadablePaths() throws Exception {
        assertThat(loadWith("/jobs").toString()).doesNotContain("secret");
        assertThat(loadWith(NESTED, ANN).path("hiddenPaths").asInt(-1)).isZero();
    }

    /** Reads a public and a protected znode until a measurement lists {@code path}. */
    private static JsonNode loadWith(String path, String... headers) throws Exception {
        FutureTask<JsonNode> load;
        do {
            load = new FutureTask<>(() -> console.get("load?limit=50", headers));
            new Thread(load).start();
            while (!load.isDone()) {
                client.exists("/jobs", false);
                client.exists(NESTED, false);
            }
        } while (!load.get().path("paths").findValuesAsString("name").contains(path));
        return load.get();
    }

    @Test
    void unreadableChildrenAreMarked() throws Exception {
        assertThat(console.get("znodes?path=/jobs").path("znodes").findValuesAsString("readable"))
                .containsExactly("true", "false");
        assertThat(console.get("znodes?path=/jobs", ANN).path("znodes").findValuesAsString("readable"))
                .containsExactly("true", "true");
    }
}
