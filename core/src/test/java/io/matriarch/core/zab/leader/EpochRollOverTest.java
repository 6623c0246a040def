package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.Txn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests and learners that arrive during an epoch rollover, and the quorum that completes it (ZAB-5). */
class EpochRollOverTest {
    private final PeerFixture leader = PeerFixture.withHistory(3, 3)
            .with(ReplicationConfig.DEFAULT.withLastCounter(4))
            .elected();
    private final ScriptedLearner two = joins(2);

    private ScriptedLearner joins(long sid) {
        return leader.learner(sid).ofOursThatRollsOver().synchronizes(1, 1, z(1, 2));
    }

    private void startRollOver() {
        two.forwards(1, 0, new Request.CreateSession(200)).forwards(2, 0, new Request.CreateSession(2000));
        assertThat(two.ack(z(2, 2)).got()).endsWith("LEADERINFO (3,0)");
        leader.forget();
    }

    @Test
    void theLeadersAcceptedEpochDoesNotCountAsItsCurrentEpoch() {
        startRollOver();
        leader.holdStorage();
        two.ackEpoch(2, z(2, 2)).ack(z(3, 0));
        assertThat(leader.traced(TraceEvent.EpochRolledOver.class)).isEmpty();
        assertThat(leader.stored().traced(TraceEvent.EpochRolledOver.class)).hasSize(1);
        assertThat(leader.status().lastApplied()).isEqualTo(z(3, 0));
    }

    @ParameterizedTest
    @CsvSource({"3, LEADING", "4, LOOKING"})
    void r4_aVoterMayHaveAcceptedTheNextEpochButNoLaterOne(long acceptedEpoch, PeerState role) {
        startRollOver();
        leader.learner(1).followerInfo(acceptedEpoch);
        assertThat(leader.status().role()).isEqualTo(role);
    }

    @Test
    void aDisconnectDiscardsOnlyThatLearnersHeldRequests() {
        ScriptedLearner one = joins(1);
        startRollOver();
        two.forwards(22, 0, new Request.CreateSession(1000));
        one.forwards(11, 0, new Request.CreateSession(1000)).disconnects();
        two.ackEpoch(2, z(2, 2)).ack(z(3, 0));
        assertThat(leader.logged()).extracting(txn -> txn.header().clientId()).containsExactly(22L);
    }

    @Test
    void aSessionDoesNotExpireWhileItsWriteIsHeld() {
        startRollOver();
        two.forwards(1, 1, ScriptedClient.create("/a", 0));
        leader.afterMillis(350);
        two.ackEpoch(2, z(2, 2)).ack(z(3, 0));
        assertThat(leader.logged()).extracting(Txn::body).hasExactlyElementsOfTypes(CreateTxn.class);
    }

    @Test
    void aTransferIsRefusedWithTheRollOverAsItsReason() {
        startRollOver();
        leader.step(new Event.TransferRequested(1, new ServerId(2)));
        assertThat(leader.effects(Effect.TransferAnswered.class).get(0).text()).contains("epoch");
    }

    @Test
    void r36_aLearnerThatIsBehindIsNotAwaited() {
        joins(1);
        startRollOver();
        leader.afterMillis(PeerFixture.TICK);
        two.ackEpoch(2, z(2, 2)).ack(z(3, 0));
        assertThat(leader.traced(TraceEvent.EpochRolledOver.class)).hasSize(1);
    }
}
