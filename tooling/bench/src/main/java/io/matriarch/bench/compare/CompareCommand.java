package io.matriarch.bench.compare;

import io.matriarch.bench.run.Build;
import io.matriarch.bench.run.Machine;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch bench compare}: measures small differences between two builds of Matriarch. */
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        description = {
            "Compares the speed of two builds of Matriarch, with confidence intervals.",
            "Exits with 0 if all rounds ran, whatever the verdicts, and otherwise with 1."
        },
        footer = {
            "",
            "Examples:",
            "  matriarch bench compare HEAD         measure uncommitted changes",
            "  matriarch bench compare HEAD~ HEAD   measure the last commit"
        })
public final class CompareCommand implements Callable<Integer> {
    /** Counts vary less than times, so a few rounds are enough. */
    private static final int COUNTED_ROUNDS = 4;

    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "COMMIT",
            description = "The base: a commit, which is built in target/bench-compare, or a directory with a checkout.")
    private String baseName = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW",
            description = "The commit or directory to compare with it (default: this working tree).")
    private @Nullable String newName;

    @Option(names = "--rounds", paramLabel = "N", description = "Launches of both builds (default 16).")
    private int rounds = 16;

    @Option(names = "--pairs", paramLabel = "N", description = "Pairs of 50 ms bursts per load and round (default 40).")
    private int pairs = 40;

    @Option(names = "--kills", paramLabel = "N", description = "Leader kills per build and round (default 1).")
    private int kills = 1;

    @Option(
            names = "--window",
            paramLabel = "N",
            description = "Requests in flight per connection, 1 to 256 (default 64).")
    private int window = 64;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            description = "Longest warm-up per round (default 60s). It ends when the JIT compilers are nearly idle.")
    private long warmUpMillis = 60_000;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Directory for server data, which is deleted after each round. Default: a temporary directory.")
    private @Nullable Path dataDirectory;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON, after each round.")
    private @Nullable Path json;

    /** Creates the command; picocli sets the options. */
    public CompareCommand() {}

    @Override
    public Integer call() throws InterruptedException {
        require(rounds >= 1, "--rounds", rounds, "at least 1");
        require(pairs >= 1, "--pairs", pairs, "at least 1");
        require(kills >= 0, "--kills", kills, "at least 0");
        require(window >= 1 && window <= 256, "--window", window, "1 to 256");
        if (json != null) {
            require(
                    !Files.isDirectory(json)
                            && isWritableDirectory(json.toAbsolutePath().resolveSibling(".")),
                    "--json",
                    json,
                    "a file in a writable directory");
        }
        if (dataDirectory != null) {
            require(isWritableDirectory(dataDirectory), "--data-dir", dataDirectory, "a writable directory");
        }
        try {
            Build base = find(baseName);
            Build changed = newName == null ? new Build("working tree", Installation.launcher()) : find(newName);
            return compare(base, changed) ? 0 : 1;
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            report("The comparison failed: " + e.getMessage());
            return 1;
        }
    }

    private Build find(String name) throws IOException, InterruptedException {
        try {
            return Build.find(name, Installation.home().orElse(Path.of(".")));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private boolean compare(Build base, Build changed) throws IOException, InterruptedException {
        base.prepare(this::report);
        changed.prepare(this::report);
        Path data = ChildProcesses.temporaryDirectory(
                dataDirectory == null ? Path.of(System.getProperty("java.io.tmpdir")) : dataDirectory,
                "matriarch-bench-");
        Comparison results = new Comparison(
                base.label(), changed.label(), Machine.inspect(data).line());
        report("starting round 1 of " + rounds);
        boolean isComplete = Runner.of(List.of("both builds"))
                .rounds(rounds)
                .dataIn(data, false)
                .onFailure((turn, e) -> {
                    report("round " + turn.round() + " failed: " + e.getMessage());
                    results.note("Round " + turn.round() + " failed. Only its completed measurements count.");
                })
                .run(turn -> {
                    long startNanos = System.nanoTime();
                    runRound(turn, base, changed, results);
                    report(String.format(
                            Locale.ROOT,
                            "round %d of %d (%.0f s): %s, %s",
                            turn.round(),
                            rounds,
                            (System.nanoTime() - startNanos) / 1e9,
                            results.latest(ComparedMetric.WRITE_CPU),
                            results.latest(ComparedMetric.READ_CPU)));
                    save(results);
                });
        PrintWriter out = spec.commandLine().getOut();
        results.lines().forEach(out::println);
        out.flush();
        save(results);
        return isComplete;
    }

    private void save(Comparison results) throws IOException {
        if (json != null) {
            Files.writeString(json, results.json().toPrettyString() + "\n");
        }
    }

    private void runRound(Turn<?> turn, Build base, Build changed, Comparison results)
            throws IOException, InterruptedException {
        boolean isBaseFirst = turn.round() % 2 == 1;
        try (MeasuredEnsemble first = new MeasuredEnsemble(
                        isBaseFirst ? base : changed, turn.directory().resolve(isBaseFirst ? "base" : "new"), window);
                MeasuredEnsemble second = new MeasuredEnsemble(
                        isBaseFirst ? changed : base, turn.directory().resolve(isBaseFirst ? "new" : "base"), window)) {
            CompareRound round = new CompareRound(first, second, isBaseFirst, results);
            round.warmUp(Duration.ofMillis(warmUpMillis));
            for (ComparedLoad load : ComparedLoad.values()) {
                round.time(load, pairs);
            }
            if (turn.round() <= COUNTED_ROUNDS) {
                for (ComparedLoad load : ComparedLoad.values()) {
                    round.count(load);
                }
            }
            if (kills > 0) {
                round.failOver(kills);
            }
        }
    }

    private static boolean isWritableDirectory(Path path) {
        return Files.isDirectory(path) && Files.isWritable(path);
    }

    private void require(boolean isValid, String option, Object value, String expected) {
        if (!isValid) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value '" + value + "' for " + option + ": expected " + expected);
        }
    }

    private void report(String line) {
        spec.commandLine().getErr().println(line);
        spec.commandLine().getErr().flush();
    }
}
