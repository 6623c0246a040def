package io.matriarch.check;

import static io.matriarch.check.FakeRepository.part;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Timeout(240)
@VerifyTier
class PartProcessesTest {
    @TempDir
    Path directory;

    @Test
    void limitFailsThePartAndStopsItsProcesses_thenTheNextPartRuns() throws Exception {
        var repository = new FakeRepository(directory, "a | gate | 1s | 1s | ^ok | hang", part("b", "pass"));
        FakeRepository.Run run = repository.run();
        assertThat(run.row("a")).contains("failed", "limit");
        assertThat(run.row("b")).contains("passed");
        assertThat(repository.shared("pids")).noneMatch(PartProcessesTest::isRunning);
    }

    @Test
    void onlyTheLeftoversOfAFinishedPartAreStopped() throws Exception {
        var repository = new FakeRepository(directory, part("a", "leak"));
        try (ChildProcess bystander = ProcessCommand.of("sleep", "300").start()) {
            assertThat(repository.run().exitCode()).isZero();
            assertThat(repository.shared("pids")).hasSize(1).noneMatch(PartProcessesTest::isRunning);
            assertThat(bystander.isAlive()).isTrue();
        }
    }

    /** Uses SIGTERM, which the JVM handles like Ctrl-C, because a build in the background ignores SIGINT. */
    @Test
    void signalStopsTheLauncherAndAllProcesses_andTheGateIsNotGreen() throws Exception {
        var repository = new FakeRepository(directory, part("a", "hang SEED"), part("b", "pass"));
        ChildProcess runner = repository.launcher().start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> Files.exists(directory.resolve("started")) || !runner.isAlive());
            assertThat(repository.shared("pids"))
                    .as("%s", repository.shared("output"))
                    .hasSize(4)
                    .allMatch(PartProcessesTest::isRunning);
            assertThat(repository.run().err()).contains("Another run");
        } finally {
            runner.terminate();
        }
        assertThat(runner.awaitExit()).isEqualTo(143);
        assertThat(repository.shared("pids")).noneMatch(PartProcessesTest::isRunning);
        assertThat(directory.resolve("output")).content().contains("interrupted", "not run", "The gate is not green");
    }

    @Test
    void interruptedPreparation_isNotReportedAsAFailure() throws Exception {
        var repository = new FakeRepository(directory, part("a", "hang"));
        interruptWhenStarted(repository.launcher().arguments("--prepare"));
        assertThat(directory.resolve("output"))
                .content()
                .contains("interrupted")
                .doesNotContain("failed");
    }

    private void interruptWhenStarted(ProcessCommand launcher) throws Exception {
        ChildProcess runner = launcher.start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> Files.exists(directory.resolve("started")) || !runner.isAlive());
        } finally {
            runner.terminate();
        }
        runner.awaitExit();
    }

    private static boolean isRunning(String pid) {
        try {
            return !Files.readString(Path.of("/proc", pid, "stat")).contains(") Z ");
        } catch (IOException exited) {
            return false;
        }
    }
}
