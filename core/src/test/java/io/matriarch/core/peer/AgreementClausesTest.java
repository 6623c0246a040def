package io.matriarch.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ELECTION-F11 to ELECTION-F13: one declared leader per election, and the connection that is opened while voting. */
class AgreementClausesTest {
    private static final int HOLD_MILLIS = 1_500;

    /** A Matriarch server with an empty history votes for {@code leader}. */
    private static void votes(PeerFixture to, long from, long leader, long round) {
        Notification n = new Notification(PeerState.LOOKING, new ServerId(leader), Zxid.ZERO, round, 0, 2, null)
                .with(new HistoryClaim(EnsembleId.NONE, true, Zxid.ZERO, null));
        to.step(new Event.NotificationReceived(new ServerId(from), n));
    }

    /** Servers 1 to 3 of five vote for server 3 in round 1, while the other two are down. */
    private static PeerFixture agreedOnThree(long self) {
        PeerFixture server = new PeerFixture(self, 5).refuses(4).refuses(5);
        for (long from = 3; from > 0; from--) {
            votes(server, from, 3, 1);
        }
        return server;
    }

    @Test
    void f11_aVoterThatHasDecidedDefersABetterVoteAndANewerRound() {
        PeerFixture one = agreedOnThree(1);
        ScriptedLeader three = one.dialed().accepts();
        one.forget();
        votes(one, 5, 5, 1);
        votes(one, 4, 4, 2);
        assertThat(one.status().round()).isEqualTo(1);
        assertThat(one.toldTo(2)).isEmpty();
        three.leaderInfo(1);
        assertThat(one.status().role()).isEqualTo(PeerState.FOLLOWING);
        assertThat(one.toldTo(4)).containsExactly("FOLLOWING (3, (0,0), 0)");
        assertThat(one.toldTo(5)).containsExactly("FOLLOWING (3, (0,0), 0)");
    }

