package io.matriarch.core.election;

import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The latest votes of following and leading servers, from any round. Detects an established leader (ELECTION-3.8). */
final class SettledVotes {
    private final FastLeaderElection election;
    private final CandidateFilter candidates;
    private final RoundVotes roundVotes;
    private final Map<ServerId, ReceivedVote> votes = new TreeMap<>();

    SettledVotes(FastLeaderElection election, CandidateFilter candidates, RoundVotes roundVotes) {
        this.election = election;
        this.candidates = candidates;
        this.roundVotes = roundVotes;
    }

    void clear() {
        votes.clear();
    }

    void put(ServerId from, ReceivedVote received) {
        votes.put(from, received);
    }

    /** Discards the vote of a server that is looking again. */
    void remove(ServerId from) {
        votes.remove(from);
    }

    @Nullable
    ReceivedVote get(ServerId from) {
        return votes.get(from);
    }

    Map<ServerId, ReceivedVote> byVoter() {
        return Collections.unmodifiableMap(votes);
    }

    List<ReceivedVote> all() {
        return List.copyOf(votes.values());
    }

    /**
     * Returns a decision for the leader named in {@code received}, or null if that leader is not established. The leader itself must report
     * LEADING (ZOOKEEPER-131, ZOOKEEPER-480, ZOOKEEPER-569), and a quorum must support it. That quorum may include this server
     * (ELECTION-3.8, ELECTION-F8).
     */
    @Nullable
    Decision leaderNamedIn(ReceivedVote received) {
        ServerId leader = received.vote().leader();
        ReceivedVote leaderVote = votes.get(leader);
        boolean isEstablished = leaderVote != null
                && leaderVote.state() == PeerState.LEADING
                && leaderVote.vote().leader().equals(leader)
                && isBacked(leaderVote);
        return isEstablished ? new Decision(newest(leaderVote), leaderVote.round(), DecisionRule.LEADER_WORD) : null;
    }

    /** The leader's report may predate its new epoch, which its followers already report (ELECTION-3.4). */
    private Vote newest(ReceivedVote leaderVote) {
        Vote newest = leaderVote.vote();
        for (ReceivedVote other : votes.values()) {
            if (other.isOfSameElection(leaderVote) && other.vote().peerEpoch() > newest.peerEpoch()) {
                newest = other.vote();
            }
        }
        return newest;
    }

    /** Whether {@code leader} reported LEADING but no longer has the support of a quorum. */
    boolean hasLostQuorum(ServerId leader) {
        ReceivedVote leaderVote = votes.get(leader);
        return leaderVote != null && !isBacked(leaderVote);
    }

    /**
     * Whether a quorum of the committed configuration follows the leader, or is looking and votes for it. A pending configuration is
     * ignored: if it was never committed, its members may not be running, and if it was, the leader finds out during discovery.
     */
    boolean isBacked(ReceivedVote leaderVote) {
        return hasQuorum(leaderVote, candidates.wouldFollow(leaderVote.vote()));
    }

    /** Whether the leader named in {@code received} has a quorum only if this server joins it (ELECTION-F8). */
    boolean needsThisServer(ReceivedVote received) {
        ReceivedVote leaderVote = votes.get(received.vote().leader());
        return leaderVote != null && isBacked(leaderVote) && !hasQuorum(leaderVote, false);
    }

    private boolean hasQuorum(ReceivedVote leaderVote, boolean mayCountSelf) {
        ServerId self = election.self();
        QuorumVerifier agreed = election.membership().ofCommitted();
        return agreed.mustFollowAnyLeader()
                || agreed.isQuorum(voter -> (mayCountSelf && voter.equals(self))
                        || isAgreed(voter, leaderVote)
                        || roundVotes.agrees(voter, leaderVote));
    }

    private boolean isAgreed(ServerId voter, ReceivedVote leaderVote) {
        ReceivedVote settled = votes.get(voter);
        return settled != null && settled.agreesWith(leaderVote);
    }

    /** The servers that report a leader other than this server. */
    List<ServerId> elsewhere() {
        return votes.entrySet().stream()
                .filter(received -> !received.getValue().vote().leader().equals(election.self()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
