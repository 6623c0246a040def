package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.SessionKeeper;
import io.matriarch.candidate.internal.znode.HexIds;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * A leadership and its expiry time. Written by the session's thread and read by any.
 *
 * <p>Let T be the granted session timeout. A confirmation is a {@code multi} that checks the candidate's znode. If one that was sent at
 * time s is committed, the session cannot expire before s + 3T/4:
 *
 * <ul>
 *   <li>A quorum accepted the write after s. Any later leader of the ensemble takes over after that and restarts all session timeouts, so
 * it expires the session no earlier than s + T.
 *   <li>The current leader saw the session alive after s. It polls the servers for active sessions twice per tick, so its last record of
 * the session is at most half a tick older than s. T is at least two ticks, which gives s + T - T/4.
 * </ul>
 *
 * <p>Both bounds hold for any committed write of the session. A lock uses the create of its znode as the first one ({@link Pipelining}).
 *
 * <p>The lease therefore ends at s + T/2, which leaves T/4 to stop the work. A {@code minSessionTimeout} below two ticks weakens the second
 * bound. A virtual machine that is paused together with its clocks breaks both. Only the fencing token protects against these cases.
 */
final class Lease implements Leadership {
    private final String path;
    private final long sessionId;
    private final long term;
    private final long fencingToken;
    private final long graceNanos;
    private final LongSupplier clock;

    private final LeaseResources resources = new LeaseResources();
    private volatile @Nullable SessionKeeper keeper;
    private volatile String chroot = "";

    private long untilNanos;

    /** Whether the lease has expired, or the campaign has ended it. */
    private boolean isEnded;

    /** The first cause of the end. {@link #revoke} sets it before the campaign has ended the lease. */
    private @Nullable End end;

    private boolean isAbandoned;

    /** @param text completes the sentence "The leadership ended because" */
    record End(EndReason reason, String text) {
        static final End EXPIRED =
                new End(EndReason.LEASE_EXPIRED, "the lease was not renewed for half of the session timeout");
        static final End CLOSED = new End(EndReason.CLOSED, "the candidacy was closed");
        static final End RESIGNED = new End(EndReason.RESIGNED, "it resigned");
        static final End YIELDED = new End(EndReason.ZNODE_LOST, "a client with another layout does not wait for it");
    }

    /**
     * Creates a lease that is valid until {@code untilNanos}.
     *
     * @param graceNanos the time from the end of the lease until another candidate can lead
     * @param clock monotonic nanoseconds
     */
    Lease(String path, long sessionId, long fencingToken, long untilNanos, long graceNanos, LongSupplier clock) {
        this.path = path;
        this.sessionId = sessionId;
        this.term = SequenceNumber.of(path);
        this.fencingToken = fencingToken;
        this.graceNanos = graceNanos;
        this.clock = clock;
        this.untilNanos = untilNanos;
    }

    /** The expiry time of a lease whose confirmation was sent at {@code sentNanos}. */
    static long endNanos(long sentNanos, int timeoutMillis) {
        return sentNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 2;
    }

    /** The interval between confirmations. */
    static long renewalNanos(int timeoutMillis) {
        return TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 8;
    }

    /** The time from the end of a lease until another candidate can lead. */
    static long graceNanos(int timeoutMillis) {
        return TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 4;
    }

    synchronized long untilNanos() {
        return untilNanos;
    }

    /** Extends the lease. Returns false if it has already expired, which is final. */
    synchronized boolean extendTo(long nanos) {
        if (!hasExpired() && nanos - untilNanos > 0) {
            untilNanos = nanos;
        }
        return !isEnded;
    }

    /** Ends the lease, and returns the first cause. */
    synchronized End end(End cause) {
        isEnded = true;
        end = end == null ? cause : end;
        return end;
    }

    synchronized boolean hasYielded() {
        return End.YIELDED.equals(end);
    }

    /** Ends the leadership for the application, on any thread. The caller must then make the campaign end it. */
    synchronized void revoke(End cause) {
        if (isCurrent()) {
            end = cause;
        }
    }

    /** Whether the lease is over for the campaign, which ignores {@link #revoke}. */
    synchronized boolean hasExpired() {
        if (!isEnded && clock.getAsLong() - untilNanos >= 0) {
            end(End.EXPIRED);
        }
        return isEnded;
    }

    /** Records that another candidate may lead from now on, although the work has not stopped. */
    synchronized void abandon() {
        isAbandoned = true;
    }

    /** Provides the connection for {@link #multi}, and its chroot. */
    void attach(SessionKeeper sessionKeeper, String sessionChroot) {
        keeper = sessionKeeper;
        chroot = sessionChroot;
    }

    LeaseResources resources() {
        return resources;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public String chroot() {
        return chroot;
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long fencingToken() {
        return fencingToken;
    }

    @Override
    public synchronized boolean isCurrent() {
        return !hasExpired() && end == null;
    }

    @Override
    public synchronized Optional<EndReason> endReason() {
        return isCurrent() ? Optional.empty() : Optional.ofNullable(end).map(End::reason);
    }

    @Override
    public Registration closeOnEnd(AutoCloseable resource) {
        return resources.add(Objects.requireNonNull(resource, "resource"));
    }

    @Override
    public List<OpResult> multi(List<Op> ops) throws KeeperException, InterruptedException {
        SessionKeeper attached = keeper;
        ZooKeeper client = attached == null ? null : attached.present();
        if (client == null || client.getSessionId() != sessionId) {
            throw new KeeperException.SessionExpiredException();
        }
        try {
            List<OpResult> results = Requests.on(client)
                    .multi(Stream.concat(Stream.of(guard()), ops.stream()).toList());
            return List.copyOf(results.subList(1, results.size()));
        } catch (KeeperException.NoNodeException e) {
            boolean isGuard = e.getResults() != null
                    && e.getResults().get(0) instanceof OpResult.ErrorResult first
                    && first.getErr() == e.code().intValue();
            throw isGuard ? new KeeperException.NoNodeException(path) : e;
        }
    }

    @Override
    public synchronized Duration remaining() {
        return end != null ? Duration.ZERO : Duration.ofNanos(Math.max(0, untilNanos - clock.getAsLong()));
    }

    @Override
    public synchronized Duration timeToStop() {
        return Duration.ofNanos(isAbandoned ? 0 : Math.max(0, untilNanos + graceNanos - clock.getAsLong()));
    }

    /** A Mesos name can repeat after its parent was deleted or restored, so it proves nothing once another candidate may lead. */
    @Override
    public Op guard() {
        boolean mayBeReused = ZnodeNaming.MESOS.isNameOf(ZnodePaths.nameOf(path))
                && timeToStop().isZero();
        // An ephemeral znode has no children, so the first check always fails.
        return mayBeReused ? Op.check(path + "/ended", -1) : Op.check(path, -1);
    }

    @Override
    public String toString() {
        return "leadership of " + path + ", token " + HexIds.of(fencingToken);
    }
}
