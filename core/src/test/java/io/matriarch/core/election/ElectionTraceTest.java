package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.VoteRule;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the trace events from which the election journal explains an election. */
class ElectionTraceTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Vote FIVE = vote(5, 9, 1);

    @ParameterizedTest
    @CsvSource({
        "8, 2, 1, HIGHER_EPOCH",
        "10, 1, 1, HIGHER_ZXID",
        "9, 1, 1, HIGHER_SERVER_ID",
        "10, 1, 2, HIGHER_ZXID",
        "8, 1, 2, NEW_ROUND"
    })
    void aChangedVoteNamesItsRuleAndItsSender(long zxid, long epoch, long round, VoteRule rule) {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looks(2, vote(3, zxid, epoch), round);
        assertThat(one.traced(TraceEvent.VoteChanged.class)).singleElement().satisfies(changed -> {
            assertThat(changed.rule()).isEqualTo(rule);
            assertThat(changed.because()).isEqualTo(TWO.leader());
        });
    }

    @Test
    void anAgreementCountsOnlyMatchingVotes() {
        ElectionFixture five = new ElectionFixture(5, 5).looking(FIVE);
        five.looks(1, ONE, 1).looks(2, FIVE, 1).looks(3, FIVE, 1).looks(4, FIVE, 1);
        assertThat(five.traced(TraceEvent.QuorumAgreed.class))
                .containsExactly(new TraceEvent.QuorumAgreed(FIVE.inRound(1), 3, 5));
    }

    @Test
    void aSingleVoterReachesANewAgreementInEachRound() {
        ElectionFixture alone = new ElectionFixture(1, 1).starts(ONE);
        alone.attempt.abandon(alone.now(), "test");
        assertThat(alone.traced(TraceEvent.QuorumAgreed.class))
                .extracting(TraceEvent.QuorumAgreed::vote)
                .containsExactly(ONE.inRound(1), ONE.inRound(2));
    }

    @Test
    void aDecisionNamesTheNextState() {
        ElectionFixture leader =
                new ElectionFixture(3, 3).looking(THREE).looks(1, THREE, 1).refuses(2);
        ElectionFixture follower = new ElectionFixture(1, 3).looking(ONE).leads(3, THREE, 1);
        ElectionFixture observer = new ElectionFixture(4, 3)
                .looking(Vote.OF_OBSERVER)
                .leads(3, THREE, 1)
                .follows(1, THREE, 1);
        assertThat(List.of(leader, follower, observer))
                .extracting(server ->
                        server.traced(TraceEvent.LeaderDecided.class).get(0).as())
                .containsExactly(PeerState.LEADING, PeerState.FOLLOWING, PeerState.OBSERVING);
    }

    @Test
    void onlyTheFirstRefusedConnectionIsTraced() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        assertThat(one.refuses(3).traced(TraceEvent.PeerKnownDown.class))
                .containsExactly(new TraceEvent.PeerKnownDown(THREE.leader()));
        assertThat(one.forget().refuses(3).traced(TraceEvent.PeerKnownDown.class))
                .isEmpty();
    }

    @Test
    void aBetterVoteForAnExcludedCandidateIsTracedOncePerRound() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        for (long round = 2; round <= 3; round++) {
            one.couldNotJoin(THREE.leader()).looks(3, THREE, round);
            assertThat(one.traced(TraceEvent.VotePassedOver.class))
                    .containsExactly(new TraceEvent.VotePassedOver(THREE.inRound(round)));
            assertThat(one.forget().looks(2, THREE, round).traced(TraceEvent.VotePassedOver.class))
                    .isEmpty();
        }
    }
}
