package io.matriarch.bench.candidates;

import io.matriarch.bench.etcd.EtcdEnsemble;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.load.CycleLoad;
import io.matriarch.harness.load.ShortSession;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code matriarch bench kills}: measures how long a service has no leader after {@code kill -9} of its leader process. Runs Matriarch's
 * candidate library on both server implementations, and other libraries with their defaults.
 */
@Command(
        name = "kills",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the time from kill -9 of a service's leader until its successor is notified.%n",
            "Runs candidates with a last will on three Matriarch servers and on three ZooKeeper servers."
                    + " Compares them with Curator's LeaderLatch and, if installed, kazoo's Election and etcdctl"
                    + " elect. These three wait for a session timeout, so they are measured fewer times, in"
                    + " parallel, after the other measurements."
        })
public final class KillsCommand implements Callable<Integer> {
    private static final String KAZOO = "import sys,time\n"
            + "from kazoo.client import KazooClient\n"
            + "client = KazooClient(hosts=sys.argv[1]); client.start()\n"
            + "def lead():\n"
            + "    print('leads', flush=True); time.sleep(3600)\n"
            + "client.Election(sys.argv[2]).run(lead)\n";

    private static final Table TABLE = new Table()
            .left("candidates", 28)
            .left("servers", 16)
            .right("kills", 6)
            .right("median ms", 10)
            .right("max ms", 10);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "50",
            description = "Kills of Matriarch candidates (default 50).")
    private int kills;

    @Option(
            names = "--others",
            paramLabel = "N",
            defaultValue = "2",
            description = "Kills per other library, up to a minute each; 0 skips them (default 2).")
    private int others;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            defaultValue = "10s",
            description = "Warm-up time for the servers; 0 measures freshly started servers (default 10s)."
                    + " A bare number is in seconds.")
    private long warmUpMillis;

    @Option(names = "--etcd", paramLabel = "DIR", description = "Directory of etcd and etcdctl (default: the PATH).")
    private @Nullable Path etcd;

    @Option(names = "--picture", paramLabel = "FILE", description = "Write a chart of the results as SVG.")
    private @Nullable Path picture;

    private final KillsChart chart = new KillsChart();

    /** Creates the command; picocli sets the options. */
    public KillsCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (kills < 1 || others < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--kills must be at least 1, and --others and --warm-up at least 0");
        }
        PrintWriter out = spec.commandLine().getOut();
        Installation.prepare(spec.commandLine().getErr()::println);
        out.println(TABLE.header());
        Runner.of(List.of(Flavor.values())).run(turn -> {
            EnsembleOptions options =
                    EnsembleOptions.of(turn.directory(), turn.subject(), 3).withApacheLogLevel("WARN");
            try (EnsembleProcess servers = EnsembleProcess.start(options)) {
                new CycleLoad(servers.clientAddresses(), ShortSession::use)
                        .run(Duration.ofMillis(warmUpMillis), Duration.ZERO);
                measure(turn.subject(), servers.connectString(), out);
            }
        });
        Path file = picture;
        if (file != null) {
            chart.write(file);
        }
        return 0;
    }

    private void measure(Flavor flavor, String servers, PrintWriter out) throws IOException, InterruptedException {
        measureAndPrint(
                out,
                flavor.label(),
                ProcessFailoverBenchmark.inJava("Matriarch, with a last will", "matriarch", servers, "/matriarch"),
                kills);
        if (others == 0 || flavor == Flavor.MATRIARCH) {
            return;
        }
        List<ProcessFailoverBenchmark> slow = new ArrayList<>();
        slow.add(ProcessFailoverBenchmark.inJava("Curator LeaderLatch", "latch", servers, "/latch"));
        if (runs(List.of("python3", "-c", "import kazoo"))) {
            slow.add(
                    new ProcessFailoverBenchmark("kazoo Election", List.of("python3", "-c", KAZOO, servers, "/kazoo")));
        }
        try (EtcdEnsemble own = EtcdEnsemble.isInstalledWithClient(etcd)
                ? EtcdEnsemble.start(etcd, ChildProcesses.temporaryDirectory("matriarch-bench-etcd-"), 1)
                : null) {
            if (own != null) {
                slow.add(new ProcessFailoverBenchmark("etcdctl elect", own.elect()));
            }
            List<CompletableFuture<Void>> measured = slow.stream()
                    .map(benchmark -> CompletableFuture.runAsync(
                            () -> {
                                String label = benchmark.label().startsWith("etcd") ? "etcd" : flavor.label();
                                try {
                                    measureAndPrint(out, label, benchmark, others);
                                } catch (IOException e) {
                                    out.println(e.getMessage());
                                } catch (InterruptedException e) {
                                    Thread.currentThread().interrupt();
                                }
                            },
                            task -> new Thread(task, benchmark.label()).start()))
                    .toList();
            CompletableFuture.allOf(measured.toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }

    private void measureAndPrint(PrintWriter out, String servers, ProcessFailoverBenchmark benchmark, int times)
            throws IOException, InterruptedException {
        Statistics millis = Statistics.of(benchmark.kill(times));
        chart.add(new KillsChart.Row(benchmark.label(), servers, times, millis.median(), millis.max()));
        synchronized (out) {
            out.println(TABLE.row(
                    benchmark.label(),
                    servers,
                    times,
                    Table.decimal(millis.median(), 1),
                    Table.decimal(millis.max(), 1)));
            out.flush();
        }
    }

    static boolean runs(List<String> command) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
