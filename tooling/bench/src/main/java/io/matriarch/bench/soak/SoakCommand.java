package io.matriarch.bench.soak;

import io.matriarch.bench.soak.endurance.EnduranceCommand;
import io.matriarch.bench.soak.recipes.RecipesCommand;
import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.cli.option.ParserSettings;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code matriarch soak}: runs candidate processes against real servers, injects faults into both, and checks that there are never two
 * leaders. Exits with 0 if all checks pass, 1 if one fails, and 2 for invalid options.
 */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        subcommands = {EnduranceCommand.class, RecipesCommand.class},
        description = "Randomly kills, pauses and partitions servers and candidates, and checks for two leaders.",
        footer = {
            "",
            "Examples:",
            "  matriarch soak --for 10m",
            "  matriarch soak --for 1m --candidates 20 --processes 4 --seed 7 --story",
            "  matriarch soak --for 10m --flavor apache",
            "  matriarch soak --for 10m --examples python,go,node --processes 6",
            "  matriarch soak recipes"
        })
public final class SoakCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = TimeSpan.class,
            description = "How long to inject faults, such as 90s or 10m (default 10m).")
    private long durationMillis;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: chosen and printed).")
    private @Nullable Long seed;

    @Option(
            names = "--candidates",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of candidates, one session each (default 100).")
    private int candidates;

    @Option(
            names = "--processes",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of candidate processes, at least 2 (default 10).")
    private int processes;

    @Option(
            names = "--servers",
            paramLabel = "N",
            defaultValue = "3",
            description = "Ensemble size, 1 to 9 (default 3).")
    private int servers;

    @Option(
            names = {"--flavor", "--flavour"},
            paramLabel = "NAME",
            defaultValue = "matriarch",
            description = "Server implementation: matriarch or apache (default matriarch).")
    private Flavor flavor;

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
            description = "tickTime of the servers (default 500ms)." + " A bare number is in milliseconds.")
    private int tickMillis;

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            split = ",",
            description = "Inject only these faults: ${COMPLETION-CANDIDATES}.")
    private @Nullable Set<FaultKind> kinds;

    @Option(
            names = "--examples",
            paramLabel = "LANGUAGE",
            split = ",",
            description = "Run these example services instead of the Java library, one for each process, each with its"
                    + " own sidecar: ${COMPLETION-CANDIDATES}.")
    private List<ExampleService> services = List.of();

    @Option(names = "--story", description = "Print each fault when it starts and when it ends.")
    private boolean isStoryWanted;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for server data and all logs. Default: a temporary directory.")
    private @Nullable Path directory;

    @Option(
            names = "--ignore-leases",
            hidden = true,
            description = "Let candidates keep leading after their lease expires. The check must detect this.")
    private boolean ignoresLeases;

    /** Creates the command; picocli sets the options. */
    public SoakCommand() {}

    /** Runs the command and exits with its exit code. */
    public static void main(String[] arguments) {
        ArgumentEncoding.exitIfDamaged(arguments);
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // suppress the client logs
        System.exit(commandLine().execute(arguments));
    }

    /** Returns the parser of this command and its subcommands. */
    public static CommandLine commandLine() {
        return ParserSettings.apply(new CommandLine(new SoakCommand()));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(servers >= 1 && servers <= 9, "--servers must be from 1 to 9");
        if (services.isEmpty()) {
            require(
                    kinds == null || kinds.stream().noneMatch(FaultKind::needsSidecar),
                    "Sidecar faults require --examples");
        } else {
            require(
                    !spec.commandLine().getParseResult().hasMatchedOption("--candidates"),
                    "--examples has one candidate for each process: use --processes");
            candidates = processes;
        }
        require(processes >= 2 && processes <= candidates, "--processes must be 2 or more, and at most --candidates");
        require(candidates <= 10_000, "--candidates must be at most 10000");
        require(tickMillis >= 1 && timeoutMillis >= 2L * tickMillis, "--session-timeout must be two ticks or more");
        require(
                Installation.offers(flavor),
                "Cannot start " + flavor.label() + " servers: run this command in a built checkout of Matriarch");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        if (flavor == Flavor.MATRIARCH) {
            Installation.prepare(err::println);
        }
        SoakSettings settings = settings();
        for (ExampleService service : services) {
            try {
                service.prepare(settings.directory());
            } catch (IOException e) {
                require(false, "Cannot run the example " + service + ": " + e.getMessage() + ". Install its language.");
            }
        }
        out.printf(
                "seed %d, %s: %d candidates in %d processes on %d servers of %s, tick %d ms, session timeout %d ms; files in %s%n",
                settings.seed(),
                TimeSpan.format(durationMillis),
                candidates,
                processes,
                servers,
                flavor.label(),
                tickMillis,
                timeoutMillis,
                settings.directory());
        out.flush();
        SoakReport report = Soak.run(settings, line -> {
            if (isStoryWanted) {
                err.println(line);
                err.flush();
            }
        });
        out.print(report.text());
        out.flush();
        return report.isPassed() ? 0 : 1;
    }

    private SoakSettings settings() throws IOException {
        Path chosen = directory == null ? Files.createTempDirectory("matriarch-soak-") : directory;
        Files.createDirectories(chosen);
        return new SoakSettings(
                Duration.ofMillis(durationMillis),
                seed == null ? ThreadLocalRandom.current().nextInt(1_000_000) : seed,
                kinds == null ? EnumSet.allOf(FaultKind.class) : kinds,
                flavor,
                servers,
                candidates,
                processes,
                tickMillis,
                timeoutMillis,
                ignoresLeases,
                services,
                chosen.toAbsolutePath());
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
