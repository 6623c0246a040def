package io.matriarch.compat.verdicts;

import io.matriarch.compat.parity.ClientLoad;
import io.matriarch.compat.parity.EventSequence;
import io.matriarch.compat.parity.Mistake;
import io.matriarch.compat.parity.OperatorEvent;
import io.matriarch.compat.parity.ServerHost;
import io.matriarch.compat.parity.StepPlayer;
import io.matriarch.compat.parity.Timeline;
import io.matriarch.compat.parity.TrialEnsemble;
import io.matriarch.compat.parity.TrialMonitor;
import io.matriarch.compat.verdicts.EnsembleFacts.Condition;
import io.matriarch.compat.verdicts.EnsembleFacts.Member;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.Background;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Plays one sequence under load. It calls commands without a pause during each step, and each command once the step has settled. */
final class VerdictTrial {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** The time to wait for a server with a mistake, which may never serve. */
    private static final Duration MISTAKE_TIMEOUT = Duration.ofSeconds(15);

    private static final int MIN_ATTEMPTS = 3;

    /** A transfer would change the roles that the step's events rely on. */
    private static final List<ReportingCommand> DURING_STEPS = List.of(
            ReportingCommand.STATUS, ReportingCommand.SAFE_TO_STOP, ReportingCommand.VERIFY, ReportingCommand.TOP);

    private final TrialEnsemble ensemble;
    private final OperatorMachine operator;
    private final Timeline timeline;
    private final VerdictTally tally;
    private final EnsembleProbe probe;
    private final Duration recoveryTimeout;
    private String phase = "at the start";

    /** A verdict, with the facts of its time. */
    private record Call(CommandResult result, EnsembleFacts facts) {
        Optional<Contradiction> contradiction() {
            return VerdictJudge.judge(result, facts);
        }
    }

    VerdictTrial(TrialEnsemble ensemble, OperatorMachine operator, Timeline timeline, VerdictTally tally) {
        this.ensemble = ensemble;
        this.operator = operator;
        this.timeline = timeline;
        this.tally = tally;
        probe = new EnsembleProbe(ensemble);
        recoveryTimeout = ensemble.topology().recoveryTimeout();
    }

    /** Ends early when the time is over, or after a step from which the ensemble does not recover. */
    @SuppressWarnings("try") // the monitor only paces the load
    void run(EventSequence sequence, BooleanSupplier hasTime) {
        // The sequence alone decides the choices, so that its text repeats a failure.
        SplittableRandom random = new SplittableRandom(sequence.toString().hashCode());
        ensemble.members().forEach(ServerHost::start);
        if (!Await.isTrueWithin(
                START_TIMEOUT, POLL_INTERVAL, () -> probe.observe().isHealthy())) {
            throw new IllegalStateException("the servers do not serve within " + START_TIMEOUT);
        }
        try (ClientLoad load = new ClientLoad(ensemble);
                TrialMonitor monitor = new TrialMonitor(ensemble, load, timeline)) {
            checkSettled(random.split());
            checkBackups();
            for (List<OperatorEvent> step : sequence.steps()) {
                EnsembleFacts facts = settle();
                if (!hasTime.getAsBoolean() || facts.leadership().isEmpty() || !haveCorrectMembersRecovered(facts)) {
                    System.out.println("    ended before " + step + ": "
                            + (hasTime.getAsBoolean() ? facts.members() : "the time is over"));
                    return;
                }
                StepPlayer player = new StepPlayer(
                        ensemble, load, timeline, host(facts.leadership().get().id()));
                phase = "during " + step;
                checkDuring(step, facts, Background.supply(() -> player.play(step)), random.split());
                phase = "after " + step;
                checkSettled(random.split());
            }
        }
    }

    private void checkDuring(
            List<OperatorEvent> step,
            EnsembleFacts earlier,
            CompletableFuture<Boolean> playing,
            SplittableRandom random) {
        try {
            for (int turn = random.nextInt(DURING_STEPS.size()); !playing.isDone(); turn++) {
                Supplier<EnsembleFacts> facts = probe.observeDuring(step, earlier.data());
                CommandResult result = operator.call(
                        DURING_STEPS.get(turn % DURING_STEPS.size()),
                        pick(ensemble.members(), random).id());
                count(new Call(result, facts.get()));
            }
        } finally {
            // Otherwise an event could start a server after the trial has ended.
            playing.join();
        }
    }

    private void checkSettled(SplittableRandom random) {
        EnsembleFacts facts = settle();
        timeline.note("settled: " + facts);
        tally.addMistakes(facts.mistakes());
        checkPatiently(() -> callSettled(ReportingCommand.STATUS, 0));
        checkPatiently(() -> callSettled(ReportingCommand.VERIFY, 0));
        if (facts.mistakes().contains(Mistake.CORRUPT_ZNODE)) {
            checkPatiently(() -> callSettled(ReportingCommand.VERIFY_AS_SUPERUSER, 0));
        }
        checkPatiently(() -> callSettled(ReportingCommand.TOP, 0));
        if (facts.mistakes().isEmpty()) {
            int id = pick(ensemble.members(), random).id();
            checkPatiently(() -> callSettled(ReportingCommand.SAFE_TO_STOP, id));
        } else {
            checkStops(random);
        }
        EnsembleFacts now = probe.observe();
        ServerHost target = pick(
                ensemble.voters().stream()
                        .filter(host -> !now.isLedBy(host.id()))
                        .toList(),
                random);
        checkPatiently(() -> transferLeader(target.id()));
    }

