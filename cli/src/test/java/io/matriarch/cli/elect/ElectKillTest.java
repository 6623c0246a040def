package io.matriarch.cli.elect;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All that the command of {@code elect} has started is gone before another instance leads, however the first one ended. */
@Timeout(150)
@VerifyTier
class ElectKillTest {
    /**
     * Tells its own process and four more, none of which ends on SIGTERM: a child, a grandchild in a session of its own, one that
     * lost its parent, and one with another environment.
     */
    private static final String FAMILY =
            "trap '' TERM; s='trap \"\" TERM; echo process $$; while :; do sleep 0.2; done'; sh -c \"$s\" & (setsid sh"
                    + " -c \"$s\"; :) & (setsid sh -c \"$s\" &) ; env -i PATH=\"$PATH\" sh -c \"$s\" & echo process $$;"
                    + " wait";

    private static final int MEMBERS = 5;

    private static TestEnsemble ensemble;
    private final List<RunningElect> elects = new ArrayList<>();
    private final List<ProcessHandle> family = new ArrayList<>();

    @BeforeAll
    static void start() {
        ensemble = TestEnsemble.start(1);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @BeforeEach
    void assumeLinux() {
        Assumptions.assumeTrue(
                Files.isReadable(Path.of("/proc/self/environ")) && Files.isExecutable(RunningElect.SETSID),
                "processes that left their parent can be found on Linux only");
    }

    @AfterEach
    void killAll() {
        elects.forEach(RunningElect::kill);
        family.forEach(ProcessHandle::destroyForcibly);
    }

    private RunningElect elect(String path, String script) throws IOException {
        return elect(path, script, Map.of());
    }

    private RunningElect elect(String path, String script, Map<String, String> environment) throws IOException {
        List<String> options = List.of(
                "--servers", ensemble.connectString(), "--path", path, "--session-timeout", "4s", "--grace", "900ms");
        RunningElect elect = new RunningElect(options, script, environment);
        elects.add(elect);
        return elect;
    }

    private void awaitFamily(RunningElect elect, int members) throws InterruptedException {
        while (family.size() < members) {
            long pid = Long.parseLong(elect.await("^process (\\d+)$").group(1));
            ProcessHandle.of(pid).ifPresent(family::add);
        }
    }

    /** The next instance's command says whether any of these processes is left as it begins. */
    private void assertNextLeadsAlone(String path) throws Exception {
        StringBuilder pids = new StringBuilder();
        family.forEach(one -> pids.append(' ').append(one.pid()));
        RunningElect next = elect(
                path,
                "for p in" + pids + "; do read -r stat < /proc/$p/stat || continue;"
                        + " case ${stat##*) } in Z*) ;; *) echo \"left $stat\" ;; esac; done 2>/dev/null; echo begun");
        assertThat(next.await("^(left .*|begun)$").group()).isEqualTo("begun");
    }

    @Test
    void killedByForce_itsCommandAndAllThatItStartedAreGoneBeforeTheNextLeads() throws Exception {
        RunningElect elect = elect("/killed", FAMILY);
        awaitFamily(elect, MEMBERS);
        elect.process().destroyForcibly();
        assertNextLeadsAlone("/killed");
    }

    @Test
    void killedByForceWhereThereIsNothingButAShell_leavesNothingToTheNext() throws Exception {
        String tools = "PATH='" + System.getenv("PATH") + "'; export PATH; ";
        RunningElect elect = elect("/bare", tools + FAMILY, Map.of("PATH", "/nowhere"));
        awaitFamily(elect, MEMBERS);
        elect.process().destroyForcibly();
        assertNextLeadsAlone("/bare");
    }

    @Test
    void killedTogetherWithItsGuard_startsAnotherGuardInTime() throws Exception {
        RunningElect elect = elect("/guard", FAMILY);
        awaitFamily(elect, MEMBERS);
        ProcessHandle guard = guardOf(elect.process());
        guard.destroyForcibly();
        elect.await("started a new guard shell");
        elect.process().destroyForcibly();
        assertNextLeadsAlone("/guard");
    }

    private static ProcessHandle guardOf(ProcessHandle elect) {
        return await("a guard")
                .pollInterval(Duration.ofMillis(1))
                .until(
                        () -> elect.children()
                                .filter(child -> commandLine(child).contains("command-guard"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), "cmdline"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // it has ended
        }
    }

    @Test
    void terminated_itsCommandAndAllThatItStartedAreGoneBeforeTheNextLeads() throws Exception {
        RunningElect elect = elect("/terminated", FAMILY);
        awaitFamily(elect, MEMBERS);
        elect.process().destroy();
        assertNextLeadsAlone("/terminated");
    }

    @Test
    void commandThatEndsByItself_leavesNothingBehindToTheNext() throws Exception {
        RunningElect elect = elect(
                "/ended",
                "(setsid sh -c 'trap \"\" TERM; while :; do sleep 0.2; done' & echo process $!);"
                        + " sleep 60 & echo process $!; exit 3");
        awaitFamily(elect, 2);
        assertThat(elect.status()).isEqualTo(3);
        assertNextLeadsAlone("/ended");
    }

    /** The command also handles SIGTERM, because elect's stop signal can arrive before the shell has run its trap for SIGINT. */
    @Test
    void interruptedAtATerminal_letsAllEndInTheirOwnWay_andPassesTheCommandsStatusOn() throws Exception {
        RunningElect elect = elect(
                "/interrupted",
                "sh -c 'trap \"\" INT; trap \"echo child ends; exit\" TERM; echo process $$; while :; do sleep 0.1;"
                        + " done' & trap : TERM; trap 'exit 6' INT; echo process $$; while :; do sleep 0.1; done");
        awaitFamily(elect, 2);
        String toAllAtOnce = "kill -INT -" + elect.process().pid();
        ProcessCommand.shell(toAllAtOnce).run().checked();
        elect.await("^child ends$");
        assertThat(elect.status()).isEqualTo(6);
        assertNextLeadsAlone("/interrupted");
    }

    /** The command has ended by itself, and a signal comes while elect ends what is left of it. */
    @Test
    void terminatedWhileItLeaves_goesOnLeaving(@TempDir Path directory) throws Exception {
        String ready = "'" + directory.resolve("ready") + "'";
        RunningElect elect = elect(
                "/leaving",
                "mkfifo " + ready
                        + "; sh -c 'trap \"echo child stops; sleep 0.3; echo child ends; exit\" TERM; echo process $$; echo > \"$0\";"
                        + " while :; do sleep 0.1; done' " + ready + " & read -r line < " + ready + "; exit 3");
        awaitFamily(elect, 1);
        elect.await("^child stops$");
        elect.process().destroy();
        elect.await("^child ends$");
        assertThat(elect.status()).isEqualTo(3);
    }
}
