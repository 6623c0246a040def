package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running script of the container image, with only the given environment variables and PATH. */
record ContainerScript(Process process, Path log) implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 60;

    /** Starts {@code command}, whose first word is a file in {@code dist/container}, in {@code directory}. */
    static ContainerScript start(Path directory, Map<String, String> environment, String... command)
            throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        words.set(0, Path.of("container", command[0]).toAbsolutePath().toString());
        Path log = Files.createTempFile(directory, command[0], ".log");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(environment);
        return new ContainerScript(builder.start(), log);
    }

    /** Waits until the script exits, and returns its exit code. */
    int exitCode() throws IOException, InterruptedException {
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .as("the script exits; output: %s", output())
                .isTrue();
        return process.exitValue();
    }

    /** Waits until the script prints {@code text}, and asserts that it is still running. */
    void awaitWaiting(String text) throws IOException {
        await().atMost(TIMEOUT_SECONDS, TimeUnit.SECONDS).until(() -> !process.isAlive() || output().contains(text));
        assertThat(process.isAlive())
                .as("the script waits; output: %s", output())
                .isTrue();
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
