package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.concurrent.ShutdownHook;
import io.matriarch.candidate.internal.election.LeaseResources;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user's work on a thread of its own, so that it can outlast the leader's task. Stops the work when its {@link RunLease} ends,
 * and reports a run that is overdue or does not stop. Thread-safe.
 */
final class RunExecutor {
    /** A shorter run is never overdue: a pause of the JVM should not cause a warning. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long MIN_QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_QUIET_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Session session;
    private final String path;
    private final JobInstance.Settings settings;
    private final JobInstance.Work work;
    private final Problems.Slot problem;

    /** No overdue run is reported before this time. Used on the session's thread. */
    private long quietUntilNanos = System.nanoTime();

    RunExecutor(Session session, String path, JobInstance.Settings settings, JobInstance.Work work) {
        this.session = session;
        this.path = path;
        this.settings = settings;
        this.work = work;
        this.problem = session.problems().newSlot();
    }

    /** @param next the first scheduled time after the start */
    Execution prepare(JobRun run, RunLease lease, Instant next) {
        return new Execution(run, lease, next);
    }

    /** One call of the work. */
    final class Execution {
        private final JobRun run;
        private final RunLease lease;
        private final Instant next;
        private final long startNanos = System.nanoTime();
        private final Thread thread = new Thread(this::perform, "job " + path);

        /** Completes when the work has returned and its resources are closed. */
        private final CompletableFuture<JobRun> outcome = new CompletableFuture<>();

        private final CompletableFuture<Void> givenUp = new CompletableFuture<>();

        /** Completes when the resources are closed. Null until the work is stopped or returns. Guarded by this. */
        private @Nullable CompletableFuture<Void> stopped;

        /** Whether the run has outlasted the leader's task. The election no longer watches it then. */
        private volatile boolean isDetached;

        private Execution(JobRun run, RunLease lease, Instant next) {
            this.run = run;
            this.lease = lease;
            this.next = next;
        }

        void start() {
            lease.start();
            thread.setDaemon(true);
            thread.start();
            checkLater();
        }

        RunLease lease() {
            return lease;
        }

        CompletableFuture<JobRun> outcome() {
            return outcome;
        }

        /** Completes when the work has returned, or has ignored its stop for longer than {@code abandonAfter}. */
        CompletableFuture<?> over() {
            return CompletableFuture.anyOf(outcome, givenUp);
        }

        boolean isCurrentThread() {
            return thread == Thread.currentThread();
        }

        /**
         * Waits on the thread of the leader's task, which must not return while work runs without a right to. Returns false if the work is
         * still running. Keeps an interrupt.
         */
        boolean await() {
            try {
                TimeLimit.await(over(), Long.MAX_VALUE);
            } catch (InterruptedException e) {
                if (lease.isCurrent()) {
                    isDetached = true;
                } else {
                    stop();
                    over().join();
                }
                Thread.currentThread().interrupt();
            }
            return outcome.isDone();
        }

        /** Stops the work because its job or session is being closed. Does not block. */
        void close() {
            lease.close();
            session.userThreads().execute(this::stop);
        }

        private void checkLater() {
            session.later(Math.min(CHECK_NANOS, lease.remaining().toNanos()), this::check);
        }

        private void check() {
            if (outcome.isDone()) {
                return;
            }
            if (!lease.isCurrent()) {
                session.userThreads().execute(this::stop); // an interrupt can block while a channel is being closed
                return;
            }
            long now = System.nanoTime();
            long tookNanos = now - startNanos;
            if (tookNanos >= CHECK_NANOS
                    && now - quietUntilNanos >= 0
                    && settings.clock().instant().isAfter(next)) {
                quietUntilNanos = now + Math.max(MIN_QUIET_NANOS, Math.min(tookNanos, MAX_QUIET_NANOS));
                session.warn(subject() + " is still running after " + TimeUnit.NANOSECONDS.toSeconds(tookNanos)
                        + " s, and holds up the run for " + next + ". To stop such runs, set a time limit.");
            }
            checkLater();
        }

