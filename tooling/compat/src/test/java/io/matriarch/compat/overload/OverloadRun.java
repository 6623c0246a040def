package io.matriarch.compat.overload;

import io.matriarch.harness.ensemble.Flavor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * The command line of the overload generator.
 *
 * <p>A control is a run of the same seeds on ZooKeeper. It stays valid until the generator changes. It skips the seeds that write until the
 * tree is full, because ZooKeeper has no such limit and dies. The summary lists the seeds that still need a control. It also counts the
 * limits that clients observed and that servers logged. Servers suppress repeated warnings, so the logged counts are lower bounds.
 *
 * <p>Each seed's line shows the CPU time of the servers and of the generator, the bystanders' highest latency, the generator's longest
 * scheduling stall, and the CPU share of other processes. If the last two can explain a latency above 2 s, the seed is {@code STARVED}: run
 * it on an idle machine.
 *
 * <p>{@code --dir} holds {@code results.jsonl}, and the servers' log for each seed with a finding. Parallel runs need separate directories.
 * A tmpfs is fastest, and needs 1.5 GB per server. A seed does not fix the scheduling of threads. To see what filled a heap, add
 * {@code --jvm-flags '-Xlog:gc+classhisto*=trace:file=heap-%p.txt'}.
 *
 * <p>Each seed gets freshly started servers, which are the slowest, because the JVM has not compiled their code yet. With
 * {@code --reuse yes}, the servers run until a seed is aborted. That shows what one load leaves behind for the next. With a repeated seed,
 * such as {@code --seeds 17,17,17}, it also shows how much of a latency is due to the start.
 */
public final class OverloadRun {
    private static final String USAGE = """
            Usage: OverloadRun matriarch|zookeeper|show|report [OPTION VALUE]...
              matriarch, zookeeper  run seeds on this implementation
              show                  print the scenarios of the seeds
              report                judge the results in DIR; the last result of each seed counts

              --seeds 1-200,305     the seeds (default 1-200)
              --servers 1|3         the number of servers (default 1)
              --dir DIR             for the servers, logs and results.jsonl (default target/overload/IMPLEMENTATION-SERVERS)
              --control FILE        the results.jsonl of a run on ZooKeeper
              --deadline SECONDS    the longest wait for a response, up to 99 (default 20)
              --full-trees yes|no   run the seeds that write until the server rejects them (default: no on ZooKeeper, which dies)
              --reuse yes|no        keep the servers for the next seed (default no)
              --jvm-flags FLAGS     additional flags for the servers, separated by spaces
            Exit code: 0 if all seeds pass, 1 if one fails, 2 for invalid input, 3 if a seed was starved or needs a control.""";

    private static final Map<String, String> SYNTAX = Map.of(
            "--seeds",
            "\\d+(-\\d+)?(,\\d+(-\\d+)?)*",
            "--servers",
            "1|3",
            "--dir",
            ".+",
            "--control",
            ".+",
            "--deadline",
            "[1-9]\\d?",
            "--full-trees",
            "yes|no",
            "--reuse",
            "yes|no",
            "--jvm-flags",
            "-.+");

    private OverloadRun() {}

    public static void main(String[] args) throws InterruptedException {
        try {
            if (args.length % 2 == 0 || !args[0].matches("matriarch|zookeeper|show|report")) {
                throw new IllegalArgumentException("Expected a command, and a value for each option.");
            }
            System.exit(run(args[0], options(args)));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + USAGE);
        } catch (IOException e) {
            System.err.println("Cannot access a file: " + e);
        }
        System.exit(2);
    }

    private static int run(String command, Map<String, String> options) throws IOException, InterruptedException {
        List<Scenario> scenarios = scenarios(options.getOrDefault("--seeds", "1-200"));
        if (command.equals("show")) {
            scenarios.forEach(System.out::println);
            return 0;
        }
        boolean isControl = command.equals("zookeeper");
        int count = Integer.parseInt(options.getOrDefault("--servers", "1"));
        Path directory = Path.of(
                options.getOrDefault("--dir", "target/overload/" + (isControl ? "zookeeper-" : "matriarch-") + count));
        Path results = directory.resolve("results.jsonl");
        OverloadReport report = new OverloadReport(
                System.out::println,
                options.containsKey("--control") ? SeedResult.read(Path.of(options.get("--control"))) : List.of());
        if (command.equals("report")) {
            Set<SeedResult> latest =
                    new TreeSet<>(Comparator.comparingInt(SeedResult::servers).thenComparingLong(SeedResult::seed));
            for (SeedResult result : SeedResult.read(results)) {
                latest.remove(result);
                latest.add(result);
            }
            latest.forEach(report::add);
            return report.finish();
        }
        Duration deadline = Duration.ofSeconds(Integer.parseInt(options.getOrDefault("--deadline", "20")));
        boolean runsFullTrees =
                options.getOrDefault("--full-trees", isControl ? "no" : "yes").equals("yes");
        boolean reusesServers = options.getOrDefault("--reuse", "no").equals("yes");
        List<String> flags = options.containsKey("--jvm-flags")
                ? List.of(options.get("--jvm-flags").split(" +"))
                : List.of();
        try (SmallHeapServers servers =
                new SmallHeapServers(directory, isControl ? Flavor.APACHE : Flavor.MATRIARCH, count, flags)) {
            for (Scenario scenario : scenarios) {
                if (scenario.filling().isFull() && !runsFullTrees) {
                    System.out.printf(Locale.ROOT, "seed %3d skipped: full tree%n", scenario.seed());
                    continue;
                }
                SeedResult result = new Trial(scenario, servers, deadline).run();
                if (!reusesServers) {
                    servers.discard();
                }
                LargeClose close = result.largeClose();
                if (close != null && result.hasLateClose() && !isControl) {
                    result = result.with(close.withControl(scenario, directory.resolve("control"), count, deadline));
                }
                result.appendTo(results);
                report.add(result);
            }
        }
        return report.finish();
    }

    private static Map<String, String> options(String[] args) {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < args.length; i += 2) {
            if (!SYNTAX.containsKey(args[i]) || !args[i + 1].matches(SYNTAX.get(args[i]))) {
                throw new IllegalArgumentException("Invalid option '" + args[i] + " " + args[i + 1] + "'.");
            }
            options.put(args[i], args[i + 1]);
        }
        return options;
    }

    private static List<Scenario> scenarios(String ranges) {
        List<Scenario> scenarios = new ArrayList<>();
        for (String range : ranges.split(",")) {
            String[] ends = range.split("-");
            long first = Long.parseLong(ends[0]);
            long last = Long.parseLong(ends[ends.length - 1]);
            if (last < first) {
                throw new IllegalArgumentException(
                        "Invalid range '" + range + "' for --seeds: put the lower seed first.");
            }
            LongStream.rangeClosed(first, last).mapToObj(Scenario::of).forEach(scenarios::add);
        }
        return scenarios;
    }
}
