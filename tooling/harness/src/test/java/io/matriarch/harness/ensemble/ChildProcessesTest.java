package io.matriarch.harness.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that a JVM deletes its temporary directories when it exits. */
@VerifyTier
class ChildProcessesTest {
    /** Starts a process that writes file after file, tells where, and waits for its end. */
    static final class Bench {
        public static void main(String[] args) throws IOException {
            Path directory = ChildProcesses.temporaryDirectory("bench");
            ChildProcess writer = ProcessCommand.shell("i=0; while :; do i=$((i + 1)); echo $i > $i; done")
                    .in(directory)
                    .start();
            System.out.println(writer.pid() + " " + directory);
            writer.awaitExit();
        }
    }

    @Test
    void aSignalEndsTheProcessesAndThenTheirFilesGo() throws Exception {
        try (ChildProcess bench =
                ProcessCommand.java(Bench.class).separateErrors().start()) {
            String[] words = bench.awaitLine("").split(" ", 2);
            assertThat(Path.of(words[1])).isDirectory();

            bench.terminate().awaitExit(Duration.ofSeconds(30));

            assertThat(ProcessHandle.of(Long.parseLong(words[0])).filter(ProcessHandle::isAlive))
                    .isEmpty();
            assertThat(Path.of(words[1])).doesNotExist();
        }
    }
}
