package io.matriarch.candidate;

import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.job.JobInstance;
import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A job that runs on one of several instances, once for each scheduled time. The instances elect a leader, which records each run before
 * starting it. When the leader dies, the next one continues after the last recorded time. Runs never overlap. Thread-safe.
 *
 * <pre>{@code
 * ScheduledJob job = session.job("/jobs/billing", Schedule.cron("0 3 * * *", ZoneId.of("Europe/Berlin")), due -> bill(due));
 * }</pre>
 *
 * <p>A run continues while the servers are unreachable, until another run can be due. Closing the session interrupts it at once. A run that
 * throws, is abandoned or holds up the next one causes a warning. The {@code System.Logger} named {@code io.matriarch.candidate} gets the
 * stack trace. A job keeps the JVM running until it or its session is closed.
 *
 * <p>Times follow the leader's clock. A clock that is ahead can repeat a time, and so can an instance that starts after a restore. Use the
 * {@code due} argument as an idempotency key if a second run does harm.
 *
 * <p>The rules for clock skew, pauses, changed schedules and lost history are in docs/reference/jobs.md.
 */
public final class ScheduledJob implements AutoCloseable {
    private final JobInstance instance;

    /** The work of one run. */
    @FunctionalInterface
    public interface Work {
        /**
         * Runs for the time {@code due}. It is interrupted when it is no longer exclusive or reaches its time limit, and is then not done even
         * if it returns normally.
         */
        void run(Instant due) throws Exception;
    }

    /** The work of one run, with access to the fencing token. */
    @FunctionalInterface
    public interface FencedWork {
        /**
         * Runs for the time {@code due}. {@code leadership} is current while this run is exclusive, which can outlast the instance's lease. Its
         * end interrupts the run.
         */
        void run(Instant due, Leadership leadership) throws Exception;
    }

    /** The work of one run that has an exit code, such as a process. */
    @FunctionalInterface
    public interface ExitCodeWork {
        /** As {@link FencedWork#run}. The result is recorded with the run, which has failed unless it is 0. */
        int run(Instant due, Leadership leadership) throws Exception;
    }

    /**
     * The policy for scheduled times that passed while no instance led, or during a slow run.
     *
     * <p>With {@code NONE}, a new leader runs the times that passed during the failover while it was connected, at most a minute plus a
     * session timeout late. If the former leader died in a run, the whole failover counts as part of that run, and its times are skipped.
     */
    public enum MissedRuns {
        /**
         * All times of the last minute, or the last missed time if it is older. Of the times that passed during a run of a second or
         * more, only the last.
         */
        RECENT,
        /** Only the last missed time. */
        LAST,
        /** Every missed time, in order and without a pause. */
        ALL,
        /**
         * No missed time. A time that passes during a failover is not missed if the next leader is connected then, and is run as soon as
         * that instance leads.
         */
        NONE
    }

    private ScheduledJob(Builder builder, JobInstance.Work work) {
        instance = new JobInstance(
                builder.session,
                builder.path,
                builder.election,
                new JobInstance.Settings(
                        builder.schedule,
                        builder.missedRuns,
                        builder.retries,
                        builder.timeLimit,
                        builder.overrun,
                        builder.abandonAfter,
                        builder.clock),
                work);
        if (builder.hasShutdownHook) {
            instance.addShutdownHook();
        }
    }

    /**
     * Returns the last 50 runs on all instances, oldest first. Waits while the servers are unreachable.
     *
     * @throws IllegalStateException if the servers reject the request or the session is closed
     */
    public List<JobRun> runs() throws InterruptedException {
        return instance.runs();
    }

    /** Returns the leadership of the job, or empty unless this instance is the one that runs it at the moment. Does not block. */
    public Optional<Leadership> leadership() {
        return instance.leadership();
    }

    /**
     * Requests one run, also of a paused job. The leader starts it when no other run is in progress or due, and {@link #runs} then shows it.
     * The request is dropped if this session ends first.
     *
     * @return false if a request is waiting already
     * @throws IllegalStateException if the servers reject the request, the reply is lost, or the session is closed
     */
    public boolean runNow() throws InterruptedException {
        return instance.requests().runNow();
    }

    /**
     * Makes all instances skip the scheduled times until {@link #resume}, also after restarts. A run in progress continues.
     *
     * @throws IllegalStateException if the servers reject the request or do not respond within a session timeout, or the session is closed
     */
    public void pause() throws InterruptedException {
        instance.requests().pause();
    }

    /** Ends a pause, if there is one. Throws as {@link #pause} does. */
    public void resume() throws InterruptedException {
        instance.requests().resume();
    }

    /** Returns how many scheduled times {@link MissedRuns} has dropped while this instance led. They are also reported as warnings. */
    public long droppedTimes() {
        return instance.droppedTimes();
    }

