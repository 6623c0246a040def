package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.TimerLateness;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.Heartbeat;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends an established leader's fast heartbeats to the learners that support them. The responses renew the {@link LeaderLease}.
 *
 * <p>Heartbeats also test the disks. The learner responds when its earlier writes are durable, and a leader whose commits depend on its own
 * disk sends one when its writes are. Such a server with a stalled disk is therefore as silent as a partitioned one. If the writes need
 * several slow fsyncs, as for a new log file, the first is enough.
 *
 * <p>Heartbeats bypass the leader's disk while the followers commit without it, as they would for a ZooKeeper leader. They also bypass it
 * during an online restore, whose snapshot keeps a healthy disk busy for far longer than followers wait. Both bypasses are bounded.
 */
public final class LeaderHeartbeats {
    /** The zxid field of a KEEPALIVE that reports a slowly arriving packet or a slow disk, either of which delays heartbeats (ZAB-R33). */
    public static final long RECEIVING = 1;

    /** Heartbeats bypass a busy disk for this long, or for {@code initLimit} if that is longer. Then the disk counts as hung. */
    private static final int MIN_BYPASS_MILLIS = 60_000;

    private final Limits limits;
    private final TimerLateness lateness;
    private final StepClock clock;
    private final DurabilityGate gate;
    private final LearnerLinks links;
    private final DiskStallDetector disk;
    private final LeaderLease lease;
    private final BooleanSupplier commitsWithoutDisk;

    private long number;
    private long nextNanos;
    private boolean isAwaitingDisk;

    /** The end of the period in which all timeouts are short; null if there is no such period. */
    private @Nullable Long settledNanos;
    /** When the snapshot installation was first seen; a leader installs one at most, and then steps down. */
    private @Nullable Now installStart;
    /** When a heartbeat first bypassed the writes that the disk is still busy with; null if it has responded since. */
    private @Nullable Now bypassStart;

    LeaderHeartbeats(
            Limits limits,
            TimerLateness lateness,
            StepClock clock,
            DurabilityGate gate,
            LearnerLinks links,
            DiskStallDetector disk,
            LeaderLease lease,
            BooleanSupplier commitsWithoutDisk) {
        this.limits = limits;
        this.lateness = lateness;
        this.clock = clock;
        this.gate = gate;
        this.links = links;
        this.disk = disk;
        this.lease = lease;
        this.commitsWithoutDisk = commitsWithoutDisk;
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
        if (now.isAtOrAfter(nextNanos) && bypassesDisk(now)) {
            send();
        } else if (now.isAtOrAfter(nextNanos) && !isAwaitingDisk) {
            isAwaitingDisk = true;
            disk.begin(now);
            gate.whenResponsive(this::send);
        }
        disk.timePassed(now);
        lease.stepDownIfExpired(now, isAwaitingDisk || bypassStart != null); // the followers may share that disk
    }

    /** Records a looking voter, which could help to replace this leader if its disk is stalled. */
    void votedForAnother(ServerId voter) {
        disk.votedForAnother(voter);
    }

    private boolean bypassesDisk(Now now) {
        if (gate.isInstallingSnapshot()) {
            installStart = installStart == null ? now : installStart;
            return isWithinBypass(now, installStart);
        } else if (isAwaitingDisk || !commitsWithoutDisk.getAsBoolean()) {
            return false;
        } else if (bypassStart != null) {
            return isWithinBypass(now, bypassStart);
        }
        bypassStart = now;
        gate.whenResponsive(() -> endBypass(now));
        return true;
    }

    private boolean isWithinBypass(Now now, Now start) {
        return now.millisSince(start.nanos()) < Math.max(MIN_BYPASS_MILLIS, limits.initMillis());
    }

    /** The timeouts allow for the disk's latency, because the next heartbeat may have to wait for the disk. */
    private void endBypass(Now start) {
        bypassStart = null;
        for (ActiveLearner learner : links.active()) {
            learner.heartbeats.delayed(clock.now().nanos() - start.nanos());
        }
    }

    long deadlineNanos() {
        // A heartbeat that already waits for the disk would be stuck behind an installation that has just started.
        boolean isInstallNew = installStart == null && gate.isInstallingSnapshot();
        long own = isEnabled() && (!isAwaitingDisk || isInstallNew) ? nextNanos : disk.deadlineNanos();
        return Math.min(own, lateness.deadlineNanos());
    }

    private void send() {
        Now now = clock.now();
        long lateNanos = Math.max(0, now.nanos() - nextNanos);
        nextNanos = now.plusMillis(LinkHeartbeats.intervalMillis(limits));
        lateness.postponeUntil(nextNanos);
        isAwaitingDisk = false;
        disk.end();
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

    /**
     * Sends the first heartbeat to a learner that has just become up to date. This one does not wait for the disk, so that the learner's
     * timeout starts even if the leader's disk is stalled.
     */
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
        if (isEnabled() && !learner.hasShortHeartbeats) {
            learner.heartbeats.sent(round, clock.now().nanos(), limits.syncMillis());
        }
    }

    void roundEchoed(ActiveLearner learner, long round) {
        if (isEnabled() && !learner.hasShortHeartbeats) {
            learner.heartbeats.echoed(round, clock.now().nanos());
            lease.renew();
        }
    }
}