    @Test
    void f11_theCandidateReleasesItsVotersByVotingForAnother() {
        PeerFixture one = agreedOnThree(1);
        ScriptedLeader three = one.dialed().accepts();
        votes(one, 5, 5, 1);
        votes(one, 3, 4, 1);
        assertThat(three.got()).endsWith("CLOSED");
        assertThat(one.toldTo(2)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @Test
    void f11_theCandidateReleasesItsVotersByFollowingAnother() {
        PeerFixture one = agreedOnThree(1);
        one.says(5, PeerState.LEADING, 5, Zxid.ZERO, 0).says(3, PeerState.FOLLOWING, 5, Zxid.ZERO, 0);
        assertThat(dialed(one)).containsExactly(3L, 5L);
    }

    @Test
    void f11_aDeadCandidateIsAbandonedImmediately() {
        PeerFixture one = agreedOnThree(1);
        votes(one, 5, 5, 2);
        one.refuses(3);
        assertThat(one.toldTo(2)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @ParameterizedTest
    @CsvSource({"false, 400", "true, 1500"})
    void f11_aSilentCandidateIsHeldForALimitedTime(boolean isConnected, int holdMillis) {
        PeerFixture one = agreedOnThree(1);
        if (isConnected) {
            one.afterMillis(100).dialed().accepts();
        }
        votes(one, 5, 5, 1);
        one.afterMillis(holdMillis - 1);
        assertThat(one.toldTo(2)).endsWith("LOOKING (3, (0,0), 0)");
        one.afterMillis(1);
        assertThat(one.toldTo(2)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @Test
    void f11_aConnectionToAZooKeeperCandidateDoesNotExtendTheHold() {
        PeerFixture one = agreedOnThree(1).looks(3, 3, Zxid.ZERO, 0);
        one.dialed().accepts();
        votes(one, 5, 5, 1);
        assertThat(one.afterMillis(400).toldTo(2)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @Test
    void f11_theDeferredVoteOfAServerThatDiedIsDiscarded() {
        PeerFixture one = agreedOnThree(1);
        votes(one, 5, 5, 1);
        one.refuses(5).afterMillis(HOLD_MILLIS);
        assertThat(one.toldTo(2)).endsWith("LOOKING (3, (0,0), 0)");
    }

    /** Server 2 lost its quorum and has not noticed yet. With server 1 it would have a quorum again. */
    @Test
    void f11_aVoterThatHasDecidedDoesNotCompleteTheQuorumOfADefeatedLeader() {
        PeerFixture one = new PeerFixture(1, 3);
        votes(one, 3, 3, 1);
        ScriptedLeader three = one.refuses(2).dialed().accepts();
        one.says(2, PeerState.LEADING, 2, Zxid.ZERO, 0);
        assertThat(three.got()).containsExactly("FOLLOWERINFO (0,0)");
        assertThat(dialed(one.refuses(3))).as("once server 3 is dead").containsExactly(3L, 2L);
    }

    @Test
    void f11_aLeaderWithAQuorumOfOtherServersIsJoinedImmediately() {
        PeerFixture one = agreedOnThree(1);
        one.says(5, PeerState.LEADING, 5, Zxid.ZERO, 0);
        one.says(4, PeerState.FOLLOWING, 5, Zxid.ZERO, 0).says(2, PeerState.FOLLOWING, 5, Zxid.ZERO, 0);
        assertThat(dialed(one)).containsExactly(3L, 5L);
    }

    @Test
    void f12_aCandidateDoesNotWaitForADeadVoter() {
        PeerFixture three = agreedOnThree(3);
        votes(three, 5, 5, 1);
        assertThat(three.refuses(2).toldTo(1)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @Test
    void f12_aCandidateLeadsWhenAQuorumHasConnectedAndAnswersTheLateServer() {
        PeerFixture three = agreedOnThree(3);
        ScriptedLearner one = three.learner(1).followerInfo(0);
        votes(three, 5, 5, 1);
        three.learner(9).followerInfo(0);
        three.learner(2).sends(PacketType.FOLLOWERINFO, Zxid.ZERO, Bytes.EMPTY);
        assertThat(three.status().role()).isEqualTo(PeerState.LOOKING);
        three.learner(2).followerInfo(0);
        assertThat(one.got()).containsExactly("LEADERINFO (1,0)");
        assertThat(three.toldTo(5)).endsWith("LEADING (3, (0,0), 0)");
    }

    @Test
    void f12_aCandidateThatCountedOutdatedVotesJoinsTheWinnerInTheSameRound() {
        PeerFixture three = agreedOnThree(3);
        votes(three, 1, 5, 1);
        assertThat(three.status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(three.status().round()).isEqualTo(1);
        assertThat(three.toldTo(2)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @Test
    void f12_aCandidateWithoutConnectionsLeadsAfterTheHoldUnlessItIsChallenged() {
        assertThat(agreedOnThree(3).afterMillis(HOLD_MILLIS).status().role()).isEqualTo(PeerState.LEADING);
        PeerFixture challenged = agreedOnThree(3);
        votes(challenged, 5, 5, 1);
        assertThat(challenged.afterMillis(HOLD_MILLIS).status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(challenged.toldTo(1)).endsWith("LOOKING (5, (0,0), 0)");
    }

    @Test
    void f12_theVoteOfAZooKeeperServerCountsWithoutAConnection() {
        PeerFixture three = new PeerFixture(3, 5).refuses(4).refuses(5).votesForUs(1);
        votes(three, 2, 3, 1);
        assertThat(three.status().role()).isEqualTo(PeerState.LOOKING);
        three.learner(2).followerInfo(0);
        assertThat(three.status().role()).isEqualTo(PeerState.LEADING);
    }

    /** A follower of server 5 in epoch 1, which has just lost that leader. */
    private static PeerFixture afterLosingFive(long self) {
        PeerFixture server = new PeerFixture(self, 5);
        ScriptedLeader five = server.follows(5, 1);
        server.forget();
        five.disconnects();
        return server;
    }

    private static List<Long> dialed(PeerFixture server) {
        return server.effects(Effect.ConnectToLeader.class).stream()
                .map(connect -> connect.leader().value())
                .toList();
    }

    private static void agreeOn(PeerFixture one, long leader, Zxid zxid) {
        for (long from = 2; from <= 4; from++) {
            one.looks(from, leader, zxid, 1);
        }
        one.refuses(5);
    }

    @Test
    void f13_aFollowerConnectsToTheExpectedWinnerAndSendsNothingUntilItDecides() {
        PeerFixture one = afterLosingFive(1);
        ScriptedLeader four = one.dialed().accepts();
        one.looks(2, 2, Zxid.ZERO, 1).looks(3, 3, Zxid.ZERO, 1);
        assertThat(four.got()).isEmpty();
        agreeOn(one, 4, Zxid.ZERO);
        assertThat(four.got()).containsExactly("FOLLOWERINFO (1,0)");
        assertThat(dialed(one)).containsExactly(4L);
    }

    @Test
    void f13_theConnectionMovesToAServerWithANewerHistory() {
        PeerFixture one = afterLosingFive(1);
        ScriptedLeader four = one.dialed().accepts();
        one.looks(2, 2, Zxid.of(1, 7), 1);
        assertThat(four.got()).containsExactly("CLOSED");
        assertThat(dialed(one)).containsExactly(4L, 2L);
    }

    @Test
    void f13_aRefusedConnectionIsRepeatedOnlyAtTheDecision() {
        PeerFixture one = afterLosingFive(1);
        one.dialed().disconnects();
        assertThat(dialed(one.afterMillis(500))).containsExactly(4L);
        agreeOn(one, 4, Zxid.ZERO);
        assertThat(one.dialed().accepts().got()).containsExactly("FOLLOWERINFO (1,0)");
    }

    @Test
    void f13_theExpectedWinnerListensAndBothSidesGiveUpWithoutAQuorum() {
        PeerFixture four = afterLosingFive(4);
        assertThat(four.effects(Effect.ListenForLearners.class)).hasSize(1);
        assertThat(four.afterMillis(1_000).effects(Effect.StopListening.class)).hasSize(1);
        PeerFixture one = afterLosingFive(1);
        ScriptedLeader expected = one.dialed().accepts();
        one.afterMillis(1_000);
        assertThat(expected.got()).containsExactly("CLOSED");
    }
}
