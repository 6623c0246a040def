package io.matriarch.bench.soak;

import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The services in {@code examples} that use {@code matriarch sidecar}. */
public enum ExampleService {
    /** Needs python3. */
    PYTHON,
    /** Needs go. */
    GO,
    /** Needs node. */
    NODE;

    private static final int BUILD_MINUTES = 5;

    /** Builds the service in {@code directory}, and throws if its language is not installed. */
    void prepare(Path directory) throws IOException {
        List<String> command = this == GO
                ? List.of(
                        "go",
                        "build",
                        "-buildvcs=false",
                        "-o",
                        command(directory).get(0))
                : List.of(command(directory).get(0), "--version");
        try {
            ProcessCommand.of(command)
                    .in(examples().resolve("go"))
                    .run(Duration.ofMinutes(BUILD_MINUTES))
                    .checked();
        } catch (UncheckedIOException | IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the command without its arguments, which are the sidecar's address and the election's path. */
    List<String> command(Path directory) {
        return switch (this) {
            case PYTHON ->
                List.of("python3", "-B", examples().resolve("python/service.py").toString());
            case GO -> List.of(directory.resolve("go-service").toString());
            case NODE -> List.of("node", examples().resolve("node/service.js").toString());
        };
    }

    private static Path examples() {
        return Installation.home().orElseThrow().resolve("examples");
    }
}
