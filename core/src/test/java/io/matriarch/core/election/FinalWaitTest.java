package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when the wait for a better vote starts and ends (ELECTION-F1 to ELECTION-F3). */
class FinalWaitTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Vote ABSTENTION = Vote.ofNonVoter(new Zxid(9), 1);
    private static final long FINAL_WAIT_MILLIS = ElectionFixture.TIMING.finalWaitMillis();

    @Test
    void theEndOfTheFinalWaitIsTheNextDeadline() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looks(2, TWO, 1);
        assertThat(one.millisUntilDeadline()).isEqualTo(FINAL_WAIT_MILLIS);
    }

    @Test
    void aBetterVoteRestartsTheFinalWait() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looks(2, TWO, 1);
        one.afterMillis(FINAL_WAIT_MILLIS - 1).looks(2, THREE, 1);
        assertThat(one.afterMillis(FINAL_WAIT_MILLIS - 1).decidedFor()).isNull();
        assertThat(one.afterMillis(1).decidedFor()).isEqualTo(3);
    }

    @Test
    void aFollowerThatCompletesTheQuorumStartsTheFinalWait() {
        ElectionFixture two = new ElectionFixture(2, 3).looking(TWO).follows(1, TWO, 1);
        assertThat(two.afterMillis(FINAL_WAIT_MILLIS).decidedFor()).isEqualTo(2);
    }

    @Test
    void aVoterThatWasDownIsAwaitedAgainEvenIfItsVoteDoesNotCount() {
        for (Vote ofOldRound : List.of(THREE, ABSTENTION)) {
            ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looking(ONE);
            one.refuses(3).looks(3, ofOldRound, 1).looks(2, TWO, 2);
            assertThat(one.decidedFor()).as("after %s", ofOldRound).isNull();
            assertThat(one.afterMillis(FINAL_WAIT_MILLIS).decidedFor()).isEqualTo(2);
        }
    }

    @Test
    void aCandidateLosesItsQuorumWhenAVoterAbstainsOrDistrustsItsHistory() {
        for (Vote withdrawal : List.of(ABSTENTION, vote(1, Zxid.NONE.value(), -1))) {
            ElectionFixture two = new ElectionFixture(2, 3).looking(TWO).looks(1, TWO, 1);
            assertThat(two.attempt.isLikelyToLead()).isTrue();

            two.looks(1, withdrawal, 2);

            assertThat(two.attempt.isLikelyToLead()).as("after %s", withdrawal).isFalse();
            assertThat(two.afterMillis(FINAL_WAIT_MILLIS).decidedFor()).isNull();
        }
    }
}
