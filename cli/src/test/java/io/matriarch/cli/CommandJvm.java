package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The result of a command in its own JVM, for behavior that depends on what a JVM reads only once. */
record CommandJvm(int exit, String output) {
    /** Runs {@code line}, which is split at spaces, in {@code directory}. */
    static CommandJvm run(Path directory, List<String> jvmOptions, String line, String input) throws IOException {
        ProcessResult result = ProcessCommand.java(Start.class, jvmOptions.toArray(String[]::new))
                .arguments(line.split(" ", -1))
                .in(directory)
                .inputFrom(Files.writeString(directory.resolve("input"), input))
                .env("XDG_CONFIG_HOME", directory.toString())
                .run(Duration.ofMinutes(2));
        return new CommandJvm(result.exitCode(), result.output());
    }

    /** Returns the output, after checking the exit code. */
    String output(int expectedExit) {
        assertThat(exit).as(output).isEqualTo(expectedExit);
        return output;
    }
}
