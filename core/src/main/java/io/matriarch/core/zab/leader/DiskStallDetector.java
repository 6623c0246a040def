package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.TimerLateness;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes a leader step down if its disk stalls and the other servers could replace it. The disk counts as stalled if an fsync takes longer
 * than the maximum heartbeat timeout.
 *
 * <p>A stall is tolerated for a minute while the followers commit without this disk, as they would for a ZooKeeper leader. The same
 * applies to an online restore, whose snapshot keeps a healthy disk busy.
 *
 * <p>A server counts toward a replacement quorum if it has already stored the entries that this leader is waiting for, or if it has been
 * joining or looking for a leader for the same timeout. The leader therefore does not step down when a shared disk stalls. It also ignores
 * servers whose disks were recently almost as slow, because they are likely to stall next.
 */
final class DiskStallDetector {
    /** The longest stall that is tolerated, unless {@code initLimit} is longer. */
    private static final int TOLERATED_MILLIS = 60_000;

    private final Limits limits;
    private final TimerLateness lateness;
    private final History history;
    private final DurabilityGate gate;
    private final Membership membership;
    private final CommitTracker commitment;
    private final LearnerLinks links;
    private final RoleExit exit;

    /** The voters that have voted for another server during the current wait. */
    private final Set<ServerId> looking = new TreeSet<>();

    /** The time since which each voter that is not a follower has been looking or joining during the current wait. */
    private final Map<ServerId, Long> waitingSinceNanos = new TreeMap<>();

    private long sinceNanos;
    private Zxid awaited = Zxid.ZERO;
    private long deadlineNanos = Long.MAX_VALUE;
    private boolean hasLookedAgain;

    DiskStallDetector(ZabContext zab, CommitTracker commitment, LearnerLinks links, RoleExit exit) {
        this.limits = zab.limits();
        this.lateness = zab.lateness();
        this.history = zab.history();
        this.gate = zab.gate();
        this.membership = zab.membership();
        this.commitment = commitment;
        this.links = links;
        this.exit = exit;
    }

    /** Starts waiting for the disk to respond, unless an earlier wait continues. */
    void probe(Now now) {
        if (isAwaited()) {
            membership.ofCommitted().voters().forEach(sid -> trackWaiting(sid, now));
            return;
        }
        sinceNanos = now.nanos();
        awaited = history.lastLogged();
        looking.clear();
        waitingSinceNanos.clear();
        hasLookedAgain = false;
        deadlineNanos = now.plusMillis(limitMillis());
        gate.whenResponsive(() -> deadlineNanos = Long.MAX_VALUE);
    }

    private void trackWaiting(ServerId sid, Now now) {
        if (links.follower(sid) == null && (looking.contains(sid) || isJoining(sid))) {
            waitingSinceNanos.putIfAbsent(sid, now.nanos());
        } else {
            waitingSinceNanos.remove(sid);
        }
    }

    private boolean isJoining(ServerId sid) {
        return links.all().stream().anyMatch(link -> link.isOf(sid) && link.has(Capabilities.HEARTBEATS));
    }

    boolean isAwaited() {
        return deadlineNanos != Long.MAX_VALUE;
    }

    /** Whether the disk is stalled and the commits depend on it. */
    boolean blocksCommits(Now now) {
        return isAwaited() && now.millisSince(sinceNanos) >= limitMillis() && !commitment.commitsWithoutOwnDisk();
    }

    void votedForAnother(ServerId voter) {
        looking.add(voter);
    }

    /** The longest timeout of any follower that could elect another leader. */
    private int limitMillis() {
        int mostMillis = limits.heartbeat().maxMillis() + lateness.allowanceMillis();
        return Math.min(mostMillis, limits.syncMillis());
    }

    void timePassed(Now now) {
        if (!now.isAtOrAfter(deadlineNanos)) {
            return;
        }
        lateness.detectPause(now, deadlineNanos);
        boolean wasAway = !now.isAtOrAfter(lateness.caughtUpNanos(LinkHeartbeats.intervalMillis(limits)));
        boolean isToLookAgain = wasAway && !hasLookedAgain;
        hasLookedAgain |= wasAway;
        deadlineNanos = now.plusMillis(LinkHeartbeats.intervalMillis(limits));
        boolean isTolerated = (commitment.commitsWithoutOwnDisk() || gate.isInstallingSnapshot())
                && now.millisSince(sinceNanos) < Math.max(TOLERATED_MILLIS, limits.initMillis());
        if (!isToLookAgain && !isTolerated && membership.ofCommitted().isQuorum(sid -> couldTakePart(sid, now))) {
            exit.because("the disk has not answered for " + now.millisSince(sinceNanos)
                    + " ms, and a quorum of the other servers has responsive disks");
        }
    }

    /** The next time at which {@link #timePassed} must be called; Long.MAX_VALUE while the disk is not awaited. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    /**
     * Whether {@code sid} could help to elect another leader. A voter that is not up to date first gets time to join, because the commits
     * then no longer depend on this disk. ZooKeeper followers do not count: they keep following until syncLimit, so Matriarch servers in a
     * mixed ensemble do too.
     */
    private boolean couldTakePart(ServerId sid, Now now) {
        ActiveLearner follower = links.follower(sid);
        return follower == null
                ? now.millisSince(waitingSinceNanos.getOrDefault(sid, now.nanos())) >= limitMillis()
                : follower.hasShortHeartbeats && !awaited.isAfter(follower.ackedThrough) && isFaster(follower, now);
    }

    private boolean isFaster(ActiveLearner follower, Now now) {
        return 2 * follower.heartbeats.worstRoundTripNanos() < now.nanos() - sinceNanos;
    }
}
