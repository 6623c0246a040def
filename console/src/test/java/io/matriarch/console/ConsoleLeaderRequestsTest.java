package io.matriarch.console;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Schedule;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The API's requests to the leaders of elections and jobs. */
@Timeout(90)
@VerifyTier
class ConsoleLeaderRequestsTest {
    private static final String[] ANN = {Api.CREDENTIALS, "digest:ann:secret"};

    private static String send(RunningConsole console, String method, String query, int status, String... headers)
            throws Exception {
        HttpResponse<String> response = console.send(method, "/api/v1" + query, "", headers);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        if (status == 200 || status == 409) {
            assertThat(new OpenApiCheck(console.get("openapi.json")).problemsOf(query, response.body()))
                    .isEmpty();
        }
        return response.body();
    }

    @Test
    void requests_needWritesToBeAllowed_andTheCallersPermission() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, true);
                RunningConsole readOnly = new RunningConsole(ensemble.connectString(), null, false);
                ElectionSession session = ElectionSession.builder(ensemble.connectString())
                        .addAuth("digest", "ann:secret")
                        .acl(Ids.CREATOR_ALL_ACL)
                        .start()) {
            for (int i = 0; i < 2; i++) {
                session.job("/report", Schedule.every(Duration.ofDays(36_500)), due -> {});
            }
            await().until(() -> console.get("candidates?path=/report", ANN).hasNonNull("next"));
            for (String action : List.of("resume", "pause", "run", "step-down")) {
                String query = "/leader/" + action + "?path=/report";
                assertThat(send(readOnly, "POST", query, 403, ANN)).contains("READ_ONLY");
                assertThat(send(console, "POST", query, 403)).contains("NOAUTH");
                send(readOnly, "GET", query, 405, ANN);
                send(console, "POST", query, 200, ANN);
            }
            send(console, "POST", "/leader/run", 400, ANN);
            send(console, "POST", "/leader/step-down?path=/report&forMillis=-1", 400, ANN);
            assertThat(send(console, "POST", "/leader/step-down?path=/report&leader=former", 409, ANN))
                    .contains("REFUSED", "\"generalOutcome\":\"not_done\"");
            assertThat(send(console, "GET", "/candidates?path=/report/instances", 200, ANN))
                    .contains(
                            "\"manual\":true",
                            "\"pid\":" + ProcessHandle.current().pid())
                    .containsPattern("\"pausedSinceMillis\":\\d");
            assertThat(send(console, "GET", "/candidates", 200, ANN))
                    .containsOnlyOnce("\"path\":\"/report/instances\"");
            assertThat(send(console, "GET", "/candidates", 200))
                    .contains("\"unreadable\":1")
                    .doesNotContain("report");
        }
    }

    @Test
    void failedRun_isShownInTheList() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, true);
                ElectionSession session =
                        ElectionSession.builder(ensemble.connectString()).start()) {
            session.job("/report", Schedule.every(Duration.ofDays(36_500)), due -> {
                throw new IllegalStateException("The report fails.");
            });
            await().until(() -> console.get("candidates?path=/report").hasNonNull("leaderSinceMillis"));
            assertThat(send(console, "GET", "/candidates", 200)).contains("\"lastOutcome\":null");
            send(console, "POST", "/leader/run?path=/report", 200);
            await().until(() -> send(console, "GET", "/candidates", 200).contains("\"lastOutcome\":\"failed\""));
        }
    }

    @Test
    void requestThatCannotBeWithdrawn_endsWithItsOwnSession() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, true)) {
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            try {
                ACL noDelete = new ACL(ZooDefs.Perms.READ | ZooDefs.Perms.CREATE, Ids.ANYONE_ID_UNSAFE);
                client.create("/frozen", null, new ArrayList<>(List.of(noDelete)), CreateMode.PERSISTENT);
                for (int i = 0; i < 2; i++) {
                    client.create(
                            "/frozen/_c_a-1@a-candidate-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
                }
                assertThat(send(console, "POST", "/leader/step-down?path=/frozen&timeoutMillis=1", 409))
                        .contains("UNKNOWN", "NOAUTH");
                // These reads keep the pooled session open.
                await().until(() ->
                        console.get("znode?path=/frozen").path("children").asInt() == 2);
            } finally {
                client.close();
            }
        }
    }
}
