package io.matriarch.core.election.auth;

import static io.matriarch.core.election.auth.AuthElections.MATRIARCH_TAG;
import static io.matriarch.core.election.auth.AuthElections.acks;
import static io.matriarch.core.election.auth.AuthElections.last;
import static io.matriarch.core.election.auth.AuthElections.looking;
import static io.matriarch.core.election.auth.AuthElections.server;
import static io.matriarch.core.election.auth.AuthElections.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.DatagramFixture;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.election.VoteDatagram.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests rounds, reordered datagrams and excluded candidates in AuthFastLeaderElection (ELECTION-9.2, ELECTION-9.3). */
class DatagramRoundsTest {
    private static final long FINAL_WAIT_MILLIS = 100;
    private static final long ROUND_MILLIS = 5_000;

    private static Bytes voteFor(long leader, long round) {
        return VoteDatagram.vote(MATRIARCH_TAG, new ServerId(leader), Zxid.ZERO, round, 0)
                .encode();
    }

    /** Checks the last vote sent to server 2. Round 0 means that the sender has no candidate. */
    private static void assertVote(DatagramFixture sender, long leader, long round) {
        VoteDatagram vote = last(sender, 2, Kind.VOTE);
        assertThat(vote.leader()).isEqualTo(new ServerId(leader));
        assertThat(vote.round()).as("round").isEqualTo(round);
    }

    @Test
    void aRoundTimesOutIfAQuorumVotedWithoutAgreeing() {
        DatagramFixture five = looking(5, 5).hears(1L, voteFor(1, 1)).hears(2L, voteFor(2, 1));
        assertVote(five.afterMillis(ROUND_MILLIS - 1), 5, 1);
        assertThat(five.millisUntilDeadline()).isOne();
        assertVote(five.afterMillis(1), 5, 2);
    }

    @Test
    void aMinorityStaysInItsRound() {
        DatagramFixture five = looking(5, 5).hears(1L, voteFor(1, 1));
        assertVote(five.afterMillis(ROUND_MILLIS + 1), 5, 1);
        assertThat(five.millisUntilDeadline()).isPositive();
    }

    @Test
    void aWithdrawalEndsTheRoundOnlyIfItComesFromTheCandidate() {
        DatagramFixture one = looking(1, 3).hears(3L, voteFor(3, 1));
        assertVote(one.hears(2L, voteFor(2, 0)), 3, 1);
        assertVote(one.hears(3L, voteFor(3, 0)), 1, 2);
    }

    @Test
    void aServerIsACandidateOnlyWhileItsQuorumPortIsAvailable() {
        DatagramFixture three = looking(3, 3);
        three.election().quorumPortChecked(three.now(), "taken");
        assertVote(three, 3, 0);
        assertVote(three.hears(1L, voteFor(1, 1)), 3, 0);

        three.election().quorumPortChecked(three.now(), null);

        assertVote(three, 3, 2);
    }

    @Test
    void aServerWithoutAQuorumPortDoesNotAdoptAVoteForItself() {
        DatagramFixture three = looking(3, 3);
        three.election().quorumPortChecked(three.now(), "taken");
        three.hears(1L, voteFor(3, 2)).hears(2L, voteFor(3, 2));
        assertVote(three, 3, 0);
        assertThat(three.decidedFor()).isNull();
    }

    @Test
    void aVoteForAnExcludedCandidateIsAdoptedWhenTheExclusionTimesOut() {
        DatagramFixture one = looking(1, 3).excludes(3).hears(3L, voteFor(3, 1));
        assertVote(one, 1, 1);
        assertVote(one.afterMillis(1_000), 3, 1);
    }

    @Test
    void anExclusionEndsAfterSomeRounds() {
        DatagramFixture one = looking(1, 3).excludes(3);
        for (int round = 1; round < 10; round++) {
            one.abandonsRound();
        }
        assertVote(one.hears(3L, voteFor(3, 10)), 3, 10);
    }