        private synchronized void stop() {
            if (stopped != null) {
                return;
            }
            stopped = lease.closeResources(session.userThreads());
            if (hasTimedOut()) {
                session.warn(subject() + " has reached its time limit of "
                        + TimeUnit.NANOSECONDS.toMillis(lease.limitNanos()) + " ms, and is being stopped.");
            }
            if (isDetached || hasTimedOut()) { // else the election watches the stop
                session.later(
                        lease.graceNanos(),
                        () -> new SerialExecutor(session.userThreads()).execute(this::reportOverrun));
                Duration abandonAfter = settings.abandonAfter();
                if (abandonAfter != null) {
                    session.later(Deadline.nanos(abandonAfter), () -> givenUp.complete(null));
                }
            }
            thread.interrupt();
        }

        private void reportOverrun() {
            if (outcome.isDone()) {
                return;
            }
            Optional<String> why = settings.overrun() instanceof OverrunCheck check
                    ? check.problem().get()
                    : Optional.of("has ignored its interrupt, and blocks the job. " + LeaseResources.STUCK_ADVICE);
            if (why.isEmpty()) {
                return;
            }
            String what = subject() + " " + why.get();
            problem.set(new Problem(Problem.Cause.OVERRUN, what));
            CompletableFuture<Void> _ = outcome.thenRun(problem::clear);
            session.warn(what);
            ShutdownHook.runOverrunCallback(() -> settings.overrun().accept(lease));
        }

        private void perform() {
            Throwable failure = null;
            OptionalInt exitCode = OptionalInt.empty();
            try {
                exitCode = work.run(run.due(), lease);
            } catch (LeaseGivenUp _) {
                lease.expire();
            } catch (Throwable e) { // an Error in user code too
                failure = e;
            }
            JobRun ended = JobRuns.ended(run, JobRun.Outcome.LEFT, Duration.ZERO);
            try {
                ended = outcomeOf(exitCode, failure);
            } finally {
                finish(ended);
            }
        }

        private JobRun outcomeOf(OptionalInt exitCode, @Nullable Throwable failure) {
            Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
            // The lease ends before the interrupt is sent. While it is valid, an interrupt is the work's own.
            boolean isCutShort = !lease.isCurrent();
            if (failure != null && !(isCutShort && failure instanceof InterruptedException)) {
                System.getLogger("io.matriarch.candidate").log(Level.WARNING, subject() + " threw", failure);
            }
            if (isCutShort) {
                stop(); // the work may have noticed the end first
                // Work that is interrupted often returns normally, so a return does not show that it is complete.
                if (hasTimedOut()) {
                    return JobRuns.timedOut(run, took);
                }
                session.warn(subject() + " counts as abandoned, because this instance stopped or lost the leadership"
                        + " before it ended.");
                return JobRuns.ended(run, JobRun.Outcome.LEFT, Duration.ZERO);
            }
            if (failure != null) {
                session.warn("A run of the job at " + path + " failed: " + failure);
            }
            return exitCode.isPresent()
                    ? JobRuns.exited(run, exitCode.getAsInt(), took)
                    : JobRuns.ended(run, failure == null ? JobRun.Outcome.DONE : JobRun.Outcome.FAILED, took);
        }

        private void finish(JobRun ended) {
            CompletableFuture<Void> closed;
            synchronized (this) {
                if (stopped == null) {
                    lease.release(session.userThreads());
                    stopped = CompletableFuture.completedFuture(null);
                }
                closed = stopped;
            }
            closed.join();
            outcome.complete(ended);
        }

        private boolean hasTimedOut() {
            return lease.endReason().orElse(null) == EndReason.TIME_LIMIT;
        }

        private String subject() {
            return "The run of the job at " + path + " for " + run.due();
        }
    }
}
