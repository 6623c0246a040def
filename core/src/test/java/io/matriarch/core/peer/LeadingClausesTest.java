package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.Vote;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when an elected server steps down (ELECTION-F7, ELECTION-F14), and what follows. */
class LeadingClausesTest {
    private static final int INIT_MILLIS = PeerFixture.INIT_LIMIT * PeerFixture.TICK;
    private static final Zxid LAST = z(1, 2);

    private final PeerFixture three = PeerFixture.withHistory(3, 3).elected();

    @Test
    void aVoterThatVotesForTheLeaderAgainIsAwaitedAgain() {
        three.refuses(1).votesForUs(1).refuses(2);
        assertThat(three.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(three.status().leader()).isEqualTo(new ServerId(3));
    }

    @Test
    void aPendingVoterOpposesTheLeaderOnlyByNamingAnotherCandidate() {
        Configuration committed = PeerFixture.configuration(2, 3).withVersion(z(1, 0).value());
        Configuration pending =
                Configuration.of(LAST.value(), List.of(PeerFixture.member(2, true), PeerFixture.member(3, true)), null);
        MemoryDisk disk = new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)).configurations(committed, pending);
        PeerFixture two = PeerFixture.reconfigurable(2, 3, disk).elected();
        long nobody = Vote.ofNonVoter(LAST, 1).leader().value();
        assertThat(two.looks(3, nobody, LAST, 1).status().role()).isEqualTo(PeerState.LEADING);
        assertThat(two.looks(3, 1, LAST, 1).status().role()).isEqualTo(PeerState.LOOKING);
    }

    @ParameterizedTest
    @CsvSource({"2, LEADING", "3, LOOKING"})
    void aLeaderWithoutFollowersStepsDownEarlyOnlyIfTheOthersAreAQuorum(int voters, PeerState expected) {
        int initLimit = 100;
        PeerFixture server = PeerFixture.withHistory(voters, voters);
        server.restartWith(server.defaultConfig(initLimit), server.disk().recovered())
                .afterMillis(1);
        server.elected().isAwayFor(initLimit / 2L * PeerFixture.TICK);
        assertThat(server.status().role()).isEqualTo(expected);
    }

    @Test
    void servingResetsTheCountOfFailures() {
        three.afterMillis(INIT_MILLIS);
        assertThat(three.traced(TraceEvent.LeaderNotFollowed.class)).hasSize(1);
        // Server 1 has an older history, so server 3 must be a candidate again.
        three.looks(1, 1, z(1, 1), 1).leadsWith(1).get(0).disconnects();
        three.afterMillis(2 * PeerFixture.TICK).elected().afterMillis(INIT_MILLIS);
        assertThat(three.traced(TraceEvent.LeaderNotFollowed.class))
                .extracting(TraceEvent.LeaderNotFollowed::failures)
                .containsExactly(1);
    }

    @Test
    void aLeaderThatHasSteppedDownAnswersNoReads() {
        ScriptedLearner follower = three.leadsWith(1).get(0);
        ScriptedClient client = three.client().connects(2_000);
        follower.ack(z(2, 1));
        client.asks(1, new Request.GetData("/", false));
        follower.disconnects();
        assertThat(three.afterMillis(2 * PeerFixture.TICK).status().role()).isEqualTo(PeerState.LOOKING);
        client.asks(2, new Request.GetData("/", false));
        assertThat(client.answers()).contains("1 0").doesNotContain("2 0");
    }

    @Test
    void aLearnerThatWasDisconnectedDuringTheElectionDoesNotCountLater() {
        PeerFixture server = PeerFixture.withHistory(3, 5).votesForUs(1).votesForUs(2);
        ScriptedLearner early = server.learner(1).followerInfo(1);
        server.refuses(2);
        assertThat(early.got()).containsExactly("CLOSED");
        assertThat(server.elected().status().role()).isEqualTo(PeerState.LEADING);
        assertThat(server.status().learners()).isZero();
    }
}
