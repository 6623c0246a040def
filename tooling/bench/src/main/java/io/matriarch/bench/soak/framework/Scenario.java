package io.matriarch.bench.soak.framework;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of the soak commands. Chooses the seed and the directory, prints the report, and exits with its {@link SoakVerdict}. */
public abstract class Scenario implements Callable<Integer> {
    /** A line for the description of each command. */
    public static final String EXIT_CODES =
            "Exit codes: 0 passed, 1 failed, 2 invalid options, 3 inconclusive, as on an overloaded machine.";

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: chosen and printed).")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Parent of the directory for server data and logs, which is deleted if the run passes"
                    + " (default: the temporary directory).")
    private Path parent = Path.of(System.getProperty("java.io.tmpdir"));

    /** Checks the options with {@link #require}, before anything is created. */
    protected abstract void validate();

    /** Runs the scenario, and stops its processes. */
    protected abstract ScenarioReport run(SoakRun run) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        CommandLine above = command().getParent();
        require(
                above == null || above.getParseResult().matchedOptions().isEmpty(),
                "Options before '" + command().getCommandName() + "' have no effect: put them after it");
        validate();
        Path directory = Files.createTempDirectory(Files.createDirectories(parent), "soak")
                .toRealPath();
        PrintWriter out = command().getOut();
        out.println("seed " + seed + "; files in " + directory);
        ScenarioReport report = run(new SoakRun(seed, directory));
        out.println(report.text() + report.verdict());
        if (report.verdict() == SoakVerdict.PASSED) {
            ChildProcesses.delete(directory.toFile());
        }
        return report.verdict().exitCode();
    }

    protected final CommandLine command() {
        return Objects.requireNonNull(spec).commandLine();
    }

    /** Rejects the options unless the condition holds. */
    protected final void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(command(), message);
        }
    }
}
