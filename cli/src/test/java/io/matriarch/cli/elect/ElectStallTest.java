package io.matriarch.cli.elect;

import static io.matriarch.cli.elect.ElectFixture.IDLE;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import picocli.CommandLine;

/** If only the JVM of {@code elect} stalls, its command is stopped before another instance leads. */
@Timeout(120)
@VerifyTier
@EnabledOnOs(OS.LINUX)
class ElectStallTest {
    private static final String DAEMON = "(sh -c 'trap : TERM; " + IDLE + "' & echo daemon $!);";

    /** A main process and a daemon, which both survive the stop signal. */
    private static final String STUBBORN = DAEMON + " trap 'echo signaled' TERM; echo runs $$; " + IDLE;

    @RegisterExtension
    final ElectFixture fixture = new ElectFixture();

    private static String awaitProcesses(RunningElect elect) throws InterruptedException {
        return elect.await("^daemon (\\d+)$").group(1) + " "
                + elect.await("^runs (\\d+)$").group(1);
    }

    private void assertNextLeadsWithout(String pids) throws Exception {
        RunningElect next = fixture.elect("for p in " + pids + "; do read -r stat < /proc/$p/stat || continue;"
                + " case ${stat##*) } in Z*) ;; *) echo \"left $stat\" ;; esac; done 2>/dev/null; echo alone");
        assertThat(next.await("^(left .*|alone)$").group()).isEqualTo("alone");
    }

    @Test
    void allProcessesAreSignaledAndKilled_andTheInstanceRejoins() throws Exception {
        RunningElect first = fixture.elect(STUBBORN);
        String pids = awaitProcesses(first);
        first.signal("STOP");
        assertNextLeadsWithout(pids);
        first.await("^signaled$");
        first.signal("CONT");
        assertThat(first.await("stalled|still running").group()).isEqualTo("stalled");
        String daemon = first.await("^daemon \\d+$|still running").group();
        assertThat(daemon).startsWith("daemon ");

        // The fixture would kill the guard too, and leave this daemon behind.
        first.process().destroyForcibly();
        assertNextLeadsWithout(daemon.substring("daemon ".length()));
    }

    /** The command suspends the JVM itself, so that the stall begins as soon after the stop signal as possible. */
    @Test
    void aDrainingCommandIsKilled_withoutASecondStopSignal() throws Exception {
        RunningElect first = fixture.elect(
                DAEMON
                        + " trap 'kill -s STOP $PPID; echo signaled' TERM; echo runs $$; while :; do sleep 1 & wait; done",
                "--grace=1h");
        String pids = awaitProcesses(first);
        first.process().destroy();
        first.await("^signaled$");
        assertNextLeadsWithout(pids);
        first.signal("CONT");
        assertThat(first.await("^signaled$|stalled").group()).isEqualTo("stalled");
        assertThat(first.status()).isEqualTo(128 + 9);
    }

    @Test
    void aCommandThatTheGuardStopped_countsAsLost() throws Exception {
        RunningElect only = fixture.elect(
                "trap 'echo ends; exit 0' QUIT; trap : TERM; echo runs; " + IDLE,
                "--lost-exit-code=75",
                "--stop-signal=QUIT");
        only.await("^runs$");
        only.signal("STOP");
        only.await("^ends$");
        only.signal("CONT");
        assertThat(only.status()).isEqualTo(75);
    }

    /** With a retry, another run is due as soon as the lease has ended. */
    @Test
    void aScheduledRunIsStopped_andRetried() throws Exception {
        RunningElect only = fixture.elect(
                "trap 'echo ends; exit 0' TERM; echo runs; " + IDLE, "--cron=@yearly", "--retry-abandoned=1");
        only.await("next scheduled time");
        String servers = "--servers=" + fixture.ensemble().connectString();
        await().until(() -> new CommandLine(new LeaderCommand()).execute("run", servers, ElectFixture.PATH) == 0);
        only.await("^runs$");
        only.signal("STOP");
        only.await("^ends$");
        only.signal("CONT");
        only.await("stalled");
        only.await("^runs$");
    }
}
