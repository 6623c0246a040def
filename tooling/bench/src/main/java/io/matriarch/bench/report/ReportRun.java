package io.matriarch.bench.report;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.report.result.ExperimentResult;
import io.matriarch.bench.report.result.ResultStore;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.Flavor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the experiments that a report still lacks, and rewrites the report after each one. */
public final class ReportRun {
    /** The name of the report in its directory. */
    public static final String REPORT = "report.txt";

    private static final Table PROGRESS =
            new Table().right("value", 16).left("", 2).left("metric", 0);

    private final Settings settings;
    private final ResultStore store;
    private final Consumer<String> progress;

    private record Subject(Experiment experiment, Implementation implementation) {}

    /**
     * The settings of a report.
     * @param directory receives {@value #REPORT}, and {@code results} with one file per run
     * @param machine a one-line description of the machine
     * @param isFull whether to run all benchmarks
     * @param runs the number of runs per experiment
     * @param isQuick whether to run a smoke test with small sizes
     * @param only name prefixes of the experiments to run; empty for all
     * @param flavors the implementations to measure; with both, etcd is measured too if it is installed
     * @param dataDirectory the directory for temporary server data
     * @param etcd the directory of etcd, or null to use the PATH
     */
    public record Settings(
            Path directory,
            String machine,
            boolean isFull,
            int runs,
            boolean isQuick,
            List<String> only,
            List<Flavor> flavors,
            Path dataDirectory,
            @Nullable Path etcd) {}

    /**
     * Creates a report run.
     * @param progress receives one line per step
     */
    public ReportRun(Settings settings, Consumer<String> progress) throws IOException {
        this.settings = settings;
        this.store = new ResultStore(settings.directory().resolve("results"));
        this.progress = progress;
    }

    /** Returns the experiment names that {@link Settings#only} is matched against. */
    public static List<String> names() {
        return experiments(null).stream().map(Experiment::name).toList();
    }

    /** Runs the missing experiments and returns whether all succeeded. The next run retries those that failed. */
    public boolean run() throws IOException, InterruptedException {
        List<List<Subject>> comparisons =
                experiments(settings.etcd()).stream().map(this::subjects).toList();
        List<ExperimentResult> outcomes = new ArrayList<>();
        Runner.ofGroups(comparisons)
                .rounds(settings.runs())
                .alternating()
                .dataIn(settings.dataDirectory(), false)
                .run(turn -> {
                    if (isMissing(turn.subject(), turn.round())) {
                        ExperimentResult outcome = measure(turn);
                        outcomes.add(outcome);
                        store.save(outcome);
                        writeReport();
                    }
                });
        writeReport();
        return outcomes.stream().allMatch(ExperimentResult::isSuccessful);
    }

    private List<Subject> subjects(Experiment experiment) {
        return experiment.implementations().stream()
                .map(each -> new Subject(experiment, each))
                .toList();
    }

    private boolean isMissing(Subject subject, int run) throws IOException {
        return isWanted(subject.experiment())
                && isAvailable(subject.implementation())
                && !store.has(subject.experiment().name(), subject.implementation(), run, settings.isQuick());
    }

    private static List<Experiment> experiments(@Nullable Path etcd) {
        return Stream.of(
                        LoadExperiments.all(),
                        EtcdExperiments.all(etcd),
                        ManyClientsExperiments.all(),
                        TreeExperiments.all())
                .flatMap(List::stream)
                .toList();
    }

    private boolean isWanted(Experiment experiment) {
        return settings.only().isEmpty()
                ? settings.isFull() || experiment.extent() == Experiment.Extent.HEADLINE
                : settings.only().stream().anyMatch(experiment.name()::startsWith);
    }

    private boolean isAvailable(Implementation implementation) {
        return implementation == Implementation.ETCD
                ? settings.flavors().size() == Flavor.values().length && EtcdEnsemble.isInstalled(settings.etcd())
                : settings.flavors().contains(implementation.flavor());
    }

    /** A failure is part of the outcome, which also keeps the values that were measured before it. */
    private ExperimentResult measure(Turn<Subject> turn) throws IOException {
        Experiment experiment = turn.subject().experiment();
        Implementation implementation = turn.subject().implementation();
        int run = turn.round();
        progress.accept("run " + run + ", " + experiment.name() + ", " + implementation.label());
        ExperimentContext context = new ExperimentContext(turn.directory(), implementation, settings.isQuick());
        Instant started = Instant.now();
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        String failure = "";
        try {
            experiment.procedure().run(context);
        } catch (IOException | RuntimeException e) {
            failure = e.getMessage() == null ? e.toString() : e.getMessage();
            progress.accept("  failed: " + failure);
        }
        for (Value value : context.values()) {
            progress.accept(PROGRESS.row(
                    String.format(Locale.ROOT, "%,.2f", value.value()),
                    value.metric().unit(),
                    value.metric().title()));
        }
        return new ExperimentResult(
                experiment.name(),
                implementation,
                run,
                settings.isQuick(),
                started.truncatedTo(ChronoUnit.SECONDS).toString(),
                started.until(Instant.now(), ChronoUnit.MILLIS) / 1e3,
                load,
                context.values(),
                failure);
    }

    private void writeReport() throws IOException {
        Files.write(settings.directory().resolve(REPORT), new ReportText(settings.machine(), store.all()).lines());
    }
}
