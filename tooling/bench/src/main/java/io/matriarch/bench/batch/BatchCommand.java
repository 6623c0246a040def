package io.matriarch.bench.batch;

import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.SystemLoad;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch bench batch}: prints the time of each method, and the ratios. Exits with 0 if every request succeeded, otherwise 1. */
@Command(
        name = "batch",
        mixinStandardHelpOptions = true,
        description = "Measures listing children with data and deleting a subtree: ClickHouse Keeper's operations on"
                + " Matriarch, compared with the fastest method on ZooKeeper.")
public final class BatchCommand implements Callable<Integer> {
    private static final int SERVERS = 3;
    private static final int HEAP_MEGABYTES = 1024;
    private static final int MAX_ZNODES = 12_000;
    private static final int LEAVES_PER_PARENT = 100;
    private static final Bytes DATA = Bytes.wrap(new byte[100]);
    private static final String LIST = "/list";
    private static final String TREE = "/tree";
    private static final Table TABLE = new Table()
            .left("task", 7)
            .left("server", 16)
            .left("method", 34)
            .right("median", 8)
            .right("min", 8)
            .right("max", 8);

    @Spec
    private CommandSpec spec;

    @Option(names = "--znodes", paramLabel = "N", description = "Size of the list and of the subtree (default 10000).")
    private int znodes = 10_000;

    @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds; results are medians (default 15).")
    private int rounds = 15;

    @Option(names = "--warm-up", paramLabel = "N", description = "Rounds before the measurement (default 15).")
    private int warmUpRounds = 15;

    /** The times of one method on one implementation. */
    record Result(Flavor flavor, BatchMethod method, List<Double> millis) {
        double median() {
            return Statistics.of(millis).median();
        }
    }

    /** Creates the command; picocli sets the options. */
    public BatchCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        require(znodes >= 1 && znodes <= MAX_ZNODES, "--znodes", znodes, "1 to " + MAX_ZNODES);
        require(rounds >= 1, "--rounds", rounds, "at least 1");
        require(warmUpRounds >= 0, "--warm-up", warmUpRounds, "at least 0");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        SystemLoad.note().ifPresent(out::println);
        Installation.prepare(err::println);
        List<Result> results = new ArrayList<>();
        for (Flavor flavor : List.of(Flavor.APACHE, Flavor.MATRIARCH)) {
            try {
                results.addAll(measure(flavor, ChildProcesses.temporaryDirectory("matriarch-bench-batch-")));
            } catch (IOException | IllegalStateException e) {
                err.println(flavor.label() + " failed: " + e);
                return 1;
            }
        }
        out.printf(Locale.ROOT, "%,d znodes of %d bytes, %d servers; times in ms%n%n", znodes, DATA.length(), SERVERS);
        print(results, out);
        return 0;
    }

    private List<Result> measure(Flavor flavor, Path directory) throws IOException, InterruptedException {
        EnsembleOptions options = EnsembleOptions.of(directory, flavor, SERVERS)
                .withHeapMegabytes(HEAP_MEGABYTES)
                .withApacheLogLevel("WARN");
        boolean hasKeeper = flavor == Flavor.MATRIARCH;
        List<BatchMethod> methods = Arrays.stream(BatchMethod.values())
                .filter(method -> hasKeeper || !method.needsKeeper())
                .toList();
        Map<BatchMethod, List<List<Double>>> times;
        try (EnsembleProcess ensemble =
                EnsembleProcess.create(hasKeeper ? options.withSetting("matriarch.keeper.enabled", "true") : options)) {
            ensemble.startAll();
            ensemble.awaitServing(Duration.ofMinutes(2));
            try (Pipeline client = new Pipeline(ensemble.follower().clientAddress())) {
                create(client, listPaths());
                times = Runner.of(methods)
                        .warmUpRounds(warmUpRounds)
                        .rounds(rounds)
                        .collect(turn -> times(client, turn));
            }
        }
        return times.entrySet().stream()
                .map(entry -> new Result(
                        flavor,
                        entry.getKey(),
                        entry.getValue().stream().flatMap(List::stream).toList()))
                .toList();
    }

    private List<Double> times(Pipeline client, Turn<BatchMethod> turn) throws IOException {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < turn.subject().runsIn(turn.round() - 1); i++) {
            millis.add(time(client, turn.subject()));
        }
        return millis;
    }

    /** The next creation of the subtree fails if a method has left its root behind. */
    private double time(Pipeline client, BatchMethod method) throws IOException {
        if (method.deletes()) {
            create(client, treePaths());
        }
        long startNanos = System.nanoTime();
        if (method.deletes()) {
            method.delete(client, TREE);
        } else if (method.list(client, LIST) != znodes) {
            throw new IOException(method.label + " did not return " + znodes + " children");
        }
        return (System.nanoTime() - startNanos) / 1e6;
    }

    private List<String> listPaths() {
        List<String> paths = new ArrayList<>(List.of(LIST));
        for (int i = 0; i < znodes; i++) {
            paths.add(LIST + "/child-" + i);
        }
        return paths;
    }

    private List<String> treePaths() {
        List<String> paths = new ArrayList<>(List.of(TREE));
        for (int i = 0; i < znodes - 1; i++) {
            String parent = TREE + "/part-" + i / (LEAVES_PER_PARENT + 1);
            paths.add(i % (LEAVES_PER_PARENT + 1) == 0 ? parent : parent + "/leaf-" + i);
        }
        return paths;
    }

    private static void create(Pipeline client, List<String> paths) throws IOException {
        List<Request> creates = paths.stream()
                .<Request>map(path -> new Request.Create(OpCode.CREATE, path, DATA, Acl.OPEN, 0, -1))
                .toList();
        client.grouped(creates, Pipeline.MULTI_OPS, Request.Multi::new);
    }

    /** Prints all results, and compares each Keeper operation with ZooKeeper's fastest method for the same task. */
    static void print(List<Result> results, PrintWriter out) {
        out.println(TABLE.header());
        List<String> ratios = new ArrayList<>();
        for (Result keeper :
                results.stream().filter(each -> each.method().needsKeeper()).toList()) {
            String task = keeper.method().deletes() ? "delete" : "list";
            List<Result> rivals = results.stream()
                    .filter(each -> each.method().deletes() == keeper.method().deletes())
                    .toList();
            for (Result each : rivals) {
                Statistics millis = Statistics.of(each.millis());
                out.println(TABLE.row(
                        task,
                        each.flavor().label(),
                        each.method().label,
                        Table.decimal(millis.median(), 1),
                        Table.decimal(millis.min(), 1),
                        Table.decimal(millis.max(), 1)));
            }
            Result best = rivals.stream()
                    .filter(each -> each.flavor() == Flavor.APACHE)
                    .min(Comparator.comparingDouble(Result::median))
                    .orElseThrow();
            ratios.add(keeper.method().label + " is " + Table.decimal(best.median() / keeper.median(), 1)
                    + " times as fast as ZooKeeper's best method (" + best.method().label + ").");
        }
        out.println();
        ratios.forEach(out::println);
    }

    private void require(boolean condition, String option, int value, String expected) {
        if (!condition) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value '" + value + "' for " + option + ": expected " + expected);
        }
    }
}
