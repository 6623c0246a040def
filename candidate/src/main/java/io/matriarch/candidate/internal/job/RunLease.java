package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.election.LeaseResources;
import io.matriarch.candidate.internal.election.SuspendAwareClock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/**
 * The leadership that one run receives: the time for which it is exclusive and allowed to work. That is the election's lease, extended by
 * a {@link Reservation} if the lease merely expired, and cut off by the time limit. Thread-safe.
 */
final class RunLease implements Leadership {
    private final Leadership election;
    private final long graceNanos;
    private final long limitNanos;
    private final LeaseResources resources = new LeaseResources();

    /** The registrations that have not been canceled. */
    private final Set<Registration> registered = ConcurrentHashMap.newKeySet();

    private boolean isReleased;
    private long limitAtNanos;
    private long extendedUntilNanos;
    private @Nullable EndReason end;

    /**
     * @param graceNanos the time to stop after the end
     * @param limitNanos the time limit of the run
     */
    RunLease(Leadership election, long graceNanos, long limitNanos) {
        this.election = election;
        this.graceNanos = graceNanos;
        this.limitNanos = limitNanos;
        long now = SuspendAwareClock.now();
        this.limitAtNanos = now + limitNanos;
        this.extendedUntilNanos = now - graceNanos;
    }

    /** Makes the time limit count from now. */
    synchronized void start() {
        limitAtNanos = SuspendAwareClock.now() + limitNanos;
    }

    long graceNanos() {
        return graceNanos;
    }

    long limitNanos() {
        return limitNanos;
    }

    /** Closes the resources, and later ones as they are added. */
    CompletableFuture<Void> closeResources(Executor threads) {
        return resources.closeAll(threads);
    }

    /** Makes this the election's lease again, because the run has returned in time. The application may have kept it or its resources. */
    synchronized void release(Executor threads) {
        isReleased = true;
        limitAtNanos = SuspendAwareClock.now() + Deadline.nanos(ChronoUnit.FOREVER.getDuration());
        cancelExtension();
        if (!registered.isEmpty()) {
            Registration _ = election.closeOnEnd(() -> closeResources(threads).join());
        }
    }

    /** Whether the leadership under which the run started still lasts. */
    boolean isLeading() {
        return election.isCurrent();
    }

    /** Lets the run continue until this time even if the election's lease expires. */
    synchronized void extendTo(long untilNanos) {
        if (end == null && !isReleased && untilNanos - extendedUntilNanos > 0) {
            extendedUntilNanos = untilNanos;
        }
    }

    /** Takes back the part of the extension that lies after this time. */
    synchronized void limitExtension(long untilNanos) {
        if (extendedUntilNanos - untilNanos > 0) {
            extendedUntilNanos = untilNanos;
        }
    }

    /** Leaves the run with the election's lease. It ends now if that has expired. */
    synchronized void cancelExtension() {
        long now = SuspendAwareClock.now();
        if (extendedUntilNanos - now > 0) {
            extendedUntilNanos = isLeading() ? now - graceNanos : now;
        }
    }

    /** Ends the run because its job or session is being closed. */
    synchronized void close() {
        end = endReason().orElse(EndReason.CLOSED);
        cancelExtension();
    }

    /** Ends the run as if the election's lease had expired. */
    synchronized void expire() {
        end = endReason().orElse(EndReason.LEASE_EXPIRED);
        cancelExtension();
    }

    @Override
    public synchronized Optional<EndReason> endReason() {
        if (end == null) {
            long now = SuspendAwareClock.now();
            EndReason ofElection = election.endReason().orElse(null);
            if (ofElection != null && ofElection != EndReason.LEASE_EXPIRED) {
                end = ofElection;
                extendedUntilNanos = now - graceNanos;
            } else if (now - limitAtNanos >= 0) {
                end = EndReason.TIME_LIMIT;
            } else if (now - extendedUntilNanos >= 0) {
                end = ofElection;
            }
        }
        return Optional.ofNullable(end);
    }

    @Override
    public boolean isCurrent() {
        return endReason().isEmpty();
    }

    @Override
    public synchronized Duration remaining() {
        return isCurrent() ? longest(election.remaining(), 0) : Duration.ZERO;
    }

    @Override
    public synchronized Duration timeToStop() {
        boolean _ = isCurrent(); // notices an end that voids the extension
        return longest(election.timeToStop(), graceNanos);
    }

    private Duration longest(Duration ofElection, long addedNanos) {
        long now = SuspendAwareClock.now();
        long nanos = Math.max(ofElection.toNanos(), extendedUntilNanos - now + addedNanos);
        return Duration.ofNanos(Math.max(0, Math.min(nanos, limitAtNanos - now + addedNanos)));
    }

    @Override
    public synchronized Registration closeOnEnd(AutoCloseable resource) {
        if (isReleased) {
            return election.closeOnEnd(resource);
        }
        Registration registration = resources.add(Objects.requireNonNull(resource, "resource"));
        registered.add(registration);
        return () -> {
            registration.cancel();
            registered.remove(registration);
        };
    }

    @Override
    public String path() {
        return election.path();
    }

    @Override
    public String chroot() {
        return election.chroot();
    }

    @Override
    public long sessionId() {
        return election.sessionId();
    }

    @Override
    public long term() {
        return election.term();
    }

    @Override
    public long fencingToken() {
        return election.fencingToken();
    }

    @Override
    public Op guard() {
        return election.guard();
    }

    @Override
    public List<OpResult> multi(List<Op> ops) throws KeeperException, InterruptedException {
        return election.multi(ops);
    }

    @Override
    public String toString() {
        return election.toString();
    }
}