    /** Returns how many runs of other instances this one has found abandoned when it became the leader. Each is also a warning. */
    public long abandonedRuns() {
        return instance.abandonedRuns();
    }

    /** As {@link #close(Duration)}, with the session timeout. */
    @Override
    public void close() {
        instance.close();
    }

    /**
     * Stops taking part. A run on this instance gets {@code timeout} to finish and is interrupted after that, or when the caller is. Inside
     * a run this method returns at once, and the job is closed when the run has ended.
     */
    public void close(Duration timeout) {
        instance.close(timeout);
    }

    /** The options of a {@link ScheduledJob}. Those of the current leader apply. */
    public static final class Builder {
        private final Session session;
        private final String path;
        private final Schedule schedule;
        private final CandidateOptions election;
        private MissedRuns missedRuns = MissedRuns.RECENT;
        private int retries;
        private Duration timeLimit = ChronoUnit.FOREVER.getDuration();
        private Consumer<Leadership> overrun = leadership -> {};
        private @Nullable Duration abandonAfter;
        private boolean hasShutdownHook;
        private InstantSource clock = InstantSource.system();

        Builder(Session session, String path, Schedule schedule) {
            this.session = session;
            this.path = path;
            this.schedule = schedule;
            this.election = JobInstance.election(path);
        }

        /** Chooses which missed times are run late. The default is {@link MissedRuns#RECENT}. */
        public Builder missedRuns(MissedRuns policy) {
            missedRuns = Objects.requireNonNull(policy, "policy");
            return this;
        }

        /**
         * Repeats a run whose instance died or lost the leadership, up to {@code times} times. The work may have been done in part or in
         * full, so it must be idempotent. A run that throws is not repeated. The default is 0. An attempt that would be repeated is
         * interrupted when its lease ends, because the retry is then due.
         *
         * @throws IllegalArgumentException unless {@code times} is between 0 and 10
         */
        public Builder retryAbandoned(int times) {
            if (times < 0 || times > 10) {
                throw new IllegalArgumentException(
                        "Invalid number of retries " + times + " for the job at " + path + ": expected 0 to 10.");
            }
            retries = times;
            return this;
        }

        /**
         * Stops a run that takes longer: its {@link Leadership} ends, which interrupts it and closes its {@linkplain Leadership#closeOnEnd
         * resources}. The run has then failed, and is not repeated. By default, there is no limit.
         *
         * @throws IllegalArgumentException unless {@code limit} is positive
         */
        public Builder timeLimit(Duration limit) {
            if (Objects.requireNonNull(limit, "limit").isNegative() || limit.isZero()) {
                throw new IllegalArgumentException(
                        "Invalid time limit " + limit + " for the job at " + path + ": expected a positive time.");
            }
            timeLimit = limit;
            return this;
        }

        /** Sets the callback for a run that ignores its interrupt and blocks the job; see {@link CandidacyBuilder#overrun}. */
        public Builder overrun(Consumer<Leadership> callback) {
            election.overrun(callback);
            overrun = callback;
            return this;
        }

        /** Lets another instance continue the job if a fenced run ignores its interrupt; see {@link CandidacyBuilder#abandonAfter}. */
        public Builder abandonAfter(Duration time) {
            election.abandonAfter(time);
            abandonAfter = time;
            return this;
        }

        /** Sets whether a shutdown hook closes this job. The default is {@linkplain ElectionSession.Builder#shutdownHook the session's}. */
        public Builder shutdownHook(boolean value) {
            hasShutdownHook = value;
            return this;
        }

        /** Sets this instance's priority in the election of the job; see {@link CandidacyBuilder#priority}. */
        public Builder priority(int value) {
            election.priority(value);
            return this;
        }

        /**
         * Takes part only while {@code check} returns true; see {@link CandidacyBuilder#healthy(BooleanSupplier, Duration)}. A failed check
         * interrupts a run on this instance, unless that run has already outlasted its lease.
         */
        public Builder healthy(BooleanSupplier check, Duration interval) {
            election.healthy(check, interval);
            return this;
        }

        Builder clock(InstantSource source) {
            clock = source;
            return this;
        }

        /**
         * Starts to take part. The servers need not be reachable yet.
         *
         * @throws IllegalStateException if the session is closed
         */
        public ScheduledJob start(FencedWork work) {
            Objects.requireNonNull(work, "work");
            return new ScheduledJob(this, (due, leadership) -> {
                work.run(due, leadership);
                return OptionalInt.empty();
            });
        }

        /** As {@link #start}, and records the {@linkplain JobRun#exitCode() exit code} of each run. */
        public ScheduledJob startWithExitCode(ExitCodeWork work) {
            Objects.requireNonNull(work, "work");
            return new ScheduledJob(this, (due, leadership) -> OptionalInt.of(work.run(due, leadership)));
        }
    }
}
