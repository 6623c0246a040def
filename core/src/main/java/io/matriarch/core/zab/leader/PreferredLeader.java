package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Standing;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * Finds a server that should replace this leader: one with a higher {@link Standing} that has been up to date for a while. The replacement
 * uses a {@link HandOver}, not an election.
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

    /** The server to transfer leadership to now; null if there is none. The check runs once per tick. */
    @Nullable
    ServerId due(Now now) {
        if (!now.isAtOrAfter(nextNanos)) {
            return null;
        }
        nextNanos = now.plusMillis(tickMillis);
        // A leader that is configured not to lead transfers as soon as possible.
        long stableMillis = standing.stands() ? (long) STABLE_TICKS * tickMillis : 0;
        return successors
                .ableToLead(null)
                .filter(learner -> learner.link.standing().rank() > standing.rank())
                .filter(learner -> !learner.isBehind && now.millisSince(learner.sinceNanos) >= stableMillis)
                .max(Successors.BEST)
                .map(learner -> learner.link.sid)
                .orElse(null);
    }

    /** Backs off after a failed transfer. */
    void pause(Now now) {
        nextNanos = now.plusMillis((long) PAUSE_TICKS * tickMillis);
    }

    long deadlineNanos() {
        return nextNanos;
    }
}
