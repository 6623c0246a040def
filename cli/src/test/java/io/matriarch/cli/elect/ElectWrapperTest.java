package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops of a service below a wrapper script. The grace is an hour, so a signal that waits for its end fails the test. */
@Timeout(120)
@VerifyTier
@EnabledOnOs(OS.LINUX)
class ElectWrapperTest {
    /** Counts its signals, and stops its own worker after a drain. The worker's status is 137 unless it got SIGTERM before. */
    private static final String SERVICE = """
            signals=0
            trap 'signals=$((signals + 1))' TERM
            sleep 100 & worker=$!
            until [ "$(cat /proc/$worker/comm)" = sleep ]; do :; done
            echo runs
            while [ $signals = 0 ] && [ ! -e stop ]; do sleep 0.05; done
            sleep 0.6
            kill -KILL $worker; wait $worker
            echo "drained: $signals $?"
            """;

    @RegisterExtension
    final ElectFixture fixture = new ElectFixture();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            value = {
                "bash # auto # 1 137 # trap : TERM; sh service",
                "sh   # auto # 1 137 # trap : TERM; sh -c 'trap : TERM; sh service; :' | cat",
                "sh   # auto # 1 137 # sh service",
                "bash # auto # 1 137 # sh service | tee log",
                "bash # auto # 1 137 # trap : EXIT; sh service | cat | tee log",
                "bash # auto # 1 137 # exec > >(tee log); sh service",
                "bash # auto # 1 137 # trap : TERM; sh -c 'sh service; :' | tee log",
                "bash # auto # 1 137 # (sleep 1000; :) | sh service | tee log",
                "bash # auto # 1 137 # (trap '' TERM; exec yes) | sh service",
                "bash # auto # 1 137 # trap 'kill $!; wait' TERM; sh service & wait",
                "bash # auto # 0 137 # trap ': > stop' TERM; sh service & until wait; do :; done",
                "sh   # main # 0 137 # trap : TERM; (sleep 1; : > stop) & sh service",
                "sh   # all  # 1 143 # trap wait TERM; sh service & wait"
            })
    void theServiceDrains(String shell, String mode, String signalsAndWorkerStatus, String wrapper)
            throws IOException, InterruptedException {
        assumeTrue(ProcessCommand.find(shell).isPresent(), "needs " + shell);
        Files.writeString(directory.resolve("service"), SERVICE);
        Files.writeString(directory.resolve("wrapper"), wrapper + "\nexit\n");
        RunningElect leader = fixture.elect(
                "cd '" + directory + "'; exec " + shell + " wrapper", "--grace", "1h", "--kill-mode", mode);
        leader.await("^runs$");
        leader.process().destroy();
        assertThat(leader.await("^drained: (.*)").group(1)).isEqualTo(signalsAndWorkerStatus);
        leader.status();
    }
}