    @Test
    void aServerThatExcludedItselfBecomesACandidateIfNoLeaderIsElected() {
        DatagramFixture three = server(3, 3, false);
        three.election().reachability().wasNotJoined(three.now(), 4_000);
        assertVote(three.looks(3, Zxid.ZERO, 0), 3, 0);
        assertVote(three.afterMillis(ROUND_MILLIS), 3, 1);
    }

    @Test
    void anExcludedLeaderIsJoinedOnlyIfItHasAQuorumWithoutThisServer() {
        DatagramFixture one = looking(1, 3).excludes(3);
        acks(one, 3, PeerState.LEADING, 3, 2);
        assertThat(one.decidedFor()).isNull();
        acks(one, 2, PeerState.FOLLOWING, 3, 2);
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    @Test
    void a_aServerYieldsToShorterLogsOnlyUntilALeaderIsFound() {
        DatagramFixture one = server(1, 3, false);
        assertThat(one.election().stepsDownForNewerHistory(one.now())).isTrue();
        acks(one.looks(1, Zxid.of(1, 5), 1), 3, PeerState.LEADING, 3, 2);

        one.settles().looks(1, Zxid.of(2, 5), 2).hears(2L, vote(2, Zxid.of(2, 4), 9));

        assertThat(last(one, 2, Kind.VOTE).zxid()).isEqualTo(Zxid.of(2, 5));
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 3", "3,"})
    void onlyAVoteFromALaterRoundShowsThatTheLeaderIsLookingAgain(long round, Long decided) {
        DatagramFixture one = looking(1, 3);
        acks(one, 3, PeerState.LEADING, 3, 2);
        assertThat(one.hears(3L, voteFor(3, round)).decidedFor()).isEqualTo(decided);
    }

    @ParameterizedTest
    @CsvSource({"2,", "4, 3", "6, 3"})
    void aFollowersReportReplacesItsPreviousOneUnlessItsRoundIsOlder(long round, Long decided) {
        DatagramFixture one = looking(1, 5);
        acks(one, 3, PeerState.LEADING, 3, round);
        acks(one, 2, PeerState.FOLLOWING, 5, 4);
        acks(one, 2, PeerState.FOLLOWING, 3, round);
        assertThat(one.decidedFor()).isEqualTo(decided);
    }

    @Test
    void b_anAcknowledgmentOfATagThatWasNeverSentConfirmsNoLeader() {
        DatagramFixture one = looking(1, 3);
        long unused =
                Math.max(last(one, 2, Kind.VOTE).tag(), last(one, 3, Kind.VOTE).tag()) + 1;
        one.hears(
                3L,
                VoteDatagram.ack(unused, PeerState.LEADING, new ServerId(3), Zxid.ZERO, 2)
                        .encode());
        assertThat(one.decidedFor()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"2,", "3, 3"})
    void aVoteStopsCountingWhenItsVoterFollowsAnotherServer(long followed, Long decided) {
        DatagramFixture three = looking(3, 3).hears(1L, voteFor(3, 1));
        acks(three, 1, PeerState.FOLLOWING, followed, 2);
        assertThat(three.afterMillis(FINAL_WAIT_MILLIS).decidedFor()).isEqualTo(decided);
    }

    @Test
    void votesThatArrivedWhileTheQuorumPortWasUnavailableCountAsSoonAsItIsFree() {
        DatagramFixture three = looking(3, 3);
        three.election().quorumPortChecked(three.now(), "taken");
        three.hears(1L, voteFor(3, 2)).hears(2L, voteFor(3, 2));

        three.election().quorumPortChecked(three.now(), null);

        assertThat(three.decidedFor()).isEqualTo(3);
        assertThat(three.attempt().decision().rule()).isEqualTo(DecisionRule.ALL_HEARD);
    }

    @Test
    void aCandidateExpectsToLeadOnceAQuorumAgrees() {
        DatagramFixture three = looking(3, 3);
        assertThat(three.attempt().isLikelyToLead()).isFalse();
        assertThat(three.hears(1L, voteFor(3, 1)).attempt().isLikelyToLead()).isTrue();
    }
}
