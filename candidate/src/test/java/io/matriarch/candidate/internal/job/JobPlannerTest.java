package io.matriarch.candidate.internal.job;

import static io.matriarch.candidate.ScheduledJob.MissedRuns.ALL;
import static io.matriarch.candidate.ScheduledJob.MissedRuns.LAST;
import static io.matriarch.candidate.ScheduledJob.MissedRuns.NONE;
import static io.matriarch.candidate.ScheduledJob.MissedRuns.RECENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Times are seconds since 1970. */
class JobPlannerTest {
    private static final long HOUR = 3600;
    private static final Schedule EVERY_10_S = Schedule.every(Duration.ofSeconds(10));

    private static Instant at(long seconds) {
        return Instant.ofEpochSecond(seconds);
    }

    private static JobRun run(long due, long took, JobRun.Outcome outcome) {
        return new JobRun(at(due), at(due), Duration.ofSeconds(took), outcome, "here");
    }

    private static long next(JobPlanner planner, long now, JobRun... runs) {
        return next(planner, new JobPosition(at(0), at(10)), failover(now, now + 1), runs);
    }

    private static long next(JobPlanner planner, JobPosition position, JobPlanner.Failover failover, JobRun... runs) {
        return planner.next(List.of(runs), position, failover, failover.end(), failover.end())
                .getEpochSecond();
    }

    private static JobPlanner.Failover failover(long now, long connectedSince) {
        return JobPlanner.Failover.before(at(now), Duration.ofSeconds(10), time -> !time.isBefore(at(connectedSince)));
    }

    private static JobPlanner daily(int hour, ScheduledJob.MissedRuns policy) {
        return new JobPlanner(Schedule.cron("0 " + hour + " * * *", ZoneOffset.UTC), policy, 0);
    }

    /** Returns the position of a planner that takes over at this hour. */
    private static JobPosition resume(JobPlanner planner, JobPosition stored, long hour) {
        return planner.resume(stored, at(hour * HOUR));
    }

    private static long nextHour(JobPlanner planner, JobPosition stored, long hour) {
        return next(planner, resume(planner, stored, hour), failover(hour * HOUR, 0)) / HOUR;
    }

    private static JobPlanner planner(ScheduledJob.MissedRuns policy, int retries) {
        return new JobPlanner(EVERY_10_S, policy, retries);
    }

    @Test
    void missedTimes_followThePolicy() {
        JobRun last = run(100, 0, JobRun.Outcome.DONE);
        assertThat(next(planner(ALL, 0), 1005, last)).isEqualTo(110);
        assertThat(next(planner(RECENT, 0), 1005, last)).isEqualTo(950);
        assertThat(next(planner(LAST, 0), 1005, last)).isEqualTo(1000);
        assertThat(next(planner(NONE, 0), 1005, last)).isEqualTo(1010);
    }

    @ParameterizedTest
    @EnumSource
    void withoutMissedTimes_theNextOneIsDue(ScheduledJob.MissedRuns policy) {
        assertThat(next(planner(policy, 0), 105, run(100, 1, JobRun.Outcome.DONE)))
                .isEqualTo(110);
        assertThat(next(planner(policy, 0), 5)).isEqualTo(10);
    }

    @Test
    void recent_runsTheLastOlderTime_andCausesNoBurstAfterASlowRun() {
        JobPlanner hourly = new JobPlanner(Schedule.every(Duration.ofHours(1)), RECENT, 0);
        assertThat(next(hourly, 1_000_000_000, run(3600, 0, JobRun.Outcome.DONE)))
                .isEqualTo(999_997_200);
        assertThat(next(planner(RECENT, 0), 145, run(100, 45, JobRun.Outcome.DONE)))
                .isEqualTo(140);
    }

    @Test
    void abandonedRun_isRepeatedUpToTheLimit_andAFailedOneNever() {
        JobRun left = run(100, 0, JobRun.Outcome.LEFT);
        assertThat(next(planner(RECENT, 0), 105, left)).isEqualTo(110);
        assertThat(next(planner(RECENT, 2), 105, left, left)).isEqualTo(100);
        assertThat(next(planner(RECENT, 2), 105, left, left, left)).isEqualTo(110);
        assertThat(next(planner(RECENT, 2), 105, run(100, 0, JobRun.Outcome.FAILED)))
                .isEqualTo(110);
    }

    @Test
    void runThatNeverStarted_isDueAgain_evenAfterLaterRuns() {
        JobRun notStarted = JobRuns.parse(
                        JobRuns.textOf(List.of(JobRuns.notStarted(run(100, 0, JobRun.Outcome.RUNNING)))))
                .get(0);
        assertThat(next(planner(RECENT, 0), 115, notStarted, run(110, 0, JobRun.Outcome.DONE)))
                .isEqualTo(100);
    }

    @Test
    void scheduleThatDoesNotAdvance_isRejected() {
        assertThatThrownBy(() -> next(new JobPlanner(after -> after, ALL, 0), 5))
                .hasMessageContaining("later time");
    }

