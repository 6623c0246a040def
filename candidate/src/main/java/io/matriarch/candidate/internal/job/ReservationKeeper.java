package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.election.SuspendAwareClock;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;

/**
 * Stores and renews the {@link Reservation} of one run, and extends its {@link RunLease} accordingly. The stored time always exceeds the
 * run's own by the time to stop, as much again, and one percent for the clocks of the servers.
 *
 * <p>While its instance leads, a renewal only shows that the run is alive. After the lease, renewals keep the run exclusive beyond the
 * reserved time, for as long as the servers are reachable.
 *
 * <p>A job that is being closed reserves no more than a lease, because a kill often follows a SIGTERM. The run's own time is cut one
 * renewal before the stored time, so that the guard of {@code elect} has the earlier deadline by then.
 */
final class ReservationKeeper {
    private final Session session;
    private final String path;
    private final JobPeers peers;
    private final JobRun run;
    private final RunLease lease;
    private final String process = LocalProcess.id();

    /** The length of an election's lease. */
    private final long leaseNanos;

    private long untilNanos;
    private boolean isShortened;

    ReservationKeeper(Session session, String path, JobPeers peers, JobRun run, RunLease lease) {
        this.session = session;
        this.path = path;
        this.peers = peers;
        this.run = run;
        this.lease = lease;
        this.leaseNanos = 2 * lease.graceNanos();
    }

    /**
     * Stores the reservation. Returns false if the instance no longer leads, or the election's lease lasts as long.
     *
     * @param free the time until another run can be due
     */
    boolean reserve(Duration free) throws KeeperException, InterruptedException {
        long freeNanos = Deadline.nanos(free);
        long nanos = freeNanos - freeNanos / 100 - leaseNanos;
        if (nanos <= leaseNanos) {
            return false;
        }
        long now = SuspendAwareClock.now();
        untilNanos = now + Math.min(nanos, lease.limitNanos() + leaseNanos);
        BlockingRequests calls = new BlockingRequests(session);
        String reserved = Reservation.pathOf(path);
        byte[] content = content(untilNanos - now, true);
        BlockingRequests.Outcome outcome = calls.multi(List.of(lease.guard(), Op.setData(reserved, content, -1)));
        if (outcome.failedAt(1, Code.NONODE)) {
            outcome = calls.multi(
                    List.of(lease.guard(), Op.create(reserved, content, session.acl(), CreateMode.PERSISTENT)));
        }
        boolean isStored = outcome.isOk(Code.NONODE) || outcome.code() == Code.NODEEXISTS;
        if (isStored && peers.allObeyReservations(calls)) {
            lease.extendTo(untilNanos);
        }
        return isStored;
    }

    /**
     * Blocks until {@code over} completes or the reservation is lost.
     *
     * @param stopping completes when the job is being closed
     */
    void renewUntil(CompletableFuture<?> over, CompletableFuture<?> stopping) {
        CompletableFuture<?> change = CompletableFuture.anyOf(over, stopping);
        try {
            do {
                boolean isStopping = stopping.isDone();
                TimeLimit.await(isStopping ? over : change, leaseNanos / (isStopping ? 8 : 4));
            } while (!over.isDone() && tryRenewal(stopping.isDone()));
        } catch (InterruptedException | IllegalStateException e) { // a closed session, or an invalid history
            lease.cancelExtension();
        }
    }

    private boolean tryRenewal(boolean isStopping) throws InterruptedException {
        try {
            TimeLimit limit = new TimeLimit(session, Duration.ofNanos(leaseNanos));
            if (renew(new BlockingRequests(session).within(limit), isStopping)) {
                return true;
            }
        } catch (KeeperException.RequestTimeoutException e) {
            return true;
        } catch (KeeperException e) {
            session.warn("Cannot renew " + Reservation.pathOf(path) + ": " + ResultCodes.text(e.code()) + ".");
        }
        lease.cancelExtension();
        return false;
    }

    /** Returns false if another run may have started. */
    private boolean renew(BlockingRequests calls, boolean isStopping) throws KeeperException, InterruptedException {
        boolean isObeyed = peers.allObeyReservations(calls);
        if (!isObeyed) {
            lease.cancelExtension();
        }
        String reserved = Reservation.pathOf(path);
        Optional<BlockingRequests.Znode> znode = calls.read(reserved)
                .filter(found -> Reservation.parse(found.text())
                        .filter(stored -> stored.isFor(run))
                        .isPresent());
        boolean isLeading = lease.isLeading();
        Optional<Op> guard = isLeading ? Optional.of(lease.guard()) : JobHistory.whileRunning(calls, path, run);
        if (znode.isEmpty() || guard.isEmpty()) {
            return false;
        }
        long now = SuspendAwareClock.now();
        // Only after a response. A run that is cut off keeps its time, because the stored one cannot change.
        if (isStopping && !isShortened) {
            isShortened = true;
            untilNanos = now + Math.min(untilNanos - now, leaseNanos);
            lease.limitExtension(now + leaseNanos);
            return true;
        }
        // A run that is being stopped needs only as much time as a lease would give it.
        long nanos = Math.max(lease.isCurrent() ? untilNanos - now : 0, isLeading ? 0 : leaseNanos);
        Op write = Op.setData(
                reserved, content(nanos, isLeading), znode.get().stat().getVersion());
        if (calls.multi(List.of(guard.get(), write)).isOk(Code.NONODE, Code.BADVERSION) && isObeyed) {
            lease.extendTo(now + nanos);
        }
        return true;
    }

    private byte[] content(long nanos, boolean isLeading) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos + leaseNanos);
        long leaseMillis = isLeading ? TimeUnit.NANOSECONDS.toMillis(leaseNanos) : 0;
        return new Reservation(run.due(), run.begun(), millis + millis / 99, leaseMillis, process).content();
    }
}
