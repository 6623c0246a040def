package io.matriarch.compat.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.compat.TimeBudget;
import io.matriarch.harness.database.DatabaseKind;
import io.matriarch.harness.database.DatabaseServer;
import io.matriarch.harness.ensemble.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the first example of each guide page for services under faults, and checks the results in the database and the broker. The seed
 * determines the order of the faults, and which examples use which database. docs/internals/testing.md lists the properties.
 */
@Timeout(3000)
class GuideFaults {
    private final long seed = Long.getLong("guide.seed", new Random().nextInt(1_000_000_000));
    private final TestedCheckout checkout = new TestedCheckout(Path.of(System.getProperty(
                    "guide.checkout", Installation.home().orElseThrow().toString()))
            .toAbsolutePath());

    /** The scenarios mostly wait. */
    private final int parallel = Integer.getInteger("guide.parallel", 6);

    private final ExecutorService threads = Executors.newFixedThreadPool(parallel);

    private final Map<DatabaseKind, DatabaseServer> databases = new EnumMap<>(DatabaseKind.class);

    @TestFactory
    List<DynamicTest> firstExamples_loseNothing_andDoNothingTwice() throws Exception {
        Path logs = Files.createTempDirectory(
                Files.createDirectories(
                        Path.of(System.getProperty("guide.logs", "target")).toAbsolutePath()),
                "guide-");
        System.out.println("seed " + seed + ", checkout " + checkout.root() + ", logs in " + logs);
        List<DynamicTest> tests = new ArrayList<>();
        List<GuideScenario> scenarios =
                selected("guide.scenarios", List.of(GuideScenario.values()), GuideScenario::valueOf);
        TimeBudget budget = TimeBudget.start(TimeBudget.parse(System.getProperty("guide.for", "1d")));
        for (GuideScenario scenario : scenarios) {
            DatabaseKind kind = DatabaseKind.values()[Math.floorMod(seed + scenario.ordinal(), 2)];
            assumeTrue(kind.isInstalled(), kind::requirement);
            if (!databases.containsKey(kind)) {
                databases.put(kind, new DatabaseServer(kind));
            }
            DatabaseServer database = databases.get(kind);
            Path directory = Files.createDirectory(logs.resolve(scenario.toString()));
            BooleanSupplier hasTime = () -> budget.hasTime(scenarios.indexOf(scenario), scenarios.size(), parallel);
            Future<List<String>> violations = threads.submit(() -> soak(scenario, database, directory, hasTime));
            tests.add(DynamicTest.dynamicTest(
                    scenario + " on " + kind,
                    () -> assertThat(violations.get())
                            .as("%s on %s, seed %d, logs in %s", scenario, kind, seed, directory)
                            .isEmpty()));
        }
        return tests;
    }

    /** Parses a property with names such as {@code last-will,jobs}. */
    private static <T> List<T> selected(String property, List<T> all, Function<String, T> parser) {
        String names = System.getProperty(property, "");
        return names.isEmpty()
                ? all
                : Stream.of(names.toUpperCase(Locale.ROOT).replace('-', '_').split(","))
                        .map(parser)
                        .toList();
    }

    private List<String> soak(GuideScenario scenario, DatabaseServer database, Path directory, BooleanSupplier hasTime)
            throws Exception {
        List<GuideFault> faults = scenario.faults();
        Collections.shuffle(faults, new Random(31 * seed + scenario.ordinal()));
        faults.retainAll(selected("guide.faults", List.of(GuideFault.values()), GuideFault::valueOf));
        try (SoakedService service = new SoakedService(checkout, scenario, database, directory)) {
            try {
                (scenario == GuideScenario.JOBS ? new ScheduledSoak(service) : new ContinuousSoak(service))
                        .run(faults, hasTime);
            } catch (RuntimeException e) {
                service.violate("the scenario cannot continue: " + e);
            }
            return service.violations;
        }
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        databases.values().forEach(DatabaseServer::close);
    }
}
