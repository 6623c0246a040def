package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.concurrent.Continuation;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.election.SteppedTask;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.JobControl;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The task of the leader of a scheduled job. It records each run before starting it, in a transaction that only the leader can
 * commit, so no time is started twice. With a fixed schedule, it needs no thread between two runs.
 */
final class JobRunner implements SteppedTask {
    /** An idle leader continues this long before a time, so that the interval of the alarms does not delay the run. */
    private static final Duration WAKE_EARLY = JobAlarms.INTERVAL.multipliedBy(2);

    private final Session session;
    private final String path;
    private final String instance;
    private final JobHistory history;
    private final BlockingRequests calls;
    private final JobInstance.Settings settings;
    private final JobZone zone;
    private final JobPeers peers;
    private final KnownRuns known;
    private final RunExecutor executor;
    private final InstantSource clock;
    private final Problems.Slot problem;
    private final JobMembership membership;
    private final DroppedTimes dropped;

    private final LongAdder abandoned = new LongAdder();

    /** Whether this instance has stored a position. */
    private volatile boolean hasWritten;

    /** Completes when the last report is stored. */
    private volatile CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);

    /** Completes when the last run has ended, and its report is stored or has had a moment to be. */
    private volatile CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    /** Completes when the current run has ended. Guarded by this. */
    private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

    /** Completes, under this lock, when no further run may start. */
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();

    /** The last leadership that an operator has asked to end. Guarded by this. */
    private @Nullable Leadership drained;

    /** The latest run on this instance. */
    private volatile RunExecutor.@Nullable Execution execution;

    private volatile BooleanSupplier canStart = () -> true;

    JobRunner(Session session, String path, String instance, JobInstance.Settings settings, JobInstance.Work work) {
        this.session = session;
        this.path = path;
        this.instance = instance;
        this.history = new JobHistory(session, path);
        this.calls = new BlockingRequests(session);
        this.settings = settings;
        this.zone = new JobZone(session, path, settings.schedule());
        this.peers = new JobPeers(JobInstance.electionPathOf(path));
        this.known = KnownRuns.of(session);
        this.executor = new RunExecutor(session, path, settings, work);
        this.clock = settings.clock();
        this.problem = session.problems().newSlot();
        this.membership = new JobMembership(session, path, clock, problem);
        this.dropped = new DroppedTimes(session, path, settings.missedRuns());
    }

    long droppedTimes() {
        return dropped.total();
    }

    long abandonedRuns() {
        return abandoned.sum();
    }

    /** The listener for the job's election. */
    JobMembership membership() {
        return membership;
    }

    /** Starts no further run. The result completes when the current one has ended. */
    synchronized CompletableFuture<Void> stop() {
        stopping.complete(null);
        return idle;
    }

    /** Interrupts the current run, also one that has outlasted its leadership. The result completes when it has ended or should have. */
    CompletableFuture<Void> abort() {
        CompletableFuture<Void> ended = stop();
        RunExecutor.Execution last = execution;
        if (last == null) {
            return CompletableFuture.completedFuture(null);
        }
        last.close();
        return ended.copy().completeOnTimeout(null, last.lease().timeToStop().toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Starts no further run during this leadership, and waits for the current one. */
    void drain(Leadership leadership) throws InterruptedException {
        CompletableFuture<Void> ended;
        synchronized (this) {
            drained = leadership;
            ended = idle;
        }
        TimeLimit.none(session).await(ended);
    }

    /** Makes this instance resign if a run is due while the condition is false. */
    void startRunsOnlyIf(BooleanSupplier condition) {
        canStart = condition;
    }

    synchronized boolean isRunning() {
        return !idle.isDone();
    }

    boolean isInsideRun() {
        RunExecutor.Execution last = execution;
        return last != null && last.isCurrentThread();
    }

    @Override
    public Optional<Continuation> lead(Leadership leadership) throws InterruptedException {
        Instant leadingSince = clock.instant();
        if (!awaitOwnRun()) {
            return Optional.empty();
        }
        JobSignal signal = new JobSignal(session, path);
        return perform(leadership, signal, () -> {
            new ReservationWait(session, path, history).await(leadership, signal);
            return leadership.isCurrent() ? new Term(leadership, signal, leadingSince).begin() : Optional.empty();
        });
    }

    /** A part of a term, up to its end or until the job is idle. */
    private interface Stage {
        Optional<Continuation> run() throws KeeperException, InterruptedException;
    }

    /** Reports a failure of the stage, and closes the signal unless the term continues. */
    private Optional<Continuation> perform(Leadership leadership, JobSignal signal, Stage stage)
            throws InterruptedException {
        Optional<Continuation> rest = Optional.empty();
        try {
            rest = stage.run();
        } catch (KeeperException e) {
            problem.failed(e.code(), "running the job at " + path + ": " + ResultCodes.text(e.code()));
        } catch (RuntimeException e) { // an invalid history, or a schedule that throws
            if (leadership.isCurrent()) { // else the session was closed
                problem.failed(KeeperException.Code.SYSTEMERROR, "running the job at " + path + ": " + e);
            }
        } finally {
            if (rest.isEmpty()) {
                signal.close();
            }
        }
        return rest;
    }

    /** Waits for a run that has outlasted an earlier leadership. Returns false if it is stuck, and others should lead. */
    private boolean awaitOwnRun() throws InterruptedException {
        RunExecutor.Execution last = execution;
        if (last != null) {
            TimeLimit.none(session).await(last.over());
            if (!last.outcome().isDone()) {
                return false;
            }
        }
        // Its report must be stored first, or it would count as abandoned.
        TimeLimit.none(session).await(reported);
        return true;
    }

    /** @param controls the children of the job's path, among them the znodes of {@link JobControl} */
    private record View(JobHistory.Snapshot stored, List<String> controls) {}

    /** The work of one leadership. Used by one thread at a time. */
    private final class Term {
        private final Leadership leadership;
        private final JobSignal signal;
        private final JobPlanner planner;
        private final JobPlanner.Failover failover;
        private final JobHistory.Origin origin;
        private Instant first;
        private Instant idleSince;
        private JobPosition position;
        private boolean wasMissing;

        /** The times that the next write drops. They are reported after it, so that only one leader counts them. */
        private DroppedTimes.@Nullable Range unstored;

        Term(Leadership leadership, JobSignal signal, Instant leadingSince)
                throws KeeperException, InterruptedException {
            this.leadership = leadership;
            this.signal = signal;
            this.idleSince = leadingSince;
            this.failover = JobPlanner.Failover.before(
                    leadingSince, Duration.ofMillis(session.requestedTimeoutMillis()), membership::wasConnectedAt);
            this.origin = history.open(leadingSince);
            Schedule schedule = zone.resolve();
            ScheduleRecord.store(session, path, schedule, leadership.guard());
            this.planner = new JobPlanner(schedule, settings.missedRuns(), settings.retries());
            this.first = origin.since().isAfter(leadingSince) ? leadingSince : origin.since();
            this.position = planner.at(first);
        }

        Optional<Continuation> begin() throws KeeperException, InterruptedException {
            if (!takeOver(history.read(null))) {
                return Optional.empty();
            }
            problem.clear();
            return run(read());
        }

        /** Returns the rest of the term when the job is idle. Returns nothing when a write fails, or the job is being closed. */
        private Optional<Continuation> run(View initial) throws KeeperException, InterruptedException {
            View view = initial;
            while (leadership.isCurrent()) {
                JobHistory.Snapshot stored = view.stored();
                Instant now = clock.instant();
                // Either may come from a clock that was ahead.
                first = first.isAfter(now) ? now : first;
                idleSince = idleSince.isAfter(now) ? now : idleSince;
                List<JobRun> runs = corrected(stored, position.from(), now);
                if (!JobPlanner.isCurrent(position, runs, now)) {
                    position = runs.isEmpty()
                            ? planner.at(first)
                            : planner.at(last(runs).due());
                }
                if (stored.isMissing() && !wasMissing) {
                    warnOfLoss();
                }
                wasMissing = stored.isMissing();
                // A schedule may gain an earlier time while it runs. The next leader must know that it was scheduled.
                JobPosition current = planner.at(position.from());
                boolean hasGainedTime = current.next().isBefore(position.unscheduledUntil(now));
                position = hasGainedTime ? current : position;
                boolean isPaused = view.controls().contains(JobControl.PAUSED);
                boolean isBehind = !current.next().isAfter(now);
                // The skipped times are stored, so that no later leader takes them for missed ones.
                boolean isSkipping = isBehind && skip(current.next(), isPaused, now);
                if (hasGainedTime
                        || isSkipping
                        || !runs.equals(stored.runs())
                        || !stored.reports().isEmpty()) {
                    if (write(stored, runs).isEmpty()) {
                        break;
                    }
                } else {
                    Instant due =
                            isPaused ? planner.at(now).next() : planner.next(runs, position, failover, idleSince, now);
                    boolean isManual = due.isAfter(now) && view.controls().contains(JobControl.RUN_NOW);
                    // A run settles all earlier times, so it must precede a backlog that waits for the resume.
                    Instant manual = JobPlanner.manualTime(position, isPaused && isBehind ? position.from() : now);
                    unstored = isPaused
                            ? null
                            : planner.dropped(position.from(), due, now).orElse(null);
                    if (due.isAfter(now) && unstored != null) {
                        position = planner.at(unstored.last());
                        if (write(stored, runs).isEmpty()) {
                            break;
                        }
                    } else if (due.isAfter(now) && !isManual) {
                        Instant wakeAt = wakeTime(current, due, now);
                        if (wakeAt.isAfter(now) && dependsOnlyOnClock(stored, now)) {
                            return Optional.of(idleBetween(now, wakeAt, view));
                        }
                        long dueNanos = Deadline.nanos(Duration.between(now, due));
                        if (!signal.await(Math.min(JobAlarms.INTERVAL.toNanos(), dueNanos))) {
                            continue;
                        }
                    } else if (!runOnce(stored, isManual ? manual : due, isManual)) {
                        break;
                    }
                }
                view = read();
            }
            return Optional.empty();
        }

        /** Returns a time shortly before the next one that must be run, skipped or dropped. */
        private static Instant wakeTime(JobPosition current, Instant due, Instant now) {
            Instant next = current.next();
            return (next.isAfter(now) && next.isBefore(due) ? next : due).minus(WAKE_EARLY);
        }

        /**
         * Whether the plan holds until its next time, unless a znode changes or the clock is set back. The application's own schedule may
         * gain a time at any moment. A run in the future, from a clock that was ahead, is judged again as the clock advances.
         */
        private boolean dependsOnlyOnClock(JobHistory.Snapshot stored, Instant now) {
            return (planner.schedule() instanceof FixedRate || planner.schedule() instanceof ZonedSchedule)
                    && known.complete(path, stored.runs(), now, Instant.MAX).stream()
                            .noneMatch(run -> run.due().isAfter(now.plus(JobPlanner.CLOCK_TOLERANCE)));
        }

        private Continuation idleBetween(Instant now, Instant wakeAt, View view) {
            JobAlarms alarms = JobAlarms.of(session);
            CompletableFuture<Void> alarm = alarms.set(clock, now, wakeAt);
            return new Continuation(
                    CompletableFuture.anyOf(alarm, signal.whenChanged()),
                    () -> {
                        alarms.remove(alarm);
                        return perform(leadership, signal, () -> run(signal.await(0) ? read() : view));
                    },
                    () -> {
                        alarms.remove(alarm);
                        signal.close();
                    });
        }

        /** Skips the times of a pause, given that {@code next} is due. Returns whether there is a change to store. */
        private boolean skip(Instant next, boolean isPaused, Instant now) throws KeeperException, InterruptedException {
            SkippedRanges skipped = origin.skipped();
            Optional<Instant> end = skipped.endAround(next);
            if (end.isPresent()) {
                position = planner.at(end.get().isAfter(now) ? now : end.get());
                return true;
            }
            Stat pause = isPaused ? calls.exists(path + "/" + JobControl.PAUSED) : null;
            if (pause == null) {
                return false;
            }
            Instant start = Instant.ofEpochMilli(pause.getCtime());
            if (planner.missedRuns() != ScheduledJob.MissedRuns.ALL || next.isAfter(start)) {
                position = planner.at(now);
                return true;
            }
            boolean hasNewTime = !planner.at(skipped.endOf(start)).next().isAfter(now);
            if (hasNewTime) {
                skipped.extend(start, now);
            }
            return hasNewTime;
        }

        /** Reads and watches the history and the controls. */
        private View read() throws KeeperException, InterruptedException {
            JobHistory.Snapshot stored = history.read(signal.scope());
            List<String> controls = calls.children(path, signal.scope()).orElse(List.of());
            signal.expect(stored, controls);
            return new View(stored, controls);
        }

        /** Finds this leader's position and stores it, so that the next leader knows which times were scheduled. */
        private boolean takeOver(JobHistory.Snapshot stored) throws KeeperException, InterruptedException {
            Instant now = failover.end();
            JobPosition found = origin.position();
            List<JobRun> runs = corrected(stored, found != null ? found.from() : origin.isCleared() ? now : first, now);
            Instant from = now;
            if (found != null && JobPlanner.isCurrent(found, runs, now)) {
                from = found.from();
                position = planner.resume(found, now);
            } else if (!runs.isEmpty()) {
                from = last(runs).due();
                position = planner.resume(runs, now);
            } else {
                first = origin.isCleared() ? now : first;
                position = planner.at(first);
            }
            Instant skipped = planner.at(from).next();
            if (!skipped.isAfter(position.from())) {
                session.warn("The schedule of the job at " + path + " has changed. Its times from " + skipped
                        + " to " + position.from()
                        + " were not scheduled when they passed, and are not run. It continues with "
                        + position.next() + ".");
            } else if (found != null
                    && from.equals(found.from())
                    && position.next().isBefore(found.unscheduledUntil(now))) {
                session.warn("The schedule of the job at " + path + " has changed. The next run is for "
                        + position.next() + " instead of " + found.next() + ".");
            }
            if (origin.isCleared() || (origin.isNew() && (hasWritten || membership.hasWaited()))) {
                warnOfLoss();
            }
            if (!runs.isEmpty()) { // this leader may have waited for that run
                Instant ended = last(runs).begun().plus(last(runs).took());
                idleSince = ended.isAfter(idleSince) ? ended : idleSince;
            }
            if (!runs.isEmpty()
                    && last(runs).outcome() == JobRun.Outcome.LEFT
                    && !JobRuns.isNotStarted(last(runs))
                    && (!runs.equals(stored.runs()) || !stored.reports().isEmpty())) {
                session.warn(
                        "The run of the job at " + path + " for " + last(runs).due() + " was abandoned by "
                                + last(runs).instance() + ", which died or lost the leadership.");
                RunExecutor.Execution own = execution;
                if (own == null || !JobRuns.sameAttemptAs(own.outcome().join()).test(last(runs))) {
                    abandoned.increment();
                }
                JobPosition before = position;
                position = planner.abandoned(position, now);
                unstored = planner.dropped(before.from(), position.next(), now).orElse(null);
            }
            return write(stored, runs).isPresent();
        }

        private void warnOfLoss() {
            session.warn("The history of the job at " + path + " was deleted. The job continues with the times after "
                    + position.from() + ".");
        }

        private Optional<JobHistory.Snapshot> write(JobHistory.Snapshot before, List<JobRun> runs)
                throws KeeperException, InterruptedException {
            Optional<JobHistory.Snapshot> after = history.write(leadership, before, runs, position, origin.skipped());
            if (after.isPresent()) {
                hasWritten = true;
                known.remember(path, runs);
                Optional.ofNullable(unstored).ifPresent(dropped::add);
                unstored = null;
            }
            return after;
        }

        /**
         * Adds the runs that a restore has removed, marks the runs of earlier leaders as abandoned, and drops those that a wrong clock started.
         *
         * @param from the stored position
         */
        private List<JobRun> corrected(JobHistory.Snapshot stored, Instant from, Instant now)
                throws KeeperException, InterruptedException {
            List<JobRun> complete = known.complete(path, stored.runs(), from, now.plus(JobPlanner.CLOCK_TOLERANCE));
            if (!complete.equals(stored.runs())) {
                session.warn("The history of the job at " + path + " has gone back, for example in a restore."
                        + " This instance knows its runs up to "
                        + last(complete).due() + ", and does not repeat them.");
            }
            List<JobRun> runs = complete.stream()
                    .filter(run -> !JobPlanner.isPremature(run, stored.writtenAt(), now))
                    .map(run -> run.outcome() == JobRun.Outcome.RUNNING
                            ? JobRuns.ended(run, JobRun.Outcome.LEFT, Duration.ZERO)
                            : run)
                    .toList();
            JobRun last = complete.isEmpty() ? null : last(complete);
            if (last != null && runs.size() < complete.size()) {
                session.warn("The job at " + path + " has run for future times up to " + last.due()
                        + ", because the clock of " + last.instance()
                        + " was ahead. These runs are forgotten, and their times will run again.");
                known.forget(path);
                if (runs.isEmpty()) {
                    first = now;
                    history.restart(now);
                }
            } else if (last != null && last.due().isAfter(now.plus(JobPlanner.CLOCK_TOLERANCE))) {
                session.warn("The job at " + path + " waits, because it has already run for " + last.due()
                        + " and the clock of " + instance + " shows an earlier time. Check that clock.");
            }
            return runs;
        }

        /** Returns false if this instance must not continue. */
        private boolean runOnce(JobHistory.Snapshot stored, Instant due, boolean isManual)
                throws KeeperException, InterruptedException {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            synchronized (JobRunner.this) {
                if (stopping.isDone() || leadership.equals(drained) || !canStart.getAsBoolean()) {
                    return false;
                }
                idle = ended;
            }
            try {
                if (isManual && !calls.claim(leadership.guard(), path + "/" + JobControl.RUN_NOW)) {
                    return calls.exists(leadership.path()) != null; // if so, the request was withdrawn
                }
                boolean repeatsManual = stored.runs().stream()
                        .anyMatch(run -> run.isManual() && run.due().equals(due));
                return recordAndRun(
                        stored, due, isManual || repeatsManual ? instance + JobControl.MANUAL_NOTE : instance);
            } finally {
                CompletableFuture<Void> _ = settled.thenRun(() -> ended.complete(null));
            }
        }

        private boolean recordAndRun(JobHistory.Snapshot stored, Instant due, String runner)
                throws KeeperException, InterruptedException {
            JobRun run = new JobRun(due, clock.instant(), Duration.ZERO, JobRun.Outcome.RUNNING, runner);
            List<JobRun> runs = with(
                    stored.runs(),
                    run,
                    other -> JobRuns.isNotStarted(other) && other.due().equals(due));
            position = planner.started(position, due);
            long graceNanos = TimeUnit.MILLISECONDS.toNanos(calls.client().getSessionTimeout()) / 4;
            RunLease lease = new RunLease(leadership, graceNanos, Deadline.nanos(settings.timeLimit()));
            ReservationKeeper keeper = new ReservationKeeper(session, path, peers, run, lease);
            // A retry is due as soon as the lease has ended.
            boolean isReserved = !planner.wouldRetry(runs, due)
                    && keeper.reserve(Duration.between(clock.instant(), position.next()));
            // From here on the run may be recorded even if no reply comes, so its outcome must be stored one way or the
            // other.
            CompletableFuture<JobRun> unrecorded = CompletableFuture.completedFuture(JobRuns.notStarted(run));
            try {
                Optional<JobHistory.Snapshot> started = write(stored, runs);
                RunExecutor.Execution call =
                        executor.prepare(run, lease, planner.at(run.begun()).next());
                if (started.isEmpty() || !start(call)) {
                    return false;
                }
                unrecorded = call.outcome();
                if (isReserved) {
                    session.userThreads().execute(() -> keeper.renewUntil(call.over(), stopping));
                }
                // The next leadership handles an abandoned run.
                if (!call.await()
                        || !leadership.isCurrent()
                        || unrecorded.join().outcome() == JobRun.Outcome.LEFT) {
                    return false;
                }
                idleSince = clock.instant();
                if (write(started.get(), with(started.get().runs(), unrecorded.join(), JobRuns.sameAttemptAs(run)))
                        .isEmpty()) {
                    return false;
                }
                unrecorded = null;
                return true;
            } finally {
                if (unrecorded != null) {
                    report(unrecorded, lease);
                }
            }
        }

        /** Publishes the run before it checks the leadership, so that a concurrent close finds the run or prevents it. */
        private boolean start(RunExecutor.Execution call) {
            RunExecutor.Execution earlier = execution;
            execution = call;
            boolean isStarted = false;
            try {
                if (leadership.isCurrent()) {
                    call.start();
                    isStarted = true;
                }
            } finally {
                execution = isStarted ? call : earlier;
            }
            return isStarted;
        }

        /**
         * Stores the outcome when there is one, and keeps trying in the background. Waits briefly if the run has ended, so that the next
         * leader usually finds the report when it starts.
         */
        private void report(CompletableFuture<JobRun> outcome, RunLease lease) {
            boolean hasEnded = outcome.isDone();
            if (hasEnded) {
                lease.close(); // a run that has not started may still be extended
            }
            CompletableFuture<Void> stored = outcome.thenAcceptAsync(this::store, session.userThreads());
            reported = stored;
            settled = outcome.thenCompose(run ->
                    stored.copy().completeOnTimeout(null, lease.timeToStop().toNanos() / 2, TimeUnit.NANOSECONDS));
            if (hasEnded) {
                settled.join();
            }
        }

        private void store(JobRun run) {
            known.ended(path, run);
            try {
                history.report(run);
            } catch (KeeperException | InterruptedException | IllegalStateException e) {
                // The session is closed or may not write. The run counts as abandoned.
            }
        }
    }

    private static JobRun last(List<JobRun> runs) {
        return runs.get(runs.size() - 1);
    }

    /** Puts a run in the place of the one that it replaces, or at the end. */
    private static List<JobRun> with(List<JobRun> runs, JobRun run, Predicate<JobRun> isReplaced) {
        List<JobRun> next = new ArrayList<>(runs);
        if (runs.stream().anyMatch(isReplaced)) {
            next.replaceAll(other -> isReplaced.test(other) ? run : other);
        } else {
            next.add(run);
        }
        return next;
    }
}
