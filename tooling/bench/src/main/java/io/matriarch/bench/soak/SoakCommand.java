package io.matriarch.bench.soak;

import io.matriarch.bench.soak.endurance.EnduranceCommand;
import io.matriarch.bench.soak.framework.LocalScenario;
import io.matriarch.bench.soak.framework.Scenario;
import io.matriarch.bench.soak.framework.ScenarioReport;
import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.bench.soak.recipes.RecipesCommand;
import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.cli.option.ParserSettings;
import io.matriarch.cli.option.TimeSpan;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code matriarch soak}: runs candidate processes against real servers, injects faults into both, and checks that there are never two
 * leaders.
 */
@Command(
        name = "soak",
        mixinStandardHelpOptions = true,
        subcommands = {EnduranceCommand.class, RecipesCommand.class},
        description = {
            "Randomly kills, pauses and partitions servers and candidates, and checks for two leaders.",
            Scenario.EXIT_CODES
        },
        footer = {
            "",
            "Examples:",
            "  matriarch soak --for 10m",
            "  matriarch soak --for 1m --candidates 20 --processes 4 --seed 7 --story",
            "  matriarch soak --for 10m --flavor apache",
            "  matriarch soak --for 10m --examples python,go,node --processes 6",
            "  matriarch soak recipes"
        })
public final class SoakCommand extends LocalScenario {

    @Option(
            names = "--for",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = TimeSpan.class,
            description = "How long to inject faults, such as 90s or 10m (default 10m).")
    private long durationMillis;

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
            names = "--examples",
            paramLabel = "LANGUAGE",
            split = ",",
            description = "Run these example services instead of the Java library, one for each process, each with its"
                    + " own sidecar: ${COMPLETION-CANDIDATES}.")
    private List<ExampleService> services = List.of();

    @Option(names = "--story", description = "Print each fault when it starts and when it ends.")
    private boolean isStoryWanted;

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
    protected void validate() {
        require(servers >= 1 && servers <= 9, "--servers must be from 1 to 9");
        if (!services.isEmpty()) {
            require(
                    !command().getParseResult().hasMatchedOption("--candidates"),
                    "--examples has one candidate for each process: use --processes");
            candidates = processes;
        }
        require(processes >= 2 && processes <= candidates, "--processes must be 2 or more, and at most --candidates");
        require(candidates <= 10_000, "--candidates must be at most 10000");
        require(tickMillis >= 1 && timeoutMillis >= 2L * tickMillis, "--session-timeout must be two ticks or more");
        selectFaults(SoakFaultInjector.supported(!services.isEmpty()));
    }

    @Override
    protected ScenarioReport run(SoakRun run) throws IOException, InterruptedException {
        prepare(candidates + " candidates in " + processes + " processes, tick " + tickMillis + " ms, session timeout "
                + timeoutMillis + " ms, faults for " + TimeSpan.format(durationMillis));
        for (ExampleService service : services) {
            try {
                service.prepare(run.directory());
            } catch (IOException e) {
                require(false, "Cannot run the example " + service + ": " + e.getMessage() + ". Install its language.");
            }
        }
        SoakSettings settings = new SoakSettings(
                run,
                Duration.ofMillis(durationMillis),
                faults,
                flavor,
                servers,
                candidates,
                processes,
                tickMillis,
                timeoutMillis,
                ignoresLeases,
                services);
        return Soak.run(settings, isStoryWanted ? command().getErr()::println : _ -> {});
    }
}
