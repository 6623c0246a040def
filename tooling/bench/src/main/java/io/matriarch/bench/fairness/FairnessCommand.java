package io.matriarch.bench.fairness;

import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.TlsSetup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch bench fairness}: the latency of a quiet client while another client does something large. */
@Command(
        name = "fairness",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the latency of a quiet client while another client does something large, on one server.",
            "Exits with 0 if every workload completed, otherwise with 1."
        })
public final class FairnessCommand implements Callable<Integer> {
    private static final Table TABLE = new Table()
            .left("workload", 18)
            .left("server", 16)
            .right("quiet p99", 9)
            .right("quiet max", 9)
            .right("heavy client", 12)
            .right("server CPU", 10);
    private static final double QUICK_SCALE = 0.01;
    private static final int MAX_SCALE = 30;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Rounds; results are medians (default 3).")
    private int rounds;

    @Option(
            names = "--only",
            paramLabel = "WORKLOAD",
            split = ",",
            description = "Run only these workloads: large-reads, listings, counts, watch-dump, close-watches,"
                    + " close-ephemerals, set-watches, large-multis, recursive-watches, tls-large-reads.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--flavor", paramLabel = "NAME", description = "Measure only matriarch or only apache.")
    private @Nullable Flavor flavor;

    @Option(
            names = "--scale",
            paramLabel = "N",
            defaultValue = "1",
            description = "Multiply the heavy client's work and the heap of 1 GB by N (default 1).")
    private int scale;

    @Option(names = "--quick", description = "Run one round at a hundredth of the size, as a smoke test.")
    private boolean isQuick;

    /** Creates the command; picocli sets the options. */
    public FairnessCommand() {}

    @Override
    public Integer call() throws InterruptedException {
        if (rounds < 1) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value " + rounds + " for --rounds: expected at least 1");
        }
        if (scale < 1 || scale > MAX_SCALE) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value " + scale + " for --scale: expected 1 to " + MAX_SCALE);
        }
        List<HeavyWorkload> workloads = workloads();
        PrintWriter err = spec.commandLine().getErr();
        Map<HeavyWorkload, Map<Flavor, List<FairnessRun.Result>>> results = new EnumMap<>(HeavyWorkload.class);
        int status = 0;
        try {
            Installation.prepare(err::println);
            Runner.of(flavor == null ? List.of(Flavor.values()) : List.of(flavor))
                    .rounds(isQuick ? 1 : rounds)
                    .run(turn -> {
                        err.println(
                                "round " + turn.round() + ": " + turn.subject().label());
                        err.flush();
                        // ZooKeeper needs another transport for TLS, which must not affect the plaintext workloads.
                        measure(
                                turn,
                                workloads.stream()
                                        .filter(one -> !one.isSecure())
                                        .toList(),
                                results);
                        measure(
                                turn,
                                workloads.stream()
                                        .filter(HeavyWorkload::isSecure)
                                        .toList(),
                                results);
                    });
        } catch (IOException e) {
            err.println("The benchmark failed: " + (e.getMessage() == null ? e : e.getMessage()));
            status = 1;
        }
        print(results);
        return status;
    }

    private List<HeavyWorkload> workloads() {
        List<String> labels =
                Arrays.stream(HeavyWorkload.values()).map(HeavyWorkload::label).toList();
        for (String name : only) {
            if (!labels.contains(name)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "Unknown workload '" + name + "' for --only: expected one of " + String.join(", ", labels));
            }
        }
        return Arrays.stream(HeavyWorkload.values())
                .filter(each -> only.isEmpty() || only.contains(each.label()))
                .toList();
    }

    private void measure(
            Turn<Flavor> turn,
            List<HeavyWorkload> workloads,
            Map<HeavyWorkload, Map<Flavor, List<FairnessRun.Result>>> results)
            throws IOException {
        if (workloads.isEmpty()) {
            return;
        }
        boolean isSecure = workloads.get(0).isSecure();
        Path directory = turn.directory().resolve(isSecure ? "tls" : "plaintext");
        EnsembleOptions options = EnsembleOptions.of(directory, turn.subject(), 1)
                .withHeapMegabytes(isQuick ? 1024 : 1024 * scale)
                .withSetting("snapCount", Integer.toString(5_000_000 * scale))
                .withSetting("maxClientCnxns", "0")
                .withSetting("maxSessionTimeout", Integer.toString(BenchSession.TIMEOUT_MILLIS))
                .withApacheLogLevel("WARN");
        SSLContext tls = null;
        if (isSecure) {
            TlsSetup certificates = new TlsSetup(options.directory().resolve("keys"));
            options = certificates
                    .withKey(options, certificates.issue("server", TlsSetup.LOOPBACK))
                    .withSetting("client.portUnification", "true");
            tls = certificates.contexts(certificates.issue("client")).get();
        }
        try (EnsembleProcess ensemble = EnsembleProcess.start(options);
                FairnessRun run = new FairnessRun(ensemble.server(1), isQuick ? QUICK_SCALE : scale, tls)) {
            for (HeavyWorkload workload : workloads) {
                FairnessRun.Result result = run.measure(workload);
                results.computeIfAbsent(workload, key -> new EnumMap<>(Flavor.class))
                        .computeIfAbsent(turn.subject(), key -> new ArrayList<>())
                        .add(result);
            }
        }
    }

    private void print(Map<HeavyWorkload, Map<Flavor, List<FairnessRun.Result>>> results) {
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "%nOne server; medians of the rounds, in ms%n%n");
        out.println(TABLE.header());
        results.forEach((workload, byFlavor) -> byFlavor.forEach((of, all) -> out.println(TABLE.row(
                workload.label(),
                of.label(),
                medianCell(all, FairnessRun.Result::p99),
                medianCell(all, FairnessRun.Result::max),
                medianCell(all, FairnessRun.Result::heavy),
                medianCell(all, FairnessRun.Result::cpu)))));
        out.flush();
    }

    private static String medianCell(List<FairnessRun.Result> all, ToDoubleFunction<FairnessRun.Result> field) {
        return Table.decimal(Statistics.of(all, field).median(), 1);
    }
}
