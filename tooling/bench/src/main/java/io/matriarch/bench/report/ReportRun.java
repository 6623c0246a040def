package io.matriarch.bench.report;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.report.html.Notes;
import io.matriarch.bench.report.html.Page;
import io.matriarch.bench.report.result.Outcome;
import io.matriarch.bench.report.result.ResultStore;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.Flavor;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the experiments that a report still lacks, and rewrites the HTML page after each one. */
public final class ReportRun {
    private static final Table PROGRESS =
            new Table().right("value", 16).left("", 2).left("metric", 0);

    private final Settings settings;
    private final ResultStore store;
    private final Consumer<String> progress;

    /**
     * The settings of a report.
     * @param directory receives {@code index.html}, one SVG file per curve, and {@code results} with one file per run
     * @param machine a one-line description of the machine
     * @param isFull whether to run all benchmarks, including the curves
     * @param runs the number of runs per experiment; curves run once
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

    /** Runs the missing experiments and returns how many failed. The next run retries those. */
    public int run() throws IOException {
        int broken = 0;
        for (int run = 1; run <= settings.runs(); run++) {
            for (Experiment experiment : experiments(settings.etcd())) {
                if (!isWanted(experiment, run)) {
                    continue;
                }
                List<Implementation> order = new ArrayList<>(experiment.of());
                if (run % 2 == 0) {
                    Collections.reverse(order);
                }
                for (Implementation contestant : order) {
                    if (isHere(contestant) && !store.has(experiment.name(), contestant, run, settings.isQuick())) {
                        broken += measure(experiment, contestant, run) ? 0 : 1;
                        writePage();
                    }
                }
            }
        }
        writePage();
        return broken;
    }

    private static List<Experiment> experiments(@Nullable Path etcd) {
        return Stream.of(
                        LoadExperiments.all(),
                        EtcdExperiments.all(etcd),
                        ManyClientsExperiments.all(),
                        TreeExperiments.all(),
                        CurveExperiments.all())
                .flatMap(List::stream)
                .toList();
    }

    private boolean isWanted(Experiment experiment, int run) {
        if (!settings.only().isEmpty()) {
            return settings.only().stream().anyMatch(experiment.name()::startsWith)
                    && (run == 1 || experiment.extent() != Experiment.Extent.CURVE);
        }
        return switch (experiment.extent()) {
            case HEADLINE -> true;
            case FULL -> settings.isFull();
            case CURVE -> settings.isFull() && run == 1;
        };
    }

    private boolean isHere(Implementation contestant) {
        return contestant == Implementation.ETCD
                ? settings.flavors().size() == Flavor.values().length && EtcdEnsemble.isInstalled(settings.etcd())
                : settings.flavors().contains(contestant.flavor());
    }

    private boolean measure(Experiment experiment, Implementation contestant, int run) throws IOException {
        progress.accept("run " + run + ", " + experiment.name() + ", " + contestant.label());
        Path data = Files.createTempDirectory(settings.dataDirectory(), "report");
        ExperimentContext site = new ExperimentContext(data, contestant, settings.isQuick());
        Instant started = Instant.now();
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        String failure = "";
        try {
            experiment.measuring().run(site);
        } catch (IOException | RuntimeException e) {
            failure = e.getMessage() == null ? e.toString() : e.getMessage();
            progress.accept("  failed: " + failure);
        } finally {
            delete(data.toFile());
        }
        for (Value value : site.values()) {
            String at = value.at() == 0 ? "" : String.format(Locale.ROOT, " (%,.0f)", value.at());
            progress.accept(PROGRESS.row(
                    String.format(Locale.ROOT, "%,.2f", value.value()),
                    value.figure().unit(),
                    value.figure().title() + at));
        }
        store.keep(new Outcome(
                experiment.name(),
                contestant,
                run,
                settings.isQuick(),
                started.truncatedTo(ChronoUnit.SECONDS).toString(),
                started.until(Instant.now(), ChronoUnit.MILLIS) / 1e3,
                load,
                site.values(),
                failure));
        return failure.isEmpty();
    }

    private void writePage() throws IOException {
        Page page = new Page(settings.machine(), Notes.read(), store.all());
        Files.writeString(settings.directory().resolve("index.html"), page.html());
        for (Map.Entry<String, String> picture : page.pictures().entrySet()) {
            Files.writeString(settings.directory().resolve(picture.getKey() + ".svg"), picture.getValue());
        }
    }

    private static void delete(File file) {
        File[] inside = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        if (inside != null) {
            for (File one : inside) {
                delete(one);
            }
        }
        file.delete(); // best effort
    }
}
