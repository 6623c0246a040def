package io.matriarch.mutation;

import static net.bytebuddy.matcher.ElementMatchers.named;

import io.matriarch.sim.Defect;
import io.matriarch.sim.SimulationOptions;
import io.matriarch.sim.world.World;
import io.matriarch.sim.world.WorldParts;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import net.bytebuddy.implementation.ExceptionMethod;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.opentest4j.TestAbortedException;

/** Runs the JUnit tests and simulator seeds that can kill a mutant. */
final class Killers {
    private static final String SEED = "seed ";

    /** Tests that plant defects of their own, and those that only run more seeds. */
    private static final String EXCLUDED = ".*\\.(Broken\\w*|MixedVariants|RuntimeChecks|Simulation)Test";

    private final Launcher launcher = LauncherFactory.openSession().getLauncher();
    private long startNanos;

    /** A test or seed that passes without a mutant, its CPU time, and the mutants that it could detect. */
    record Killer(String id, long nanos, BitSet reached) {
        String shortName() {
            return id.replaceAll("^.*?class:[\\w.]*\\.|\\]/\\[[\\w-]+:|\\([^)]*\\)|\\]", " ")
                    .strip();
        }
    }

    /** Aborts the remaining tests that plant a defect, because removing the defect would also remove a probe or mutant. */
    Killers() {
        new ByteBuddy()
                .redefine(Defect.class)
                .method(named("during"))
                .intercept(ExceptionMethod.throwing(TestAbortedException.class))
                .make()
                .load(Defect.class.getClassLoader(), ClassReloadingStrategy.fromInstalledAgent());
    }

    /** Runs everything once, while the probes are in place. */
    List<Killer> measure(Pattern tests, String tags, int seeds) {
        List<Killer> killers = new ArrayList<>();
        startNanos = cpuNanos();
        launcher.execute(
                request()
                        .selectors(DiscoverySelectors.selectPackage("io.matriarch.core"))
                        .selectors(DiscoverySelectors.selectPackage("io.matriarch.storage"))
                        .selectors(DiscoverySelectors.selectPackage("io.matriarch.sim"))
                        .filters(ClassNameFilter.includeClassNamePatterns(".*(" + tests + ").*"))
                        .filters(ClassNameFilter.excludeClassNamePatterns(EXCLUDED))
                        .filters(TagFilter.includeTags(tags))
                        .build(),
                new TestExecutionListener() {
                    @Override
                    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                        if (test.isTest()) {
                            finished(test.getUniqueId(), result.getThrowable().isEmpty(), killers);
                        }
                    }
                });
        for (int seed = 1; seed <= seeds; seed++) {
            finished(SEED + seed, passes(SEED + seed), killers);
        }
        return killers;
    }

    private void finished(String id, boolean hasPassed, List<Killer> killers) {
        Killer killer = new Killer(id, cpuNanos() - startNanos, Probes.drain());
        startNanos = cpuNanos();
        if (!hasPassed) {
            System.out.println("Not used, because it plants a defect or fails without a mutant: " + killer.shortName());
            return;
        }
        killers.add(killer);
        if (killers.size() % 200 == 0) {
            System.out.println("Measured " + killers.size() + " tests and seeds");
        }
    }

    boolean passes(String id) {
        if (id.startsWith(SEED)) {
            long seed = Long.parseLong(id.substring(SEED.length()));
            SimulationOptions options = SimulationOptions.of(1, seed);
            World world = new World(seed, options.faults(), WorldParts.CORRECT, null, false);
            return world.run(options.durationMillis()).violation() == null;
        }
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        launcher.execute(
                request().selectors(DiscoverySelectors.selectUniqueId(id)).build(), listener);
        return listener.getSummary().getTotalFailureCount() == 0;
    }

    /** JUnit's timeouts measure elapsed time, so a busy machine could fail a test and kill a mutant. */
    private static LauncherDiscoveryRequestBuilder request() {
        return LauncherDiscoveryRequestBuilder.request()
                .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled");
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
