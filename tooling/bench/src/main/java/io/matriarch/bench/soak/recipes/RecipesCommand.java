package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.LocalScenario;
import io.matriarch.bench.soak.framework.Scenario;
import io.matriarch.bench.soak.framework.ScenarioReport;
import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.cli.option.TimeSpan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code matriarch soak recipes}: runs the matrix of recipes, instance counts and faults. */
@Command(
        name = "recipes",
        mixinStandardHelpOptions = true,
        description = {
            "Checks that every recipe works again within one session timeout after a fault of the whole ensemble,"
                    + " and that no lease ends while a minority of the servers fails.",
            Scenario.EXIT_CODES
        },
        footer = {
            "",
            "Examples:",
            "  matriarch soak recipes",
            "  matriarch soak recipes --for 4m",
            "  matriarch soak recipes --flavor apache",
            "  matriarch soak recipes --minority --servers 5",
            "  matriarch soak recipes --faults outage-2 --recipes job --instances 1"
        })
public final class RecipesCommand extends LocalScenario {
    private static final int ATTEMPTS = 3;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "Shuffle the faults by the seed, and start no further trial after this time, such as 90s or"
                    + " 10m (default: run all trials). Inconclusive cases are still repeated.")
    private @Nullable Long budgetMillis;

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            converter = TimeSpan.OrIntMillis.class,
            description = "Session timeout of the instances, at least 5s (default 6s)."
                    + " A bare number is in milliseconds. Faults of a minority always use the library's default.")
    private int timeoutMillis = 6000;

    @Option(names = "--minority", description = "Inject only the faults of a minority: *-follower and *-leader.")
    private boolean isMinorityOnly;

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

    /** Creates the command; picocli sets the options. */
    public RecipesCommand() {}

    @Override
    protected void validate() {
        selectFaults(ProgressRun.FAULTS);
        require(
                timeoutMillis >= 5000,
                "--session-timeout must be at least 5000, because ZooKeeper's client pauses for up to 2 s between attempts");
        require(servers == 3 || servers == 5, "--servers must be 3 or 5, not " + servers);
        require(!plan(faults).isEmpty(), "--minority excludes all of --faults " + faults + ": omit one of the options");
        require(instances.stream().allMatch(count -> count >= 1 && count <= 5), "--instances must be from 1 to 5");
    }

    @Override
    protected ScenarioReport run(SoakRun run) throws IOException, InterruptedException {
        prepare("session timeout " + timeoutMillis + " ms (" + MinorityTrial.TIMEOUT.toMillis()
                + " ms if a minority fails)");
        ProgressSettings settings = new ProgressSettings(run, flavor, servers, Duration.ofMillis(timeoutMillis), znode);
        ProgressRun trials =
                new ProgressRun(settings, ATTEMPTS, Integer.MAX_VALUE, command().getErr()::println);
        return budgetMillis == null
                ? trials.run(plan(faults))
                : trials.run(plan(TrialSchedule.shuffle(faults, run.random("order"))), Duration.ofMillis(budgetMillis));
    }

    private Map<Fault, List<Deployment>> plan(List<Fault> order) {
        List<Deployment> deployments = new ArrayList<>();
        recipes.forEach(recipe -> instances.forEach(count -> deployments.add(new Deployment(recipe, count))));
        Map<Fault, List<Deployment>> plan = new LinkedHashMap<>();
        order.stream()
                .filter(fault -> !isMinorityOnly || fault.strikesMinority())
                .forEach(fault -> plan.put(fault, deployments));
        return plan;
    }
}