    @Test
    void none_runsTheTimesOfAFailover_butNotThoseOfASlowRunOrWithoutAConnection() {
        JobPlanner none = planner(NONE, 0);
        JobPosition position = none.at(at(100));
        JobRun quick = run(100, 1, JobRun.Outcome.DONE);
        assertThat(next(none, position, failover(135, 0), quick)).isEqualTo(110);
        assertThat(next(none, position, failover(135, 115), quick)).isEqualTo(120);
        assertThat(next(none, position, failover(135, 131), quick)).isEqualTo(140);
        assertThat(next(none, position, failover(135, 0), run(100, 25, JobRun.Outcome.DONE)))
                .isEqualTo(130);
        assertThat(next(none, none.abandoned(position, at(135)), failover(135, 0), run(100, 0, JobRun.Outcome.LEFT)))
                .isEqualTo(140);
        assertThat(next(none, position, failover(1005, 0), quick))
                .as("a job that was blocked")
                .isEqualTo(940);
    }

    @ParameterizedTest
    @EnumSource
    void changedSchedule_appliesFromTheTakeover(ScheduledJob.MissedRuns policy) {
        JobPosition ranAtThree = daily(3, policy).at(at(3 * HOUR));
        assertThat(nextHour(daily(2, policy), ranAtThree, 10)).isEqualTo(24 + 2);
        assertThat(nextHour(daily(9, policy), ranAtThree, 10)).isEqualTo(24 + 9);
        assertThat(nextHour(daily(11, policy), ranAtThree, 10)).isEqualTo(11);
    }

    @Test
    void leadershipThatMovesBetweenTwoSchedules_runsNoPastTime() {
        JobPosition position = daily(3, ALL).at(at(3 * HOUR));
        for (int hour = 10; hour < 16; hour++) {
            int scheduled = hour % 2 == 0 ? 9 : 3;
            assertThat(nextHour(daily(scheduled, ALL), position, hour)).isEqualTo(24 + scheduled);
            position = resume(daily(scheduled, ALL), position, hour);
        }
    }

    @Test
    void timeThatWasScheduledAndMissed_runsOnce_withEitherSchedule() {
        JobPosition ranYesterday = daily(3, LAST).at(at(3 * HOUR));
        assertThat(nextHour(daily(3, LAST), ranYesterday, 24 + 10)).isEqualTo(24 + 3);
        assertThat(nextHour(daily(9, NONE), ranYesterday, 24 + 10)).isEqualTo(48 + 9);

        assertThat(nextHour(daily(9, ALL), ranYesterday, 24 + 10)).isEqualTo(24 + 9);
        assertThat(nextHour(daily(9, ALL), ranYesterday, 24 + 5)).isEqualTo(24 + 9);
        assertThat(nextHour(daily(2, ALL), ranYesterday, 24 + 10)).isEqualTo(24 + 2);
    }

    @Test
    void timeThatMovesALittleEarlier_isNotLostByADeploymentInBetween() {
        assertThat(nextHour(daily(9, LAST), daily(11, LAST).at(at(11 * HOUR)), 24 + 10))
                .isEqualTo(24 + 9);
    }

    @Test
    void changedPeriod_losesNoTimeThatWasMissed() {
        JobPlanner slower = new JobPlanner(Schedule.every(Duration.ofSeconds(20)), ALL, 0);

        assertThat(slower.resume(planner(ALL, 0).at(at(100)), at(195)).next()).isEqualTo(at(120));
        assertThat(planner(ALL, 0).resume(slower.at(at(100)), at(195)).next()).isEqualTo(at(120));
    }

    @Test
    void scheduleWithJitter_losesNoTime_wheneverTheLeaderChanges() {
        Random random = new Random(1);
        JobPlanner jitter =
                new JobPlanner(after -> at((after.getEpochSecond() / 100 + 1) * 100 + random.nextInt(10)), ALL, 0);
        for (int now = 110; now < 900; now++) {
            assertThat(jitter.resume(jitter.at(at(105)), at(now)).next()).isBetween(at(200), at(209));
        }
    }

    @Test
    void lastTimeOfAFiniteSchedule_canBeStarted() {
        JobPlanner once = new JobPlanner(after -> after.isBefore(at(10)) ? at(10) : null, ALL, 0);

        JobPosition position = once.started(once.at(at(0)), at(10));

        assertThat(JobPosition.parse(position.text())).isEqualTo(position);
        assertThat(once.resume(position, at(20))).isEqualTo(position);
    }

    @Test
    void historyWithoutAPosition_showsAChangeByItsLastRun() {
        JobRun last = run(3 * HOUR, 0, JobRun.Outcome.DONE);
        Instant now = at(34 * HOUR);
        List<JobRun> runs = List.of(last);
        assertThat(daily(9, ALL).resume(runs, at(10 * HOUR)).next()).isEqualTo(at((24 + 9) * HOUR));
        assertThat(daily(9, ALL).resume(runs, now).next()).isEqualTo(at((24 + 9) * HOUR));
        assertThat(daily(3, ALL).resume(runs, now).next()).isEqualTo(at((24 + 3) * HOUR));
        assertThat(new JobPlanner(after -> after.plusSeconds(HOUR), LAST, 0)
                        .resume(runs, now)
                        .next())
                .as("a schedule without fixed times")
                .isEqualTo(at(4 * HOUR));
        Schedule tomorrow = after -> at((after.getEpochSecond() / (24 * HOUR) + 1) * 24 * HOUR + 3 * HOUR);
        assertThat(new JobPlanner(tomorrow, ALL, 0).resume(runs, at(100 * HOUR)).next())
                .isEqualTo(at((24 + 3) * HOUR));
        assertThat(JobPlanner.isCurrent(daily(3, LAST).at(at(0)), List.of(last), now))
                .as("a position from before that run")
                .isFalse();
    }
}
