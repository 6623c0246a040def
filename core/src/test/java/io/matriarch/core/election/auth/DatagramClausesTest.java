package io.matriarch.core.election.auth;

import static io.matriarch.core.election.auth.AuthElections.SOME_TAG;
import static io.matriarch.core.election.auth.AuthElections.acks;
import static io.matriarch.core.election.auth.AuthElections.last;
import static io.matriarch.core.election.auth.AuthElections.looking;
import static io.matriarch.core.election.auth.AuthElections.sent;
import static io.matriarch.core.election.auth.AuthElections.server;
import static io.matriarch.core.election.auth.AuthElections.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.DatagramFixture;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.election.VoteDatagram.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clauses of ELECTION-9.3 for votes as datagrams; their letters are those of its table. */
class DatagramClausesTest {
    private static final long CHALLENGE = 0x7700000000000077L;

    @Test
    void aServerThatBeginsToLookVotesForItselfInRoundOne() {
        DatagramFixture one = looking(1, 3);
        VoteDatagram vote = last(one, 3, Kind.VOTE);
        assertThat(vote).isEqualTo(VoteDatagram.vote(vote.tag(), new ServerId(1), Zxid.ZERO, 1, 0));
        assertThat(one.sentTo(1)).as("its own echo would say nothing").isEmpty();
    }

    @Test
    void theHighestVoteIsAdoptedAndToldToAll() {
        DatagramFixture one = looking(1, 3).forget().hears(3L, vote(3, Zxid.ZERO, 1));
        assertThat(last(one, 2, Kind.VOTE).leader()).isEqualTo(new ServerId(3));
    }

    @Test
    void allVotersForOneMakeItLeadAtOnceAndAQuorumAfterAMoment() {
        DatagramFixture three = looking(3, 3).hears(1L, vote(3, Zxid.ZERO, 1));
        assertThat(three.decidedFor()).isNull();
        three.hears(2L, vote(3, Zxid.ZERO, 1));
        assertThat(three.decidedFor()).isEqualTo(3);
        DatagramFixture two = looking(2, 3).hears(1L, vote(2, Zxid.ZERO, 1)).afterMillis(99);
        assertThat(two.decidedFor()).isNull();
        assertThat(two.afterMillis(1).decidedFor()).isEqualTo(2);
    }

    /** ZOOKEEPER-1082: (epoch 2, short log) is newer than (epoch 1, long log). */
    @Test
    void a_aVoteClaimsTheBeginningOfItsEpochAtLeast() {
        DatagramFixture one = server(1, 3, false).looks(1, Zxid.of(1, 4), 2);
        assertThat(last(one, 2, Kind.VOTE).zxid()).isEqualTo(Zxid.of(2, 0));
        one.hears(2L, vote(2, Zxid.of(1, 5), 1));
        assertThat(last(one, 2, Kind.VOTE).leader()).isEqualTo(new ServerId(1));
    }

    @Test
    void a_whoTurnedOutToHaveAnOlderHistoryVotesForTheOtherWhateverItClaims() {
        DatagramFixture one = server(1, 3, false).looks(1, Zxid.of(1, 5), 1);
        one.hears(2L, vote(1, Zxid.of(1, 5), 1)).afterMillis(100).settles();
        assertThat(one.election().stepsDownForNewerHistory(one.now())).isTrue();
        one.looks(1, Zxid.of(1, 5), 1).forget().hears(2L, vote(2, Zxid.of(1, 4), 9));
        assertThat(last(one, 2, Kind.VOTE).leader()).isEqualTo(new ServerId(2));
        assertThat(one.afterMillis(1_000).decidedFor())
                .as("server 2 has to say that it leads")
                .isNull();
    }

