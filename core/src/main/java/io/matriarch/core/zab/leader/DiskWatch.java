package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.learner.LeaderTimeout;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.TimerLateness;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/**
 * Has a leader give way whose own disk hangs, if others could lead instead: its log was not forced for as long as a follower
 * waits for a heartbeat at most.
 *
 * <p>Most followers leave such a leader by themselves ({@link LeaderTimeout}). Others were told to wait longer, because no
 * leader could have been elected without this one.
 *
 * <p>Servers count as able to lead or follow if their disks hold what this one waits for, or if they wait to join. So no leader
 * gives way where one disk serves all and stalls; nor to servers whose disks were little faster lately, for they stall next.
 */
final class DiskWatch {
    private final Limits limits;
    private final TimerLateness lateness;
    private final History history;
    private final Membership membership;
    private final LearnerLinks links;
    private final RoleExit exit;

    private long sinceNanos;
    private Zxid awaited = Zxid.ZERO;
    private long deadlineNanos = Long.MAX_VALUE;
    private boolean hasLookedAgain;

    DiskWatch(
            Limits limits,
            TimerLateness lateness,
            History history,
            Membership membership,
            LearnerLinks links,
            RoleExit exit) {
        this.limits = limits;
        this.lateness = lateness;
        this.history = history;
        this.membership = membership;
        this.links = links;
        this.exit = exit;
    }

    /** From now on everything logged so far is waited for. */
    void begin(Now now) {
        sinceNanos = now.nanos();
        awaited = history.lastLogged();
        hasLookedAgain = false;
        deadlineNanos = now.plusMillis(limitMillis());
    }

    /** It is on disk. */
    void end() {
        deadlineNanos = Long.MAX_VALUE;
    }

    /** No follower that could elect another waits for longer. */
    private int limitMillis() {
        int mostMillis = limits.heartbeat().maxMillis() + lateness.allowanceMillis();
        return Math.min(mostMillis, limits.syncMillis());
    }

    void timePassed(Now now) {
        if (!now.isAtOrAfter(deadlineNanos)) {
            return;
        }
        // After a pause of this process the answer of the disk waits behind this alarm.
        boolean wasAway = now.millisSince(deadlineNanos) > TimerLateness.STALL_MILLIS;
        boolean isToLookAgain = wasAway && !hasLookedAgain;
        hasLookedAgain |= wasAway;
        deadlineNanos = now.plusMillis(LinkHeartbeats.intervalMillis(limits));
        if (!isToLookAgain && membership.ofCommitted().isQuorum(sid -> couldTakePart(sid, now))) {
            exit.because("the disk has not answered for " + now.millisSince(sinceNanos)
                    + " ms, and a quorum of the other servers has responsive disks");
        }
    }

    /** When {@link #timePassed} has something to do; Long.MAX_VALUE while nothing is waited for. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    /**
     * A learner that is not up to date waits for our disk, for nothing is said to it before that answers. In a mixed ensemble
     * Apache's servers go on following as long as they ever did, and so do ours.
     */
    private boolean couldTakePart(ServerId sid, Now now) {
        ActiveLearner follower = links.follower(sid);
        return follower == null
                ? links.all().stream().anyMatch(link -> link.isOf(sid) && link.has(Capabilities.HEARTBEATS))
                : follower.hasShortHeartbeats && !awaited.isAfter(follower.ackedThrough) && isFaster(follower, now);
    }

    private boolean isFaster(ActiveLearner follower, Now now) {
        return 2 * follower.heartbeats.worstDelayNanos() < now.nanos() - sinceNanos;
    }
}
