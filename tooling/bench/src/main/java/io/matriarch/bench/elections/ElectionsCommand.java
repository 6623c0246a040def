package io.matriarch.bench.elections;

import io.matriarch.bench.run.Runner;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch bench elections}: counts declared leaders per start and per failover, and times the failover of idle servers. */
@Command(
        name = "elections",
        mixinStandardHelpOptions = true,
        description = {
            "Counts how many leaders are declared per start and per failover.",
            "Each round starts all servers at once on empty directories, leaves them idle, kills the leader, and measures the"
                    + " time until the next write is acknowledged.",
            "Exits with 1 if Matriarch declared more than one leader in over 1%% of the elections, or ever more than two."
        },
        footer = {"", "Example:", "  matriarch bench elections --servers 5 --rounds 100 --flavor matriarch"})
public final class ElectionsCommand implements Callable<Integer> {
    private static final int MIN_SERVERS = 3;
    private static final int MAX_SERVERS = 9;
    private static final Table TABLE = new Table()
            .left("server", 16)
            .right("servers", 7)
            .right("starts", 14)
            .right("failovers", 17)
            .left("failover ms, median (range)", 0);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--servers",
            paramLabel = "N",
            split = ",",
            defaultValue = "3,5,7",
            description = "Ensemble sizes, separated by commas (default 3,5,7).")
    private List<Integer> sizes = List.of();

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "10", description = "Rounds per size (default 10).")
    private int rounds;

    @Option(names = "--flavor", paramLabel = "NAME", description = "Measure only matriarch or only apache.")
    private @Nullable Flavor flavor;

    /** Creates the command; picocli sets the options. */
    public ElectionsCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        PrintWriter out = spec.commandLine().getOut();
        Installation.prepare(spec.commandLine().getErr()::println);
        out.printf(
                Locale.ROOT,
                "Elections with one declared leader, and in parentheses the most leaders in one election%n%n");
        out.println(TABLE.header());
        out.flush();
        boolean isMet = true;
        for (int size : sizes) {
            Map<Flavor, List<ElectionRun>> runs = measure(size);
            runs.forEach((each, some) -> out.println(row(each, size, some)));
            out.flush();
            isMet &= meetsGoal(runs.getOrDefault(Flavor.MATRIARCH, List.of()));
        }
        return isMet ? 0 : 1;
    }

    private void validate() {
        if (rounds < 1) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value " + rounds + " for --rounds: expected at least 1");
        }
        for (int size : sizes) {
            if (size < MIN_SERVERS || size > MAX_SERVERS) {
                throw new ParameterException(
                        spec.commandLine(),
                        "Invalid value " + size + " for --servers: expected " + MIN_SERVERS + " to " + MAX_SERVERS
                                + ", so that a quorum survives the leader");
            }
        }
    }

    private Map<Flavor, List<ElectionRun>> measure(int size) throws IOException, InterruptedException {
        return Runner.of(flavor == null ? List.of(Flavor.values()) : List.of(flavor))
                .rounds(rounds)
                .collect(turn -> ElectionRun.measure(EnsembleOptions.of(turn.directory(), turn.subject(), size)));
    }

    static boolean meetsGoal(List<ElectionRun> runs) {
        long single = single(runs, ElectionRun::startLeaders) + single(runs, ElectionRun::failoverLeaders);
        long most = Math.max(most(runs, ElectionRun::startLeaders), most(runs, ElectionRun::failoverLeaders));
        return 100 * single >= 99 * 2L * runs.size() && most <= 2;
    }

    static String row(Flavor of, int size, List<ElectionRun> runs) {
        Statistics millis = Statistics.of(runs, ElectionRun::failoverMillis);
        return TABLE.row(
                of.label(),
                size,
                counts(runs, ElectionRun::startLeaders),
                counts(runs, ElectionRun::failoverLeaders),
                String.format(Locale.ROOT, "%.0f (%.0f-%.0f)", millis.median(), millis.min(), millis.max()));
    }

    private static String counts(List<ElectionRun> runs, ToLongFunction<ElectionRun> leaders) {
        return single(runs, leaders) + " of " + runs.size() + " (" + most(runs, leaders) + ")";
    }

    private static long single(List<ElectionRun> runs, ToLongFunction<ElectionRun> leaders) {
        return runs.stream().filter(run -> leaders.applyAsLong(run) == 1).count();
    }

    private static long most(List<ElectionRun> runs, ToLongFunction<ElectionRun> leaders) {
        return runs.stream().mapToLong(leaders).max().orElse(0);
    }
}