    /** ZOOKEEPER-480, ZOOKEEPER-975. */
    @Test
    void b_aLeaderIsFollowedOnItsOwnWordOnly() {
        DatagramFixture one = looking(1, 3);
        acks(one, 2, PeerState.FOLLOWING, 3, 2);
        assertThat(one.afterMillis(1_000).decidedFor()).isNull();
        acks(one, 3, PeerState.LEADING, 3, 2);
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    @Test
    void b_anAcknowledgementOfAnEarlierElectionSaysNothing() {
        DatagramFixture one = looking(1, 3);
        VoteDatagram old = last(one, 3, Kind.VOTE);
        acks(one, 3, PeerState.LEADING, 3, 2);
        one.settles().looks(1, Zxid.ZERO, 1);
        one.hears(
                3L,
                VoteDatagram.ack(old.tag(), PeerState.LEADING, new ServerId(3), Zxid.ZERO, 2)
                        .encode());
        assertThat(one.decidedFor()).isNull();
    }

    /** ZOOKEEPER-975. */
    @Test
    void c_aLateServerThatHeardAllDoesNotLead() {
        DatagramFixture three = looking(3, 3).hears(1L, vote(1, Zxid.ZERO, 1)).hears(2L, vote(2, Zxid.ZERO, 1));
        assertThat(three.afterMillis(300).decidedFor()).isNull();
        acks(three, 1, PeerState.FOLLOWING, 2, 2);
        acks(three, 2, PeerState.LEADING, 2, 2);
        assertThat(three.decidedFor()).isEqualTo(2);
    }

    @Test
    void e_aVoteIsRepeatedWhetherOrNotItIsAcknowledged() {
        DatagramFixture one = looking(1, 3);
        acks(one, 2, PeerState.LOOKING, 2, 1);
        one.forget().afterMillis(800);
        assertThat(sent(one, 2, Kind.VOTE)).hasSize(2);
        assertThat(sent(one, 3, Kind.VOTE)).hasSize(2);
    }

    @Test
    void f_everyCopyOfAVoteIsAcknowledgedInEachState() {
        DatagramFixture one = looking(1, 3).forget();
        one.hears(2L, vote(2, Zxid.ZERO, 1)).hears(2L, vote(2, Zxid.ZERO, 1));
        assertThat(sent(one, 2, Kind.ACK))
                .hasSize(2)
                .allMatch(ack -> ack.tag() == SOME_TAG && ack.state() == PeerState.LOOKING && ack.round() == 1);
        Vote followed = Vote.ofZxid(new ServerId(3), Zxid.ZERO);
        one.forget().hearsSettled(2, vote(2, Zxid.ZERO, 1), PeerState.FOLLOWING, followed, Zxid.ZERO);
        assertThat(sent(one, 2, Kind.ACK))
                .containsExactly(VoteDatagram.ack(SOME_TAG, PeerState.FOLLOWING, new ServerId(3), Zxid.ZERO, 1));
    }

    @Test
    void g_aChallengeIsGivenAtOnceAndIsTheSameForEachCopy() {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0).forget();
        one.hears(2L, VoteDatagram.request(5).encode())
                .hears(2L, VoteDatagram.request(5).encode());
        List<VoteDatagram> given = sent(one, 2, Kind.CHALLENGE);
        assertThat(given).hasSize(2);
        assertThat(given.get(0)).isEqualTo(given.get(1));
        assertThat(given.get(0).challenge()).isNotZero();
        one.hears(2L, VoteDatagram.request(6).encode());
        assertThat(last(one, 2, Kind.CHALLENGE).challenge())
                .isNotEqualTo(given.get(0).challenge());
    }

