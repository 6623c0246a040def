package io.matriarch.compat.verdicts;

import io.matriarch.compat.TimeBudget;
import io.matriarch.compat.parity.EventSequence;
import io.matriarch.compat.parity.SequenceGenerator;
import io.matriarch.compat.parity.ServerBuild;
import io.matriarch.compat.parity.SharedFixtures;
import io.matriarch.compat.parity.Timeline;
import io.matriarch.compat.parity.TrialEnsemble;
import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The main class of {@code tooling/compat/src/trial/verdicts.sh}. {@link VerdictOptions} lists the options. */
public final class VerdictRun {
    private final VerdictOptions options;
    private final SharedFixtures fixtures;
    private final ServerBuild build;
    private final VerdictTally tally = new VerdictTally();
    private final TimeBudget budget;

    private VerdictRun(VerdictOptions options) throws IOException {
        this.options = options;
        fixtures = SharedFixtures.create();
        build = ServerBuild.matriarch("matriarch", options.launcher()).withLightJit();
        budget = TimeBudget.start(options.budget());
    }

    public static void main(String[] arguments) throws IOException {
        VerdictOptions options;
        try {
            options = VerdictOptions.parse(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.print(e.getMessage() + "\n" + VerdictOptions.USAGE);
            System.exit(2);
            return;
        }
        if (!Boolean.getBoolean("parity.isolated")) {
            throw new IllegalStateException(
                    "The generator changes routes. Start it with verdicts.sh, which gives it its own network.");
        }
        System.exit(new VerdictRun(options).runAll());
    }

    private int runAll() throws IOException {
        for (int i = 0; i < options.sequences().size(); i++) {
            run("sequence-" + (i + 1), options.sequences().get(i), () -> true);
        }
        if (options.sequences().isEmpty()) {
            runSeeds();
        }
        System.out.println("\n" + tally);
        return tally.exitCode();
    }

    /** The budget ends a run only after each mistake had its turn, so a slow machine omits none. */
    private void runSeeds() throws IOException {
        long firstOptional = options.seed() + SequenceGenerator.MISTAKES_PERIOD;
        for (long seed = options.seed(); seed < firstOptional || budget.hasTime(); seed++) {
            run(
                    "seed-" + seed,
                    SequenceGenerator.generateWithMistakes(seed),
                    seed < firstOptional ? () -> true : budget::hasTime);
        }
    }

    private void run(String name, EventSequence sequence, BooleanSupplier hasTime) throws IOException {
        System.out.println(name + "  " + sequence);
        Path directory = Files.createTempDirectory(fixtures.directory(), "trial");
        Path logs = options.directory().resolve(name);
        Timeline timeline = new Timeline();
        timeline.note(sequence.toString());
        int earlier = tally.contradictions();
        try (TrialEnsemble ensemble = new TrialEnsemble(fixtures, build, sequence.topology(), directory, timeline)) {
            OperatorMachine operator =
                    new OperatorMachine(options.launcher(), ensemble, directory.resolve("operator"), timeline);
            new VerdictTrial(ensemble, operator, timeline, tally).run(sequence, hasTime);
            tally.addSequence(true);
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            System.out.println("INCONCLUSIVE: " + name + "\n    logs: " + logs);
            e.printStackTrace(System.out);
            tally.addSequence(false);
        }
        timeline.keepWithLogs(directory, logs);
        ChildProcesses.delete(directory.toFile());
        if (tally.contradictions() > earlier) {
            System.out.println("FAILED: " + name + "\n    logs: " + logs
                    + "\n    repeat: tooling/compat/src/trial/verdicts.sh --matriarch '" + options.launcher()
                    + "' --sequence '" + sequence + "'");
        }
    }
}
