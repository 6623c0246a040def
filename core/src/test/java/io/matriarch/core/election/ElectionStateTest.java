package io.matriarch.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the state that the parts of an election keep and discard. */
class ElectionStateTest {
    private static final Now NOW = new Now(0, 0);
    private static final ServerId TWO = new ServerId(2);
    private static final ServerId THREE = new ServerId(3);

    @Test
    void findingALeaderResetsTheConnectionTimes_andKeepsTheFailureCounts() {
        Reachability reachability = new ElectionFixture(1, 3).election.reachability();
        ExcludedCandidates excluded = reachability.passedOver();
        excluded.add(NOW, THREE);
        assertThat(excluded.tried(TWO, 600, 1_000)).isFalse();
        assertThat(excluded.tried(THREE, 600, 1_000)).isFalse();

        reachability.leaderFound();

        assertThat(excluded.failures(THREE)).isOne();
        for (ServerId candidate : List.of(TWO, THREE)) {
            assertThat(excluded.tried(candidate, 999, 1_000)).isFalse();
            assertThat(excluded.tried(candidate, 1, 1_000)).isTrue();
        }
    }

    @Test
    void election2_4_onlyLookingSendersOfDeferredVotesAwaitAResponse() {
        Agreement agreement = new Agreement();
        agreement.defer(TWO, voteFrom(PeerState.FOLLOWING));
        agreement.defer(THREE, voteFrom(PeerState.LOOKING));
        assertThat(agreement.waitingSenders()).containsExactly(THREE);
    }

    private static ReceivedVote voteFrom(PeerState state) {
        return ReceivedVote.of(new Notification(state, THREE, Zxid.ZERO, 1, 0, 2, null));
    }

    @Test
    void election3_6_votesOfAnEarlierRoundDoNotCountInTheNext() {
        Vote own = ElectionFixture.vote(3, 0, 0);
        ElectionFixture three = new ElectionFixture(3, 3).looking(own).looks(1, own, 1);

        three.looks(2, own, 5);

        assertThat(three.decidedFor()).as("server 1 has not voted in round 5").isNull();
        assertThat(three.looks(1, own, 5).decidedFor()).isEqualTo(3);
    }

    @Test
    void election8_2_anAbstainingServerDoesNotAdoptAVoteForItsFormerHistory() {
        ElectionFixture two = new ElectionFixture(2, 3);
        two.election.quorumPortChecked(two.now(), "in use");
        two.looking(ElectionFixture.vote(2, 9, 1)).leads(3, ElectionFixture.vote(3, 9, 1), 1);
        two.election.quorumPortChecked(two.now(), null);

        two.forget().looks(1, ElectionFixture.vote(2, 10, 1), 0);

        assertThat(two.saidTo(1)).isEmpty();
    }

    @Test
    void aQuorumIsLostAsSoonAsItsVoterFollowsAnotherServer() {
        Vote own = ElectionFixture.vote(2, 9, 1);
        ElectionFixture two = new ElectionFixture(2, 3).looking(own).looks(1, own, 1);
        assertThat(two.attempt.isLikelyToLead()).isTrue();

        two.follows(1, ElectionFixture.vote(3, 9, 1), 1);

        assertThat(two.attempt.isLikelyToLead()).isFalse();
    }

    @Test
    void aServerThatResumesItsCandidacyNoLongerExcludesItself() {
        ElectionFixture three = new ElectionFixture(3, 3);
        three.election.reachability().wasNotJoined(three.now(), 4_000);
        three.looking(ElectionFixture.vote(3, 9, 1));
        assertThat(three.election.reachability().passedOver().contains(THREE)).isTrue();

        three.looks(1, ElectionFixture.vote(1, 8, 1), 2);

        assertThat(three.election.reachability().passedOver().contains(THREE)).isFalse();
    }
}
