package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Problem;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;

/** Holds a new leader back while the run of an earlier leader has a {@link Reservation}. Not thread-safe. */
final class ReservationWait {
    private static final long POLL_MILLIS = 1000;

    private final Session session;
    private final String path;
    private final JobHistory history;
    private final BlockingRequests calls;
    private final Problems.Slot problem;

    /** The write that was seen last, and its age at {@link #seenNanos}. */
    private long seenZxid = -1;

    private long ageMillis;
    private long seenNanos;
    private boolean isReported;

    ReservationWait(Session session, String path, JobHistory history) {
        this.session = session;
        this.path = path;
        this.history = history;
        this.calls = new BlockingRequests(session);
        this.problem = session.problems().newSlot();
    }

    /** Returns when no earlier run can be in progress, or the leadership has ended. */
    void await(Leadership leadership, JobSignal signal) throws KeeperException, InterruptedException {
        try {
            poll(leadership, signal);
        } finally {
            problem.clear();
        }
    }

    private void poll(Leadership leadership, JobSignal signal) throws KeeperException, InterruptedException {
        String reserved = Reservation.pathOf(path);
        while (leadership.isCurrent()) {
            BlockingRequests.Znode znode = calls.read(reserved).orElse(null);
            Reservation reservation =
                    znode == null ? null : Reservation.parse(znode.text()).orElse(null);
            if (znode == null || reservation == null) {
                return;
            }
            // A restore can bring back the record and the reservation of a run that has ended.
            List<JobRun> runs = KnownRuns.of(session)
                    .complete(path, history.read(signal.scope()).runs(), Instant.MAX, Instant.MAX);
            Optional<JobRun> running = runs.stream()
                    .filter(run -> run.outcome() == JobRun.Outcome.RUNNING && reservation.isFor(run))
                    .findAny();
            if (running.isEmpty()) {
                return;
            }
            long millis = remainingMillis(reservation, znode.stat());
            if (millis > 0) {
                reportIfSilent(running.get(), millis);
                signal.await(TimeUnit.MILLISECONDS.toNanos(Math.min(millis, POLL_MILLIS)));
            } else {
                // This fails if the run has renewed its reservation in the meantime. Otherwise its next renewal fails.
                calls.multi(List.of(
                                leadership.guard(),
                                Op.delete(reserved, znode.stat().getVersion())))
                        .isOk(Code.NONODE, Code.BADVERSION);
            }
        }
    }

    private long remainingMillis(Reservation reservation, Stat stat) throws KeeperException, InterruptedException {
        if (stat.getMzxid() != seenZxid) {
            ageMillis = seenZxid == -1 ? history.serverMillis() - stat.getMtime() : 0;
            seenZxid = stat.getMzxid();
            seenNanos = System.nanoTime();
            isReported = false;
            problem.clear();
        }
        return LocalProcess.hasExited(reservation.process())
                ? 0
                : reservation.remainingMillis(ageMillis) - sinceSeenMillis();
    }

    private long sinceSeenMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - seenNanos);
    }

    /** After an outage, this instance may lead before the other one has reconnected. */
    private void reportIfSilent(JobRun run, long millis) throws KeeperException, InterruptedException {
        int timeoutMillis = session.requestedTimeoutMillis();
        if (!isReported && sinceSeenMillis() > timeoutMillis && millis > timeoutMillis) {
            isReported = true;
            // The write also shows an operator's tools that a leader has waited since the last renewal.
            Instant until = Instant.ofEpochMilli(history.serverMillis()).plusMillis(millis);
            String message = new SilentRun(path, run, until).message();
            problem.set(new Problem(Problem.Cause.OVERRUN, message));
            session.warn(message);
        }
    }
}
