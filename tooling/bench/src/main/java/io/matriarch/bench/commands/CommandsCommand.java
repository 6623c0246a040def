package io.matriarch.bench.commands;

import io.matriarch.bench.run.Build;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.summary.Ratio;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch bench commands}: runs the client commands of one or two builds in turns, against the same server. */
@Command(
        name = "commands",
        mixinStandardHelpOptions = true,
        description = "Measures the startup time of the client commands, and the cost of a waiting elect or sidecar.")
public final class CommandsCommand implements Callable<Integer> {
    private static final Table TABLE =
            new Table().left("metric", 30).right("median", 8).right("base", 8).left("ratio (99% interval)", 0);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--base",
            paramLabel = "COMMIT",
            description =
                    "Also measure this commit of Matriarch, or a directory with a checkout or an unpacked tarball.")
    private @Nullable String base;

    @Option(
            names = "--build",
            paramLabel = "COMMIT",
            description = "Measure this commit or directory instead of the working tree.")
    private @Nullable String build;

    @Option(names = "--rounds", paramLabel = "N", description = "Rounds per build (default 8).")
    private int rounds = 8;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = TimeSpan.OrSeconds.class,
            description = "How long to observe the waiting processes in each round (default 10s).")
    private long durationMillis;

    /** Creates the command; picocli sets the options. */
    public CommandsCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 2 || durationMillis < 1) {
            throw new ParameterException(spec.commandLine(), "--rounds must be at least 2, and --duration positive");
        }
        if (!Files.isReadable(CommandsRound.OWN_STAT)) {
            throw new ParameterException(spec.commandLine(), "this benchmark reads /proc: run it on Linux");
        }
        List<Path> launchers = new ArrayList<>(List.of(build == null ? Installation.launcher() : prepared(build)));
        if (base != null) {
            launchers.add(prepared(base));
        }
        Installation.prepare(spec.commandLine().getErr()::println);
        Path directory = ChildProcesses.temporaryDirectory("matriarch-bench-");
        try (EnsembleProcess server = EnsembleProcess.start(EnsembleOptions.of(directory, Flavor.MATRIARCH, 1))) {
            List<Integer> indexes = IntStream.range(0, launchers.size()).boxed().toList();
            Map<Integer, List<Map<String, Double>>> results = Runner.of(indexes)
                    .rounds(rounds)
                    .alternating()
                    .collect(turn -> new CommandsRound(launchers.get(turn.subject()), server.connectString())
                            .measure(durationMillis));
            print(
                    Objects.requireNonNull(results.get(0)),
                    results.getOrDefault(1, List.of()),
                    spec.commandLine().getOut());
        }
        return 0;
    }

    private Path prepared(String name) throws IOException, InterruptedException {
        try {
            Build found = Build.find(name, Installation.home().orElse(Path.of(".")));
            found.prepare(spec.commandLine().getErr()::println);
            return found.launcher();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /** Prints a row for each metric. The lists have one element per round, or none if there is no base. */
    static void print(List<Map<String, Double>> measured, List<Map<String, Double>> baseline, PrintWriter out) {
        out.println(TABLE.header());
        for (String metric : measured.get(0).keySet()) {
            List<Double> own = samples(measured, metric);
            List<Double> other = samples(baseline, metric);
            out.println(TABLE.row(metric, median(own), median(other), ratio(own, other)));
        }
        out.flush();
    }

    private static List<Double> samples(List<Map<String, Double>> results, String metric) {
        return results.stream()
                .map(round -> Objects.requireNonNull(round.get(metric)))
                .toList();
    }

    private static String median(List<Double> samples) {
        return samples.isEmpty() ? "-" : Table.decimal(Statistics.of(samples).median(), 1);
    }

    private static String ratio(List<Double> own, List<Double> other) {
        if (other.isEmpty() || own.contains(0.0) || other.contains(0.0)) {
            return "-";
        }
        Ratio ratio = Ratio.of(IntStream.range(0, own.size())
                .mapToObj(round -> own.get(round) / other.get(round))
                .toList());
        return Table.decimal(ratio.estimate(), 2) + " (" + Table.decimal(ratio.low(), 2) + " to "
                + Table.decimal(ratio.high(), 2) + ")";
    }
}
