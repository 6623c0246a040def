package io.matriarch.candidate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides which time of a {@link ScheduledJob} runs next. Has no clock and no state.
 *
 * @param retries how often an abandoned run is repeated
 */
record JobPlanner(Schedule schedule, ScheduledJob.MissedRuns missedRuns, int retries) {
    /** The window of {@link ScheduledJob.MissedRuns#RECENT}. */
    private static final Duration RECENT = Duration.ofMinutes(1);
    /** A shorter run is not slow, whatever the period: a pause of the JVM should not cost a time. */
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** Clocks that differ by less are not reported. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /**
     * @param runs none is still running
     * @param first where the schedule starts if there are no runs
     * @param idleSince when this instance became the leader or finished its last run
     */
    Instant next(List<JobRun> runs, Instant first, Instant idleSince, Instant now) {
        Optional<JobRun> notStarted = runs.stream().filter(JobRun::isNotStarted).findFirst();
        if (notStarted.isPresent()) {
            return notStarted.get().due();
        }
        JobRun last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        if (last != null && last.outcome() == JobRun.Outcome.LEFT && attempts(runs, last.due()) <= retries) {
            return last.due();
        }
        Instant since = last == null ? first : last.due();
        return switch (missedRuns) {
            case ALL -> after(since);
            case NONE -> after(since.isAfter(idleSince) ? since : idleSince);
            case LAST -> lastMissedOrNext(since, now);
            case RECENT ->
                last != null && outlastedTwoTimes(last) ? lastMissedOrNext(since, now) : firstRecent(since, now);
        };
    }

    private static long attempts(List<JobRun> runs, Instant due) {
        return runs.stream().filter(run -> run.due().equals(due)).count();
    }

    /** Catching up after such a run would start several runs in a burst. */
    private boolean outlastedTwoTimes(JobRun run) {
        return run.took().compareTo(SLOW) >= 0
                && !after(after(run.begun())).isAfter(run.begun().plus(run.took()));
    }

    private Instant firstRecent(Instant since, Instant now) {
        Instant due = after(since);
        if (!due.isBefore(now.minus(RECENT))) {
            return due;
        }
        Instant recent = after(now.minus(RECENT));
        return recent.isAfter(now) ? lastMissedOrNext(since, now) : recent;
    }

    /** Searches backward from now in growing steps, because years may have passed since {@code since}. */
    private Instant lastMissedOrNext(Instant since, Instant now) {
        Instant last = after(since);
        for (Duration back = Duration.ofSeconds(1); now.minus(back).isAfter(last); back = back.multipliedBy(2)) {
            Instant found = after(now.minus(back));
            if (!found.isAfter(now)) {
                last = found;
            }
        }
        while (!last.isAfter(now) && !after(last).isAfter(now)) {
            last = after(last);
        }
        return last;
    }

    private Instant after(Instant time) {
        Instant next = schedule.next(time);
        if (next == null || !next.isAfter(time)) {
            throw new IllegalStateException(
                    "Invalid schedule: next(" + time + ") returned " + next + ", but must return a later time.");
        }
        return next;
    }

    /**
     * Whether an instance with a clock that was ahead recorded this run. Two clocks must agree on that: this instance's, and the servers'
     * when they stored the run. If only this instance disagrees, its own clock may be behind.
     */
    static boolean isPremature(JobRun run, Instant writtenAt, Instant now) {
        return run.due().isAfter(now.plus(CLOCK_TOLERANCE)) && run.due().isAfter(writtenAt.plus(CLOCK_TOLERANCE));
    }
}
