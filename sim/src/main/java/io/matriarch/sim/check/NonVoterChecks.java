package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.HashSet;
import java.util.Set;

/** Checks that a server neither counts votes from non-voters nor sends them unsolicited notifications. */
final class NonVoterChecks {
    private final int sid;
    private final Electorate quorums;
    /** The peers that sent a LOOKING notification and have not received a response yet. */
    private final Set<Integer> asking = new HashSet<>();

    NonVoterChecks(int sid, Electorate quorums) {
        this.sid = sid;
        this.quorums = quorums;
    }

    void restarted() {
        asking.clear();
    }

    void heard(int from, Notification word) {
        if (word.state() == PeerState.LOOKING) {
            asking.add(from);
        }
    }

    void sent(ServerId to, Notification word) {
        int peer = (int) to.value();
        // A notification to a voter is not the response. The same step can adopt a configuration in which the peer is
        // no longer one.
        require(
                quorums.mayVote(peer) || asking.remove(peer),
                Invariant.TOLD_WHEN_ASKED,
                () -> "server " + sid + " sends an unsolicited notification to non-voter " + peer + ": " + word + "; "
                        + quorums);
    }

    /** Checks a vote that the server adds to its vote tables. */
    void counts(TraceEvent.VoteReceived word) {
        int from = (int) word.from().value();
        int leader = (int) word.vote().leader().value();
        require(
                quorums.mayVote(from) && quorums.mayVote(leader),
                Invariant.VOTERS_COUNT,
                () -> "server " + sid + " counts a vote from server " + from + " for server " + leader + " among "
                        + quorums);
    }
}
