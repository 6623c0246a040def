package io.matriarch.bench.soak.recipes;

import io.matriarch.cli.option.TimeSpan;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch soak recipes}: runs the matrix of recipes, instance counts and faults. */
@Command(
        name = "recipes",
        mixinStandardHelpOptions = true,
        description = {
            "Checks that every recipe works again within one session timeout after a fault of the whole ensemble,"
                    + " and that no lease ends while a minority of the servers fails.",
            "Exit codes: 0 passed, 1 violation, 2 invalid options, 3 inconclusive, as on an overloaded machine."
        },
        footer = {
            "",
            "Examples:",
            "  matriarch soak recipes",
            "  matriarch soak recipes --flavor apache",
            "  matriarch soak recipes --minority --servers 5",
            "  matriarch soak recipes --faults outage-2 --recipes job --instances 1"
        })
public final class RecipesCommand implements Callable<Integer> {
    private static final int ATTEMPTS = 3;

    @Spec
    private CommandSpec spec;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: chosen and printed).")
    private @Nullable Long seed;

    @Option(
            names = "--flavor",
            paramLabel = "NAME",
            description = "Server implementation: matriarch or apache (default matriarch).")
    private Flavor flavor = Flavor.MATRIARCH;

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            converter = TimeSpan.OrIntMillis.class,
            description = "Session timeout of the instances, at least 5s (default 6s)."
                    + " A bare number is in milliseconds. Faults of a minority always use the library's default.")
    private int timeoutMillis = 6000;

    @Option(names = "--servers", paramLabel = "N", description = "Number of servers: 3 or 5 (default 3).")
    private int servers = 3;

    @Option(names = "--minority", description = "Inject only the faults of a minority: *-follower and *-leader.")
    private boolean isMinorityOnly;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "Inject only these faults: ${COMPLETION-CANDIDATES}.")
    private Set<Fault> faults = new LinkedHashSet<>(EnumSet.allOf(Fault.class));

    @Option(
            names = "--recipes",
            paramLabel = "RECIPE",
            split = ",",
            description = "Run only these recipes: ${COMPLETION-CANDIDATES}.")
    private Set<Recipe> recipes = new LinkedHashSet<>(EnumSet.allOf(Recipe.class));

    @Option(
            names = "--instances",
            paramLabel = "N",
            split = ",",
            description = "Numbers of instances, each 1 to 5 (default 1,2,5).")
    private Set<Integer> instances = new LinkedHashSet<>(List.of(1, 2, 5));

    @Option(
            names = "--znode",
            paramLabel = "KIND",
            description = "Let delete-znode delete only this kind of znode, as named in the results.")
    private @Nullable String znode;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for server data and logs, which are kept for trials that did not pass. "
                    + "Default: a temporary directory.")
    private @Nullable Path directory;

    /** Creates the command; picocli sets the options. */
    public RecipesCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine parent = spec.commandLine().getParent();
        require(
                parent == null || parent.getParseResult().matchedOptions().isEmpty(),
                "Options before 'recipes' have no effect: put them after it");
        require(
                timeoutMillis >= 5000,
                "--session-timeout must be at least 5000, because ZooKeeper's client pauses for up to 2 s between attempts");
        require(servers == 3 || servers == 5, "--servers must be 3 or 5, not " + servers);
        require(!plan().isEmpty(), "--minority excludes all of --faults " + faults + ": omit one of the options");
        require(instances.stream().allMatch(count -> count >= 1 && count <= 5), "--instances must be from 1 to 5");
        require(
                Installation.offers(flavor),
                "Cannot start " + flavor.label() + " servers: run this command in a built checkout of Matriarch");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        Installation.prepare(err::println);
        Path files =
                directory == null ? Files.createTempDirectory("matriarch-soak-") : Files.createDirectories(directory);
        ProgressSettings settings = new ProgressSettings(
                seed == null ? ThreadLocalRandom.current().nextInt(1_000_000) : seed,
                flavor,
                servers,
                Duration.ofMillis(timeoutMillis),
                znode,
                files.toAbsolutePath());
        out.printf(
                "seed %d: %d servers of %s, session timeout %d ms (%d ms if a minority fails); files in %s%n",
                settings.seed(),
                servers,
                flavor.label(),
                timeoutMillis,
                MinorityTrial.TIMEOUT.toMillis(),
                settings.directory());
        out.flush();
        ProgressReport report = new ProgressRun(settings, ATTEMPTS, Integer.MAX_VALUE, line -> {
                    err.println(line);
                    err.flush();
                })
                .run(plan());
        out.print(report.text());
        out.flush();
        return report.exitCode();
    }

    private Map<Fault, List<Deployment>> plan() {
        List<Deployment> deployments = new ArrayList<>();
        recipes.forEach(recipe -> instances.forEach(count -> deployments.add(new Deployment(recipe, count))));
        Map<Fault, List<Deployment>> plan = new LinkedHashMap<>();
        faults.stream()
                .filter(fault -> !isMinorityOnly || fault.strikesMinority())
                .forEach(fault -> plan.put(fault, deployments));
        return plan;
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
