package io.matriarch.bench.join;

import io.matriarch.bench.run.Runner;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.SystemLoad;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch bench join}: prints one row for each join. Exits with 0 if every server joined, otherwise with 1. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        description = "Measures how long an empty server takes to join an ensemble with a large tree, and the write"
                + " latency of the other servers' clients meanwhile.")
public final class JoinCommand implements Callable<Integer> {
    private static final int SERVERS = 3;
    private static final int MAX_ZNODES = 100_000_000;
    private static final int DEFAULT_ZNODES = 1_000_000;
    private static final int MAX_MEGABYTES = 8000;
    private static final int MAX_DATA_BYTES = 1_000_000;
    private static final int MAX_RATE = 100_000;
    private static final int BASE_HEAP_MEGABYTES = 512;

    /** ZooKeeper needs about 420 bytes per znode, and its data. */
    private static final int HEAP_BYTES_PER_ZNODE = 500;

    private static final Table TABLE = new Table()
            .left("server", 16)
            .right("join", 8)
            .right("max before", 10)
            .right("p99 during", 10)
            .right("max during", 10)
            .right("leader's CPU", 12)
            .right("joiner's CPU", 12)
            .right("peak MB", 7);

    @Spec
    private CommandSpec spec;

    @Option(names = "--znodes", paramLabel = "N", description = "Size of the tree (default 1000000).")
    private @Nullable Integer znodes;

    @Option(names = "--megabytes", paramLabel = "MB", description = "Size of the snapshot, instead of --znodes.")
    private @Nullable Integer megabytes;

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            split = ",",
            description = "Data size of each znode (default 100). Each size has its own table.")
    private List<Integer> dataBytes = List.of(100);

    @Option(names = "--rate", paramLabel = "N", description = "Writes per second, a multiple of 100 (default 1000).")
    private int writesPerSecond = 1000;

    @Option(
            names = "--without-leader",
            description =
                    "Leave one server running, without writes, and measure until the empty one has stored the data.")
    private boolean isWithoutLeader;

    @Option(names = "--rounds", paramLabel = "N", description = "Joins per implementation (default 1).")
    private int rounds = 1;

    @Option(
            names = "--heap",
            paramLabel = "MB",
            description =
                    "Heap size of each of the three servers (default: 512 MB, the data, and 500 bytes per znode).")
    private @Nullable Integer heapMegabytes;

    @Option(names = "--flavor", paramLabel = "NAME", description = "Measure only matriarch or only apache.")
    private @Nullable String flavor;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for server data, on the disk to measure. It is kept after the run."
                    + " Default: a temporary directory.")
    private @Nullable Path dataDirectory;

    /** Creates the command; picocli sets the options. */
    public JoinCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Flavor> flavors = validate();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        SystemLoad.note().ifPresent(out::println);
        Installation.prepare(err::println);
        Path directory = dataDirectory == null
                ? ChildProcesses.temporaryDirectory("matriarch-bench-join-")
                : Files.createTempDirectory(Files.createDirectories(dataDirectory), "join-");
        boolean isSuccessful = true;
        for (int bytes : dataBytes) {
            isSuccessful &= compare(flavors, bytes, Files.createDirectories(directory.resolve(bytes + "-bytes")));
        }
        return isSuccessful ? 0 : 1;
    }

    private boolean compare(List<Flavor> flavors, int bytes, Path directory) throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        int count = znodesOf(bytes);
        int heap = heapMegabytes != null
                ? heapMegabytes
                : BASE_HEAP_MEGABYTES + (int) (((long) count * (HEAP_BYTES_PER_ZNODE + bytes)) >> 20);
        GeneratedSnapshot snapshot = GeneratedSnapshot.write(directory.resolve("snapshot"), count, bytes);
        out.printf(
                Locale.ROOT,
                "%n%,d znodes of %,d bytes, %,d writes per second, heaps of %,d MB; times in ms%n%n",
                count,
                bytes,
                isWithoutLeader ? 0 : writesPerSecond,
                heap);
        out.println(TABLE.header());
        return Runner.of(flavors)
                .rounds(rounds)
                .alternating()
                .dataIn(directory, dataDirectory != null)
                .onFailure((turn, e) -> err.println(turn.subject().label() + " failed: " + e.getMessage()))
                .run(turn -> {
                    EnsembleOptions options = EnsembleOptions.of(turn.directory(), turn.subject(), SERVERS)
                            .withHeapMegabytes(heap)
                            .withSetting("initLimit", Long.toString(JoinRun.TIMEOUT.toSeconds() / 2))
                            .withApacheLogLevel("WARN");
                    JoinRun run = isWithoutLeader
                            ? JoinRun.measureWithoutLeader(options, snapshot)
                            : JoinRun.measure(options, snapshot, writesPerSecond);
                    print(turn.subject(), run, out);
                });
    }

    private int znodesOf(int bytes) {
        if (megabytes == null) {
            return znodes == null ? DEFAULT_ZNODES : znodes;
        }
        return (int) (((long) megabytes << 20) / (GeneratedSnapshot.RECORD_BYTES + bytes));
    }

    private static void print(Flavor of, JoinRun run, PrintWriter out) {
        out.println(TABLE.row(
                of.label(),
                run.join().toMillis(),
                millis(run.before(), 100),
                millis(run.during(), 99),
                millis(run.during(), 100),
                run.leaderCpu().toMillis(),
                run.joinerCpu().toMillis(),
                Table.decimal(run.joinerPeakMegabytes(), 0)));
    }

    private static String millis(Histogram micros, int percentile) {
        return micros.getTotalCount() == 0 ? "-" : Table.decimal(micros.getValueAtPercentile(percentile) / 1e3, 1);
    }

    /** Checks the options and returns the implementations to measure. */
    private List<Flavor> validate() {
        if (znodes != null) {
            require(znodes >= 1 && znodes <= MAX_ZNODES, "--znodes", znodes, "1 to " + MAX_ZNODES);
        }
        if (megabytes != null) {
            require(megabytes >= 1 && megabytes <= MAX_MEGABYTES, "--megabytes", megabytes, "1 to " + MAX_MEGABYTES);
            require(znodes == null, "--megabytes", megabytes, "either this option or --znodes");
        }
        dataBytes.forEach(
                bytes -> require(bytes >= 0 && bytes <= MAX_DATA_BYTES, "--size", bytes, "0 to " + MAX_DATA_BYTES));
        require(
                writesPerSecond > 0
                        && writesPerSecond <= MAX_RATE
                        && writesPerSecond % PacedWriters.WRITES_PER_SECOND_EACH == 0,
                "--rate",
                writesPerSecond,
                "a multiple of 100, from 100 to " + MAX_RATE);
        require(rounds >= 1, "--rounds", rounds, "at least 1");
        if (heapMegabytes != null) {
            require(heapMegabytes >= 64, "--heap", heapMegabytes, "at least 64");
        }
        List<Flavor> flavors = new ArrayList<>(List.of(Flavor.values()));
        flavors.removeIf(each -> flavor != null && !each.name().equalsIgnoreCase(flavor));
        require(!flavors.isEmpty(), "--flavor", String.valueOf(flavor), "matriarch or apache");
        return flavors;
    }

    private void require(boolean condition, String option, Object value, String expected) {
        if (!condition) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value '" + value + "' for " + option + ": expected " + expected);
        }
    }
}
