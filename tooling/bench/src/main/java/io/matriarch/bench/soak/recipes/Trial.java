package io.matriarch.bench.soak.recipes;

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
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Injects one fault into a new ensemble on which several deployments are running, and checks each of them. */
final class Trial {
    /** Chooses what {@link Fault#DELETE_ZNODE} deletes. Called on one thread for each deployment. */
    interface ZnodeChoice {
        /** Returns one of the kinds that the live tree has, or empty to leave the deployment alone. */
        Optional<String> choose(Deployment deployment, Set<String> kinds);
    }

    private interface Step {
        void run(Participant participant) throws InterruptedException, KeeperException;
    }

    /** A deployment's state in this trial. One thread at a time uses it. */
    private static final class Participant {
        final Fleet fleet;
        final ZnodeKinds znodes;
        final List<String> violations = new ArrayList<>();
        String kind = "";
        boolean isLeftAlone;

        @Nullable
        Outcome outcome;

        Participant(Fleet fleet) {
            this.fleet = fleet;
            this.znodes = new ZnodeKinds(fleet.context.operator(), fleet.path);
        }
    }

    private final ProgressSettings settings;
    private final Fault fault;
    private final Path directory;
    private final StallClock clock;
    private final ProgressChecker checker;
    private final List<Participant> participants = new ArrayList<>();
    private final FleetThreads threads;

    Trial(ProgressSettings settings, Fault fault, Path directory, StallClock clock) {
        this.settings = settings;
        this.fault = fault;
        this.directory = directory;
        this.clock = clock;
        this.threads = new FleetThreads(directory);
        this.checker = new ProgressChecker(clock, settings.timeout());
    }

    List<CaseResult> run(List<Deployment> deployments, ZnodeChoice choice) throws IOException, InterruptedException {
        Random random = settings.random(fault, fault);
        try (LocalEnsemble ensemble = settings.ensemble(fault, directory);
                Operator operator = new Operator(ensemble.connectString(), settings.timeout());
                PrintWriter log = new PrintWriter(Files.newBufferedWriter(directory.resolve("trial.log")), true)) {
            ensemble.startAll();
            try {
                deployments.forEach(deployment -> add(deployment, ensemble.connectString(), operator, log));
                inParallel(participant -> participant.fleet.start());
                inParallel(participant -> baseline(participant, true));
                ensemble.markRestorePoint();
                inParallel(participant -> baseline(participant, false));
                // Candidates that yielded in the roll call rejoin after a second.
                clock.sleep(Duration.ofMillis(1200 + random.nextInt(800)));
                log.println(Instant.now() + " " + fault + " starts");
                if (fault.target() == Fault.Target.ZNODES) {
                    inParallel(participant -> deleteAndCheck(participant, choice));
                } else {
                    injectAndCheck(ensemble, ensemble.chooseVictims(fault, random), operator, log);
                }
                return results();
            } finally {
                log.println(Instant.now() + " the trial ends");
                threads.close(participants.stream().map(each -> each.fleet).toList());
            }
        }
    }

    private void add(Deployment deployment, String servers, Operator operator, PrintWriter log) {
        Fleet.Context context = new Fleet.Context(
                deployment,
                servers,
                settings.timeout(),
                fault == Fault.EMPTY_REJOIN,
                operator,
                settings.random(fault, deployment),
                line -> log.println(Instant.now() + " " + deployment + ": " + line));
        participants.add(new Participant(deployment.recipe().newFleet(context)));
    }

    private void baseline(Participant participant, boolean isFirst) throws InterruptedException, KeeperException {
        if (!isFirst && fault == Fault.DELETE_ZNODE) {
            participant.znodes.watch();
        }
        Outcome outcome = checker.checkBaseline(participant.fleet, isFirst);
        if (outcome.verdict() == Outcome.Verdict.VIOLATION) {
            participant.outcome = outcome;
        }
    }

    private void injectAndCheck(LocalEnsemble ensemble, List<Integer> victims, Operator operator, PrintWriter log)
            throws IOException, InterruptedException {
        for (Participant participant : participants) {
            participant.fleet.faultStarts();
            if (fault.losesData()) {
                participant.fleet.safety.excuseDataLoss();
            }
            if (fault == Fault.EMPTY_REJOIN) {
                participant.fleet.safety.leases.excuseFallingTokens();
            }
        }
        ensemble.inject(fault, victims);
        Duration outage = fault.outage(settings.timeout());
        clock.sleep(outage);
        if (outage.compareTo(settings.timeout().multipliedBy(2)) >= 0) {
            inParallel(this::checkOutageReport);
        }
        ensemble.heal(fault, victims);
        String serving = ensemble.awaitQuorum();
        StallClock.Reading faultEnd = clock.read();
        log.println(Instant.now() + " " + fault + " has ended");
        operator.moveTo(serving);
        inParallel(participant -> {
            boolean staysOut = fault == Fault.EMPTY
                    && participant.fleet.context.deployment().recipe().isFenced();
            participant.outcome = checker.check(participant.fleet, faultEnd, staysOut ? Health.DATA_LOST : null);
        });
    }

    private void checkOutageReport(Participant participant) throws InterruptedException {
        Outcome report = checker.checkOutageReport(participant.fleet);
        if (report.verdict() == Outcome.Verdict.VIOLATION) {
            participant.violations.add(report.detail());
        }
    }

    private void deleteAndCheck(Participant participant, ZnodeChoice choice)
            throws InterruptedException, KeeperException {
        Fleet fleet = participant.fleet;
        if (fault == Fault.DELETE_ZNODE) {
            Optional<String> chosen = choice.choose(fleet.context.deployment(), participant.znodes.kinds());
            participant.isLeftAlone = chosen.isEmpty();
            if (participant.isLeftAlone) {
                return;
            }
            participant.kind = chosen.get();
        }
        if (fleet.holdsData(participant.kind)) {
            fleet.safety.excuseDataLoss();
        }
        fleet.safety.leases.excuseOverlapFor(Fleet.FOREVER);
        StallClock.Reading start = clock.read();
        while (!participant.znodes.tryToDelete(participant.kind)) {
            if (clock.read().wallSince(start).compareTo(settings.timeout().multipliedBy(2)) > 0) {
                participant.outcome = Outcome.inconclusive("no such znode lived long enough to be deleted");
                return;
            }
        }
        fleet.context.log().accept("deleted " + fleet.path + "/" + participant.kind);
        fleet.safety.leases.excuseOverlapFor(settings.timeout().dividedBy(2)); // the length of a lease
        participant.outcome = checker.check(fleet, clock.read(), null);
    }

    private List<CaseResult> results() {
        List<CaseResult> results = new ArrayList<>();
        for (Participant participant : participants) {
            if (!participant.isLeftAlone) {
                Outcome outcome = Objects.requireNonNull(participant.outcome)
                        .withViolations(participant.violations)
                        .withViolations(participant.fleet.safety.violations());
                results.add(new CaseResult(fault, participant.fleet.context.deployment(), participant.kind, outcome));
            }
        }
        return results;
    }

    /** Runs a step for all participants that have no outcome yet, each on its own thread. */
    private void inParallel(Step step) throws InterruptedException {
        threads.forEach(participants, participant -> {
            try {
                if (participant.outcome == null) {
                    step.run(participant);
                }
            } catch (KeeperException e) {
                participant.outcome = Outcome.inconclusive("the operator's request failed: " + e);
            }
        });
    }
}
