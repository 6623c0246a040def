package io.matriarch.cli.elect;

import static io.matriarch.admin.HttpGet.get;
import static io.matriarch.cli.elect.ElectFixture.IDLE;
import static io.matriarch.cli.elect.ElectFixture.PATH;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.StepDownRequests;
import io.matriarch.candidate.Candidacy;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The metrics and probes of {@code elect}, and an operator's request to step down. */
@Timeout(120)
@VerifyTier
class ElectOperationsTest {
    @RegisterExtension
    final ElectFixture fixture = new ElectFixture();

    /** The drain outlasts the lease that was valid at its start, and the time to stop after that. */
    @Test
    void aStepDownDrainsUnderARenewedLease_andTheInstanceStaysACandidate(@TempDir Path directory) throws Exception {
        RunningElect leader = fixture.elect(
                "cd '" + directory
                        + "'; trap 'echo draining; sleep 3 && echo late; until [ -e done ]; do sleep 0.1; done;"
                        + " exit' TERM; echo runs $MATRIARCH_TERM; " + IDLE,
                "--http",
                "127.0.0.1:0");
        String port = leader.await("on port (\\d+)").group(1);
        long term = Long.parseLong(leader.await("^runs (\\d+)").group(1));
        try (Candidacy next =
                Candidacy.builder(fixture.ensemble().connectString(), PATH).start()) {
            StepDownRequests.send(fixture.ensemble(), PATH, term);
            leader.await("^draining");
            assertThat(get(port, "/leader").statusCode()).isEqualTo(503);
            assertThat(leader.await("^late|was killed").group()).isEqualTo("late");
            assertThat(next.leadership()).isEmpty();
            Files.createFile(directory.resolve("done"));
            assertThat(next.awaitLeadership(Duration.ofSeconds(40))).isPresent();
        }
        leader.await("^runs");
    }

    @Test
    void theMetricsHaveTheNamesOfTheAlerts_andReadinessFollowsTheServers() throws Exception {
        fixture.ensemble().kill(1);
        RunningElect only = fixture.elect("echo runs; " + IDLE, "--metrics", "127.0.0.1:0");
        String port = only.await("on port (\\d+)").group(1);
        assertThat(get(port, "/readyz").statusCode()).isEqualTo(503);
        assertThat(get(port, "/livez").statusCode()).isEqualTo(200);

        fixture.ensemble().restart(1);
        only.await("^runs");
        await().until(() -> get(port, "/readyz").statusCode() == 200);
        List<String> types = Files.readAllLines(Path.of("../monitoring/test/service-metrics.txt")).stream()
                .filter(line -> line.matches("# TYPE matriarch_(candidacy|session).* gauge"))
                .toList();
        await().untilAsserted(() -> assertThat(get(port, "/metrics").body().lines())
                .containsAll(types)
                .contains("matriarch_candidacy_leading{path=\"/election\"} 1.0"));

        fixture.ensemble().kill(1);
        await().until(() -> get(port, "/readyz").statusCode() == 503);
        assertThat(get(port, "/metrics").body()).contains("matriarch_session_problems{cause=\"unreachable\"} 1.0");
    }
}