    @Test
    void g_aVoteLeavesWithItsChallengeAndTheNextOnesWithTheSame() {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        assertThat(sent(one, 2, Kind.VOTE)).isEmpty();
        assertThat(sent(one.afterMillis(300), 2, Kind.REQUEST)).hasSize(4);
        long tag = last(one, 2, Kind.REQUEST).tag();
        one.hears(2L, VoteDatagram.challenge(tag, PeerState.LOOKING, CHALLENGE).encode());
        VoteDatagram vote = VoteDatagram.vote(tag, new ServerId(1), Zxid.ZERO, 1, CHALLENGE);
        assertThat(sent(one, 2, Kind.VOTE)).containsExactly(vote);
        acks(one, 2, PeerState.LOOKING, 2, 1);
        assertThat(sent(one.forget().afterMillis(400), 2, Kind.VOTE)).containsExactly(vote);
        assertThat(sent(one, 2, Kind.REQUEST))
                .as("it has acknowledged that challenge")
                .isEmpty();
        assertThat(sent(one.afterMillis(400), 2, Kind.REQUEST))
                .as("it may have been started anew")
                .hasSize(1);
    }

    /** What server 2 of 3.4 answers, beside a number that it counts from 0. */
    private static DatagramFixture beside34(Zxid last) {
        DatagramFixture three = server(3, 3, true).looks(3, last, last.epoch());
        three.hears(2L, VoteDatagram.request(SOME_TAG).encode()).afterMillis(100);
        long tag = last(three, 2, Kind.REQUEST).tag();
        return three.hears(
                2L, VoteDatagram.challenge(tag, PeerState.LOOKING, 1L << 32 | 7).encode());
    }

    private static void votes(DatagramFixture to, long leader, Zxid zxid) {
        long challenge = last(to, 2, Kind.CHALLENGE).challenge();
        to.hears(
                2L,
                VoteDatagram.vote(SOME_TAG, new ServerId(leader), zxid, 1, challenge)
                        .encode());
    }

    /** It has voted for itself, and would have to hear its own vote for us first. */
    @Test
    void g_aServerOf34GoesFirstIfItsLogIsAsLong() {
        DatagramFixture three = beside34(Zxid.of(1, 4));
        assertThat(last(three, 2, Kind.VOTE).round())
                .as("a vote that counts nowhere")
                .isZero();
        votes(three, 2, Zxid.of(1, 4));
        assertThat(last(three, 2, Kind.VOTE)).matches(vote -> vote.leader().value() == 2 && vote.round() == 1);
    }

    @Test
    void g_oursStandsIfItsLogIsLongerOrNobodyElseDoes() {
        DatagramFixture newer = beside34(Zxid.of(1, 5));
        votes(newer, 2, Zxid.of(1, 4));
        assertThat(last(newer, 2, Kind.VOTE)).matches(vote -> vote.leader().value() == 3 && vote.round() == 1);
        DatagramFixture alone = beside34(Zxid.of(1, 4)).afterMillis(9_000);
        assertThat(last(alone, 2, Kind.VOTE).round()).isZero();
        assertThat(last(alone.afterMillis(1_000), 2, Kind.VOTE).round()).isEqualTo(1);
    }

    /** It cannot say so, as it reads nothing; its connection does. */
    @Test
    void g_aServerOf34ThatConnectsHasVotedForThisOne() {
        DatagramFixture three = beside34(Zxid.ZERO);
        three.awaitedBy(2).afterMillis(100);
        assertThat(three.decidedFor()).isEqualTo(3);
    }

    @Test
    void g_whoAsksAndAnswersNothingIsToBeRestarted() {
        DatagramFixture three = beside34(Zxid.ZERO);
        Bytes request = VoteDatagram.request(SOME_TAG + 1).encode();
        three.afterMillis(19_999).hears(2L, request);
        assertThat(three.warnings()).isEmpty();
        three.afterMillis(1).hears(2L, request).hears(2L, request);
        assertThat(three.warnings()).singleElement().asString().contains("server 2 sends votes", "start them again");
    }

