package io.matriarch.bench.scaling;

import io.matriarch.bench.run.Build;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.Installation;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch bench scaling}. Exits with 1 if a client fails, a result is wrong, or Matriarch exceeds the time limit. */
@Command(
        name = "scaling",
        mixinStandardHelpOptions = true,
        description = "Measures every recipe and every command that walks a tree, at a usual size and at ten times"
                + " that, compared with Curator or zkCli.")
public final class ScalingCommand implements Callable<Integer> {
    private static final int GROWTH = 10;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--only",
            paramLabel = "ROW",
            split = ",",
            description = "Run only the rows with these prefixes, such as lock,du. An unknown name prints the list.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--scale", paramLabel = "FACTOR", description = "Multiply all sizes, such as by 0.1 (default 1).")
    private double scale = 1;

    @Option(names = "--no-peer", description = "Omit Curator and zkCli.")
    private boolean isPeerOmitted;

    @Option(
            names = "--build",
            paramLabel = "COMMIT",
            description = "Measure the server, commands and library of this commit, or of a directory with a checkout"
                    + " or an unpacked tarball, instead of the working tree.")
    private @Nullable String buildName;

    @Option(
            names = "--rtt",
            paramLabel = "TIME",
            converter = TimeSpan.OrFractionalMillis.class,
            description = "Add this round-trip time between the clients and the server (default 0).")
    private double roundTripMillis;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = TimeSpan.OrSeconds.class,
            description = "How long to measure sessions that contend (default 2s).")
    private long durationMillis;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = TimeSpan.OrSeconds.class,
            description = "Stop a client after this time at one size (default 60s).")
    private long timeLimitMillis;

    /** Creates the command; picocli sets the options. */
    public ScalingCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!(scale > 0) || durationMillis < 1 || timeLimitMillis <= durationMillis) {
            throw new ParameterException(
                    spec.commandLine(), "--scale and --duration must be positive, and --time-limit above --duration");
        }
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // suppress the client logs
        List<Row> rows = selectedRows();
        Build build = preparedBuild();
        String classPath =
                (buildName == null ? "" : build.jar() + File.pathSeparator) + System.getProperty("java.class.path");
        Duration roundTrip = Duration.ofNanos(Math.round(roundTripMillis * 1e6));
        PrintWriter out = spec.commandLine().getOut();
        ScalingReport report = new ScalingReport(out);
        try (ScratchServer server = new ScratchServer(build.launcher(), roundTrip)) {
            Testbed testbed = new Testbed(
                    build,
                    classPath,
                    server,
                    scale,
                    roundTrip,
                    Duration.ofMillis(durationMillis),
                    Duration.ofMillis(timeLimitMillis));
            out.println("Build: " + build.label() + "; added round-trip time: " + roundTripMillis + " ms");
            report.printHeader();
            for (Row row : rows) {
                run(row, testbed, report);
            }
        }
        return report.isSuccessful() ? 0 : 1;
    }

    private List<Row> selectedRows() {
        List<Row> all = Stream.<Row>concat(RecipeWorkloads.ALL.stream(), TreeRow.ALL.stream())
                .toList();
        List<String> names = all.stream().map(Row::name).toList();
        for (String prefix : only) {
            if (names.stream().noneMatch(name -> name.startsWith(prefix))) {
                throw new ParameterException(
                        spec.commandLine(),
                        "Invalid value '" + prefix + "' for --only: expected one of " + String.join(", ", names));
            }
        }
        return all.stream()
                .filter(row -> only.isEmpty() || only.stream().anyMatch(row.name()::startsWith))
                .toList();
    }

    private Build preparedBuild() throws IOException, InterruptedException {
        Build build;
        try {
            build = buildName == null
                    ? new Build("working tree", Installation.launcher())
                    : Build.find(buildName, Installation.home().orElse(Path.of(".")));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        build.prepare(spec.commandLine().getErr()::println);
        if (!Files.exists(build.jar())) {
            // The recipes would silently use the library of the working tree.
            throw new ParameterException(spec.commandLine(), build.jar() + " is missing: choose a later build");
        }
        return build;
    }

    private void run(Row row, Testbed testbed, ScalingReport report) throws InterruptedException {
        int usualSize = Testbed.scaled(row.usualSize(), scale);
        boolean hasPeer = row.peer().isPresent() && !isPeerOmitted;
        RowOutcome own = null;
        RowOutcome peer = null;
        for (int size : List.of(usualSize, usualSize * GROWTH)) {
            own = own instanceof RowOutcome.TimedOut ? new RowOutcome.Skipped() : measure(row, testbed, size, false);
            if (hasPeer) {
                peer = peer instanceof RowOutcome.TimedOut
                        ? new RowOutcome.Skipped()
                        : measure(row, testbed, size, true);
            }
            report.print(row, size, own, peer);
        }
    }

    private static RowOutcome measure(Row row, Testbed testbed, int size, boolean isPeer) throws InterruptedException {
        try {
            return row.measure(testbed, size, isPeer);
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            return new RowOutcome.Failed(String.valueOf(e.getMessage()));
        }
    }
}
