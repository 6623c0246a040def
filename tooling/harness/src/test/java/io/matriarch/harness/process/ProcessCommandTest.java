package io.matriarch.harness.process;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@VerifyTier
class ProcessCommandTest {
    @Test
    void run_endsTheInput_andCapturesBothStreams() {
        ProcessCommand command = ProcessCommand.shell("cat; echo out; echo err >&2; exit 3");
        assertThat(command.run().lines()).containsExactly("out", "err");
        ProcessResult result = command.separateErrors().run();
        assertThat(result).isEqualTo(new ProcessResult(command.toString(), 3, "out\n", "err\n"));
        assertThatIllegalStateException().isThrownBy(result::checked);
    }

    @Test
    void run_failsOnTimeout() {
        assertThatIllegalStateException()
                .isThrownBy(() -> ProcessCommand.of("sleep", "100").run(Duration.ZERO))
                .withMessageContaining("sleep 100");
    }

    @Test
    void close_killsDescendants() {
        ProcessHandle descendant;
        try (ChildProcess parent =
                ProcessCommand.shell("sleep 100 & echo $!; wait").start()) {
            descendant = ProcessHandle.of(Long.parseLong(parent.awaitLine(""))).orElseThrow();
        }
        // An orphan that is not reaped counts as alive, but has no command.
        await().until(() -> descendant.info().command().isEmpty());
    }

    @Test
    void missingProgram_doesNotSucceed() {
        assertThat(ProcessCommand.find("no-such-program")).isEmpty();
        assertThat(ProcessCommand.of("no-such-program").succeeds()).isFalse();
        assertThat(ProcessCommand.of(ProcessCommand.find("true").orElseThrow().toString())
                        .succeeds())
                .isTrue();
    }
}