    @Test
    void aVoteWithoutTheRightChallengeIsNeitherCountedNorAcknowledgedAndTheNextIs() {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        one.hears(2L, VoteDatagram.request(5).encode());
        long challenge = last(one, 2, Kind.CHALLENGE).challenge();
        one.forget().hears(2L, vote(2, Zxid.ZERO, 1));
        assertThat(one.sentTo(2)).isEmpty();
        one.hears(
                2L,
                VoteDatagram.vote(5, new ServerId(2), Zxid.ZERO, 1, challenge).encode());
        assertThat(sent(one, 2, Kind.ACK)).hasSize(1);
    }

    /** Its own vote may have got lost, and it casts no other one while it tries to connect. */
    @Test
    void g_aServerOf34ThatFollowsThisOneCountsAsIfItsVoteHadCome() {
        DatagramFixture three = looking(3, 3);
        acks(three, 1, PeerState.FOLLOWING, 3, 2);
        three.afterMillis(150);
        assertThat(three.decidedFor()).as("ours follow only who leads").isNull();
        assertThat(three.election().isJoinedLate()).isFalse();
        three.hears(1L, vote(1, Zxid.ZERO, 1));
        acks(three, 1, PeerState.FOLLOWING, 3, 2);
        three.afterMillis(150);
        assertThat(three.decidedFor()).isEqualTo(3);
        assertThat(three.election().isJoinedLate()).isTrue();
    }

    /** Otherwise servers of 3.4 delete challenges that they gave out under the same number. */
    @Test
    void h_tagsAreAboveThoseOf34() {
        assertThat(last(looking(1, 3), 2, Kind.VOTE).tag()).isGreaterThanOrEqualTo(1L << 32);
    }

    @Test
    void j_whoIsNotListedIsNeitherCountedNorAnswered() {
        DatagramFixture one = looking(1, 3).forget();
        one.hears(null, vote(1, Zxid.ZERO, 1)).hears(1L, vote(1, Zxid.ZERO, 1)).afterMillis(200);
        assertThat(one.decidedFor()).isNull();
        assertThat(one.sentTo(1)).isEmpty();
    }

    /** ZOOKEEPER-3223. */
    @Test
    void l_whatCannotBeReadIsIgnoredAndTheNextVoteIsAcknowledged() {
        DatagramFixture one = looking(1, 3).forget();
        byte[] strange = vote(2, Zxid.ZERO, 1).toByteArray();
        strange[15] = 3;
        one.hears(2L, Bytes.wrap(strange)).hears(2L, Bytes.wrap(new byte[47])).hears(2L, vote(2, Zxid.ZERO, 1));
        assertThat(sent(one, 2, Kind.ACK)).hasSize(1);
    }

    @Test
    void votesThatWereOvertakenDoNotCount() {
        DatagramFixture three = looking(3, 3).hears(1L, vote(3, Zxid.ZERO, 1)).hears(1L, vote(1, Zxid.ZERO, 1));
        assertThat(three.afterMillis(100).decidedFor()).isEqualTo(3);
    }

    @Test
    void aVoteOfAHigherRoundTakesUsThereAndForgetsTheOthers() {
        DatagramFixture three = looking(3, 3).hears(1L, vote(3, Zxid.ZERO, 1)).hears(2L, vote(2, Zxid.ZERO, 5));
        assertThat(three.afterMillis(200).decidedFor()).isNull();
        assertThat(last(three, 1, Kind.VOTE).round()).isEqualTo(5);
    }

    @Test
    void whoIsInAnOlderRoundIsNotCountedAndToldOurs() {
        DatagramFixture two = looking(2, 3).hears(3L, vote(2, Zxid.ZERO, 4)).forget();
        two.hears(1L, vote(2, Zxid.ZERO, 3));
        assertThat(last(two, 1, Kind.VOTE).round()).isEqualTo(4);
    }

