package io.matriarch.supervisor.elect;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deadlines of {@code command-guard.sh}, in bash and in a shell that has no read with a timeout. */
@Timeout(60)
@VerifyTier
@EnabledOnOs(OS.LINUX)
class GuardScriptTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final long past = Uptime.centiseconds().orElseThrow();
    private final long future = past + 360_000;
    private GuardShell guard;
    private ChildProcess command;

    private void startGuard(String shell) throws IOException {
        guard = GuardShell.start(Path.of(shell));
        guard.send("mark " + UUID.randomUUID());
    }

    private void startCommand() throws IOException {
        command = ProcessCommand.shell("trap 'echo TERM' TERM; echo runs; while :; do sleep 0.1; done")
                .separateErrors()
                .start();
        assertThat(command.reader().readLine()).isEqualTo("runs");
        guard.send("command " + command.pid());
    }

    private CompletableFuture<String> limit(long stop, long kill) {
        return guard.request("deadline " + stop + " " + kill + " TERM").thenApply(Optional::orElseThrow);
    }

    private static void signal(String name, long pid) {
        ProcessCommand.shell("kill -s " + name + " " + pid).run().checked();
    }

    @AfterEach
    void stop() {
        guard.process().destroyForcibly();
        command.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/bash", "/bin/sh"})
    void aStopThatHasBegun_isNotPostponed(String shell) throws Exception {
        startGuard(shell);
        startCommand();
        assertThat(limit(past, future).get()).isEmpty();
        assertThat(command.reader().readLine()).isEqualTo("TERM");
        assertThat(limit(future, future).get())
                .contains("stalled", "interrupted")
                .doesNotContain("killed");

        var unused = limit(future, past);
        unused = limit(future, future);
        assertThat(command.awaitExit(TIMEOUT)).isEqualTo(128 + 9);
        assertThat(limit(future, future).get()).contains("killed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/bash", "/bin/sh"})
    void aGuardThatWasSuspended_skipsOutdatedDeadlines(String shell) throws Exception {
        startGuard(shell);
        startCommand();
        limit(future, future).get();
        signal("STOP", guard.process().pid());
        var _ = limit(past, past);
        CompletableFuture<String> report = limit(future, future);
        signal("CONT", guard.process().pid());

        assertThat(report.get()).isEmpty();
        assertThat(limit(future, future).get()).isEmpty();
        assertThat(command.process().isAlive()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/bash", "/bin/sh"})
    void aCommandThatStartsAfterItsDeadline_isKilled_butNotTheNextOne(String shell) throws Exception {
        startGuard(shell);
        limit(past, past).get();
        startCommand();
        assertThat(command.awaitExit(TIMEOUT)).isEqualTo(128 + 9);

        guard.send("ended\nmark " + UUID.randomUUID());
        assertThat(limit(future, future).get()).isEmpty();
        startCommand();
        assertThat(limit(future, future).get()).isEmpty();
        assertThat(command.process().isAlive()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/bash", "/bin/sh"})
    void theDeathOfTheOwner_isNoticedBeforeTheDeadline(String shell) throws Exception {
        startGuard(shell);
        startCommand();
        limit(future, future).get();
        guard.process().getOutputStream().close();
        assertThat(command.awaitExit(TIMEOUT)).isEqualTo(128 + 9);
        await().until(() -> !guard.process().isAlive());
    }
}
