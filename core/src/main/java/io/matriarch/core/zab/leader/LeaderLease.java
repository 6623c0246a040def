package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.TimerLateness;
import io.matriarch.wire.ServerId;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The time until which an established leader may respond to its clients, derived from heartbeat responses ({@link LinkHeartbeats}).
 *
 * <p>The lease expires as soon as the voters that may have left could elect another leader. The leader then stops responding to clients
 * ({@link ClientService#serveUntil}). It resumes if heartbeat responses arrive, and otherwise steps down.
 *
 * <p>On a slow link, heartbeats can wait for seconds behind the transactions, and a slow disk delays their responses. A leader that
 * still hears from such a follower is not cut off, so it keeps responding (ZAB-R33). Like a ZooKeeper leader, it may then serve a stale
 * read while the news of an election is in transit.
 */
final class LeaderLease {
    private final Membership membership;
    private final Limits limits;
    private final TimerLateness lateness;
    private final StepClock clock;
    private final ClientService clientService;
    private final LearnerLinks links;
    private final RoleExit exit;

    private long endNanos = Long.MAX_VALUE;
    private boolean isExpired;
    private long expiredNanos;
    private long renewedFor;
    /** The time of the last {@link #renew}, which each heartbeat calls. A long gap shows a pause of this process. */
    private long renewedNanos;
    /** A slow packet that was seen before this time may have arrived during such a pause, and its sender may have left since. */
    private long caughtUpNanos;

    private OptionalLong earlyExitUntilNanos = OptionalLong.empty();

    LeaderLease(
            Membership membership,
            Limits limits,
            TimerLateness lateness,
            StepClock clock,
            ClientService clientService,
            LearnerLinks links,
            RoleExit exit) {
        this.membership = membership;
        this.limits = limits;
        this.lateness = lateness;
        this.clock = clock;
        this.clientService = clientService;
        this.links = links;
        this.exit = exit;
        this.renewedNanos = clock.now().nanos();
        this.caughtUpNanos = renewedNanos;
    }

    /** Recomputes the lease after a change in the connections, the heartbeat responses or the voters. */
    void renew() {
        if (limits.heartbeat().isEnabled()) {
            int minMillis = limits.heartbeat().minMillis();
            if (clock.now().isAtOrAfter(LinkHeartbeats.boundAfter(renewedNanos, minMillis))) {
                caughtUpNanos = clock.now().plusMillis(minMillis);
            }
            renewedNanos = clock.now().nanos();
            endNanos = endNanos(this::boundNanos);
            clientService.serveUntil(clock.now(), endNanos(this::heardUntilNanos));
        }
    }

    /** Recomputes the lease if a new configuration was committed, because its quorums may not need this server. */
    void committed() {
        long version = membership.committed().version();
        if (version != renewedFor) {
            renewedFor = version;
            renew();
        }
    }

    /**
     * The earliest time at which the voters that may have left are a quorum; Long.MAX_VALUE if that cannot happen.
     *
     * @param stays gives the time until which a follower stays
     */
    private long endNanos(ToLongFunction<ActiveLearner> stays) {
        if (isQuorumFreeAt(clock.now().nanos(), stays)) {
            return clock.now().nanos();
        }
        long end = Long.MAX_VALUE;
        for (ActiveLearner learner : links.active()) {
            long nanos = stays.applyAsLong(learner);
            if ((end == Long.MAX_VALUE || nanos - end < 0) && isQuorumFreeAt(nanos, stays)) {
                end = nanos;
            }
        }
        return end;
    }

    private boolean isQuorumFreeAt(long nanos, ToLongFunction<ActiveLearner> stays) {
        return canElect(sid -> {
            ActiveLearner follower = links.follower(sid);
            return !sid.equals(membership.self()) && (follower == null || stays.applyAsLong(follower) - nanos <= 0);
        });
    }

    /** The time until which the follower is guaranteed to stay. */
    private long boundNanos(ActiveLearner follower) {
        return follower.heartbeats.isBound()
                ? follower.heartbeats.boundNanos()
                : clock.now().nanos();
    }

    /** Like {@link #boundNanos}, but a slow packet counts like the response to a heartbeat with the shortest timeout. */
    private long heardUntilNanos(ActiveLearner follower) {
        long bound = boundNanos(follower);
        if (follower.slowPacketAt == null || !follower.slowPacketAt.isAtOrAfter(caughtUpNanos)) {
            return bound;
        }
        long heard = LinkHeartbeats.boundAfter(
                follower.slowPacketAt.nanos(), limits.heartbeat().minMillis());
        return heard - bound > 0 ? heard : bound;
    }

    /** Whether these voters could elect a leader. A pending configuration is ignored, because they may not have received it. */
    private boolean canElect(Predicate<ServerId> others) {
        return membership.ofCommitted().isQuorum(others);
    }

    boolean isExpired(Now now) {
        return now.isAtOrAfter(endNanos);
    }

    /** Whether the followers that receive fast heartbeats could elect a leader without this server. */
    boolean mayElectAnother() {
        return canElect(sid -> {
            ActiveLearner follower = links.follower(sid);
            return follower != null && follower.hasShortHeartbeats;
        });
    }

    /**
     * Steps down if the lease has been expired for a while, measured from when this process noticed the expiration. While the leader waits
     * for its own disk, only closed connections count as evidence, because the followers may share that disk ({@link DiskStallDetector}).
     */
    void stepDownIfExpired(Now now, boolean isAwaitingDisk) {
        if (!now.isAtOrAfter(endNanos)) {
            isExpired = false;
            return;
        }
        if (!isExpired) {
            isExpired = true;
            expiredNanos = now.nanos();
            return;
        }
        long millis = now.millisSince(expiredNanos);
        HeartbeatConfig heartbeat = limits.heartbeat();
        long allowanceMillis = lateness.allowanceMillis();
        // Followers stay beyond the end of the lease as long as the leader's machine responds to their probes.
        long mostMillis = Math.max(heartbeat.maxMillis() + allowanceMillis, typicalTimeoutMillis()) + allowanceMillis;
        boolean isQuorumThere = links.isQuorumConnected();
        if (!isQuorumThere && millis >= heartbeat.minMillis()) {
            exit.because("fewer than a quorum of servers are connected");
        } else if (!isAwaitingDisk
                && !exit.isDue()
                && millis >= mostMillis
                && links.isQuorumWith(follower -> follower.hasShortHeartbeats)
                && !isQuorumDelayed(now, mostMillis)) {
            exit.because("no quorum of servers has answered heartbeats for more than " + millis + " ms");
            long syncNanos = limits.syncMillis() * 1_000_000L;
            earlyExitUntilNanos = OptionalLong.of(endNanos(follower -> follower.link.lastHeardNanos + syncNanos));
        }
    }

    /** If only the heartbeat responses are missing, returns the time until which a ZooKeeper leader would continue to serve. */
    OptionalLong earlyExitUntilNanos() {
        return earlyExitUntilNanos;
    }

    /** Whether a quorum still follows, although slow packets delay the heartbeats of some of its members (ZAB-R33). */
    private boolean isQuorumDelayed(Now now, long millis) {
        return links.active().stream().anyMatch(learner -> learner.hasSlowPacket(now, millis))
                && links.isQuorumWith(follower -> follower.hasSlowPacket(now, millis)
                        || (follower.heartbeats.isBound() && !now.isAtOrAfter(follower.heartbeats.boundNanos())));
    }

    /** The longest timeout that any learner's typical latency calls for. A learner may be slow even if the leader is not. */
    private int typicalTimeoutMillis() {
        int most = 0;
        for (ActiveLearner learner : links.active()) {
            most = Math.max(most, learner.heartbeats.typicalTimeoutMillis());
        }
        return most;
    }
}
