package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the connection to the expected winner of a failover (ELECTION-F13). Server 5 of five is lost, so 4 is expected. */
class EarlyConnectionTest {
    private static final Zxid LAST = z(1, 2);

    private final PeerFixture one = afterLeaderLoss(1);
    private final ScriptedLeader expected = one.dialed().accepts();

    private static PeerFixture afterLeaderLoss(long self) {
        PeerFixture server = PeerFixture.withHistory(self, 5);
        server.follows(5, 2).disconnects();
        return server;
    }

    private void electFour() {
        one.refuses(5).looks(4, 4, LAST, 2).looks(3, 4, LAST, 2).looks(2, 4, LAST, 2);
    }

    @Test
    void onlyTheExpectedWinnerOpensItsQuorumPort() {
        assertThat(afterLeaderLoss(4).effects(Effect.ListenForLearners.class)).hasSize(1);
        assertThat(one.effects(Effect.ListenForLearners.class)).isEmpty();
    }

    @Test
    void carriesTheHandshakeAfterTheDecision_andIsNotRepeatedIfThatIsRevoked() {
        assertThat(expected.got()).isEmpty();
        electFour();
        assertThat(expected.got()).containsExactly("FOLLOWERINFO (2,0)");
        one.forget().looks(4, 3, z(2, 1), 2);
        assertThat(expected.got()).containsExactly("CLOSED");
        assertThat(one.effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    @Test
    void closesWhenAnotherServerLeads() {
        one.says(2, PeerState.LEADING, 2, LAST, 3).says(3, PeerState.FOLLOWING, 2, LAST, 3);
        assertThat(expected.got()).containsExactly("CLOSED");
        assertThat(one.dialed().accepts().got()).containsExactly("FOLLOWERINFO (2,0)");
    }

    @Test
    void closesAfterTheDecisionWhenAQuorumFollowsAnotherServer() {
        electFour();
        one.says(2, PeerState.LEADING, 2, LAST, 3)
                .says(3, PeerState.FOLLOWING, 2, LAST, 3)
                .says(5, PeerState.FOLLOWING, 2, LAST, 3);
        assertThat(expected.got()).containsExactly("FOLLOWERINFO (2,0)", "CLOSED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closesWhenTheServerStops(boolean isDecided) {
        if (isDecided) {
            electFour();
        }
        one.forget().step(new Event.StopRequested());
        assertThat(expected.got()).containsExactly("CLOSED");
    }
}
