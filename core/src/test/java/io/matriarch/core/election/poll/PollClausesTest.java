package io.matriarch.core.election.poll;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.DatagramFixture;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.PollDatagram;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The clauses of ELECTION-9.3 for elections by questions; their letters are those of its table. */
class PollClausesTest {
    private static final Bytes QUESTION = new PollDatagram.Question(0x68f6458c).encode();

    private static DatagramFixture looking(long self, int voters) {
        return new DatagramFixture(
                        self, voters, (membership, out) -> new LeaderElection(membership, out, new Random(7)))
                .looks(self, Zxid.ZERO, 0);
    }

    /** {@code server} answers the last question. */
    private static void names(DatagramFixture asker, long server, long leader, Zxid zxid) {
        asker.hears(server, answer(lastQuestion(asker, server), server, leader, zxid));
    }

    private static int lastQuestion(DatagramFixture asker, long to) {
        List<Bytes> sent = asker.sentTo(to);
        return ((PollDatagram.Question) PollDatagram.decode(sent.get(sent.size() - 1))).xid();
    }

    private static Bytes answer(int xid, long server, long leader, Zxid zxid) {
        return new PollDatagram.Answer(xid, new ServerId(server), new ServerId(leader), zxid).encode();
    }

    private static PollDatagram said(long leader, Zxid zxid) {
        return new PollDatagram.Answer(0x68f6458c, new ServerId(1), new ServerId(leader), zxid);
    }

    private static PollDatagram lastAnswer(DatagramFixture asked) {
        List<Bytes> answers = asked.answered();
        return PollDatagram.decode(answers.get(answers.size() - 1));
    }

    @Test
    void whoLooksAnswersWithItsVote() {
        DatagramFixture one = looking(1, 3).hears(null, QUESTION);
        assertThat(lastAnswer(one)).isEqualTo(said(1, Zxid.ZERO));
        names(one, 2, 2, Zxid.ZERO);
        names(one, 3, 3, Zxid.ZERO);
        assertThat(lastAnswer(one.hears(null, QUESTION))).isEqualTo(said(3, Zxid.ZERO));
    }

    @Test
    void aLeaderTellsTheEndOfItsHistoryAndAFollowerNothing() {
        DatagramFixture one = looking(1, 3);
        Vote own = Vote.ofZxid(new ServerId(1), Zxid.ZERO);
        one.hearsSettled(2, QUESTION, PeerState.LEADING, own, new Zxid(0x100000007L));
        assertThat(lastAnswer(one)).isEqualTo(said(1, new Zxid(0x100000007L)));
        one.hearsSettled(2, QUESTION, PeerState.FOLLOWING, Vote.ofZxid(new ServerId(3), new Zxid(9)), Zxid.ZERO);
        assertThat(lastAnswer(one)).isEqualTo(said(3, Zxid.ZERO));
    }

    @Test
    void questionsOfAnotherLengthGetNoAnswerAndLeaveNoTrace() {
        DatagramFixture one = looking(1, 3);
        for (int length : new int[] {3, 5, 40}) {
            one.hears(2L, Bytes.wrap(new byte[length]));
        }
        assertThat(one.answered()).isEmpty();
        one.hears(2L, QUESTION);
        assertThat(one.answered()).hasSize(1);
    }

    @Test
    void aQuorumThatNamesItMakesAServerLead() {
        DatagramFixture three = looking(3, 3);
        names(three, 1, 1, Zxid.ZERO);
        names(three, 2, 2, Zxid.ZERO);
        assertThat(three.decidedFor()).isNull();
        three.afterMillis(20);
        names(three, 1, 3, Zxid.ZERO);
        assertThat(three.decidedFor()).as("server 2 may still answer").isNull();
        assertThat(three.afterMillis(200).decidedFor()).isEqualTo(3);
    }

    /** ZOOKEEPER-131, ZOOKEEPER-569. */
    @Test
    void aServerThatDoesNotAnswerIsNotElected() {
        DatagramFixture one = looking(1, 3);
        names(one, 2, 3, new Zxid(9));
        one.afterMillis(200);
        assertThat(one.decidedFor()).isNull();
        assertThat(lastAnswer(one.hears(null, QUESTION))).isEqualTo(said(1, Zxid.ZERO));
    }

