package io.matriarch.candidate;

import static io.matriarch.candidate.ScheduledJob.MissedRuns.ALL;
import static io.matriarch.candidate.ScheduledJob.MissedRuns.LAST;
import static io.matriarch.candidate.ScheduledJob.MissedRuns.NONE;
import static io.matriarch.candidate.ScheduledJob.MissedRuns.RECENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Times are seconds since 1970. */
class JobPlannerTest {
    private static final Schedule EVERY_10_S = Schedule.every(Duration.ofSeconds(10));

    private static Instant at(long seconds) {
        return Instant.ofEpochSecond(seconds);
    }

    private static JobRun run(long due, long took, JobRun.Outcome outcome) {
        return new JobRun(at(due), at(due), Duration.ofSeconds(took), outcome, "here");
    }

    private static long next(JobPlanner planner, long now, JobRun... runs) {
        return planner.next(List.of(runs), at(0), at(now), at(now)).getEpochSecond();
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
        JobRun notStarted = JobRun.parse(JobRun.textOf(
                        List.of(run(100, 0, JobRun.Outcome.RUNNING).notStarted())))
                .get(0);
        assertThat(next(planner(RECENT, 0), 115, notStarted, run(110, 0, JobRun.Outcome.DONE)))
                .isEqualTo(100);
    }

    @Test
    void scheduleThatDoesNotAdvance_isRejected() {
        assertThatThrownBy(() -> next(new JobPlanner(after -> after, ALL, 0), 5))
                .hasMessageContaining("later time");
    }
}
