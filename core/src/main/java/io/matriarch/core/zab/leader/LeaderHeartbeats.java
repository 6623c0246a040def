package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.TimerLateness;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.Heartbeat;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/**
 * Sends an established leader's fast heartbeats to the learners that support them. The responses renew the {@link LeaderLease}.
 *
 * <p>A learner responds when its earlier writes are durable, or when an fsync has completed. The leader sends without waiting for its own
 * disk, so that its followers stay until {@link DiskStallDetector} decides that another leader would help.
 */
public final class LeaderHeartbeats {
    /** The zxid field of a KEEPALIVE that reports a slowly arriving packet or a slow disk, either of which delays heartbeats (ZAB-R33). */
    public static final long RECEIVING = 1;

    private final Limits limits;
    private final TimerLateness lateness;
    private final StepClock clock;
    private final LearnerLinks links;
    private final DiskStallDetector disk;
    private final LeaderLease lease;

    private long number;
    private long nextNanos;

    /** The end of the period in which all timeouts are short; null if there is no such period. */
    private @Nullable Long settledNanos;

    LeaderHeartbeats(
            Limits limits,
            TimerLateness lateness,
            StepClock clock,
            LearnerLinks links,
            DiskStallDetector disk,
            LeaderLease lease) {
        this.limits = limits;
        this.lateness = lateness;
        this.clock = clock;
        this.links = links;
        this.disk = disk;
        this.lease = lease;
        this.nextNanos = clock.now().nanos();
        lateness.begin();
    }

    /**
     * Keeps the timeouts short for a moment, even if the followers could not elect another leader. More followers may be about to join, and
     * a fault at the end of a failover would otherwise cost {@code syncLimit}. This does not apply after a slow discovery or
     * synchronization, because slow disks could then end every new leadership.
     */
    void establishedIn(long millis) {
        if (millis < LinkHeartbeats.intervalMillis(limits)) {
            settledNanos = clock.now().plusMillis(limits.heartbeat().minMillis());
        }
    }

    private boolean hasShortTimeouts() {
        return lease.mayElectAnother() || (settledNanos != null && !clock.now().isAtOrAfter(settledNanos));
    }

    private boolean isEnabled() {
        return limits.heartbeat().isEnabled();
    }

    void timePassed(Now now) {
        if (!isEnabled()) {
            return;
        }
        lateness.timePassed(now);
        if (now.isAtOrAfter(nextNanos)) {
            disk.probe(now);
            send();
        }
        disk.timePassed(now);
        lease.stepDownIfExpired(now, disk.isAwaited());
    }

    /** Records a looking voter, which could help to replace this leader if its disk is stalled. */
    void votedForAnother(ServerId voter) {
        disk.votedForAnother(voter);
    }

    /** Whether no write can commit because the leader's disk is stalled. */
    boolean isBlockedByDisk(Now now) {
        return disk.blocksCommits(now);
    }

    long deadlineNanos() {
        long own = isEnabled() ? Math.min(nextNanos, disk.deadlineNanos()) : Long.MAX_VALUE;
        return Math.min(own, lateness.deadlineNanos());
    }

    private void send() {
        Now now = clock.now();
        long lateNanos = Math.max(0, now.nanos() - nextNanos);
        nextNanos = now.plusMillis(LinkHeartbeats.intervalMillis(limits));
        lateness.postponeUntil(nextNanos);
        number++;
        boolean isShort = hasShortTimeouts();
        for (ActiveLearner learner : links.active()) {
            if (learner.hasShortHeartbeats) {
                learner.heartbeats.delayed(lateNanos);
                send(learner, isShort);
            }
        }
        lease.renew();
    }

    /** Sends the first heartbeat to a learner that has just become up to date, which starts its timeout. */
    void begin(ActiveLearner learner) {
        if (learner.hasShortHeartbeats) {
            number++;
            send(learner, hasShortTimeouts());
        }
    }

    /**
     * Sends a heartbeat. If the followers could not elect another leader, the timeout is syncLimit, because leaving earlier would only
     * interrupt their clients.
     */
    private void send(ActiveLearner learner, boolean isShort) {
        int timeoutMillis = isShort
                ? Math.min(limits.syncMillis(), learner.heartbeats.timeoutMillis() + lateness.allowanceMillis())
                : limits.syncMillis();
        int leastMillis = isShort ? learner.heartbeats.minTimeoutMillis(timeoutMillis) : timeoutMillis;
        learner.heartbeats.sent(number, clock.now().nanos(), leastMillis);
        Heartbeat heartbeat = new Heartbeat(timeoutMillis, leastMillis);
        learner.link.feed.sendAhead(
                new QuorumPacket(PacketType.PING, Heartbeat.zxidOf(number), heartbeat.encode(), null));
    }

    /** Handles the response to a fast heartbeat. */
    void echoed(ActiveLearner learner, long zxid) {
        if (learner.hasShortHeartbeats) {
            learner.heartbeats.echoed(Heartbeat.numberOf(zxid), clock.now().nanos());
            lease.renew();
        }
    }

    /** Called when a regular ping round starts. For a learner without fast heartbeats, pings renew the lease for {@code syncLimit}. */
    void roundBegun(ActiveLearner learner, long round) {
        if (learner.hasShortHeartbeats) {
            learner.heartbeats.roundBegun(round);
        } else if (isEnabled()) {
            learner.heartbeats.sent(round, clock.now().nanos(), limits.syncMillis());
        }
    }

    void roundEchoed(ActiveLearner learner, long round) {
        if (isEnabled() && !learner.hasShortHeartbeats) {
            learner.heartbeats.echoed(round, clock.now().nanos());
            lease.renew();
        } else if (learner.heartbeats.roundEchoed(round)) {
            lease.renew();
        }
    }
}