    private void checkBackups() {
        BackupCopies.create(operator, recoveryTimeout);
        checkPatiently(() -> callSettled(ReportingCommand.VERIFY_BACKUP, 0));
        checkPatiently(() -> callSettled(ReportingCommand.VERIFY_TRUNCATED_BACKUP, 0));
    }

    /** Asks about each voter. The effect of a mistake on the quorum is hard to predict, so one approved stop is carried out. */
    private void checkStops(SplittableRandom random) {
        List<CommandResult> approvals = ensemble.voters().stream()
                .map(host -> checkPatiently(() -> callSettled(ReportingCommand.SAFE_TO_STOP, host.id())))
                .filter(result -> result.exitCode() == 0)
                .toList();
        List<CommandResult> riskiest = approvals.stream()
                .filter(result -> ensemble.mistakes(host(result.serverId())).isEmpty())
                .toList();
        if (!approvals.isEmpty()) {
            stopAndWrite(pick(riskiest.isEmpty() ? approvals : riskiest, random));
        }
    }

    private void stopAndWrite(CommandResult approval) {
        ServerHost stopped = host(approval.serverId());
        List<ServerHost> others = probe.observe().members().stream()
                .filter(member -> member.id() != stopped.id() && member.condition() != Condition.SEPARATE)
                .map(member -> host(member.id()))
                .toList();
        BooleanSupplier writes = () -> others.stream().anyMatch(host -> probe.write(host, "after a stop"));
        stopped.stop();
        boolean hasSurvived = Await.isTrueWithin(recoveryTimeout, POLL_INTERVAL, writes);
        stopped.start();
        tally.addStop();
        if (!hasSurvived) {
            if (!Await.isTrueWithin(recoveryTimeout, POLL_INTERVAL, writes)) {
                throw new IllegalStateException("no write succeeds, with or without server " + stopped.id());
            }
            report(
                    approval,
                    new Contradiction(
                            Contradiction.Kind.FALSE_SUCCESS,
                            "after that stop, no write succeeded for " + recoveryTimeout.toSeconds()
                                    + " s, until the server was started again"));
        }
        settle();
    }

    /** Repeats a call while it withholds a success, at least three times and for as long as an operator would wait. */
    private CommandResult checkPatiently(Supplier<Call> attempt) {
        long deadlineNanos = System.nanoTime() + recoveryTimeout.toNanos();
        Call call = attempt.get();
        for (int attempts = 1;
                isWithheld(call) && (attempts < MIN_ATTEMPTS || System.nanoTime() < deadlineNanos);
                attempts++) {
            call = attempt.get();
        }
        count(call);
        return call.result();
    }

    private static boolean isWithheld(Call call) {
        return call.contradiction()
                .filter(found -> found.kind() == Contradiction.Kind.WITHHELD_SUCCESS)
                .isPresent();
    }

    private Call callSettled(ReportingCommand command, int serverId) {
        EnsembleFacts before = probe.observe();
        CommandResult result = operator.call(command, serverId);
        return new Call(result, before.and(probe.observe()));
    }

    /** A leader counts only if its epoch is the first after the call's start. A later one may have lost an election since. */
    private Call transferLeader(int targetId) {
        EnsembleFacts before = probe.observe();
        CommandResult result = operator.call(ReportingCommand.TRANSFER_LEADER, targetId);
        EnsembleFacts after = probe.observe();
        EnsembleFacts both = before.and(after);
        return new Call(
                result,
                new EnsembleFacts(
                        both.members(),
                        after.leadership()
                                .filter(last -> before.leadership()
                                        .filter(first -> last.epoch() <= first.epoch() + 1)
                                        .isPresent()),
                        both.data(),
                        both.mistakes()));
    }

    private void count(Call call) {
        tally.addVerdict(call.result());
        timeline.note("facts: " + call.facts());
        call.contradiction().ifPresent(found -> report(call.result(), found));
    }

    private void report(CommandResult result, Contradiction contradiction) {
        String text = "CONTRADICTED " + phase + ": " + result + "\n        " + contradiction;
        tally.addContradiction();
        timeline.note(text);
        System.out.println("    " + text);
    }

    /** Waits until the members serve and their mistakes show, or until that is no longer likely. */
    private EnsembleFacts settle() {
        EnsembleFacts facts = observeUntil(recoveryTimeout, this::haveCorrectMembersRecovered);
        Predicate<EnsembleFacts> isComplete = now -> now.members().stream().allMatch(this::hasSettled);
        return isComplete.test(facts) ? facts : observeUntil(MISTAKE_TIMEOUT, isComplete);
    }

    private boolean haveCorrectMembersRecovered(EnsembleFacts facts) {
        return facts.members().stream()
                .allMatch(member -> member.condition() == Condition.SERVING
                        || !Set.of(Mistake.UNLISTED).containsAll(ensemble.mistakes(host(member.id()))));
    }

    private boolean hasSettled(Member member) {
        return Set.of(Condition.SERVING, Condition.NOT_VOTING, Condition.SEPARATE)
                        .contains(member.condition())
                && member.isRefusing() == ensemble.mistakes(host(member.id())).contains(Mistake.CONNECTION_LIMIT);
    }

    private EnsembleFacts observeUntil(Duration timeout, Predicate<EnsembleFacts> condition) {
        AtomicReference<EnsembleFacts> last = new AtomicReference<>();
        Await.isTrueWithin(timeout, POLL_INTERVAL, () -> condition.test(last.updateAndGet(_ -> probe.observe())));
        return last.get();
    }

    private ServerHost host(int id) {
        return ensemble.members().stream()
                .filter(host -> host.id() == id)
                .findFirst()
                .orElseThrow();
    }

    private static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
