package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.Flavor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs trials until each case of a plan has a result, or the time is up. Only an inconclusive case is repeated, never a violation. */
final class ProgressRun {
    /** The faults of this scenario. */
    static final List<Fault> FAULTS = List.copyOf(EnumSet.range(Fault.OUTAGE_HALF, Fault.PARTITION_LEADER));

    private record Case(Deployment deployment, String znode) {}

    private final ProgressSettings settings;
    private final int attempts;
    private final int maxKinds;
    private final Consumer<String> progress;
    private int trials;

    /**
     * Creates a run.
     *
     * @param attempts the number of trials after which a case stays inconclusive
     * @param maxKinds the number of kinds of znodes to delete for each deployment
     */
    ProgressRun(ProgressSettings settings, int attempts, int maxKinds, Consumer<String> progress) {
        this.settings = settings;
        this.attempts = attempts;
        this.maxKinds = maxKinds;
        this.progress = progress;
    }

    /** Returns a short plan: the long outage, another fault of all servers and one of a minority, with some of the instance counts. */
    static Map<Fault, List<Deployment>> samplePlan(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        List<Deployment> inOutage = new ArrayList<>();
        List<Deployment> inOther = new ArrayList<>();
        for (Recipe recipe : Recipe.values()) {
            // A single instance has no peer whose work could hide that it is stuck.
            inOutage.add(new Deployment(recipe, 1));
            inOutage.add(new Deployment(recipe, 2));
            inOther.add(new Deployment(recipe, List.of(1, 2, 5).get(random.nextInt(3))));
        }
        List<Fault> others = new ArrayList<>(FAULTS);
        others.removeAll(List.of(Fault.OUTAGE_2, Fault.OUTAGE_4, Fault.LOST_QUORUM));
        List<Fault> ofMinority = others.stream().filter(Fault::strikesMinority).toList();
        others.removeAll(ofMinority);
        Map<Fault, List<Deployment>> plan = new LinkedHashMap<>();
        plan.put(Fault.OUTAGE_2, inOutage);
        plan.put(others.get(random.nextInt(others.size())), inOther);
        plan.put(ofMinority.get(random.nextInt(ofMinority.size())), inOther);
        return plan;
    }

    ProgressReport run(Map<Fault, List<Deployment>> plan) throws IOException, InterruptedException {
        return run(plan, ChronoUnit.FOREVER.getDuration());
    }

    ProgressReport run(Map<Fault, List<Deployment>> plan, Duration budget) throws IOException, InterruptedException {
        List<FaultRun> runs = new ArrayList<>();
        Map<Fault, String> notApplicable = new LinkedHashMap<>();
        try (StallMeter clock = StallMeter.start()) {
            for (Map.Entry<Fault, List<Deployment>> entry : plan.entrySet()) {
                Optional<String> obstacle = obstacle(entry.getKey());
                List<Deployment> tested = entry.getValue().stream()
                        .filter(deployment -> deployment.recipe().isTestedBy(entry.getKey()))
                        .toList();
                if (obstacle.isPresent()) {
                    notApplicable.put(entry.getKey(), obstacle.get());
                } else if (tested.isEmpty()) {
                    notApplicable.put(entry.getKey(), "it tests none of the selected recipes");
                } else {
                    runs.add(new FaultRun(entry.getKey(), tested, clock));
                }
            }
            TrialSchedule.run(runs, budget, clock);
        }
        List<CaseResult> results = new ArrayList<>();
        List<Fault> notStarted = new ArrayList<>();
        for (FaultRun run : runs) {
            results.addAll(run.results.values());
            notStarted.addAll(Collections.nCopies(run.remaining(), run.fault));
        }
        return new ProgressReport(settings, results, notApplicable, trials, notStarted);
    }

    /** Returns why the servers cannot be tested with this fault, or empty if they can. */
    private Optional<String> obstacle(Fault fault) {
        if (settings.flavor() == Flavor.MATRIARCH) {
            return Optional.empty();
        }
        if (fault.target() == Fault.Target.LEADER) {
            return Optional.of("ZooKeeper can take longer to replace its leader than a lease lasts");
        }
        return fault == Fault.RESTORE
                ? Optional.of("matriarch restore needs a Matriarch leader to replace the database online")
                : Optional.empty();
    }