    /** A candidate may die while others still vote for it. One of 3.4 may only wait for challenges. */
    @ParameterizedTest
    @CsvSource({"0x200000000, 2000", "3, 15000"})
    void nobodyVotesForAServerThatIsSilent(String tag, int silentMillis) {
        DatagramFixture one = looking(1, 3).hears(2L, vote(3, Zxid.ZERO, 1));
        assertThat(last(one, 2, Kind.VOTE).leader()).isEqualTo(new ServerId(1));
        one.hears(
                3L,
                VoteDatagram.vote(Long.decode(tag), new ServerId(3), Zxid.ZERO, 1, 0)
                        .encode());
        one.afterMillis(silentMillis - 1);
        assertThat(last(one, 2, Kind.VOTE).leader()).isEqualTo(new ServerId(3));
        one.afterMillis(1);
        assertThat(last(one, 2, Kind.VOTE)).matches(vote -> vote.leader().equals(new ServerId(1)) && vote.round() == 2);
    }

    @Test
    void eachStepOfAnElectionIsTraced() {
        DatagramFixture one = looking(1, 3).hears(3L, vote(3, Zxid.ZERO, 1)).afterMillis(7);
        acks(one, 3, PeerState.LEADING, 3, 1);
        one.hears(3L, vote(3, Zxid.ZERO, 2)).abandonsRound();

        TraceEvent.Vote three = new TraceEvent.Vote(0, Zxid.ZERO, new ServerId(3), 1);
        assertThat(one.traced())
                .contains(
                        new TraceEvent.QuorumAgreed(three, 2, 3),
                        new TraceEvent.LeaderDecided(
                                three, PeerState.FOLLOWING, TraceEvent.DecisionRule.LEADER_WORD, 7))
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly(
                        "ElectionStarted",
                        "VoteReceived",
                        "VoteChanged",
                        "QuorumAgreed",
                        "VoteReceived",
                        "LeaderDecided",
                        "DecisionDropped",
                        "VoteReceived",
                        "VoteChanged",
                        "QuorumAgreed",
                        "DecisionDropped",
                        "ElectionStarted");
    }

    @Test
    void aVoteForASilentServerIsAdoptedAsSoonAsThatServerResponds() {
        DatagramFixture one = looking(1, 3).hears(2L, vote(3, Zxid.ZERO, 1));
        acks(one, 3, PeerState.LOOKING, 3, 1);
        assertThat(last(one, 2, Kind.VOTE).leader()).isEqualTo(new ServerId(3));
    }

    @Test
    void b_aFollowersReportFromAnAbandonedRoundDoesNotConfirmALeader() {
        DatagramFixture one = looking(1, 5);
        acks(one, 2, PeerState.FOLLOWING, 3, 2);
        acks(one.abandonsRound(), 3, PeerState.LEADING, 3, 2);
        assertThat(one.decidedFor()).isNull();
        acks(one, 2, PeerState.FOLLOWING, 3, 2);
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    @Test
    void g_theCandidacyIsWithheldUntilALearnerConnectsOrTheTimerFires() {
        DatagramFixture three = beside34(Zxid.ZERO).awaitedBy();
        assertThat(last(three, 2, Kind.VOTE).round()).isZero();

        // An abandoned round restarts the 10 s. The challenges then shift the resends, so that none coincides with
        // their end.
        three.abandonsRound().afterMillis(33);
        for (long server = 1; server <= 2; server++) {
            long tag = last(three, server, Kind.REQUEST).tag();
            three.hears(server, VoteDatagram.request(SOME_TAG).encode());
            three.hears(
                    server,
                    VoteDatagram.challenge(tag, PeerState.LOOKING, 1L << 32 | 8).encode());
        }
        assertThat(three.afterMillis(10_000 - 33 - 1).millisUntilDeadline()).isOne();
    }

    @Test
    void aSingleVoterLeadsAtOnce_andEachDecisionEndsItsRound() {
        DatagramFixture alone = looking(1, 1);
        assertThat(alone.decidedFor()).isEqualTo(1);
        assertThat(alone.settles().election().round()).isEqualTo(2);
    }
}
