package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a looking server uses the reports of following and leading servers (ELECTION-3.4, ELECTION-3.8). */
class SettledVotesTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Vote FOUR = vote(4, 9, 1);
    private static final Vote FIVE = vote(5, 9, 1);
    private static final Vote ABSTENTION = Vote.ofNonVoter(new Zxid(9), 1);

    @ParameterizedTest
    @CsvSource({"2, 2, 2, true", "2, 2, 1, false", "0, 2, 1, true", "2, 0, 1, true", "0, 0, 1, false"})
    void aFollowerFromAnotherRoundMustReportTheLeadersEpochUnlessExactlyOneOfThemRuns34(
            int leaderVersion, int followerVersion, long followerEpoch, boolean isJoined) {
        ElectionFixture one = new ElectionFixture(1, 5).looking(ONE);
        one.receives(5, ElectionFixture.notification(PeerState.LEADING, vote(5, 9, 2), 7, leaderVersion));
        one.receives(
                2, ElectionFixture.notification(PeerState.FOLLOWING, vote(5, 9, followerEpoch), 6, followerVersion));
        assertThat(one.decidedFor() != null).isEqualTo(isJoined);
    }

    @Test
    void aLeaderMustConfirmAgainAfterTheRoundWasAbandoned() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).leads(3, THREE, 7);
        assertThat(one.refuses(3).follows(2, THREE, 7).decidedFor()).isNull();
        assertThat(one.leads(3, THREE, 7).decidedFor()).isEqualTo(3);
    }

    @Test
    void aFormerLeaderThatAbstainsIsNotJoined() {
        ElectionFixture one = new ElectionFixture(1, 5).looking(ONE).leads(5, FIVE, 7);
        one.looks(5, ABSTENTION, 8).follows(2, FIVE, 7).follows(3, FIVE, 7);
        assertThat(one.decidedFor()).isNull();
    }

    @Test
    void aLeaderThatLostItsQuorumIsDroppedOnlyWhenAQuorumAgreesOnAnotherCandidate() {
        ElectionFixture three =
                new ElectionFixture(3, 5).looking(THREE).leads(4, FOUR, 7).follows(2, FOUR, 7);
        assertThat(three.looks(2, THREE, 1).looks(1, ONE, 1).decidedFor()).isEqualTo(4);
        assertThat(three.looks(1, THREE, 1).gaveUp()).containsExactly(4L);
    }

    @Test
    void f7_aCandidateDistinguishesSilentVotersFromFollowersOfAnotherLeader() {
        ElectionFixture five = new ElectionFixture(5, 5).looking(FIVE);
        five.looks(1, FIVE, 1).follows(2, FIVE, 1).follows(3, FOUR, 7);
        assertThat(five.attempt.settledElsewhere()).containsExactly(THREE.leader());
        assertThat(five.attempt.unheardVoters()).containsExactly(FOUR.leader());
    }

    @Test
    void f14_onlyAVoterThatHeardNoZooKeeperServerExpectsAPromptLeader() {
        assertThat(hearsMatriarchLeader(1, ONE).attempt.isAmongMatriarchVoters())
                .isTrue();
        assertThat(List.of(
                        hearsMatriarchLeader(1, ONE).looks(2, TWO, 1),
                        hearsMatriarchLeader(1, ONE).follows(2, THREE, 7),
                        hearsMatriarchLeader(4, Vote.OF_OBSERVER)))
                .extracting(server -> server.attempt.isAmongMatriarchVoters())
                .containsOnly(false);
    }

    private static ElectionFixture hearsMatriarchLeader(long self, Vote own) {
        return new ElectionFixture(self, 3).withMatriarchPeers(3).looking(own).leads(3, THREE, 7);
    }

    @Test
    void aDecisionForALeaderEndsWhenThatLeaderVotesForNobody() {
        ElectionFixture server =
                new ElectionFixture(1, 3).looking(vote(1, 9, 1)).leads(3, vote(3, 9, 1), 7);
        assertThat(server.attempt.decision()).isNotNull();

        server.looks(3, Vote.ofNonVoter(new Zxid(9), 1), 8);

        assertThat(server.attempt.decision()).isNull();
    }
}
