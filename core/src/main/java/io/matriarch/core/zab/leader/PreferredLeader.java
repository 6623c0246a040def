package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Standing;
import io.matriarch.core.zab.role.ResignationDelay;
import io.matriarch.wire.ServerId;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Finds a server that should replace this leader: one with a higher {@link Standing} that has been up to date for a while. The replacement
 * uses a {@link HandOver} if possible, and otherwise a {@link Resignation}.
 */
public final class PreferredLeader {
    /** The time for which a preferred server must have been up to date, so that a flapping server does not repeatedly take over. */
    public static final int STABLE_TICKS = 10;
    /** The backoff after a failed transfer. */
    public static final int PAUSE_TICKS = 60;

    private final Standing standing;
    private final int tickMillis;
    private final Successors successors;
    private long nextNanos;

    PreferredLeader(Standing standing, int tickMillis, Successors successors, Now now) {
        this.standing = standing;
        this.tickMillis = tickMillis;
        this.successors = successors;
        this.nextNanos = now.plusMillis(tickMillis);
    }

    /** Returns true at most once per tick. */
    boolean isCheckDue(Now now) {
        if (!now.isAtOrAfter(nextNanos)) {
            return false;
        }
        nextNanos = now.plusMillis(tickMillis);
        return true;
    }

    /** The server to transfer leadership to now; null if there is none. */
    @Nullable
    ServerId best(Now now) {
        // A leader that is configured not to lead transfers as soon as possible.
        int ticks = standing.stands() ? STABLE_TICKS : 0;
        return successors
                .ableToLead(null)
                .filter(learner -> learner.link.standing().rank() > standing.rank())
                .filter(learner -> isStable(learner, now, ticks))
                .max(Successors.BEST)
                .map(learner -> learner.link.sid)
                .orElse(null);
    }

    /** Whether this leader should step down for an election, because the other voters have long been able to hold one. */
    boolean isResignationDue(Now now, ResignationDelay delay) {
        OptionalInt factor = delay.factor();
        return factor.isPresent()
                && successors.canElect(follower -> isStable(follower, now, factor.getAsInt() * STABLE_TICKS));
    }

    private boolean isStable(ActiveLearner learner, Now now, int ticks) {
        return !learner.isBehind && now.millisSince(learner.sinceNanos) >= (long) ticks * tickMillis;
    }

    /** Backs off after a failed transfer. */
    void pause(Now now) {
        nextNanos = now.plusMillis((long) PAUSE_TICKS * tickMillis);
    }

    long deadlineNanos() {
        return nextNanos;
    }
}
