package io.matriarch.candidate;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * The task of the leader of a {@link ScheduledJob}. It records each run before starting it, in a transaction that only the leader can
 * commit, so no time is started twice.
 */
final class JobRunner implements CandidacyBuilder.Task {
    /** The wall clock can jump, so it is read again at least this often. */
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ElectionSession session;
    private final String path;
    private final String instance;
    private final JobHistory history;
    private final JobPlanner planner;
    private final ScheduledJob.FencedWork work;
    private final InstantSource clock;

    /** Completes when the last report is stored. */
    private volatile CompletableFuture<Void> reported = CompletableFuture.completedFuture(null);

    /** Completes when the current run has ended. Guarded by this, like {@link #isStopping}. */
    private CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);

    private boolean isStopping;
    private volatile @Nullable Thread runningThread;

    JobRunner(
            ElectionSession session,
            String path,
            String instance,
            JobPlanner planner,
            ScheduledJob.FencedWork work,
            InstantSource clock) {
        this.session = session;
        this.path = path;
        this.instance = instance;
        this.history = new JobHistory(session, path);
        this.planner = planner;
        this.work = work;
        this.clock = clock;
    }

    /** Starts no further run. The result completes when the current one has ended. */
    synchronized CompletableFuture<Void> stop() {
        isStopping = true;
        return idle;
    }

    boolean isInsideRun() {
        return runningThread == Thread.currentThread();
    }

    @Override
    public void lead(Leadership leadership) throws InterruptedException {
        Instant leadingSince = clock.instant();
        // This instance's own report must be stored first, or its run would count as abandoned.
        TimeLimit.none(session).await(reported);
        try (ChangeSignal signal = new ChangeSignal(session)) {
            new Term(leadership, signal, leadingSince).run();
        } catch (KeeperException e) {
            session.warnings().failure(e.code(), "running the job at " + path + ": " + ResultCodes.text(e.code()));
        } catch (IllegalStateException e) {
            if (leadership.isCurrent()) { // else the session was closed
                throw e;
            }
        }
    }

    /** The work of one leadership. */
    private final class Term {
        private final Leadership leadership;
        private final ChangeSignal signal;
        private Instant first;
        private Instant idleSince;

        Term(Leadership leadership, ChangeSignal signal, Instant leadingSince)
                throws KeeperException, InterruptedException {
            this.leadership = leadership;
            this.signal = signal;
            this.idleSince = leadingSince;
            this.first = history.open(leadingSince);
        }

        /** Returns when a write fails, or the job is being closed. */
        void run() throws KeeperException, InterruptedException {
            JobHistory.Snapshot stored = history.read(signal.scope());
            while (leadership.isCurrent()) {
                Instant now = clock.instant();
                // Either may come from a clock that was ahead.
                first = first.isAfter(now) ? now : first;
                idleSince = idleSince.isAfter(now) ? now : idleSince;
                List<JobRun> runs = corrected(stored, now);
                if (!runs.equals(stored.runs()) || !stored.reports().isEmpty()) {
                    if (history.write(leadership, stored, runs).isEmpty()) {
                        return;
                    }
                } else {
                    Instant due = planner.next(runs, first, idleSince, now);
                    if (due.isAfter(now)) {
                        if (!signal.await(Math.min(RECHECK_NANOS, Deadline.nanos(Duration.between(now, due))))) {
                            continue;
                        }
                    } else if (!runOnce(stored, due)) {
                        return;
                    }
                }
                stored = history.read(signal.scope());
            }
        }

        /** Marks the runs of earlier leaders as abandoned, and drops those that a wrong clock started. */
        private List<JobRun> corrected(JobHistory.Snapshot stored, Instant now)
                throws KeeperException, InterruptedException {
            List<JobRun> runs = stored.runs().stream()
                    .filter(run -> !JobPlanner.isPremature(run, stored.writtenAt(), now))
                    .map(run -> run.outcome() == JobRun.Outcome.RUNNING
                            ? run.ended(JobRun.Outcome.LEFT, Duration.ZERO)
                            : run)
                    .toList();
            JobRun last = stored.runs().isEmpty()
                    ? null
                    : stored.runs().get(stored.runs().size() - 1);
            if (last != null && runs.size() < stored.runs().size()) {
                session.warn("The job at " + path + " has run for future times up to " + last.due()
                        + ", because the clock of " + last.instance()
                        + " was ahead. These runs are forgotten, and their times will run again.");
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
        private boolean runOnce(JobHistory.Snapshot stored, Instant due) throws KeeperException, InterruptedException {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            synchronized (JobRunner.this) {
                if (isStopping) {
                    return false;
                }
                idle = ended;
            }
            JobRun run = new JobRun(due, clock.instant(), Duration.ZERO, JobRun.Outcome.RUNNING, instance);
            // From here on the run may be recorded even if no reply comes, so its outcome must be stored one way or the
            // other.
            JobRun unrecorded = run.notStarted();
            try {
                Optional<JobHistory.Snapshot> started = history.write(
                        leadership,
                        stored,
                        with(
                                stored.runs(),
                                run,
                                other -> other.isNotStarted() && other.due().equals(due)));
                if (started.isEmpty() || !leadership.isCurrent()) {
                    return false;
                }
                unrecorded = perform(run);
                idleSince = clock.instant();
                if (history.write(leadership, started.get(), with(started.get().runs(), unrecorded, run::isSameAttempt))
                        .isEmpty()) {
                    return false;
                }
                unrecorded = null;
                return true;
            } finally {
                if (unrecorded != null) {
                    report(unrecorded);
                }
                ended.complete(null);
            }
        }

        private JobRun perform(JobRun run) {
            long startNanos = System.nanoTime();
            JobRun.Outcome outcome = JobRun.Outcome.DONE;
            runningThread = Thread.currentThread();
            try {
                work.run(run.due(), leadership);
            } catch (Throwable e) { // an Error in user code too
                // An interrupt often arrives wrapped in another exception.
                if (!(e instanceof InterruptedException)) {
                    session.userThreads().execute(() -> UserThreads.reportUncaught(e));
                }
                if (!leadership.isCurrent()) {
                    Thread.currentThread().interrupt();
                    return run.ended(JobRun.Outcome.LEFT, Duration.ZERO);
                }
                outcome = JobRun.Outcome.FAILED;
            } finally {
                runningThread = null;
            }
            if (!leadership.isCurrent()) {
                Thread.currentThread()
                        .interrupt(); // the work may have swallowed the interrupt, and the next write must not block
            }
            return run.ended(outcome, Duration.ofNanos(System.nanoTime() - startNanos));
        }

        /** Keeps trying in the background. Waits briefly, so that the next leader usually finds the report when it starts. */
        private void report(JobRun run) {
            CompletableFuture<Void> stored = new CompletableFuture<>();
            reported = stored;
            session.userThreads().execute(() -> {
                try {
                    history.report(run);
                } catch (KeeperException | InterruptedException | IllegalStateException e) {
                    // The session is closed or may not write. The run counts as abandoned.
                } finally {
                    stored.complete(null);
                }
            });
            stored.copy()
                    .completeOnTimeout(null, leadership.timeToStop().toNanos() / 2, TimeUnit.NANOSECONDS)
                    .join();
        }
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
