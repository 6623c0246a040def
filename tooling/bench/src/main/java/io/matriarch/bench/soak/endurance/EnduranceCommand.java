package io.matriarch.bench.soak.endurance;

import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code matriarch soak endurance}: exits with 0 if every event had its effect and nothing has grown, with 3 if the run is inconclusive,
 * and otherwise with 1.
 */
@Command(
        name = "endurance",
        mixinStandardHelpOptions = true,
        description =
                "Runs a year's events on three servers, a backup and a fleet of the library, and checks that nothing grows.")
public final class EnduranceCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--package", paramLabel = "FILE", required = true, description = "The tarball to deploy.")
    private Path tarball = Path.of("");

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Directory for the summary and the logs (default target/endurance).")
    private Path output = Path.of("target", "endurance");

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Parent directory of the ensemble, which is kept if the run fails (default: the temporary directory).")
    private Path dataDirectory = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for the sessions and the leader changes (default: random).")
    private long seed = new SplittableRandom().nextInt(Integer.MAX_VALUE);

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
    public Integer call() throws IOException {
        var commandLine = Objects.requireNonNull(spec).commandLine();
        if (!(scale > 0 && scale <= 1000) || cycles < 3 || cycles % 3 != 0) {
            throw new ParameterException(
                    commandLine, "--scale must be above 0 and at most 1000, and --cycles a positive multiple of 3");
        }
        if (!Files.isRegularFile(tarball)) {
            throw new ParameterException(
                    commandLine,
                    "No file " + tarball + " for --package: build it with 'mvn package -pl dist -am -DskipTests'.");
        }
        Set<Phase> selected =
                plantsLeaks ? Set.of(Phase.STEADY) : phases.isEmpty() ? EnumSet.allOf(Phase.class) : Set.copyOf(phases);
        EnduranceSettings settings =
                new EnduranceSettings(tarball.toAbsolutePath(), output, seed, scale, cycles, selected, plantsLeaks);
        Path work = Files.createTempDirectory(Files.createDirectories(dataDirectory), "endurance")
                .toRealPath();
        EnduranceReport.Result result =
                new EnduranceRun(settings, work, commandLine.getOut()).run().result();
        if (result == EnduranceReport.Result.FAILED) {
            return 1;
        }
        ProcessCommand.of("rm", "-rf", work.toString()).run(Checks.TIMEOUT).checked();
        return result == EnduranceReport.Result.PASSED ? 0 : 3;
    }
}
