package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which time of a scheduled job runs next. Has no clock and no state.
 *
 * @param retries how often an abandoned run is repeated
 */
record JobPlanner(Schedule schedule, ScheduledJob.MissedRuns missedRuns, int retries) {
    /** The window of {@link ScheduledJob.MissedRuns#RECENT}. */
    private static final Duration RECENT = Duration.ofMinutes(1);
    /** A shorter run is not slow, whatever the period: a pause of the JVM should not cost a time. */
    private static final Duration SLOW = Duration.ofSeconds(1);

    /** Limits the work of counting dropped times, because years may have passed. */
    private static final int MAX_COUNTED = 100_000;

    /** Clocks that differ by less are not reported. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /**
     * The time in which this instance may have waited for the session of a dead leader to expire.
     *
     * @param end when this instance became the leader
     * @param wasConnected whether this instance was a connected candidate at a time
     */
    record Failover(Instant start, Instant end, Predicate<Instant> wasConnected) {
        /** The former leader's session timeout is unknown and may be longer than this instance's. */
        static Failover before(Instant end, Duration sessionTimeout, Predicate<Instant> wasConnected) {
            return new Failover(end.minus(RECENT).minus(sessionTimeout), end, wasConnected);
        }

        boolean covers(Instant time) {
            return time.isAfter(start) && !time.isAfter(end) && wasConnected.test(time);
        }
    }

    /**
     * @param runs none is still running
     * @param idleSince when this instance became the leader or finished its last run
     */
    Instant next(List<JobRun> runs, JobPosition position, Failover failover, Instant idleSince, Instant now) {
        Optional<JobRun> notStarted =
                runs.stream().filter(JobRuns::isNotStarted).findFirst();
        if (notStarted.isPresent()) {
            return notStarted.get().due();
        }
        JobRun last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        if (last != null && last.outcome() == JobRun.Outcome.LEFT && wouldRetry(runs, last.due())) {
            return last.due();
        }

        Instant since = last == null ? position.from() : later(position.from(), last.due());
        return switch (missedRuns) {
            case ALL -> after(since);
            case NONE -> firstInFailover(last, since, failover).orElseGet(() -> after(later(since, idleSince)));
            case LAST -> lastMissedOrNext(since, now);
            case RECENT ->
                last != null && outlastedTwoTimes(last) ? lastMissedOrNext(since, now) : firstRecent(since, now);
        };
    }

    /** Whether the latest attempt for {@code due} is repeated if it is abandoned. */
    boolean wouldRetry(List<JobRun> runs, Instant due) {
        return attempts(runs, due) <= retries;
    }

    private Optional<Instant> firstInFailover(@Nullable JobRun last, Instant since, Failover failover) {
        Instant from = later(since, failover.start());
        if (last != null && !after(last.due()).isAfter(last.due().plus(last.took()))) {
            from = later(from, last.begun().plus(last.took())); // a slow run
        }
        for (Instant due = after(from); !due.isAfter(failover.end()); due = after(due)) {
            if (failover.covers(due)) {
                return Optional.of(due);
            }
        }
        return Optional.empty();
    }

    /** Returns the times after {@code settled} that have passed by {@code now}, and that a run for {@code due} would leave out. */
    Optional<DroppedTimes.Range> dropped(Instant settled, Instant due, Instant now) {
        Instant until = due.isAfter(now) ? now : due.minusNanos(1);
        Instant first = at(settled).next();
        Instant last = first;
        long count = 0;
        for (Instant time = first; !time.isAfter(until); time = at(time).next()) {
            if (count == MAX_COUNTED) {
                return Optional.of(new DroppedTimes.Range(first, lastMissedOrNext(last, until), count, false));
            }
            last = time;
            count++;
        }
        return count == 0 ? Optional.empty() : Optional.of(new DroppedTimes.Range(first, last, count, true));
    }

    /** Returns the position at which all times up to {@code from} are settled. */
    JobPosition at(Instant from) {
        try {
            return new JobPosition(from, after(from));
        } catch (RuntimeException e) {
            // The last time of a finite schedule must still run. The search for the next one reports the error.
            return new JobPosition(from, Instant.MAX);
        }
    }

    /** Returns the position after the start of a run, which may repeat an earlier time. */
    JobPosition started(JobPosition position, Instant due) {
        return at(later(position.from(), due));
    }

    /** Returns the time of a run that an operator has requested. It follows all recorded runs, even if this clock is behind. */
    static Instant manualTime(JobPosition position, Instant now) {
        return later(now, position.from().plusNanos(1));
    }

    /** Whether a stored position is usable. A library that does not know it may have led since, or a clock may have been ahead. */
    static boolean isCurrent(JobPosition position, List<JobRun> runs, Instant now) {
        return !position.from().isAfter(now.plus(CLOCK_TOLERANCE))
                && runs.stream()
                        .map(JobRun::due)
                        .allMatch(due -> !due.isAfter(position.from()) && due.isBefore(position.next()));
    }

    /** Returns where a new leader continues from a stored position. Skips the past times that the former schedule clearly did not have. */
    JobPosition resume(JobPosition stored, Instant now) {
        Instant unscheduledUntil = stored.unscheduledUntil(now);
        Instant skippedUntil = unscheduledUntil.isAfter(now) ? now : unscheduledUntil;
        JobPosition own = at(stored.from());
        return own.next().isAfter(skippedUntil) ? own : at(skippedUntil);
    }

    /**
     * Returns where a new leader continues without a stored position. If its schedule does not contain the last run, the former schedule's
     * next time is estimated from the shortest interval that is known.
     */
    JobPosition resume(List<JobRun> runs, Instant now) {
        Instant last = runs.get(runs.size() - 1).due();
        JobPosition own = at(last);
        if (!at(last.minusMillis(1)).next().equals(own.next())) {
            return own;
        }
        Duration interval = Duration.between(own.next(), at(own.next()).next());
        for (int i = 1; i < runs.size(); i++) {
            Duration gap = Duration.between(runs.get(i - 1).due(), runs.get(i).due());
            interval = gap.compareTo(Duration.ZERO) > 0 && gap.compareTo(interval) < 0 ? gap : interval;
        }
        return resume(new JobPosition(last, last.plus(interval)), now);
    }

    /** Returns the position after a run that its leader has just abandoned. Its end is unknown, so it counts as slow until now. */
    JobPosition abandoned(JobPosition position, Instant now) {
        return missedRuns == ScheduledJob.MissedRuns.NONE ? at(later(position.from(), now)) : position;
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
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
