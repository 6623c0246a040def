package io.matriarch.core.election.auth;

import static io.matriarch.core.election.auth.AuthElections.MATRIARCH_TAG;
import static io.matriarch.core.election.auth.AuthElections.SOME_TAG;
import static io.matriarch.core.election.auth.AuthElections.acks;
import static io.matriarch.core.election.auth.AuthElections.last;
import static io.matriarch.core.election.auth.AuthElections.server;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.DatagramFixture;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.election.VoteDatagram.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a server withholds its candidacy in favor of ZooKeeper 3.4 servers (ELECTION-9.3 g). */
class LegacyLeaderPreferenceTest {
    private static final Zxid LAST = Zxid.of(1, 4);

    /** Server 3, which has received a challenge from the ZooKeeper 3.4 server 2. */
    private static DatagramFixture deferring(int voters, Zxid zxid, long epoch) {
        DatagramFixture three = server(3, voters, true).looks(3, zxid, epoch);
        long tag = last(three, 2, Kind.REQUEST).tag();
        three.hears(
                2L, VoteDatagram.challenge(tag, PeerState.LOOKING, 0x100000007L).encode());
        assertThat(candidateOf(three)).isNull();
        return three;
    }

    /** Delivers the vote of a 3.4 server whose candidate's log ends at {@link #LAST}. */
    private static void votes(DatagramFixture to, long from, long leader, long round) {
        to.hears(from, VoteDatagram.request(SOME_TAG).encode());
        long challenge = last(to, from, Kind.CHALLENGE).challenge();
        to.hears(
                from,
                VoteDatagram.vote(SOME_TAG, new ServerId(leader), LAST, round, challenge)
                        .encode());
    }

    /** The candidate in the last vote; null if that vote does not count. */
    private static Long candidateOf(DatagramFixture sender) {
        VoteDatagram vote = last(sender, 2, Kind.VOTE);
        return vote.round() == 0 ? null : vote.leader().value();
    }

    /** A 3.4 server does not raise its zxid to its currentEpoch, so its vote can look older than it is. */
    @Test
    void anEquallyLongLogIsPreferredAfterAnEpochWithoutWrites() {
        DatagramFixture three = deferring(3, LAST, 2);
        votes(three, 2, 2, 1);
        assertThat(candidateOf(three)).isEqualTo(2);
    }

    @Test
    void anExcludedServerIsNotPreferred() {
        DatagramFixture three = deferring(3, LAST, 1).excludes(2);
        votes(three, 2, 2, 1);
        assertThat(candidateOf(three)).isNull();
    }

    @Test
    void aQuorumOfResponsiveMatriarchServersDoesNotDefer() {
        DatagramFixture three = deferring(3, LAST, 1);
        three.hears(1L, VoteDatagram.request(MATRIARCH_TAG).encode());
        assertThat(candidateOf(three)).isEqualTo(3);
    }

    @Test
    void aServerWithALongerLogRemainsACandidate() {
        DatagramFixture three = deferring(3, Zxid.of(1, 5), 1);
        votes(three, 2, 2, 1);
        three.hears(2L, VoteDatagram.request(SOME_TAG).encode());
        assertThat(candidateOf(three)).isEqualTo(3);
    }

    @Test
    void aDeferringServerLeadsIfA34ServerAlreadyFollowsIt() {
        DatagramFixture three = deferring(3, Zxid.ZERO, 0);
        assertThat(three.attempt().isLikelyToLead())
                .as("the quorum port must be open")
                .isTrue();
        acks(three, 2, PeerState.FOLLOWING, 3, 2);
        assertThat(three.afterMillis(100).decidedFor()).isEqualTo(3);
    }

    @Test
    void f14_a34LeaderIsNotExpectedToRespondPromptly() {
        DatagramFixture three = deferring(3, Zxid.ZERO, 0);
        acks(three, 2, PeerState.LEADING, 2, 2);
        assertThat(three.decidedFor()).isEqualTo(2);
        assertThat(three.attempt().isAmongMatriarchVoters()).isFalse();
    }

    @Test
    void aDeferringServerAdoptsALowerRoundOnlyUntilItHasVoted() {
        DatagramFixture three = deferring(3, LAST, 1).abandonsRound().abandonsRound();
        votes(three, 2, 2, 2);
        assertThat(candidateOf(three)).isEqualTo(2);
        assertThat(three.election().round()).isEqualTo(2);

        votes(three, 1, 1, 1);

        assertThat(three.election().round()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"2, 5", "1,"})
    void aVoteForASilentCandidateIsKeptUntilTheRoundChanges(long nextRound, Long adopted) {
        DatagramFixture three = deferring(5, LAST, 1).abandonsRound();
        votes(three, 2, 5, 2);
        votes(three, 1, 4, nextRound);
        assertThat(candidateOf(three)).isNull();

        three.hears(5L, VoteDatagram.request(SOME_TAG).encode());

        assertThat(candidateOf(three)).isEqualTo(adopted);
    }

    @Test
    void aDeferringServerDoesNotCountTheRoundZeroVoteOfAnother() {
        DatagramFixture server = AuthElections.server(3, 5, true).looks(3, Zxid.ZERO, 0);
        long tag = AuthElections.last(server, 2, Kind.REQUEST).tag();
        server.hears(
                2L, VoteDatagram.challenge(tag, PeerState.LOOKING, 0x100000007L).encode());
        server.hears(1L, VoteDatagram.request(AuthElections.MATRIARCH_TAG).encode());
        long challenge = AuthElections.last(server, 1, Kind.CHALLENGE).challenge();

        server.hears(
                1L,
                VoteDatagram.vote(AuthElections.MATRIARCH_TAG, new ServerId(1), Zxid.ZERO, 0, challenge)
                        .encode());

        assertThat(server.election().round()).isPositive();
    }
}
