package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.concurrent.KeepAlive;
import io.matriarch.candidate.internal.concurrent.ShutdownHook;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.election.SignaledCheck;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** One instance of a scheduled job: a candidate whose task is a {@link JobRunner}. Thread-safe. */
public final class JobInstance implements AutoCloseable {
    private final Session session;
    private final String path;
    private final JobRunner runner;
    private final Candidate candidate;

    /** Completes when {@link #close} returns, even if the servers are unreachable, or when the session is closed. */
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    private volatile boolean isClosing;

    /** The user's work, with its exit code if it has one. */
    public interface Work {
        OptionalInt run(Instant due, Leadership leadership) throws Exception;
    }

    /**
     * The settings of a job.
     *
     * @param retries how often an abandoned run is repeated
     * @param timeLimit of one run
     */
    public record Settings(
            Schedule schedule,
            ScheduledJob.MissedRuns missedRuns,
            int retries,
            Duration timeLimit,
            Consumer<Leadership> overrun,
            @Nullable Duration abandonAfter,
            InstantSource clock) {}

    /** Returns the default options for the election of the job at {@code path}. */
    public static CandidateOptions election(String path) {
        return new CandidateOptions(electionPathOf(path)).privatePath().operable();
    }

    static String electionPathOf(String path) {
        return path + "/instances";
    }

    /** Joins the {@link #election} of the job. */
    public JobInstance(Session session, String path, CandidateOptions election, Settings settings, Work work) {
        this.session = session;
        this.path = path;
        String instance = ProcessIdentity.current().toString();
        runner = new JobRunner(session, path, instance, settings, work);
        if (election.healthCheck() instanceof SignaledCheck signaled
                && signaled.check() instanceof DrainingCheck check) {
            check.attach(runner);
        }
        // The candidate must have no content; see JobPeers.
        candidate = election.drain(runner::drain)
                .listener(runner.membership())
                .stepsWhileLeading(runner)
                .start(session);
        SessionListener closer = new SessionListener() {
            @Override
            public CompletableFuture<?> closing() {
                return runner.abort();
            }
        };
        session.follow(closer);
        CompletableFuture<Void> _ = candidate.whenClosed().thenRun(() -> {
            closed.complete(null);
            session.execute(() -> session.keeper().leave(closer));
        });
        KeepAlive.until(closed);
    }

    public Optional<Leadership> leadership() {
        return candidate.leadership();
    }

    /** Returns the last 50 runs on all instances, oldest first. */
    public List<JobRun> runs() throws InterruptedException {
        return runsOf(session, path);
    }

    /** As {@link #runs}, without taking part in the job. */
    public static List<JobRun> runsOf(Session session, String path) throws InterruptedException {
        try {
            return new JobHistory(session, path).read(null).runs();
        } catch (KeeperException e) {
            throw new IllegalStateException("reading " + path + "/runs: " + ResultCodes.text(e.code()), e);
        }
    }

    public JobRequests requests() {
        return new JobRequests(session, path);
    }

    public long droppedTimes() {
        return runner.droppedTimes();
    }

    public long abandonedRuns() {
        return runner.abandonedRuns();
    }

    /** Closes this instance at shutdown. If the application closes it too, the application's timeout applies. */
    public void addShutdownHook() {
        ShutdownHook.add(
                () -> {
                    awaitRun(runner.stop(), TimeUnit.MILLISECONDS.toNanos(session.requestedTimeoutMillis()));
                    if (!isClosing || !runner.isRunning()) {
                        leave();
                    }
                },
                candidate.whenClosed());
    }

    /** As {@link #close(Duration)}, with the session timeout. */
    @Override
    public void close() {
        close(Duration.ofMillis(session.requestedTimeoutMillis()));
    }

    /** Stops taking part. */
    public void close(Duration timeout) {
        long timeoutNanos = Deadline.nanos(Objects.requireNonNull(timeout, "timeout"));
        isClosing = true;
        CompletableFuture<Void> idle = runner.stop();
        if (runner.isInsideRun()) {
            CompletableFuture<Void> _ = idle.thenRunAsync(this::leave, session.userThreads());
            return;
        }
        awaitRun(idle, timeoutNanos);
        leave();
    }

    private void leave() {
        CompletableFuture<Void> _ = candidate.closeAsync(); // first, so that no run starts after the abort
        CompletableFuture<Void> stopped = runner.abort();
        candidate.close();
        awaitRun(stopped, TimeUnit.MILLISECONDS.toNanos(session.requestedTimeoutMillis()));
        closed.complete(null);
    }

    private static void awaitRun(CompletableFuture<Void> idle, long timeoutNanos) {
        try {
            TimeLimit.await(idle, timeoutNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
