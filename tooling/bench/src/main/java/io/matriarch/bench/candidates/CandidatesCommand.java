package io.matriarch.bench.candidates;

import io.matriarch.bench.run.Runner;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FsyncProbe;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code matriarch bench candidates}: measures the time from a leader's resignation or crash until its successor's callback. Alternates
 * between Matriarch's candidate library and Curator's LeaderLatch on the same server.
 */
@Command(
        name = "candidates",
        mixinStandardHelpOptions = true,
        description = "Compares client elections with Matriarch's candidate library and Curator's LeaderLatch.")
public final class CandidatesCommand implements Callable<Integer> {
    private static final int WARM_UPS = 20;
    private static final Table TABLE = new Table()
            .left("server", 16)
            .left("candidates", 11)
            .right("after resigning", 16)
            .right("fsync latency", 16)
            .right("crash, after timeout", 20);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "20",
            description = "Resignations per library (default 20).")
    private int runs;

    @Option(names = "--crashes", paramLabel = "N", defaultValue = "5", description = "Crashes per library (default 5).")
    private int crashes;

    @Option(
            names = "--election-size",
            paramLabel = "N",
            defaultValue = "2",
            description = "Candidates in each election (default 2).")
    private int candidates;

    @Option(names = "--flavor", paramLabel = "NAME", description = "Use only a matriarch or only an apache server.")
    private @Nullable Flavor flavor;

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            converter = TimeSpan.OrIntMillis.class,
            defaultValue = "4s",
            description = "Session timeout of the candidates (default 4s)." + " A bare number is in milliseconds.")
    private int timeoutMillis;

    @Option(
            names = "--tick",
            paramLabel = "TIME",
            converter = TimeSpan.OrIntMillis.class,
            defaultValue = "500ms",
            description = "tickTime of the server, to which session expiry is rounded (default 500ms)."
                    + " A bare number is in milliseconds.")
    private int tickMillis;

    /** Creates the command; picocli sets the options. */
    public CandidatesCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1 || crashes < 1 || timeoutMillis < 2L * tickMillis || tickMillis < 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--runs, --crashes and --tick must be at least 1, and --session-timeout" + " at least two ticks");
        }
        if (candidates < 2) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value " + candidates + " for --election-size: expected at least 2");
        }
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // suppress the client logs
        PrintWriter out = spec.commandLine().getOut();
        Installation.prepare(spec.commandLine().getErr()::println);
        out.printf(
                Locale.ROOT,
                "one server, tick %d ms, session timeout %d ms; %d resignations after %d for"
                        + " warm-up; milliseconds, median (max)%n%n",
                tickMillis,
                timeoutMillis,
                runs,
                WARM_UPS);
        out.println(TABLE.header());
        Runner.of(flavor == null ? List.of(Flavor.values()) : List.of(flavor))
                .run(turn -> measure(turn.subject(), turn.directory(), out));
        return 0;
    }

    private void measure(Flavor flavor, Path directory, PrintWriter out) throws IOException, InterruptedException {

        EnsembleOptions options = EnsembleOptions.of(directory, flavor, 1)
                .withSetting("tickTime", Integer.toString(tickMillis))
                .withSetting("maxClientCnxns", "0")
                .withApacheLogLevel("WARN");
        try (EnsembleProcess server = EnsembleProcess.start(options);
                FsyncProbe file = FsyncProbe.in(directory)) {
            CandidateFailoverBenchmark benchmark = new CandidateFailoverBenchmark(
                    server.server(1).clientAddress().getPort(), timeoutMillis, candidates);
            List<MeasuredCandidate.Library> libraries = List.of(MeasuredCandidate.Library.values());
            Runner.of(libraries).rounds(WARM_UPS).run(turn -> benchmark.resignationMillis(turn.subject()));
            Map<MeasuredCandidate.Library, LatencySamples> samples = new EnumMap<>(MeasuredCandidate.Library.class);
            Runner.of(libraries).rounds(Math.max(runs, crashes)).run(turn -> {
                MeasuredCandidate.Library library = turn.subject();
                LatencySamples of = samples.computeIfAbsent(library, none -> new LatencySamples());
                if (turn.round() <= runs) {
                    of.fsyncs.add(file.appendNanos() / 1e6);
                    of.resignations.add(benchmark.resignationMillis(library));
                }
                if (turn.round() <= crashes) {
                    of.crashes.add(benchmark.crashMillis(library));
                }
            });
            samples.forEach((library, of) -> out.println(TABLE.row(
                    flavor.label(),
                    library.label(),
                    medianAndMax(of.resignations),
                    medianAndMax(of.fsyncs),
                    medianAndMax(of.crashes))));
            out.flush();
        }
    }

    /** Results in milliseconds, in measurement order. */
    private static final class LatencySamples {
        final List<Double> resignations = new ArrayList<>();
        final List<Double> fsyncs = new ArrayList<>();
        final List<Double> crashes = new ArrayList<>();
    }

    private static String medianAndMax(List<Double> millis) {
        Statistics statistics = Statistics.of(millis);
        return String.format(Locale.ROOT, "%.1f (%.1f)", statistics.median(), statistics.max());
    }
}
