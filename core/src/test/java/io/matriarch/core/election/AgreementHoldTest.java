package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the hold of an agreement and the votes that it defers (ELECTION-F11, ELECTION-F12). */
class AgreementHoldTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Vote FOUR = vote(4, 9, 1);
    private static final Vote FIVE = vote(5, 9, 1);
    private static final Vote SEVEN = vote(7, 9, 1);
    private static final long FINAL_WAIT_MILLIS = ElectionFixture.TIMING.finalWaitMillis();

    /** The hold of a voter that has not connected to its candidate. */
    private static final long HOLD_MILLIS = 400;

    private static ElectionFixture oneDecidedForTwo() {
        return new ElectionFixture(1, 3).looking(ONE).refuses(3).looks(2, TWO, 1);
    }

    @Test
    void aNewerNotificationSupersedesADeferredVote() {
        ElectionFixture one = oneDecidedForTwo().looks(3, THREE, 1);
        assertThat(one.traced(TraceEvent.VoteDeferred.class))
                .containsExactly(new TraceEvent.VoteDeferred(THREE.leader(), THREE.inRound(1), TWO.leader()));

        one.follows(3, TWO, 1).afterMillis(HOLD_MILLIS);

        assertThat(one.decidedFor()).isEqualTo(2);
    }

    @Test
    void anAgreementInANewRoundGetsAFullHold() {
        ElectionFixture one = oneDecidedForTwo().afterMillis(HOLD_MILLIS - 1);
        one.looks(2, TWO, 2).looks(3, THREE, 2);
        assertThat(one.afterMillis(HOLD_MILLIS - 1).decidedFor()).isEqualTo(2);
        assertThat(one.afterMillis(1).decidedFor()).isEqualTo(3);
    }

    @Test
    void theHoldEndsWhenAnotherLeaderHasAQuorumWithoutThisServer() {
        ElectionFixture one = new ElectionFixture(1, 7).looking(ONE);
        one.looks(2, TWO, 1).looks(3, TWO, 1).looks(4, TWO, 1).afterMillis(FINAL_WAIT_MILLIS);
        one.forget().looks(3, THREE, 2).leads(7, SEVEN, 1).follows(6, SEVEN, 1).follows(5, SEVEN, 1);
        assertThat(one.decidedFor()).isEqualTo(2);
        assertThat(one.saidTo(3)).isEmpty();

        one.follows(4, SEVEN, 1);

        assertThat(one.decidedFor()).isEqualTo(7);
        assertThat(one.saidTo(3)).as("the deferred vote is handled").isNotEmpty();
    }

    @Test
    void deferredVotesAreHandledWhenAReadmittedCandidateEndsTheAgreement() {
        ElectionFixture three = new ElectionFixture(3, 5).withMatriarchPeers(1, 2);
        three.looking(THREE).couldNotJoin(FOUR.leader());
        three.looks(1, THREE, 2).looks(2, THREE, 2).looks(4, FOUR, 2).afterMillis(FINAL_WAIT_MILLIS);
        assertThat(three.looks(5, FIVE, 2).attempt.candidate()).isEqualTo(THREE.leader());

        three.afterMillis(1_000);

        assertThat(three.attempt.candidate()).isEqualTo(FIVE.leader());
    }

    @Test
    void theTimeForJoiningCountsFromTheAgreementAndNotFromTheDecision() {
        ElectionFixture two = new ElectionFixture(2, 3).withMatriarchPeers(1).looking(TWO);
        long agreedNanos = two.afterMillis(5).refuses(3).looks(1, TWO, 1).now().nanos();
        assertThat(two.afterMillis(100).decidedFor()).isNull();

        two.attempt.learnersConnected(two.now(), Set.of(ONE.leader()));

        assertThat(two.decidedFor()).isEqualTo(2);
        assertThat(two.attempt.agreedNanos(two.now())).isEqualTo(agreedNanos);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCandidateReleasesItsHoldWhenItsOnlyVoterFollowsAnotherOrRestarts(boolean follows) {
        ElectionFixture server =
                new ElectionFixture(2, 3).withMatriarchPeers(1, 3).looking(vote(2, 9, 1));
        server.looks(1, vote(2, 9, 1), 2).afterMillis(30).looks(3, vote(3, 9, 1), 2);
        assertThat(server.attempt.candidate().value()).isEqualTo(2);

        if (follows) {
            server.follows(1, vote(3, 9, 1), 2);
        } else {
            server.looks(1, vote(1, 9, 1), 1);
        }

        assertThat(server.attempt.candidate().value()).isEqualTo(3);
    }
}
