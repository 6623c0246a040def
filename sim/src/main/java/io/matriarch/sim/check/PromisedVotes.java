package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the candidates whose last notification from this server is a vote for them. They may try to lead on the basis of that vote
 * (ELECTION-F9).
 */
final class PromisedVotes {
    private final int sid;
    private final Electorate quorums;
    private final Set<Integer> candidates = new TreeSet<>();
    private int decidedFor = -1;

    PromisedVotes(int sid, Electorate quorums) {
        this.sid = sid;
        this.quorums = quorums;
    }

    void sent(ServerId to, Notification vote) {
        if (vote.state() == PeerState.LOOKING && vote.leader().equals(to)) {
            candidates.add((int) to.value());
        } else {
            candidates.remove((int) to.value());
        }
    }

    void decided(int leader) {
        decidedFor = leader;
    }

    /** Checks that the server withdrew its votes from other candidates before following. */
    void follows() {
        candidates.remove(decidedFor);
        candidates.removeIf(candidate -> !quorums.isVoter(candidate));
        require(
                candidates.isEmpty(),
                Invariant.FORSAKEN_TOLD,
                () -> "server " + sid + " follows server " + decidedFor + " without withdrawing its vote from servers "
                        + candidates);
    }

    /** Resets the state for a new election. */
    void ended() {
        candidates.clear();
    }
}
