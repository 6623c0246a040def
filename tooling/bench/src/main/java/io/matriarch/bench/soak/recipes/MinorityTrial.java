package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.LocalEnsemble;
import io.matriarch.bench.soak.framework.Operator;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException;

/** Lets a minority of a new ensemble fail and return while several deployments hold leases, and checks that no lease ends. */
final class MinorityTrial {
    /** The library's default session timeout. The instances do not set it. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Outlasts syncLimit, and the expiry of a session that stays with a victim. */
    private static final Duration FAULT_DURATION = Duration.ofSeconds(14);

    private final ProgressSettings settings;
    private final Fault fault;
    private final Path directory;
    private final StallClock clock;
    private final Random random;
    private final List<HoldingFleet> fleets = new ArrayList<>();
    private final Map<HoldingFleet, Outcome> notStarted = new ConcurrentHashMap<>();
    private final FleetThreads threads;

    MinorityTrial(ProgressSettings settings, Fault fault, Path directory, StallClock clock) {
        this.settings = settings;
        this.fault = fault;
        this.directory = directory;
        this.clock = clock;
        this.random = settings.random(fault, fault);
        this.threads = new FleetThreads(directory);
    }

    List<CaseResult> run(List<Deployment> deployments) throws IOException, InterruptedException {
        try (LocalEnsemble ensemble = settings.ensemble(fault, directory);
                PrintWriter file = new PrintWriter(Files.newBufferedWriter(directory.resolve("trial.log")), true)) {
            Consumer<String> log = line -> file.println(Instant.now() + " " + line);
            ensemble.startAll();
            List<Integer> victims = ensemble.chooseVictims(fault, random);
            try (Operator operator = new Operator(ensemble.connectString(), TIMEOUT)) {
                deployments.forEach(deployment -> add(deployment, ensemble.connectString(), operator, log));
                threads.forEach(fleets, fleet -> start(fleet, () -> ensemble.sessionsOn(victims)));
                clock.sleep(Duration.ofSeconds(1)); // the standbys join
                return injectAndCheck(ensemble, victims, log);
            } finally {
                log.accept("the trial ends");
                threads.close(fleets);
            }
        }
    }

    private void add(Deployment deployment, String servers, Operator operator, Consumer<String> log) {
        Fleet.Context context = new Fleet.Context(
                deployment,
                servers,
                TIMEOUT,
                false,
                operator,
                settings.random(fault, deployment),
                line -> log.accept(deployment + ": " + line));
        fleets.add(deployment.recipe() == Recipe.CURATOR_LATCH ? new LatchFleet(context) : new LeaseFleet(context));
    }

    private void start(HoldingFleet fleet, Supplier<Set<Long>> sessionsOnVictims) throws InterruptedException {
        try {
            fleet.place(sessionsOnVictims);
            Outcome baseline = new ProgressChecker(clock, TIMEOUT).checkBaseline(fleet, false);
            if (baseline.verdict() == Outcome.Verdict.VIOLATION) {
                notStarted.put(fleet, baseline);
            } else {
                fleet.addStandbys();
            }
        } catch (KeeperException e) {
            notStarted.put(fleet, Outcome.inconclusive("cannot connect the instances: " + e));
        }
    }

    private List<CaseResult> injectAndCheck(LocalEnsemble ensemble, List<Integer> victims, Consumer<String> log)
            throws IOException, InterruptedException {
        boolean hasLeader = ensemble.leader().filter(victims::contains).isPresent();
        if (!ensemble.areAllServing() || hasLeader != (fault.target() == Fault.Target.LEADER)) {
            Outcome missed = Outcome.inconclusive("the servers changed their roles before the fault");
            return results(deployment -> missed, deployment -> LeaseCount.NONE);
        }
        awaitShortestLeases();
        List<LossChecker.Hold> holds =
                fleets.stream().flatMap(fleet -> fleet.holds().stream()).toList();
        LossChecker checker = new LossChecker(clock, TIMEOUT, holds, ensemble.sessionsOn(victims));
        log.accept(fault + " starts on servers " + victims);
        ensemble.inject(fault, victims);
        checker.watch(FAULT_DURATION);
        // The fault has outlasted syncLimit, so a victim that serves has found a way around the proxies.
        boolean isCut = fault.action() == Fault.Action.ISOLATE || fault.action() == Fault.Action.PARTITION;
        boolean hasLeak = isCut && victims.stream().anyMatch(ensemble::isServing);
        ensemble.heal(fault, victims);
        log.accept(fault + " has ended");
        StallClock.Reading healed = clock.read();
        do {
            checker.watch(Duration.ofMillis(500));
            if (clock.read().wallSince(healed).compareTo(Checks.TIMEOUT) > 0) {
                throw new IllegalStateException("not all servers in " + directory + " are serving after the fault");
            }
        } while (!ensemble.areAllServing());
        log.accept("all servers are serving");
        // If the return of the victims has stopped the confirmations, a lease ends within this time.
        checker.watch(TIMEOUT.dividedBy(2));
        return results(
                deployment -> hasLeak && checker.outcome(deployment).isPass()
                        ? Outcome.inconclusive("a victim was still serving at the end of the fault")
                        : checker.outcome(deployment),
                checker::count);
    }

    /** Waits until shortly before the next confirmation. All sessions of a JVM send one at each multiple of an eighth of the timeout. */
    private void awaitShortestLeases() throws InterruptedException {
        long leadNanos = Duration.ofMillis(100 + random.nextLong(100)).toNanos();
        clock.sleep(Duration.ofNanos(Math.floorMod(-System.nanoTime() - leadNanos, TIMEOUT.toNanos() / 8)));
    }

    private List<CaseResult> results(Function<Deployment, Outcome> outcomes, Function<Deployment, LeaseCount> counts) {
        List<CaseResult> results = new ArrayList<>();
        for (HoldingFleet fleet : fleets) {
            Deployment deployment = fleet.context.deployment();
            Outcome outcome = notStarted
                    .getOrDefault(fleet, outcomes.apply(deployment))
                    .withViolations(fleet.safety.violations());
            results.add(new CaseResult(fault, deployment, "", outcome, counts.apply(deployment)));
        }
        return results;
    }
}
