package io.matriarch.core.election.auth;

import static io.matriarch.core.election.auth.AuthElections.SOME_TAG;
import static io.matriarch.core.election.auth.AuthElections.last;
import static io.matriarch.core.election.auth.AuthElections.sent;
import static io.matriarch.core.election.auth.AuthElections.server;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.DatagramFixture;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.election.VoteDatagram.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the challenges of {@code electionAlg=2} (ELECTION-9.2, ELECTION-9.3 g). */
class ChallengeTest {
    private static final long CHALLENGE = 0x7700000000000077L;

    private static void challenges(DatagramFixture receiver, long tag, long challenge) {
        receiver.hears(
                2L, VoteDatagram.challenge(tag, PeerState.LOOKING, challenge).encode());
    }

    @Test
    void aChallengeDependsOnTheSecretTheSenderAndTheTag() {
        List<Long> issued = new ArrayList<>();
        Random random = new Random(7);
        for (int restart = 0; restart < 4; restart++) {
            DatagramFixture one =
                    new DatagramFixture(1, 5, (members, out) -> new AuthFastLeaderElection(members, true, out, random));
            one.looks(1, Zxid.ZERO, 0);
            for (long sender = 2; sender <= 5; sender++) {
                for (long tag = 0; tag < 16; tag++) {
                    one.forget().hears(sender, VoteDatagram.request(tag).encode());
                    issued.add(last(one, sender, Kind.CHALLENGE).challenge());
                }
            }
        }
        assertThat(issued).doesNotHaveDuplicates();
    }

    @Test
    void aChallengeStaysValidForLaterVotesOfTheAttempt() {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        long tag = last(one, 2, Kind.REQUEST).tag();
        challenges(one, tag, CHALLENGE);
        assertThat(last(one.abandonsRound(), 2, Kind.VOTE))
                .isEqualTo(VoteDatagram.vote(tag, new ServerId(1), Zxid.ZERO, 2, CHALLENGE));
    }

    @Test
    void aVoteIsResentForANewChallengeButNotForADuplicate() {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        long tag = last(one, 2, Kind.REQUEST).tag();
        challenges(one, tag, CHALLENGE);
        challenges(one, tag, CHALLENGE);
        challenges(one, tag, CHALLENGE + 1);
        assertThat(sent(one, 2, Kind.VOTE))
                .extracting(VoteDatagram::challenge)
                .containsExactly(CHALLENGE, CHALLENGE + 1);
    }

    @ParameterizedTest
    @CsvSource({"0x100000000, true", "0x57fffffff, true", "0x580000000, false", "0x7700000000000000, false"})
    void zooKeeper34IsRecognizedByACounterAnd31RandomBitsInItsChallenge(long challenge, boolean is34) {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        challenges(one, last(one, 2, Kind.REQUEST).tag(), challenge);
        assertThat(one.election().isJoinedLate()).isEqualTo(is34);
    }

    @Test
    void theTagOfTheLatestRequestShowsWhetherAServerRuns34() {
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        one.hears(2L, VoteDatagram.request((1L << 32) - 1).encode());
        assertThat(one.election().isJoinedLate()).isTrue();
        one.hears(2L, VoteDatagram.request(1L << 32).encode());
        assertThat(one.election().isJoinedLate()).as("after an upgrade").isFalse();
    }

    @Test
    void theWarningAboutAStuckServerIsTimedFromItsFirstRequest() {
        Bytes request = VoteDatagram.request(SOME_TAG).encode();
        DatagramFixture one = server(1, 3, true).looks(1, Zxid.ZERO, 0);
        assertThat(one.afterMillis(30_000).hears(2L, request).warnings()).isEmpty();
        assertThat(one.afterMillis(30_000).hears(2L, request).warnings()).hasSize(1);
    }
}
