package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.job.JobInternals;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Fault scenarios for the recipes that run user code while an instance leads. */
final class LeadershipScenarios {
    private LeadershipScenarios() {}

    /** Work that only one instance may do at a time. */
    private static final class ExclusiveWork {
        private final FaultTrial trial;
        private final Map<Leadership, String> running = new ConcurrentHashMap<>();

        ExclusiveWork(FaultTrial trial) {
            this.trial = trial;
        }

        void run(String who, Leadership leadership) throws InterruptedException {
            synchronized (this) {
                // An expiry in a trial does not leave the old task its time to stop.
                trial.check(running.isEmpty() || trial.faults.hasExpired(), "one task at a time");
                trial.check(
                        running.keySet().stream().noneMatch(Leadership::isCurrent) || !leadership.isCurrent(),
                        "one lease at a time");
                running.put(leadership, who);
            }
            try {
                if (who.equals("victim")) {
                    trial.callback();
                }
                new CountDownLatch(1).await();
            } finally {
                running.remove(leadership);
            }
        }

        boolean isDoneBy(String who) {
            return running.containsValue(who);
        }
    }

    static void election(FaultTrial trial) throws Exception {
        ExclusiveWork work = new ExclusiveWork(trial);
        AtomicInteger checks = new AtomicInteger();
        Candidacy victim = trial.victim
                .candidacy(trial.root)
                .listener(event -> trial.callback(
                        () -> !(event instanceof CandidacyEvent.SteppedDown) || !work.isDoneBy("victim")))
                .healthy(
                        () -> {
                            if (checks.incrementAndGet() <= 2) {
                                trial.callback();
                            }
                            return true;
                        },
                        Duration.ofMillis(100))
                .whileLeading(leadership -> work.run("victim", leadership))
                .start();
        trial.until("the victim works", () -> work.isDoneBy("victim"));
        Candidacy rival = trial.rival
                .candidacy(trial.root)
                .whileLeading(leadership -> work.run("rival", leadership))
                .start();
        trial.until("the rival has joined", () -> trial.children(trial.root) == 2 || work.isDoneBy("rival"));
        victim.publish(new byte[] {1});
        victim.resign();
        trial.until("only the rival works", () -> work.isDoneBy("rival") && !work.isDoneBy("victim"));
        rival.close();
        trial.until("the victim works again", () -> work.isDoneBy("victim"));
        trial.close(victim);
    }

    static void job(FaultTrial trial) throws Exception {
        List<Instant> times = new CopyOnWriteArrayList<>();
        // Three times that are due one after the other, starting when a leader first asks.
        Schedule schedule = after -> {
            synchronized (times) {
                if (times.isEmpty()) {
                    Instant first = after.truncatedTo(ChronoUnit.MILLIS);
                    times.addAll(List.of(first.plusMillis(1), first.plusMillis(2), first.plusMillis(3)));
                }
            }
            return times.stream().filter(after::isBefore).findFirst().orElse(after.plus(Duration.ofDays(1)));
        };
        List<Instant> started = new CopyOnWriteArrayList<>();
        ScheduledJob victim = trial.victim
                .job(trial.root, schedule)
                .missedRuns(ScheduledJob.MissedRuns.ALL)
                .start((due, leadership) -> {
                    started.add(due);
                    trial.callback();
                });
        trial.until("the victim has asked for the first time", () -> !times.isEmpty());
        ScheduledJob rival = trial.rival
                .job(trial.root, schedule)
                .missedRuns(ScheduledJob.MissedRuns.ALL)
                .start((due, leadership) -> started.add(due));
        trial.until("the last time has run", () -> started.contains(times.get(2)));
        trial.eventually(
                "each time has run once", () -> assertThat(started).containsExactlyInAnyOrderElementsOf(times));
        trial.eventually(
                "each outcome is recorded",
                () -> assertThat(rival.runs())
                        .hasSize(3)
                        .allMatch(run -> run.outcome() != JobRun.Outcome.RUNNING && !JobInternals.isNotStarted(run))
                        .allMatch(run -> run.outcome() != JobRun.Outcome.LEFT || trial.faults.hasExpired()));
        assertThat(trial.retry(victim::runs)).hasSize(3);
        trial.close(victim);
        trial.until("the rival has merged all reports", () -> trial.children(trial.root + "/runs") == 0);
        rival.close();
        assertThat(started).hasSize(3);
    }

    static void shares(FaultTrial trial) throws Exception {
        Map<String, ExclusiveWork> work = Map.of("a", new ExclusiveWork(trial), "b", new ExclusiveWork(trial));
        Function<String, Long> partsOf =
                who -> work.values().stream().filter(part -> part.isDoneBy(who)).count();
        Shares victim = trial.victim.share(
                trial.root, work.keySet(), (part, leadership) -> work.get(part).run("victim", leadership));
        trial.until("the victim works on both parts", () -> partsOf.apply("victim") == 2);
        Shares rival = trial.rival.share(
                trial.root, work.keySet(), (part, leadership) -> work.get(part).run("rival", leadership));
        trial.until("the rival works on a part", () -> partsOf.apply("rival") >= 1);
        trial.close(victim);
        trial.until("the rival works on both parts", () -> partsOf.apply("rival") == 2 && partsOf.apply("victim") == 0);
        rival.close();
    }
}
