package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static io.matriarch.wire.election.PeerState.FOLLOWING;
import static io.matriarch.wire.election.PeerState.LEADING;
import static io.matriarch.wire.election.PeerState.LOOKING;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows that each runtime check of ELECTION-8 can fail. Server 2 of five has voted for itself in round 5. */
class ElectionInvariantsTest {
    private static final Vote OWN = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Map<ServerId, ReceivedVote> NONE = Map.of();

    private final FastLeaderElection election = new ElectionFixture(2, 5).election;
    private final ElectionInvariants invariants = new ElectionInvariants(election.membership(), OWN, 4);

    @BeforeEach
    void voteForSelf() {
        invariants.checkVote(OWN, 5, NONE);
    }

    @Test
    void aVoteDecreasesOnlyInANewRound() {
        adopt(THREE, 5);
        violates("ELECTION-8.1", () -> invariants.checkVote(OWN, 5, NONE));
        invariants.checkVote(OWN, 6, NONE);
    }

    @Test
    void aVoteIsNeverOlderThanTheOwnHistory() {
        violates("ELECTION-8.1", () -> adopt(vote(3, 8, 1), 6));
    }

    @Test
    void theRoundDecreasesOnlyAfterAnAbstention() {
        violates("ELECTION-8.7", () -> adopt(THREE, 4));
        invariants.checkVote(Vote.ofNonVoter(OWN.zxid(), 1), 6, NONE);
        adopt(THREE, 4);
    }

    @Test
    void aVoteIsTheOwnOrWasReceivedInItsRound() {
        violates("ELECTION-8.2", () -> adopt(vote(2, 10, 1), 5));
        violates("ELECTION-8.2", () -> invariants.checkVote(THREE, 5, votes(LOOKING, THREE, 4, 3)));
        violates("ELECTION-8.2", () -> invariants.checkVote(THREE, 5, votes(LOOKING, OWN, 5, 3)));
    }

    @Test
    void aLeaderHasAQuorumOfItsRound() {
        violates("ELECTION-8.3", () -> elect(OWN, 5, votes(LOOKING, OWN, 5, 1)));
        violates("ELECTION-8.3", () -> elect(OWN, 5, votes(LOOKING, OWN, 4, 1, 3)));
        violates("ELECTION-8.3", () -> elect(OWN, 4, votes(LOOKING, OWN, 4, 1, 3)));
        elect(OWN, 5, votes(LOOKING, OWN, 5, 1, 3));
    }

    @Test
    void aFollowerHasAQuorumForTheVoteThatItCast() {
        violates("ELECTION-8.4", () -> elect(THREE, 5, votes(LOOKING, THREE, 5, 1, 3)));
        adopt(THREE, 5);
        violates("ELECTION-8.4", () -> elect(THREE, 5, votes(LOOKING, THREE, 5, 3)));
        elect(THREE, 5, votes(LOOKING, THREE, 5, 1, 3));
    }

    @Test
    void anEstablishedLeaderReportsThatItLeadsAndHasAQuorum() {
        Decision join = new Decision(THREE, 1, DecisionRule.LEADER_WORD);
        Map<ServerId, ReceivedVote> quorum = votes(FOLLOWING, THREE, 1, 1, 4, 5);
        violates("ELECTION-8.4", () -> invariants.checkDecision(join, NONE, quorum));
        violates("ELECTION-8.4", () -> invariants.checkDecision(join, quorum, votes(FOLLOWING, THREE, 1, 3)));
        violates("ELECTION-8.4", () -> invariants.checkDecision(join, quorum, votes(LEADING, OWN, 1, 3)));
        violates("ELECTION-8.4", () -> invariants.checkDecision(join, NONE, votes(LEADING, THREE, 1, 3)));
        invariants.checkDecision(join, quorum, votes(LEADING, THREE, 1, 3));
    }

    @Test
    void onlyAVoterIsElected() {
        Vote stranger = vote(6, 9, 1);
        violates("ELECTION-8.5", () -> adopt(stranger, 5));
        violates("ELECTION-8.5", () -> elect(stranger, 5, votes(LOOKING, stranger, 5, 1, 3, 4)));
    }

    @Test
    void exactlyTheLeaderReportsThatItLeads() {
        violates("ELECTION-8.8", () -> election.send(new ServerId(1), LEADING, THREE, 5));
        violates("ELECTION-8.8", () -> election.send(new ServerId(1), FOLLOWING, OWN, 5));
    }

    @Test
    void noEpochExceedsTheAcceptedEpoch() {
        violates("ELECTION-8.9", () -> ElectionInvariants.checkEpochs(2, 3, Zxid.of(2, 1)));
        violates("ELECTION-8.9", () -> ElectionInvariants.checkEpochs(2, 2, Zxid.of(3, 1)));
        ElectionInvariants.checkEpochs(2, 2, Zxid.of(2, 1));
    }

    @Test
    void onlyALookingServerAdoptsANewerConfiguration() {
        violates("ELECTION-8.12", () -> ElectionInvariants.checkConfiguration(2, 1, LOOKING, true));
        violates("ELECTION-8.12", () -> ElectionInvariants.checkConfiguration(1, 2, FOLLOWING, true));
        violates("ELECTION-8.12", () -> ElectionInvariants.checkConfiguration(1, 2, LOOKING, false));
        ElectionInvariants.checkConfiguration(1, 2, LOOKING, true);
        ElectionInvariants.checkConfiguration(1, 1, FOLLOWING, false);
    }

    private void adopt(Vote vote, long round) {
        invariants.checkVote(vote, round, votes(LOOKING, vote, round, 1));
    }

    private void elect(Vote vote, long round, Map<ServerId, ReceivedVote> votes) {
        invariants.checkDecision(new Decision(vote, round, DecisionRule.WAIT_OVER), votes, NONE);
    }

    private static Map<ServerId, ReceivedVote> votes(PeerState state, Vote vote, long round, long... voters) {
        Map<ServerId, ReceivedVote> votes = new TreeMap<>();
        for (long voter : voters) {
            votes.put(new ServerId(voter), new ReceivedVote(state, vote, round, Notification.VERSION, false));
        }
        return votes;
    }

    private static void violates(String invariant, Runnable action) {
        assertThatIllegalStateException().isThrownBy(action::run).withMessageStartingWith(invariant + " ");
    }
}
