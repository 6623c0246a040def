package io.matriarch.cli.elect;

import static io.matriarch.cli.elect.ElectFixture.IDLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signals, stops and exit codes of {@code elect} as a wrapper. */
@Timeout(120)
@VerifyTier
class ElectSignalsTest {
    @RegisterExtension
    final ElectFixture fixture = new ElectFixture();

    @Test
    void signalsReachTheCommand_andAStandbyIgnoresThem() throws Exception {
        String script = "for s in USR1 USR2 WINCH ALRM HUP; do trap \"echo got $s\" $s; done; echo runs; " + IDLE;
        RunningElect leader = fixture.elect(script);
        leader.await("^runs$");
        RunningElect standby = fixture.elect(script);
        standby.await("waiting behind");
        for (String signal : List.of("USR1", "USR2", "WINCH", "ALRM", "HUP")) {
            standby.signal(signal);
            leader.signal(signal);
            leader.await("^got " + signal + "$");
        }
        leader.process().destroy();
        standby.await("^runs$");
    }

    /** The signal arrives while elect is still recording the new process. */
    @Test
    void aSignalRightAfterTheStartReachesTheCommand() throws Exception {
        RunningElect leader = fixture.elect("trap 'exit 7' USR1; kill -USR1 $PPID; " + IDLE);
        assertThat(leader.status()).isEqualTo(7);
    }

    /** The worker needs longer than the session timeout, and would report a signal. */
    @Test
    void aVoluntaryStopLetsTheMainProcessDrainItsWorkers() throws Exception {
        RunningElect leader = fixture.elect("trap 'stop=1' TERM; echo runs; until [ \"$stop\" ]; do sleep 0.1; done;"
                + " sh -c 'trap \"echo signaled; exit\" TERM; sleep 5; echo drained'; exit 4");
        leader.await("^runs$");
        leader.process().destroy();
        assertThat(leader.await("^(signaled|drained)$|was killed|not renewed").group())
                .isEqualTo("drained");
        assertThat(leader.status()).isEqualTo(4);
    }

    @Test
    void aDrainIsCutShortWhenTheLeaseEnds() throws Exception {
        RunningElect leader = fixture.elect("trap 'echo stopping' TERM; echo runs; " + IDLE, "--grace", "1h");
        leader.await("--grace.* \\d+ ms");
        leader.await("^runs$");
        leader.process().destroy();
        leader.await("^stopping$");
        fixture.ensemble().kill(1);
        leader.await("was killed");
        assertThat(leader.status()).isEqualTo(128 + 9);
    }

    @Test
    void theStopSignalCanBeChosen() throws Exception {
        RunningElect leader = fixture.elect("trap 'exit 9' USR1; echo runs; " + IDLE, "--stop-signal", "SIGUSR1");
        leader.await("^runs$");
        leader.process().destroy();
        assertThat(leader.status()).isEqualTo(9);
    }

    /** The worker has no parent and no environment, like one that has overwritten it with its title. */
    @ParameterizedTest
    @ValueSource(strings = {"main", "elect"})
    @EnabledOnOs(OS.LINUX)
    void aWorkerWithoutParentOrEnvironmentIsStoppedBeforeTheNextLeader(String victim) throws Exception {
        RunningElect leader =
                fixture.elect("w=$(env -i /bin/sleep 100 > /dev/null & echo $!); echo runs $$ $w; " + IDLE);
        var pids = leader.await("^runs (\\d+) (\\d+)$");
        ProcessHandle main = ProcessHandle.of(Long.parseLong(pids.group(1))).orElseThrow();
        ProcessHandle worker = ProcessHandle.of(Long.parseLong(pids.group(2))).orElseThrow();
        try {
            RunningElect next = fixture.elect(
                    "grep -qs '^State:.[^Z]' /proc/" + worker.pid() + "/status && echo left || echo alone");
            next.await("waiting behind");
            assertThat(Files.readString(Path.of("/proc/" + worker.pid() + "/environ")))
                    .isEmpty();
            (victim.equals("main") ? main : leader.process()).destroyForcibly();
            assertThat(next.await("^(left|alone)$").group()).isEqualTo("alone");
        } finally {
            worker.destroyForcibly();
        }
    }

    /** su and sudo can reset the environment and the limits. The worker reports when it has outlived a few looks at the process tree. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aWorkerWithoutAnyMarkIsRememberedFromItsAncestry() throws Exception {
        RunningElect leader =
                fixture.elect("env -i /bin/sh -c '{ ulimit -x unlimited || ulimit -w unlimited; } 2> /dev/null;"
                        + " /bin/sleep 3; echo runs $PPID $$; exec /bin/sleep 100' & " + IDLE);
        var pids = leader.await("^runs (\\d+) (\\d+)$");
        ProcessHandle worker = ProcessHandle.of(Long.parseLong(pids.group(2))).orElseThrow();
        try {
            ProcessHandle.of(Long.parseLong(pids.group(1))).orElseThrow().destroyForcibly();
            leader.status();
            assertThat(ElectFixture.isRunning(worker)).isFalse();
        } finally {
            worker.destroyForcibly();
        }
    }

    @Test
    void aBlockedStandardErrorDoesNotKeepTheCommandRunning(@TempDir Path directory) throws Exception {
        List<String> toUnreadPipe =
                List.of("/bin/sh", "-c", "mkfifo \"$0\" && exec \"$@\" 2<> \"$0\"", directory + "/pipe");
        RunningElect leader = new RunningElect(
                toUnreadPipe,
                List.of("--servers", fixture.ensemble().connectString(), "--path", ElectFixture.PATH, "--once"),
                "trap 'exit 6' TERM; yes >&2 & exec 2> /dev/null; sleep 1; echo runs; " + IDLE,
                Map.of());
        try {
            leader.await("^runs$");
            fixture.deleteCandidates();
            assertThat(leader.status()).isEqualTo(6);
        } finally {
            leader.kill();
        }
    }

    @Test
    void lostLeadershipHasItsOwnExitCodeOnlyOnRequest() throws Exception {
        String script = "trap 'exit 0' TERM; echo runs; " + IDLE;
        RunningElect once = fixture.elect(script, "--once");
        once.await("^runs$");
        fixture.deleteCandidates();
        assertThat(once.status()).isZero();

        RunningElect lost = fixture.elect(script, "--lost-exit-code", "75");
        lost.await("^runs$");
        fixture.deleteCandidates();
        assertThat(lost.status()).isEqualTo(75);

        assertThat(fixture.elect("exit 3", "--lost-exit-code", "75").status()).isEqualTo(3);
        RunningElect stopped = fixture.elect(script, "--lost-exit-code", "75");
        stopped.await("^runs$");
        stopped.process().destroy();
        assertThat(stopped.status()).isZero();
    }

    @Test
    void theEmbeddedServerIsReportedDespiteQuiet() throws Exception {
        RunningElect only = new RunningElect(List.of("--quiet", "--embedded-server", "--path=/trial"), "echo runs");
        try {
            assertThat(only.await("every instance|^runs$").group()).isEqualTo("every instance");
            assertThat(only.status()).isZero();
        } finally {
            only.kill();
        }
    }
}
