package io.matriarch.harness.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks that a JVM deletes its temporary directories when it exits. */
class ChildProcessesTest {
    /** Starts a process that writes file after file, tells where, and waits for its end. */
    static final class Bench {
        public static void main(String[] args) throws IOException, InterruptedException {
            Path directory = ChildProcesses.temporaryDirectory("bench");
            Process writer = new ProcessBuilder("sh", "-c", "i=0; while :; do i=$((i + 1)); echo $i > $i; done")
                    .directory(directory.toFile())
                    .start();
            ChildProcesses.started(writer);
            System.out.println(writer.pid() + " " + directory);
            writer.waitFor();
        }
    }

    @Test
    void aSignalEndsTheProcessesAndThenTheirFilesGo() throws Exception {
        Process bench = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Bench.class.getName())
                .start();
        try (BufferedReader reported = bench.inputReader()) {
            String[] words = reported.readLine().split(" ", 2);
            assertThat(Path.of(words[1])).isDirectory();

            bench.toHandle().destroy();

            assertThat(bench.waitFor(30, TimeUnit.SECONDS)).isTrue();
            assertThat(ProcessHandle.of(Long.parseLong(words[0])).filter(ProcessHandle::isAlive))
                    .isEmpty();
            assertThat(Path.of(words[1])).doesNotExist();
        }
    }
}
