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
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The times until which an established leader may serve its clients, derived from heartbeat responses ({@link LinkHeartbeats}).
 *
 * <p>The lease expires as soon as the voters that may have left could elect another leader. The leader then holds its clients' requests
 * ({@link ClientService#serveUntil}). It resumes if heartbeat responses arrive, and otherwise steps down. On a slow link, heartbeats can
 * wait for seconds behind the transactions, and a slow disk delays their responses. A leader that still hears from such a follower keeps
 * accepting requests (ZAB-R33).
 *
 * <p>A read needs more, because no quorum confirms its result: a quorum must have answered a recent heartbeat (ZAB-R41). Otherwise the read
 * waits for a ping round, like a sync.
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
    private long readsEndNanos = Long.MAX_VALUE;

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
    }

    /** Recomputes the lease after a change in the connections, the heartbeat responses or the voters. */
    void renew() {
        if (limits.heartbeat().isEnabled()) {
            endNanos = endNanos(this::boundNanos, this::canElect);
            readsEndNanos = endNanos(follower -> follower.heartbeats.confirmedUntilNanos(), this::leaveNoQuorum);
            clientService.serveUntil(clock.now(), endNanos(this::heardUntilNanos, this::canElect));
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
     * The earliest time at which the voters that may have left end the lease; Long.MAX_VALUE if that cannot happen.
     *
     * @param stays gives the time until which a follower stays
     * @param isEndedBy tests the voters that may have left
     */
    private long endNanos(ToLongFunction<ActiveLearner> stays, Predicate<Predicate<ServerId>> isEndedBy) {
        if (isEndedBy.test(freeAt(clock.now().nanos(), stays))) {
            return clock.now().nanos();
        }
        long end = Long.MAX_VALUE;
        for (ActiveLearner learner : links.active()) {
            long nanos = stays.applyAsLong(learner);
            if ((end == Long.MAX_VALUE || nanos - end < 0) && isEndedBy.test(freeAt(nanos, stays))) {
                end = nanos;
            }
        }
        return end;
    }

    private Predicate<ServerId> freeAt(long nanos, ToLongFunction<ActiveLearner> stays) {
        return sid -> {
            ActiveLearner follower = links.follower(sid);
            return !sid.equals(membership.self()) && (follower == null || stays.applyAsLong(follower) - nanos <= 0);
        };
    }

    /** Stricter than {@link #canElect}, which cannot know whether an oracle lets the other server continue alone. */
    private boolean leaveNoQuorum(Predicate<ServerId> others) {
        return !membership.ofCommitted().isQuorum(others.negate());
    }

    /** Whether the leader may answer a read from its tree without a ping round. */
    boolean allowsReads(Now now) {
        return !now.isAtOrAfter(readsEndNanos);
    }

    /** Whether reads will have to wait unless a ping round starts now, because followers run ZooKeeper or wait for their disks. */
    boolean needsPing(Now now) {
        long soonNanos = now.plusMillis(LinkHeartbeats.intervalMillis(limits) * 3 / 2);
        return readsEndNanos != Long.MAX_VALUE && readsEndNanos - soonNanos <= 0;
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
        if (follower.slowPacketAt == null) {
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
        }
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
