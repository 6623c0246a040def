package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running script of the container image, with only the given environment variables and PATH. */
record ContainerScript(ChildProcess process) implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 60;

    /** Starts {@code command}, whose first word is a file in {@code dist/container}, in {@code directory}. */
    static ContainerScript start(Path directory, Map<String, String> environment, String... command)
            throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        words.set(0, Path.of("container", command[0]).toAbsolutePath().toString());
        Path log = Files.createTempFile(directory, command[0], ".log");
        return new ContainerScript(ProcessCommand.of(words)
                .in(directory)
                .withoutEnv(name -> !name.equals("PATH"))
                .env(environment)
                .outputTo(log)
                .start());
    }

    /** Waits until the script exits, and returns its exit code. */
    int exitCode() {
        return process.awaitExit();
    }

    /** Waits until the script prints {@code text}, and asserts that it is still running. */
    void awaitWaiting(String text) {
        await().atMost(TIMEOUT_SECONDS, TimeUnit.SECONDS).until(() -> !process.isAlive() || output().contains(text));
        assertThat(process.isAlive())
                .as("the script waits; output: %s", output())
                .isTrue();
    }

    String output() {
        return process.output();
    }

    @Override
    public void close() {
        process.close();
    }
}
