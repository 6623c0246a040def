package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.election.PeerState;
import org.jspecify.annotations.Nullable;

/** Checks how long a server tries to connect to the elected leader, by its own clock, and which server it elects after a failure. */
final class LeaderConnectChecks {
    private static final long USUAL_MILLIS = 2_000;
    /** The delay before an observer connects. */
    private static final long PAUSE_MILLIS = 1_500;

    /** The minimum time for which a server avoids a leader that it could not reach. */
    private static final long PASSED_OVER_MILLIS = 1_000;

    private static final long PASSED_OVER_ROUNDS = 3;
    private static final long GROWTH = 4;

    private static final long NONE = Long.MAX_VALUE;

    private final int sid;

    private long sinceNanos = NONE;
    private boolean hasTimePassed;
    private long initMillis;
    private long usualMillis = USUAL_MILLIS;

    /** The first step since the server last served. No failed attempt, with which the timeout grows, is older (ELECTION-F14). */
    private long outageSinceNanos = NONE;

    private TraceEvent.@Nullable Vote decided;
    /** The last elected leader that the server could not reach before the timeout. */
    private TraceEvent.@Nullable Vote failed;

    private long failedNanos;

    /** The rounds that the server has started since then. Round numbers do not show them all, because it can return to a peer's. */
    private long roundsSinceFailure;

    LeaderConnectChecks(int sid) {
        this.sid = sid;
    }

    /** Sets the initial timeout to two seconds or two ticks, whichever is longer. It can grow to initLimit. */
    void hasTick(int tickMillis, int initLimit) {
        initMillis = (long) tickMillis * initLimit;
        usualMillis = Math.max(USUAL_MILLIS, 2L * tickMillis);
    }

    void ended() {
        sinceNanos = NONE;
    }

    /** Resets the state, because a new process does not know which leader its predecessor could not reach. */
    void restarted() {
        ended();
        failed = null;
        served();
    }

    /** Records that the server serves clients, after which the timeout must be short again. */
    void served() {
        outageSinceNanos = NONE;
    }

    void aboutTo(Event event) {
        hasTimePassed = event instanceof Event.TimePassed;
    }

    void traced(TraceEvent event, long localNanos) {
        outageSinceNanos = outageSinceNanos == NONE ? localNanos : outageSinceNanos;
        if (event instanceof TraceEvent.LeaderDecided decision) {
            decidesForAnother(decision, localNanos);
            decided = decision.vote();

            sinceNanos = decision.vote().leader().value() == sid ? NONE : localNanos;
        } else if (event instanceof TraceEvent.DecisionDropped
                || event instanceof TraceEvent.RoleChanged
                || event instanceof TraceEvent.ElectionStarted) {
            boolean isTimeOver = sinceNanos != NONE && (localNanos - sinceNanos) / 1_000_000 >= usualMillis;
            // On a slow machine, the server can join the leader or see it looking after the timeout. Neither is a
            // failure.
            if (isTimeOver && hasTimePassed) {
                failed = decided;
                failedNanos = localNanos;
                roundsSinceFailure = 0;
            }
            if (event instanceof TraceEvent.ElectionStarted) {
                roundsSinceFailure++;
            }
            ended(); // learning a new configuration also restarts the election (seed 7784)
            if (event instanceof TraceEvent.RoleChanged changed && changed.to() != PeerState.LOOKING) {
                failed = null; // after a leadership transfer, the server may follow that same leader (seed 200067)
            }
        }
    }

    /** Checks that the server avoids the unreachable leader. It may still join that leader if a quorum reports following it. */
    private void decidesForAnother(TraceEvent.LeaderDecided decision, long localNanos) {
        TraceEvent.Vote before = failed;
        TraceEvent.Vote now = decision.vote();
        boolean isSoon = before != null
                && Math.max(roundsSinceFailure, now.round() - before.round()) < PASSED_OVER_ROUNDS
                && (localNanos - failedNanos) / 1_000_000 < PASSED_OVER_MILLIS;
        require(
                !isSoon
                        || decision.rule() == TraceEvent.DecisionRule.LEADER_WORD
                        || !now.leader().equals(before.leader()),
                Invariant.UNREACHABLE_PASSED_OVER,
                () -> "server " + sid + " immediately elects " + now + " although it could not reach that leader after "
                        + before);
    }

    /** Checks the timeout. A server that was paused can notice it only in its next TimePassed step. */
    void stepped(long localNanos) {
        if (hasTimePassed && sinceNanos != NONE) {
            long millis = (localNanos - sinceNanos) / 1_000_000;
            long grownMillis = Math.min(initMillis, GROWTH * (sinceNanos - outageSinceNanos) / 1_000_000);
            require(
                    millis < Math.max(usualMillis, grownMillis) + PAUSE_MILLIS,
                    Invariant.APPROACH_GIVEN_UP,
                    () -> "server " + sid + " has tried for " + millis + " ms to reach the elected leader");
        }
    }
}
