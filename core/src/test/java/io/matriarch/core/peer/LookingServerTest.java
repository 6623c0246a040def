package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a looking server handles events other than votes, and what it cleans up when the election ends. */
class LookingServerTest {
    @Test
    void f2_aPeerThatConnectsAgainIsAwaited() {
        for (boolean isBack : new boolean[] {false, true}) {
            PeerFixture server = new PeerFixture(1, 3).refuses(3);
            if (isBack) {
                server.step(new Event.ElectionLinkUp(new ServerId(3)));
            }
            server.looks(2, 2, Zxid.ZERO, 0);
            assertThat(server.traced(TraceEvent.LeaderDecided.class)).hasSize(isBack ? 0 : 1);
        }
    }

    @Test
    void f5_learnersThatConnectedEarlyAreDisconnectedWhenAnotherServerLeads() {
        PeerFixture server = new PeerFixture(2, 3).votesForUs(1);
        ScriptedLearner early = server.learner(1);
        assertThat(early.got()).isEmpty();

        server.hearsOf(3, 1).dialed().accepts().leaderInfo(1);

        assertThat(server.status().role()).isEqualTo(PeerState.FOLLOWING);
        assertThat(early.got()).containsExactly("CLOSED");
        assertThat(server.effects(Effect.StopListening.class)).hasSize(1);
    }

    @Test
    void zab20_onlyARecoveredServerIgnoresALeaderOfEpochZero() {
        for (EnsembleId id : List.of(new EnsembleId(7), EnsembleId.ofRecovery(1, 8))) {
            MemoryDisk disk =
                    new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)).ofEnsemble(id);
            PeerFixture server = new PeerFixture(1, 3, disk).says(3, PeerState.LEADING, 3, Zxid.ZERO, 0);
            assertThat(server.traced(TraceEvent.VoteReceived.class)).hasSize(id.recoveryEpoch() > 0 ? 0 : 1);
        }
    }
}
