package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/** How long one server tries to reach a leader that it decided for, by its own clock, and whom it decides for when it could not. */
final class ApproachChecks {
    private static final long USUAL_MILLIS = 2_000;
    /** The pause of an observer before it connects. */
    private static final long PAUSE_MILLIS = 1_500;

    /** So long at least it leaves to others whom it could not join, and for so many rounds. */
    private static final long PASSED_OVER_MILLIS = 1_000;

    private static final long PASSED_OVER_ROUNDS = 3;

    private static final long NONE = Long.MAX_VALUE;

    private final int sid;
    private long boundMillis = USUAL_MILLIS + PAUSE_MILLIS;
    private long sinceNanos = NONE;
    private boolean hasTimePassed;
    private long usualMillis = USUAL_MILLIS;
    private TraceEvent.@Nullable Vote decided;
    /** Whom it tried to reach for all the time it had. */
    private TraceEvent.@Nullable Vote failed;

    private long failedNanos;

    ApproachChecks(int sid) {
        this.sid = sid;
    }

    /** Two seconds, or two ticks if that is longer. */
    void hasTick(int tickMillis) {
        usualMillis = Math.max(USUAL_MILLIS, 2L * tickMillis);
        boundMillis = usualMillis + PAUSE_MILLIS;
    }

    void ended() {
        sinceNanos = NONE;
    }

    /** A new process does not know whom the one before could not join. */
    void restarted() {
        ended();
        failed = null;
    }

    void aboutTo(Event event) {
        hasTimePassed = event instanceof Event.TimePassed;
    }

    void traced(TraceEvent event, long localNanos) {
        if (event instanceof TraceEvent.LeaderDecided decision) {
            decidesForAnother(decision, localNanos);
            decided = decision.vote();
            sinceNanos = decision.vote().leader().value() == sid ? NONE : localNanos;
        } else if (event instanceof TraceEvent.DecisionDropped
                || event instanceof TraceEvent.RoleChanged
                || event instanceof TraceEvent.ElectionStarted) {
            boolean isTimeOver = sinceNanos != NONE && (localNanos - sinceNanos) / 1_000_000 >= usualMillis;
            // On slow machines a leader is joined, or heard to look itself, behind that time: neither is a failure.
            if (isTimeOver && hasTimePassed) {
                failed = decided;
                failedNanos = localNanos;
            }
            ended(); // a configuration that it learned of makes it look anew as well (seed 7784)
            if (event instanceof TraceEvent.RoleChanged changed && changed.to() != PeerState.LOOKING) {
                failed = null; // it may be the one that is followed, after a hand-over (seed 200067)
            }
        }
    }

    /** The leader's own word and a quorum that follows it are another matter: then it works for others. */
    private void decidesForAnother(TraceEvent.LeaderDecided decision, long localNanos) {
        TraceEvent.Vote before = failed;
        TraceEvent.Vote now = decision.vote();
        boolean isSoon = before != null
                && now.round() - before.round() < PASSED_OVER_ROUNDS
                && (localNanos - failedNanos) / 1_000_000 < PASSED_OVER_MILLIS;
        require(
                !isSoon
                        || decision.rule() == TraceEvent.DecisionRule.LEADER_WORD
                        || !now.leader().equals(before.leader()),
                Invariant.UNREACHABLE_PASSED_OVER,
                () -> "server " + sid + " immediately elects " + now + " although it could not reach that leader after "
                        + before);
    }

    /** Whoever did not run for a while learns in the next step in which time passes that it is late. */
    void stepped(long localNanos) {
        if (hasTimePassed && sinceNanos != NONE) {
            long millis = (localNanos - sinceNanos) / 1_000_000;
            require(
                    millis < boundMillis,
                    Invariant.APPROACH_GIVEN_UP,
                    () -> "server " + sid + " has tried for " + millis + " ms to reach the elected leader");
        }
    }
}
