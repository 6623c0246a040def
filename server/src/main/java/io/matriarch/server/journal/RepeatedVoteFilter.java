package io.matriarch.server.journal;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.HashMap;
import java.util.Map;

/** Detects repeated notifications. A server without a quorum sends the same vote for days, which would fill the journal. */
final class RepeatedVoteFilter {
    /** Non-members can send notifications too, so the map is cleared at this size. Each notification is then recorded once more. */
    private static final int MAX_REMEMBERED = 1000;

    /** Several repeats of a sent notification are recorded, because only their times show which one was received. */
    private static final int MAX_TOLD = 10;

    private static final long NOTED_AGAIN_MILLIS = 600_000;

    private final Map<Direction, LastVote> last = new HashMap<>();

    private record Direction(ServerId peer, boolean isOut) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Direction that && that.peer.equals(peer) && that.isOut == isOut;
        }

        @Override
        public int hashCode() {
            return 31 * peer.hashCode() + Boolean.hashCode(isOut);
        }
    }

    private record LastVote(PeerState state, TraceEvent.Vote vote, long nanos, int count) {
        boolean says(PeerState otherState, TraceEvent.Vote otherVote) {
            return state == otherState && vote.equals(otherVote);
        }
    }

    /** Returns whether this notification repeats a recent one for the same peer and direction. If not, remembers it. */
    boolean isRepeated(Now now, ServerId peer, boolean isOut, PeerState state, TraceEvent.Vote vote) {
        Direction way = new Direction(peer, isOut);
        LastVote before = last.get(way);
        boolean isSame = before != null && before.says(state, vote);
        int count = isSame ? before.count() + 1 : 1;
        if (isSame && count > (isOut ? MAX_TOLD : 1) && now.millisSince(before.nanos()) < NOTED_AGAIN_MILLIS) {
            return true;
        }
        if (last.size() >= MAX_REMEMBERED) {
            last.clear();
        }
        last.put(way, new LastVote(state, vote, now.nanos(), count));
        return false;
    }

    /** Clears the history, so that the notifications of a new election are recorded. */
    void forget() {
        last.clear();
    }
}
