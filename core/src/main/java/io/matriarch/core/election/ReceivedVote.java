package io.matriarch.core.election;

import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;

/**
 * The content of a server's latest notification: its state, its vote, and the round of that vote.
 *
 * @param isOfZooKeeper whether the notification lacks the claim that Matriarch appends (ELECTION-2.6)
 */
record ReceivedVote(PeerState state, Vote vote, long round, int version, boolean isOfZooKeeper) {
    static ReceivedVote of(Notification n) {
        return new ReceivedVote(n.state(), Vote.of(n), n.round(), n.version(), n.claim() == null);
    }

    boolean isLooking() {
        return state == PeerState.LOOKING;
    }

    /** Whether this vote supports {@code leaderVote}, the vote of a server that is not looking (ELECTION-3.4). */
    boolean agreesWith(ReceivedVote leaderVote) {
        if (isLooking()) {
            return vote.equals(leaderVote.vote) && round == leaderVote.round;
        }
        boolean isExactlyOneOld = (version == 0) != (leaderVote.version == 0);
        // Deviation: each server raises the epoch in its reply at a different time, so the replies about one election
        // can differ.
        // ZooKeeper then waits for its next resend. Joining is tentative (ELECTION-F6), so accepting them cannot affect
        // safety.
        return vote.leader().equals(leaderVote.vote.leader())
                && (isExactlyOneOld || isOfSameElection(leaderVote) || vote.peerEpoch() == leaderVote.vote.peerEpoch());
    }

    boolean isOfSameElection(ReceivedVote other) {
        return round == other.round
                && vote.leader().equals(other.vote.leader())
                && vote.zxid().equals(other.vote.zxid());
    }
}
