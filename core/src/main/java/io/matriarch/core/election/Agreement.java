package io.matriarch.core.election;

import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Protects a quorum's agreement on a candidate from late and defeated servers (ELECTION-F11).
 *
 * <p>While an agreement is held, a vote that would end it is deferred, as if it were still in the network. Deferring a message is always
 * safe, and the hold is bounded, so a candidate that never leads delays the election only briefly.
 */
final class Agreement {
    /** Long enough for a quorum to connect on a slow network or an overloaded machine, and shorter than the timeout for joining. */
    private static final int HOLD_MILLIS = 1_500;
    /**
     * The hold of a voter that has not reached its candidate's quorum port. It can be short, because the candidate does not count on that
     * voter yet. ZooKeeper servers give up after the same time.
     */
    private static final int UNCONNECTED_HOLD_MILLIS = 400;

    private enum State {
        NONE,
        HELD,
        EXPIRED
    }

    /** The latest deferred vote of each sender. */
    private final TreeMap<ServerId, ReceivedVote> deferred = new TreeMap<>();

    private State state = State.NONE;
    private @Nullable Vote vote;
    private long round;
    private long reachedNanos;
    private long endNanos;
    private boolean hasConnected;

    /** Starts the hold, unless it has already started for this agreement. */
    void reached(Now now, Vote agreed, long inRound, boolean isOnSelf) {
        if (state == State.NONE) {
            state = State.HELD;
            vote = agreed;
            round = inRound;
            reachedNanos = now.nanos();
            endNanos = now.plusMillis(isOnSelf ? HOLD_MILLIS : UNCONNECTED_HOLD_MILLIS);
            hasConnected = false;
        }
    }

    /** Restarts the hold when this server first sends FOLLOWERINFO, because the candidate may lead on the basis of that packet. */
    void connected(Now now) {
        if (isReached() && !hasConnected) {
            state = State.HELD;
            endNanos = now.plusMillis(HOLD_MILLIS);
            hasConnected = true;
        }
    }

    /** Ends the agreement. The deferred votes become due. */
    void end() {
        state = State.NONE;
    }

    void timePassed(Now now) {
        if (now.isAtOrAfter(deadlineNanos())) {
            state = State.EXPIRED;
        }
    }

    long deadlineNanos() {
        return isHeld() ? endNanos : Long.MAX_VALUE;
    }

    /** Whether a quorum has agreed and the final wait is over, regardless of whether the hold has expired. */
    boolean isReached() {
        return state != State.NONE;
    }

    /** The time at which the agreement was reached. Valid only while {@link #isReached}. */
    long reachedNanos() {
        return reachedNanos;
    }

    /** Whether the latest agreement was on this vote in this round. */
    boolean isOn(Vote other, long inRound) {
        return other.equals(vote) && inRound == round;
    }

    boolean isHeld() {
        return state == State.HELD;
    }

    /** Whether the hold has expired and no deferred vote challenges the agreement. */
    boolean isExpiredUnchallenged() {
        return state == State.EXPIRED && deferred.isEmpty();
    }

    void defer(ServerId from, ReceivedVote received) {
        deferred.put(from, received);
    }

    /** Discards the deferred vote of a server that has sent a newer notification or is down. */
    void discard(ServerId from) {
        deferred.remove(from);
    }

    /** Removes and returns a deferred vote; null if there is none or the agreement is still held. */
    Map.@Nullable Entry<ServerId, ReceivedVote> nextDue() {
        return isHeld() ? null : deferred.pollLastEntry();
    }

    /** The looking servers that are still waiting for a response to their vote (ELECTION-2.4). */
    List<ServerId> waitingSenders() {
        return deferred.entrySet().stream()
                .filter(vote -> vote.getValue().isLooking())
                .map(Map.Entry::getKey)
                .toList();
    }
}
