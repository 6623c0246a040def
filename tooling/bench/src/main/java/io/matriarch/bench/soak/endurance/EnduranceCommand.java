package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Scenario;
import io.matriarch.bench.soak.framework.ScenarioReport;
import io.matriarch.bench.soak.framework.SoakRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code matriarch soak endurance}: passes if every event had its effect and nothing has grown. */
@Command(
        name = "endurance",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a year's events on three servers, a backup and a fleet of the library, and checks that nothing grows.",
            Scenario.EXIT_CODES
        })
public final class EnduranceCommand extends Scenario {

    @Option(names = "--package", paramLabel = "FILE", required = true, description = "The tarball to deploy.")
    private Path tarball = Path.of("");

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory for the summary and the logs (default target/endurance).")
    private Path output = Path.of("target", "endurance");

    @Option(
            names = "--scale",
            paramLabel = "FACTOR",
            description =
                    "Factor for the sessions and leader changes of each cycle (default 1: a million sessions and 2,000 elections).")
    private double scale = 1;

    @Option(
            names = "--cycles",
            paramLabel = "N",
            description = "Measured cycles of each phase, a multiple of 3 (default 6).")
    private int cycles = EnduranceSettings.DEFAULT_CYCLES;

    @Option(
            names = "--phases",
            paramLabel = "NAME",
            split = ",",
            description = "Run only these phases: steady, elections, restarts.")
    private List<Phase> phases = new ArrayList<>();

    @Option(
            names = "--plant-leaks",
            description = "Plant a leak of each kind, so that the check fails. Runs only the steady phase.")
    private boolean plantsLeaks;

    /** Creates the command; picocli sets the options. */
    public EnduranceCommand() {}

    @Override
    protected void validate() {
        require(
                scale > 0 && scale <= 1000 && cycles >= 3 && cycles % 3 == 0,
                "--scale must be above 0 and at most 1000, and --cycles a positive multiple of 3");
        require(
                Files.isRegularFile(tarball),
                "No file " + tarball + " for --package: build it with 'mvn package -pl dist -am -DskipTests'.");
    }

    @Override
    protected ScenarioReport run(SoakRun run) throws IOException {
        Set<Phase> selected =
                plantsLeaks ? Set.of(Phase.STEADY) : phases.isEmpty() ? EnumSet.allOf(Phase.class) : Set.copyOf(phases);
        EnduranceSettings settings =
                new EnduranceSettings(run, tarball.toAbsolutePath(), output, scale, cycles, selected, plantsLeaks);
        return new EnduranceRun(settings, command().getOut()).run();
    }
}
