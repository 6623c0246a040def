package io.matriarch.bench.reconnect;

import io.matriarch.bench.run.Runner;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.ReconnectLoad;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code matriarch bench reconnect}: kills and restarts all servers, then reconnects all clients at once, together with some new clients.
 * Exits with 0 if no session was lost, otherwise with 1.
 */
@Command(
        name = "reconnect",
        mixinStandardHelpOptions = true,
        description = "Measures how long clients take to reconnect after a restart of all servers.")
public final class ReconnectCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Table TABLE = new Table()
            .left("server", 16)
            .right("clients", 7)
            .right("all resumed", 12)
            .right("/client", 8)
            .right("p50 resumed", 13)
            .right("p50 new", 11)
            .right("CPU/client", 14)
            .right("lost sessions", 13);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--clients",
            paramLabel = "N",
            split = ",",
            defaultValue = "500,5000",
            description = "Client counts to measure, separated by commas (default 500,5000).")
    private List<Integer> clientCounts = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Restarts per client count (default 3).")
    private int rounds;

    @Option(names = "--servers", paramLabel = "N", defaultValue = "3", description = "Ensemble size (default 3).")
    private int servers;

    @Option(
            names = {"--flavor", "--flavour"},
            paramLabel = "NAME",
            description = "Measure only matriarch or only apache.")
    private @Nullable Flavor flavor;

    /** Creates the command; picocli sets the options. */
    public ReconnectCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1
                || servers < 1
                || servers > 9
                || clientCounts.stream().anyMatch(size -> size < 1 || size > 15_000)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--rounds must be at least 1, --servers from 1 to 9, and each --clients"
                            + " value from 1 to 15000");
        }
        PrintWriter out = spec.commandLine().getOut();
        Installation.prepare(spec.commandLine().getErr()::println);
        out.printf(
                Locale.ROOT,
                "%d servers, killed and restarted; medians of %d rounds, in ms from the first connection attempt%n%n",
                servers,
                rounds);
        out.println(TABLE.header());
        List<Integer> lostSessions = new ArrayList<>();
        for (int size : clientCounts) {
            Runner.of(flavor == null ? List.of(Flavor.values()) : List.of(flavor))
                    .run(turn -> lostSessions.add(measure(turn.subject(), turn.directory(), size, out)));
        }
        return lostSessions.stream().allMatch(lost -> lost == 0) ? 0 : 1;
    }

    /** Prints one row of results and returns the number of lost sessions. */
    private int measure(Flavor of, Path directory, int size, PrintWriter out) throws IOException {
        EnsembleOptions options = EnsembleOptions.of(directory, of, servers)
                .withHeapMegabytes(512)
                .withApacheLogLevel("WARN");
        List<ReconnectLoad.Result> results = new ArrayList<>();
        List<Double> cpuMillis = new ArrayList<>();
        try (EnsembleProcess ensemble = EnsembleProcess.start(options);
                ReconnectLoad clients = new ReconnectLoad(ensemble.clientAddresses(), size)) {
            clients.connect(TIMEOUT);
            for (int i = 0; i < rounds; i++) {
                clients.disconnect();
                ensemble.servers().forEach(ServerProcess::signalKill);
                ensemble.servers().forEach(ServerProcess::kill);
                ensemble.startAll();
                ensemble.awaitServing(TIMEOUT);
                Duration cpuBefore = ensemble.cpuTime();
                results.add(clients.reconnect(TIMEOUT));
                cpuMillis.add(ensemble.cpuTime().minus(cpuBefore).toNanos() / 1e6 / size);
            }
        }
        double all = Statistics.of(
                        results, each -> Statistics.of(each.resumedMillis()).max())
                .median();
        double resumed = Statistics.of(
                        results, each -> Statistics.of(each.resumedMillis()).median())
                .median();
        double opened = Statistics.of(
                        results, each -> Statistics.of(each.openedMillis()).median())
                .median();
        int lost = results.stream().mapToInt(ReconnectLoad.Result::lostSessions).sum();
        out.println(TABLE.row(
                of.label(),
                size,
                Table.decimal(all, 0),
                Table.decimal(all / size, 3),
                Table.decimal(resumed, 0),
                Table.decimal(opened, 0),
                Table.decimal(Statistics.of(cpuMillis).median(), 3),
                lost));
        out.flush();
        return lost;
    }
}
