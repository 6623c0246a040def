package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The fault harness. Runs each {@link RecipeScenario} once without faults to count its requests and callbacks, then once for every kind of
 * {@link Fault} at every step, and then with random combinations of three faults.
 *
 * <p>{@code -Dfaults.seed} and {@code -Dfaults.combinations} choose the combinations. {@code -Dfaults.recipe=LOCK} and
 * {@code -Dfaults.plan=LOSE_REPLY@3,HANG@1} repeat one trial. The seed fixes the plan, but not the scheduling of threads.
 *
 * <p>A failure prints the options that repeat it. A step number can refer to a neighboring request in the next run.
 *
 * <p>The scenario runs against a ZooKeeper server, with one session behind a proxy. For each request of that session, one trial loses the
 * request, one loses the reply, two expire the session and one interrupts the caller. For each callback, one trial throws and one hangs.
 */
@Isolated("collects uncaught exceptions and runs its own trials concurrently")
@ReleaseTier
class RecipeFaultsTest {
    private static final long SEED = Long.getLong("faults.seed", 1);
    private static final int COMBINATIONS = Integer.getInteger("faults.combinations", 6);
    private static final String RECIPE = System.getProperty("faults.recipe", ".*");
    private static final String PLAN = System.getProperty("faults.plan", "");
    /** A trial mostly waits for its client to reconnect. */
    private static final int PARALLEL_TRIALS = 36;

    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final Map<RecipeScenario, Set<Fault.Kind>> injected = new ConcurrentHashMap<>();
    private final AtomicInteger trials = new AtomicInteger();
    private final AtomicInteger faults = new AtomicInteger();

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void everyRecipe_keepsItsInvariants_andLeavesNothingBehind(@TempDir Path directory) throws Exception {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> uncaught.add(thrown));
        ExecutorService pool = Executors.newFixedThreadPool(PARALLEL_TRIALS);
        try (ApacheServer server = ApacheServer.start(directory)) {
            ZooKeeper observer = server.client();
            try {
                runAll(pool, server, observer);
            } finally {
                observer.close();
            }
        } finally {
            pool.shutdownNow();
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
        System.out.printf(
                "Recipe faults, seed %d: %d trials, %d faults injected, %d failures%n",
                SEED, trials.get(), faults.get(), failures.size());
        assertThat(failures).isEmpty();
        assertThat(uncaught).as("uncaught exceptions").allMatch(FaultInjector.InjectedError.class::isInstance);
        assertThat(injected).isNotEmpty();
        if (PLAN.isEmpty()) {
            injected.forEach((scenario, kinds) -> assertThat(kinds)
                    .as("faults that reached %s", scenario)
                    .contains(
                            Fault.Kind.LOSE_REQUEST,
                            Fault.Kind.LOSE_REPLY,
                            Fault.Kind.EXPIRE_BEFORE,
                            Fault.Kind.EXPIRE_AFTER));
        }
    }

    private void runAll(ExecutorService pool, ApacheServer server, ZooKeeper observer) throws Exception {
        List<Callable<Optional<FaultInjector>>> planned = new ArrayList<>();
        for (RecipeScenario scenario : RecipeScenario.values()) {
            if (scenario.name().matches(RECIPE)) {
                run(scenario, List.of(), server, observer)
                        .ifPresent(steps -> plans(scenario, steps)
                                .forEach(plan -> planned.add(() -> run(scenario, plan, server, observer))));
            }
        }
        // Mixes the recipes, because many trials of QUEUE_BACKLOG at once overload the server with their long names.
        Collections.shuffle(planned, new Random(SEED));
        for (Future<?> trial : pool.invokeAll(planned)) {
            trial.get();
        }
    }

    private static List<List<Fault>> plans(RecipeScenario scenario, FaultInjector counted) {
        if (!PLAN.isEmpty()) {
            return List.of(Stream.of(PLAN.split(",", -1))
                    .map(fault -> fault.split("@", -1))
                    .map(parts -> new Fault(Fault.Kind.valueOf(parts[0]), Integer.parseInt(parts[1])))
                    .toList());
        }
        List<Fault> all = new ArrayList<>();
        for (Fault.Kind kind : Fault.Kind.values()) {
            IntStream.rangeClosed(1, kind.isInCallback() ? counted.callbacks() : counted.requests())
                    .forEach(step -> all.add(new Fault(kind, step)));
        }
        List<List<Fault>> plans = new ArrayList<>(all.stream().map(List::of).toList());
        Random random = new Random(SEED * 31 + scenario.name().hashCode());
        for (int i = 0; i < COMBINATIONS; i++) {
            plans.add(random.ints(3, 0, all.size()).mapToObj(all::get).toList());
        }
        return plans;
    }

    /** Empty if the trial failed. */
    private Optional<FaultInjector> run(
            RecipeScenario scenario, List<Fault> plan, ApacheServer server, ZooKeeper observer) throws IOException {
        FaultTrial trial = new FaultTrial(server, observer, plan);
        try {
            trial.run(scenario);
            return Optional.of(trial.faults);
        } catch (Exception | AssertionError e) {
            String where = Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getClassName().endsWith("Scenarios"))
                    .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                    .collect(Collectors.joining(" "));
            String failure = String.format(
                    "-Dfaults.recipe=%s -Dfaults.plan=%s at %s: %s; %s",
                    scenario, plan.stream().map(Fault::toString).collect(Collectors.joining(",")), where, e, trial);
            failures.add(failure);
            System.err.println("FAILED " + failure.replace('\n', ' '));
            return Optional.empty();
        } finally {
            trials.incrementAndGet();
            faults.addAndGet(trial.faults.injected().size());
            Set<Fault.Kind> kinds = injected.computeIfAbsent(scenario, key -> ConcurrentHashMap.newKeySet());
            trial.faults.injected().forEach(fault -> kinds.add(fault.kind()));
        }
    }
}
