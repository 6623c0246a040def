package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code matriarch elect} as processes of its own, with signals, beside a server in this one. */
@Timeout(120)
@VerifyTier
class ElectProcessTest {
    /** Says when it begins and when it is asked to end. */
    private static final String POLITE =
            "trap 'echo ends; exit 5' TERM; echo runs $MATRIARCH_TERM $MATRIARCH_FENCING_TOKEN $$; while :; do sleep"
                    + " 0.1; done";

    /** Does not end when it is asked to. */
    private static final String STUBBORN = "trap '' TERM; echo runs $$; while :; do sleep 0.1; done";

    private static TestEnsemble ensemble;
    private final List<RunningElect> elects = new ArrayList<>();

    @BeforeAll
    static void start() {
        ensemble = TestEnsemble.start(1);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @AfterEach
    void killAll() {
        elects.forEach(RunningElect::kill);
    }

    private RunningElect elect(String path, String script, String... more) throws IOException {
        List<String> options = new ArrayList<>(
                List.of("--servers", ensemble.connectString(), "--path", path, "--session-timeout", "4s"));
        options.addAll(List.of(more));
        RunningElect elect = new RunningElect(options, script);
        elects.add(elect);
        return elect;
    }

    @Test
    void commandThatEnds_givesItsStatus_andLetsTheNextLead() throws Exception {
        RunningElect first = elect("/ends", "echo runs $MATRIARCH_TERM $MATRIARCH_FENCING_TOKEN; exit 7");
        Matcher runs = first.await("^runs (\\d+) (\\d+)$");
        assertThat(first.status()).isEqualTo(7);
        RunningElect second = elect("/ends", POLITE);
        Matcher next = second.await("^runs (\\d+) (\\d+)");
        assertThat(Long.parseLong(next.group(1))).isGreaterThan(Long.parseLong(runs.group(1)));
        assertThat(Long.parseLong(next.group(2))).isGreaterThan(Long.parseLong(runs.group(2)));
    }

    @Test
    void terminated_endsItsCommandBeforeTheNextOneStarts_andPassesItsStatusOn() throws Exception {
        RunningElect first = elect("/term", POLITE);
        first.await("^runs");
        RunningElect second = elect("/term", POLITE, "--again");
        second.await("waiting behind");
        first.process().destroy();
        first.await("^ends$");
        assertThat(first.status()).isEqualTo(5);
        second.await("^runs");
    }

    @Test
    void commandThatDoesNotEndOnSigterm_isKilledWithinTheGrace() throws Exception {
        RunningElect first = elect("/stubborn", STUBBORN, "--grace", "300ms");
        long pid = Long.parseLong(first.await("^runs (\\d+)").group(1));
        first.process().destroy();
        first.await("did not exit after SIGTERM");
        assertThat(first.status()).isEqualTo(128 + 9);
        assertThat(ProcessHandle.of(pid)).isEmpty();
    }

    @Test
    void serverSilent_commandIsEndedByTheLeaseAlone() throws Exception {
        try (TestEnsemble own = TestEnsemble.start(1)) {
            RunningElect only = new RunningElect(
                    List.of("--servers", own.connectString(), "--path=/silent", "--session-timeout=4s"), POLITE);
            elects.add(only);
            only.await("^runs");
            own.kill(1);
            only.await("lease was not renewed");
            only.await("^ends$");
            own.restart(1);
            only.await("^runs");
        }
    }

    @Test
    void serverThatComesBackEmpty_isReported_andRejoinedOnlyOnRequest() throws Exception {
        try (TestEnsemble own = TestEnsemble.start(1)) {
            advanceZxid(own);
            List<String> common = List.of("--servers", own.connectString(), "--session-timeout", "4s");
            RunningElect careful = new RunningElect(with(common, "--path", "/careful", "--quiet"), POLITE);
            RunningElect rejoining =
                    new RunningElect(with(common, "--path", "/rejoining", "--rejoin-after-data-loss"), POLITE);
            elects.addAll(List.of(careful, rejoining));
            careful.await("^runs");
            rejoining.await("^runs");
            own.kill(1);
            try (Stream<Path> files = Files.walk(own.server(1).dataDir().resolve("version-2"))) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
            own.restart(1);

            careful.await("lost their data.*--rejoin-after-data-loss");
            rejoining.await("Rejoining with lower fencing tokens");
            rejoining.await("^runs");
        }
    }

    private static List<String> with(List<String> options, String... more) {
        return Stream.concat(options.stream(), Stream.of(more)).toList();
    }

    /** Goes to a zxid that an empty server does not reach during the test. */
    private static void advanceZxid(TestEnsemble ensemble) throws InterruptedException {
        try (ElectionSession session =
                ElectionSession.builder(ensemble.connectString()).start()) {
            for (int i = 0; i < 50; i++) {
                session.counter("/counter").add(1);
            }
        }
    }

    @Test
    void terminatedWhileNoServerIsThere_doesNotWaitForOne() throws Exception {
        try (TestEnsemble own = TestEnsemble.start(1)) {
            RunningElect only = new RunningElect(
                    List.of("--servers", own.connectString(), "--path=/alone", "--session-timeout=10m"), POLITE);
            elects.add(only);
            only.await("^runs");
            own.kill(1);
            only.await("disconnected from the server");
            only.process().destroy();
            only.await("^ends$");
            assertThat(only.status()).isEqualTo(5);
        }
    }

    @Test
    void instanceThatIsNotWell_letsOthersLead(@TempDir Path directory) throws Exception {
        Path well = Files.createFile(directory.resolve("well"));
        RunningElect first = elect("/well", POLITE, "--health", "test -e " + well, "--health-interval", "200ms");
        first.await("^runs");
        RunningElect second = elect("/well", POLITE);
        second.await("waiting behind");
        Files.delete(well);
        first.await("--health: the command exited with status 1");
        first.await("^ends$");
        second.await("^runs");
        Files.createFile(well);
        first.await("--health: healthy again");
        second.process().destroy();
        first.await("^runs");
    }

    /** Returns a health command that hangs while {@code flag} exists. It first starts an orphan and writes its ID to the FIFO. */
    private static String hangingCheck(Path flag, Path fifo) throws Exception {
        ProcessCommand.of("mkfifo", fifo.toString()).run().checked();
        return "test -e " + flag + " || exit 0; (sleep 100 & echo $! > " + fifo + "); sleep 100";
    }

    private static ProcessHandle processIn(Path fifo) throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readAllLines(fifo).get(0))).orElseThrow();
    }

    private static void assertKilled(ProcessHandle process) {
        try {
            Await.await().atMost(Duration.ofSeconds(20)).until(() -> !ElectFixture.isRunning(process));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void healthCommandThatHangs_isKilledWithItsOrphans_andAnotherInstanceLeads(@TempDir Path directory)
            throws Exception {
        Path flag = directory.resolve("hang");
        Path fifo = directory.resolve("fifo");
        RunningElect first = elect(
                "/hangs",
                POLITE,
                "--health",
                hangingCheck(flag, fifo),
                "--health-interval",
                "100ms",
                "--health-timeout",
                "2s");
        first.await("^runs");
        RunningElect second = elect("/hangs", POLITE);
        second.await("waiting behind");
        Files.createFile(flag);
        ProcessHandle orphan = processIn(fifo);
        Files.delete(flag);
        first.await("--health: .* 2000 ms");
        assertKilled(orphan);
        second.await("^runs");
        first.await("--health: healthy again");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void healthCommandThatHangs_isKilledWhenElectExits(@TempDir Path directory) throws Exception {
        Path fifo = directory.resolve("fifo");
        RunningElect elect =
                elect("/exits", POLITE, "--health", hangingCheck(directory, fifo), "--health-timeout", "1h");
        ProcessHandle orphan = processIn(fifo);
        elect.process().destroy();
        assertThat(elect.status()).isEqualTo(143);
        assertKilled(orphan);
    }

    @Test
    void commandThatCannotBeStarted_is127() throws Exception {
        RunningElect first = new RunningElect(List.of("--servers", ensemble.connectString(), "--path", "/none"), "");
        assertThat(first.status()).as("no command").isEqualTo(2);
        RunningElect second = elect("/none", "exec /no/such/program");
        elects.add(second);
        assertThat(second.status()).isEqualTo(127);
    }

    @Test
    void leaderEndpoint_says200OnTheLeaderAnd503Elsewhere() throws Exception {
        RunningElect first = elect("/http", "", "--http", "127.0.0.1:0", "--data", "10.0.0.1:80");
        int firstPort =
                Integer.parseInt(first.await("GET /leader on port (\\d+)").group(1));
        first.await("leading in term");
        RunningElect second = elect("/http", "", "--http", "127.0.0.1:0", "--data", "10.0.0.2:80");
        int secondPort =
                Integer.parseInt(second.await("GET /leader on port (\\d+)").group(1));
        second.await("waiting behind");
        assertThat(get(firstPort).statusCode()).isEqualTo(200);
        assertThat(get(firstPort).body()).contains("\"leads\":true", "\"data\":\"10.0.0.1:80\"", "\"fencingToken\":\"");
        assertThat(get(secondPort).statusCode()).isEqualTo(503);
        // HAProxy checks with OPTIONS by default.
        assertThat(send("OPTIONS", firstPort).statusCode()).isEqualTo(200);
        assertThat(send("OPTIONS", secondPort).statusCode()).isEqualTo(503);
        assertThat(get(secondPort).body()).contains("\"leads\":false", "\"data\":\"10.0.0.1:80\"");
        first.process().destroy();
        second.await("leading in term");
        assertThat(get(secondPort).statusCode()).isEqualTo(200);
        assertThat(first.status()).isEqualTo(143);
    }

    private static HttpResponse<String> get(int port) throws IOException, InterruptedException {
        return send("GET", port);
    }

    private static HttpResponse<String> send(String method, int port) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/leader"))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void warningOfTheSession_isReported_althoughTheCandidacyJoinsLater() throws Exception {
        try (TestEnsemble capped = TestEnsemble.builder()
                .servers(1)
                .settings(config -> config.sessionTimeouts(8000, 8000))
                .start()) {
            List<String> options =
                    List.of("--servers", capped.connectString(), "--path=/capped", "--session-timeout=2m");
            RunningElect only = new RunningElect(with(options, "--http=127.0.0.1:0", "--metrics=127.0.0.1:0"), POLITE);
            elects.add(only);
            only.await("maxSessionTimeout");
        }
    }

    @Test
    void whatKeepsItFromStanding_isToldWithinSeconds_alsoWithQuiet() throws Exception {
        RunningElect lost = new RunningElect(
                List.of("--quiet", "--servers", ensemble.connectString() + "/no/such", "--path", "/race"), "true");
        elects.add(lost);
        lost.await("does not exist: create /no/such");
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            RunningElect alone = new RunningElect(List.of("--quiet", "--servers", address, "--path", "/race"), "true");
            elects.add(alone);
            alone.await("no server can be reached: " + address + " accepts connections but opens no session");
        }
        RunningElect wrong = elect("/race", "exec /no/such/program", "--quiet");
        assertThat(wrong.status()).isEqualTo(127);
    }
}
