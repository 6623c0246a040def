package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
        assumeThat(canRestore()).as("criu can restore processes here").isTrue();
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

    private static boolean canRestore() throws InterruptedException {
        try {
            return new ProcessBuilder("criu", "check")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false; // it is not installed
        }
    }

    private void startLeader(int timeoutMillis) throws Exception {
        // A session of its own: what is restored must be whole.
        pid = new ProcessBuilder(
                        "/usr/bin/setsid",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WokenCandidate.class.getName(),
                        server.address(),
                        RACE,
                        Integer.toString(timeoutMillis))
                .redirectInput(new File("/dev/null"))
                .redirectOutput(said.toFile())
                .redirectError(new File("/dev/null"))
                .start()
                .pid();
        await("will");
        await("leads");
    }

    private void await(String line) throws Exception {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!Files.readAllLines(said).contains(line)) {
            assertThat(System.nanoTime() - end)
                    .as("waiting for \"%s\" behind %s", line, Files.readAllLines(said))
                    .isNegative();
            Thread.onSpinWait();
        }
    }

    private void criu(String command, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of("criu", command, "-D", images.toString()));
        words.addAll(List.of("--tcp-close", "--shell-job", "-v2", "-o", command + ".log"));
        words.addAll(List.of(options));
        Process criu = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(criu.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(criu.exitValue())
                .as("%s: %s", words, images.resolve(command + ".log"))
                .isZero();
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
