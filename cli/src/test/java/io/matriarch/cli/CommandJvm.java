package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The result of a command in its own JVM, for behavior that depends on what a JVM reads only once. */
record CommandJvm(int exit, String output) {
    /** Runs {@code line}, which is split at spaces, in {@code directory}. */
    static CommandJvm run(Path directory, List<String> jvmOptions, String line, String input)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        words.addAll(jvmOptions);
        words.add(Start.class.getName());
        words.addAll(List.of(line.split(" ", -1)));
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectInput(
                        Files.writeString(directory.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("XDG_CONFIG_HOME", directory.toString());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(line).isTrue();
            return new CommandJvm(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns the output, after checking the exit code. */
    String output(int expectedExit) {
        assertThat(exit).as(output).isEqualTo(expectedExit);
        return output;
    }
}