    @Test
    void followersSayZeroAndTheLeaderItselfMore() {
        DatagramFixture one = looking(1, 3);
        names(one, 2, 3, Zxid.ZERO);
        names(one, 3, 3, Zxid.of(1, 7));
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    @Test
    void a_aVoteClaimsTheBeginningOfItsEpochAtLeast() {
        DatagramFixture one = looking(1, 3).looks(1, Zxid.of(1, 4), 2).hears(null, QUESTION);
        assertThat(lastAnswer(one)).isEqualTo(said(1, Zxid.of(2, 0)));
    }

    @Test
    void k_aLateAnswerDoesNotCountInTheNextPoll() {
        DatagramFixture three = looking(3, 3);
        int old = lastQuestion(three, 1);
        three.afterMillis(220);
        assertThat(lastQuestion(three, 1)).isNotEqualTo(old);
        three.hears(1L, answer(old, 1, 3, Zxid.ZERO)).afterMillis(200);
        assertThat(three.decidedFor()).isNull();
    }

    @Test
    void anAnswerFromElsewhereDoesNotCount() {
        DatagramFixture three = looking(3, 3);
        three.hears(null, answer(lastQuestion(three, 1), 1, 3, Zxid.ZERO))
                .hears(2L, answer(lastQuestion(three, 1), 1, 3, Zxid.ZERO))
                .afterMillis(200);
        assertThat(three.decidedFor()).isNull();
    }

    @Test
    void whoDoesNotStandDoesNotAnswerUntilItKnowsSomebodyElse() {
        DatagramFixture one = looking(1, 3);
        one.election().quorumPortChecked(one.now(), "taken");
        assertThat(one.hears(null, QUESTION).answered()).isEmpty();
        names(one, 2, 2, Zxid.ZERO);
        one.afterMillis(200);
        assertThat(lastAnswer(one.hears(null, QUESTION))).isEqualTo(said(2, Zxid.ZERO));
    }

    @Test
    void theVoteAndTheDecisionAreTraced() {
        DatagramFixture one = looking(1, 3).afterMillis(7);
        names(one, 2, 3, Zxid.ZERO);
        names(one, 3, 3, Zxid.ZERO);
        assertThat(one.traced())
                .hasAtLeastOneElementOfType(TraceEvent.ElectionStarted.class)
                .hasAtLeastOneElementOfType(TraceEvent.VoteReceived.class)
                .hasAtLeastOneElementOfType(TraceEvent.VoteChanged.class)
                .endsWith(new TraceEvent.LeaderDecided(
                        new TraceEvent.Vote(0, Zxid.ZERO, new ServerId(3), 1),
                        PeerState.FOLLOWING,
                        TraceEvent.DecisionRule.ALL_HEARD,
                        7));
    }

    @Test
    void anAbandonedVoteIsTraced() {
        assertThat(looking(1, 3).forget().abandonsRound().traced())
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly("DecisionDropped", "ElectionStarted");
    }

    @Test
    void aSingleVoterLeadsWithoutWaitingForResponses() {
        assertThat(looking(1, 1).decidedFor()).isEqualTo(1);
    }

    /** ZOOKEEPER-131, ZOOKEEPER-569. */
    @Test
    void aCandidateThatStopsRespondingLosesTheVoteInTheNextPoll() {
        DatagramFixture one = looking(1, 3);
        names(one, 2, 2, Zxid.ZERO);
        names(one, 3, 3, Zxid.ZERO);

        names(one.afterMillis(20), 2, 2, Zxid.ZERO);

        assertThat(one.afterMillis(200).decidedFor()).isNull();
        assertThat(lastAnswer(one.hears(null, QUESTION))).isEqualTo(said(2, Zxid.ZERO));
        assertThat(one.traced())
                .filteredOn(TraceEvent.VoteChanged.class::isInstance)
                .extracting(event -> ((TraceEvent.VoteChanged) event).rule())
                .containsExactly(TraceEvent.VoteRule.HIGHER_SERVER_ID, TraceEvent.VoteRule.NEW_ROUND);
    }
}
