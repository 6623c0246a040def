package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import org.junit.jupiter.api.Test;

/** A voter that is configured not to lead is a candidate only if a quorum has no other (ELECTION-3.13). It has the highest id here. */
class DecliningVoterClausesTest {
    private static final Vote NOBODY = Vote.ofNonVoter(new Zxid(9), 1);

    private static ElectionFixture declining(int voters) {
        return ElectionFixture.declining(voters, voters).starts(vote(voters, 9, 1));
    }

    private static long candidateOf(ElectionFixture server) {
        return server.attempt.candidate().value();
    }

    @Test
    void election3_13_itElectsAServerWithTheSameHistory() {
        ElectionFixture three = declining(3).refuses(2).looks(1, vote(1, 9, 1), 1);

        assertThat(three.decidedFor()).isEqualTo(1);
        assertThat(three.saidTo(1)).noneMatch(said -> said.startsWith("LOOKING (3,"));
    }

    @Test
    void election3_13_itLeadsIfTheOnlyOtherVoterLacksATransaction() {
        ElectionFixture three = declining(3).refuses(2).looks(1, vote(1, 8, 1), 1);
        assertThat(three.saidTo(1)).endsWith("LOOKING (3, 9, 1) round 1");

        assertThat(three.looks(1, vote(3, 9, 1), 1).decidedFor()).isEqualTo(3);
    }

    @Test
    void election3_13_itWaitsForAQuorumBeforeItBecomesACandidate() {
        ElectionFixture five = declining(5).looks(1, vote(1, 8, 1), 1).afterMillis(60_000);
        assertThat(five.attempt.candidate()).isEqualTo(NOBODY.leader());

        assertThat(candidateOf(five.looks(2, vote(2, 9, 1), 1))).isEqualTo(2);
    }

    @Test
    void election3_13_twoSuchVotersDoNotWaitForEachOther() {
        assertThat(candidateOf(declining(3).looks(1, NOBODY, 1))).isEqualTo(3);
    }

    @Test
    void election3_13_aVoterWhoseCandidateIsUnknownHereCountsTowardThatQuorum() {
        assertThat(candidateOf(declining(3).looks(1, vote(4, 8, 1), 1))).isEqualTo(3);
    }

    @Test
    void election3_13_itAcceptsAVoteFromBeforeItsRestart() {
        assertThat(declining(3).refuses(2).looks(1, vote(3, 9, 1), 1).decidedFor())
                .isEqualTo(3);
    }

    @Test
    void election3_13_theOnlyVoterLeads() {
        assertThat(declining(1).decidedFor()).isEqualTo(1);
    }
}
