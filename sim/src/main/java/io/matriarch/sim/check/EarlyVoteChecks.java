package io.matriarch.sim.check;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a server counts the votes that arrive between the loss of its leader and its own vote (ELECTION-F15). A dropped vote costs
 * time only in about one failover of a hundred, which the liveness bound alone would rarely show. Only for runs in which every vote counts.
 */
public final class EarlyVoteChecks {
    private final int sid;
    private final Set<ServerId> uncounted = new TreeSet<>();
    private boolean isWaiting;

    public EarlyVoteChecks(int sid) {
        this.sid = sid;
    }

    public void restarted() {
        uncounted.clear();
        isWaiting = false;
    }

    public void aboutTo(Event event) {
        if (isWaiting && event instanceof Event.NotificationReceived heard) {
            if (heard.notification().leader().value() > 0) {
                uncounted.add(heard.from());
            } else {
                uncounted.remove(heard.from());
            }
        } else if (event instanceof Event.PeerRefused refused) {
            uncounted.remove(refused.peer());
        }
    }

    public void emitted(Effect effect, boolean wasServing) {
        if (!(effect instanceof Effect.Trace trace)) {
            return;
        }
        if (trace.event() instanceof TraceEvent.RoleChanged changed) {
            uncounted.clear();
            isWaiting = wasServing && changed.to() == PeerState.LOOKING;
        } else if (trace.event() instanceof TraceEvent.ElectionStarted) {
            isWaiting = false;
        } else if (trace.event() instanceof TraceEvent.VoteReceived counted) {
            uncounted.remove(counted.from());
        }
    }

    public void stepped() {
        if (!isWaiting && !uncounted.isEmpty()) {
            throw new InvariantViolation(
                    Invariant.EARLY_VOTES_COUNTED,
                    "server " + sid + " has voted, but has not counted the earlier votes of servers " + uncounted);
        }
    }
}
