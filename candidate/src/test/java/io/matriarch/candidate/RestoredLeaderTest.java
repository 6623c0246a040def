package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader is written to files with its witness, as when a container is moved, and comes back. Needs root and a criu that knows this
 * kernel (4.2 for Linux 6.16); skipped elsewhere.
 */
@Timeout(120)
@VerifyTier
class RestoredLeaderTest {
    private static final String RACE = "/race";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private ApacheServer server;
    private Path said;
    private Path images;
    private long pid;

    @BeforeEach
    void start() throws Exception {
        assumeThat(ProcessCommand.of("criu", "check").succeeds())
                .as("criu can restore processes here")
                .isTrue();
        server = ApacheServer.start(directory, 600_000);
        said = directory.resolve("said");
        images = Files.createDirectory(directory.resolve("images"));
    }

    @AfterEach
    void stop() {
        if (server != null) {
            ProcessHandle.of(pid).ifPresent(RestoredLeaderTest::end);
            server.close();
        }
    }

    private static void end(ProcessHandle process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private void startLeader(int timeoutMillis) {
        // A session of its own: what is restored must be whole.
        pid = ProcessCommand.java(WokenCandidate.class, "-XX:-UsePerfData")
                .arguments(server.address(), RACE, Integer.toString(timeoutMillis))
                .wrappedIn(List.of("/usr/bin/setsid"))
                .inputFrom(Path.of("/dev/null"))
                .outputTo(said)
                .errorsTo(Path.of("/dev/null"))
                .start()
                .pid();
        await("will");
        await("leads");
    }

    private void await(String line) {
        Await.await(line).atMost(TIMEOUT).until(() -> Files.readAllLines(said), lines -> lines.contains(line));
    }

    private void criu(String command, String... options) {
        ProcessCommand.of("criu", command, "-D", images.toString())
                .arguments("--tcp-close", "--shell-job", "-v2", "-o", command + ".log")
                .arguments(options)
                .run()
                .checked();
    }

    private void writeToFiles() throws Exception {
        criu("dump", "-t", Long.toString(pid));
    }

    private void restore() throws Exception {
        criu("restore", "--restore-detached");
    }

    @Test
    void leaderThatIsBackInTime_leadsOn_andIsFollowedAtOnceWhenItIsKilled() throws Exception {
        startLeader(600_000);
        ZooKeeper looker = server.client();
        try (Candidacy next = Candidacy.builder(server.address(), RACE).start()) {
            String leader = looker.getChildren(RACE, false).get(0);
            writeToFiles();
            assertThat(next.awaitLeadership(Duration.ofSeconds(2))).isEmpty();
            restore();
            await("woke leading");
            assertThat(next.awaitLeadership(Duration.ofSeconds(1))).isEmpty();
            assertThat(looker.getChildren(RACE, false)).contains(leader);
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();
            assertThat(next.awaitLeadership(TIMEOUT)).isPresent();
        } finally {
            looker.close();
        }
    }

    /** Its own clock has stood still, so that its lease seems to go on. */
    @Test
    void leaderThatIsBackTooLate_neverThinksThatItLeads() throws Exception {
        startLeader(4000);
        try (Candidacy next = Candidacy.builder(server.address(), RACE).start()) {
            writeToFiles();
            assertThat(next.awaitLeadership(TIMEOUT)).isPresent();
            restore();
            await("woke");
            assertThat(next.leadership()).isPresent();
            assertThat(Files.readAllLines(said)).containsOnlyOnce("leads");
        }
    }
}