    /** The trials of one fault. Deletions take one trial for each kind of znode. */
    private final class FaultRun implements TrialSchedule.Series {
        private final Fault fault;
        private final StallClock clock;
        private final Map<Case, CaseResult> results = new LinkedHashMap<>();
        private final Map<Case, Integer> tries = new HashMap<>();
        private final Map<Deployment, Set<String>> kinds = new ConcurrentHashMap<>();

        /** The deployments of the next trial. */
        private List<Deployment> pending;

        FaultRun(Fault fault, List<Deployment> deployments, StallClock clock) {
            this.fault = fault;
            this.pending = deployments;
            this.clock = clock;
        }

        @Override
        public void runNext() throws IOException, InterruptedException {
            Set<Deployment> withFurtherKinds = new HashSet<>();
            List<Deployment> open = pending;
            while (!open.isEmpty()) {
                List<Deployment> next = new ArrayList<>();
                for (CaseResult result : trial(open)) {
                    Case key = new Case(result.deployment(), result.znode());
                    tries.merge(key, 1, Integer::sum);
                    if (fault == Fault.DELETE_ZNODE) {
                        results.remove(new Case(key.deployment(), "")); // an attempt that ended before it chose a znode
                    }
                    results.merge(key, result, CaseResult::followedBy);
                    if (isOpen(key)) {
                        next.add(key.deployment());
                    } else if (!key.znode().isEmpty()
                            && openKinds(key.deployment()).findAny().isPresent()) {
                        withFurtherKinds.add(key.deployment());
                    }
                }
                open = next;
            }
            pending = pending.stream().filter(withFurtherKinds::contains).toList();
        }

        /** The kinds of znodes are unknown before the first trial. */
        @Override
        public int remaining() {
            return pending.stream()
                    .mapToInt(deployment ->
                            Math.max(1, (int) openKinds(deployment).count()))
                    .max()
                    .orElse(0);
        }

        private boolean isOpen(Case key) {
            CaseResult result = results.get(key);
            return result == null
                    || (result.outcome().verdict() == Outcome.Verdict.INCONCLUSIVE
                            && (result.isJudged() || result.leases().onVictims() == 0)
                            && tries.getOrDefault(key, 0) < attempts);
        }

        private Optional<String> choose(Deployment deployment, Set<String> live) {
            String only = settings.znode();
            List<String> shuffled = new ArrayList<>(live);
            if (only != null) {
                shuffled.retainAll(List.of(only.replace(ZnodeKinds.LAST, "")));
                shuffled.replaceAll(kind -> only);
            }
            Collections.shuffle(shuffled, new Random(settings.run().seed()));
            kinds.computeIfAbsent(deployment, key -> new LinkedHashSet<>()).addAll(shuffled);
            return openKinds(deployment).findFirst();
        }

        private Stream<String> openKinds(Deployment deployment) {
            return kinds.getOrDefault(deployment, Set.of()).stream()
                    .limit(maxKinds)
                    .filter(kind -> isOpen(new Case(deployment, kind)));
        }

        private List<CaseResult> trial(List<Deployment> deployments) throws IOException, InterruptedException {
            Path directory = Files.createTempDirectory(settings.run().directory(), ++trials + "-" + fault + "-");
            StallClock.Reading start = clock.read();
            List<CaseResult> all = fault.strikesMinority()
                    ? new MinorityTrial(settings, fault, directory, clock).run(deployments)
                    : new Trial(settings, fault, directory, clock).run(deployments, this::choose);
            List<CaseResult> found = all.stream().filter(CaseResult::isJudged).toList();
            StallClock.Reading end = clock.read();
            List<CaseResult> notPassed =
                    found.stream().filter(result -> !result.outcome().isPass()).toList();
            progress.accept("trial " + trials + ", " + fault + ": " + (found.size() - notPassed.size()) + " of "
                    + found.size() + " passed in " + Outcome.seconds(end.wallSince(start)) + " s (starved for "
                    + Outcome.seconds(end.stalledSince(start)) + " s)");
            notPassed.forEach(result -> progress.accept("  " + result));
            if (notPassed.isEmpty()) {
                ChildProcesses.delete(directory.toFile());
            }
            return all;
        }
    }
}
