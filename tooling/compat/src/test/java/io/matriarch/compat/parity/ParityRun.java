package io.matriarch.compat.parity;

import io.matriarch.compat.TimeBudget;
import io.matriarch.compat.parity.ParityComparison.Judgment;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The main class of {@code tooling/compat/src/trial/parity.sh}. {@link ParityOptions} lists the options. */
public final class ParityRun {
    private final ParityOptions options;
    private final ResultLog results;

    private ParityRun(ParityOptions options) throws IOException {
        this.options = options;
        results = new ResultLog(options.directory.resolve("results.jsonl"));
    }

    public static void main(String[] arguments) throws IOException {
        ParityOptions options;
        try {
            options = new ParityOptions(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.print(e.getMessage() + "\n" + ParityOptions.USAGE);
            System.exit(2);
            return;
        }
        if (options.command.equals("show")) {
            options.sequences.forEach((name, sequence) -> System.out.println(name + "  " + sequence));
            return;
        }
        ParityRun run = new ParityRun(options);
        if (options.command.equals("run")) {
            run.compareAll();
        }
        System.exit(run.report());
    }

    private void compareAll() throws IOException {
        if (!Boolean.getBoolean("parity.isolated")) {
            throw new IllegalStateException(
                    "The generator changes routes. Start it with parity.sh, which gives it its own network.");
        }
        TimeBudget budget = TimeBudget.start(options.budget);
        Files.createDirectories(options.directory);
        SharedFixtures fixtures = SharedFixtures.create();
        // ZooKeeper ships without a class archive, so it gets one only to save CPU time.
        List<String> archive = options.hasLightJit
                ? List.of("-XX:SharedArchiveFile=" + ZooKeeperArchive.prepare(fixtures))
                : List.of();
        UnaryOperator<ServerBuild> jit = build -> options.hasLightJit ? build.withLightJit() : build;
        ServerBuild reference = jit.apply(ServerBuild.zooKeeper(ServerBuild.REFERENCE, archive));
        List<ServerBuild> candidates = new ArrayList<>();
        options.launchers.forEach((name, launcher) -> candidates.add(ServerBuild.matriarch(name, launcher)));
        if (options.measuresNoise) {
            candidates.add(ServerBuild.zooKeeper("zookeeper-again", archive));
        }
        candidates.replaceAll(jit);
        ParitySurvey survey = new ParitySurvey(fixtures, reference, results, options);
        inParallel(options.sequences.keySet().stream()
                .<Runnable>map(name -> () -> {
                    if (budget.hasTime()) {
                        compare(survey, name, candidates);
                    }
                })
                .toList());

        ParitySurvey reruns = new ParitySurvey(
                fixtures, reference, new ResultLog(options.directory.resolve("shrinking.jsonl")), options);
        TimeBudget shrinking = TimeBudget.start(Duration.ofMinutes(options.shrinkMinutes));
        List<Runnable> failures = new ArrayList<>();
        options.sequences.forEach((name, sequence) -> candidates.forEach(
                candidate -> failures.add(() -> explainFailure(reruns, name, candidate, shrinking::hasTime))));
        inParallel(failures);
        System.out.printf(
                Locale.ROOT,
                "%nThe generator used %d s of CPU.%n",
                ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toSeconds());
    }

    /** ZooKeeper's logs are kept, because a later run may use its results as the control. */
    private void compare(ParitySurvey survey, String name, List<ServerBuild> candidates) {
        for (ServerBuild candidate : candidates) {
            ParityComparison comparison =
                    survey.compare(name, options.sequences.get(name), candidate, ParityComparison::needsAttempt);
            System.out.println(ParityReport.describe(comparison));
            if (comparison.judgment() == Judgment.PASSED) {
                survey.deleteLogs(name, candidate);
            }
        }
    }

    /** Shortens a failure for its most severe outcome, and prints how to repeat it. */
    private void explainFailure(ParitySurvey reruns, String name, ServerBuild candidate, BooleanSupplier hasTime) {
        EventSequence sequence = options.sequences.get(name);
        List<UserOutcome> worse = results.comparison(sequence.toString(), candidate.name(), options.attempts)
                .outcomes(Judgment.WORSE);
        if (worse.isEmpty()) {
            return;
        }
        UserOutcome outcome = worse.get(0);
        Predicate<ParityComparison> isOpen =
                comparison -> comparison.judgment(outcome) == Judgment.INCONCLUSIVE && hasTime.getAsBoolean();
        EventSequence shortest = SequenceShrinker.shrink(
                sequence,
                shorter -> reruns.compare(name + "/" + ParityOptions.nameOf(shorter), shorter, candidate, isOpen)
                                .judgment(outcome)
                        == Judgment.WORSE,
                hasTime);
        System.out.println("FAILED: " + name + " on " + candidate.name() + ": " + outcome.label()
                + (shortest.equals(sequence) ? "\n    not shortened: " : "\n    shortened to: ") + shortest
                + "\n    repeat: tooling/compat/src/trial/parity.sh run --dir \"$(mktemp -d)\" "
                + candidate
                        .launcher()
                        .map(launcher -> "--matriarch '" + launcher + "'")
                        .orElse("--noise")
                + (options.hasLightJit ? " --light-jit" : "") + " --sequence '" + shortest + "'");
    }

    private void inParallel(List<Runnable> tasks) {
        ExecutorService jobs = Executors.newFixedThreadPool(options.jobs);
        try {
            tasks.stream()
                    .map(task -> CompletableFuture.runAsync(task, jobs))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            jobs.shutdownNow();
        }
    }

    /** Prints the tables, and returns the exit code. */
    private int report() {
        List<ParityComparison> all = new ArrayList<>();
        for (String product :
                results.all().stream().map(TrialResult::product).distinct().toList()) {
            if (!product.equals(ServerBuild.REFERENCE)) {
                ParityReport report = new ParityReport(results, product, options.attempts);
                report.comparisons().stream()
                        .filter(comparison ->
                                options.command.equals("report") && comparison.judgment() != Judgment.PASSED)
                        .forEach(comparison -> System.out.println(ParityReport.describe(comparison)));
                System.out.println("\n" + report.tables());
                all.addAll(report.comparisons());
            }
        }
        Judgment worst = all.stream()
                .map(ParityComparison::judgment)
                .max(Comparator.naturalOrder())
                .orElse(Judgment.INCONCLUSIVE);
        return worst == Judgment.WORSE ? 1 : worst == Judgment.INCONCLUSIVE ? 3 : 0;
    }
}
