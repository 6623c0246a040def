package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.matriarch.candidate.Candidacy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code elect --http} without a command never cuts short a lease that it has reported. */
@Timeout(120)
@VerifyTier
class ElectHttpLeaseTest {
    @RegisterExtension
    final ElectFixture fixture = new ElectFixture();

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "HUP", "KILL", "unhealthy"})
    void theSuccessorLeadsOnlyAfterTheReportedLease(String end, @TempDir Path directory) throws Exception {
        Path healthy = Files.createFile(directory.resolve("healthy"));
        RunningElect sidecar = fixture.elect(
                "", "--http", "127.0.0.1:0", "--health", "test -e " + healthy, "--health-interval", "100ms");
        String port = sidecar.await("on port (\\d+)").group(1);
        sidecar.await("leading in term");
        Executable ending = end.equals("unhealthy") ? () -> Files.delete(healthy) : () -> sidecar.signal(end);
        assertLeaseIsKept(fixture.ensemble(), ElectFixture.PATH, port, ending);
    }

    /** The servers raise the session timeout, so the lease lasts longer than the requested timeout. */
    @Test
    void aStopAlsoWaitsForALeaseThatIsLongerThanRequested() throws Exception {
        try (TestEnsemble slow = TestEnsemble.builder()
                .servers(1)
                .settings(config -> config.sessionTimeouts(8000, 8000))
                .start()) {
            RunningElect sidecar = new RunningElect(
                    List.of(
                            "--servers",
                            slow.connectString(),
                            "--path=/slow",
                            "--session-timeout=1s",
                            "--http=127.0.0.1:0"),
                    "");
            try {
                String port = sidecar.await("on port (\\d+)").group(1);
                sidecar.await("leading in term");
                assertLeaseIsKept(slow, "/slow", port, () -> sidecar.signal("TERM"));
            } finally {
                sidecar.kill();
            }
        }
    }

    private static void assertLeaseIsKept(TestEnsemble ensemble, String path, String port, Executable end)
            throws Exception {
        try (Candidacy next = Candidacy.builder(ensemble.connectString(), path).start()) {
            CompletableFuture<Long> leadsAt = next.nextLeadership().thenApply(leadership -> System.nanoTime());
            HttpClient client = HttpClient.newHttpClient();
            get(client, port);
            long askedNanos = System.nanoTime();
            long remainingMillis = get(client, port).path("remainingMillis").asLong();
            assertThat(remainingMillis).isPositive();
            assertDoesNotThrow(end);
            assertThat(Duration.ofNanos(leadsAt.get(60, TimeUnit.SECONDS) - askedNanos))
                    .isGreaterThanOrEqualTo(Duration.ofMillis(remainingMillis));
        }
    }

    private static JsonNode get(HttpClient client, String port) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/leader"))
                .build();
        return new ObjectMapper()
                .readTree(client.send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
    }
}
