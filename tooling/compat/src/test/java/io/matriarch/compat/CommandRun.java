package io.matriarch.compat;

import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.server.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/**
 * One run of {@code bin/matriarch}.
 *
 * @param exit its exit code
 * @param output the lines it printed, errors included
 */
record CommandRun(int exit, List<String> output) {
    /** Parses output that must be one JSON value and nothing else. */
    static final ObjectReader JSON = Json.MAPPER.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static final Duration BOUND = Duration.ofMinutes(2);

    /** Runs it to its end, without input. */
    static CommandRun of(String... arguments) {
        return reading(Path.of("/dev/null"), arguments);
    }

    /** Runs it to its end, with {@code input} as its standard input. */
    static CommandRun reading(Path input, String... arguments) {
        return run(Installation.launcher(), input, arguments);
    }

    /** Runs the launcher of another version, without input. */
    static CommandRun withLauncher(Path launcher, String... arguments) {
        return run(launcher, Path.of("/dev/null"), arguments);
    }

    private static CommandRun run(Path launcher, Path input, String... arguments) {
        ProcessResult result = ProcessCommand.of(launcher.toString())
                .arguments(arguments)
                .inputFrom(input)
                .run(BOUND);
        return new CommandRun(result.exitCode(), result.lines());
    }

    /** Returns the arguments that a shell passes for a command line that {@code matriarch} has printed. */
    static List<String> argumentsOf(String line) {
        return ProcessCommand.shell("matriarch() { printf '%s\\n' \"$@\"; }; " + line)
                .separateErrors()
                .run()
                .lines();
    }

    /** All it printed. */
    String text() {
        return String.join("\n", output);
    }
}
