package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.BlockedSession;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the status that a server reports in each role and phase. */
class PeerStatusTest {
    @Test
    void aLeaderReportsEachPhase_andRefusesATransferUntilItServes() {
        PeerFixture server = new PeerFixture(3, 3);
        assertNotServing(server, "election");
        assertNotServing(server.elected(), "discovery");
        ScriptedLearner two = server.learner(2).followerInfo(0);
        assertNotServing(server, "discovery");
        two.ackEpoch(0, Zxid.ZERO);
        assertNotServing(server, "synchronization");
        two.ackNewLeader();
        assertThat(server.status().phase()).isEqualTo("broadcast");
    }

    @Test
    void aFollowerReportsEachPhase_andRefusesATransferUntilItServes() {
        PeerFixture server = new PeerFixture(1, 3);
        ScriptedLeader leader = server.turnsTo(3).accepts().leaderInfo(1);
        assertNotServing(server, "synchronization");
        leader.diff(Zxid.ZERO).newLeader(1);
        assertNotServing(server, "synchronization");
        leader.upToDate();
        assertThat(server.status().phase()).isEqualTo("broadcast");
        assertThat(server.status().leader()).isEqualTo(new ServerId(3));
        assertThat(server.peer().inspection().expiries()).isNull();
    }

    @Test
    void aLeaderCountsItsLearnersAndProposals() {
        PeerFixture server = new PeerFixture(3, 3);
        ScriptedLearner two = server.leadsWith(2).get(0);
        server.learner(4).ofObservers().synchronizes(0, 0, Zxid.ZERO);
        server.learner(1).followerInfo(0);
        server.client().connects(1000);
        PeerStatus status = server.status();
        assertThat(List.of(status.learners(), status.syncedFollowers(), status.syncedObservers()))
                .containsExactly(3, 1, 1);
        assertThat(status.outstandingProposals()).isOne();

        two.ack(z(1, 1));

        PeerInspection inspection = server.peer().inspection();
        assertThat(server.status().outstandingProposals()).isZero();
        assertThat(inspection.tree().lastApplied()).isEqualTo(z(1, 1));
        assertThat(inspection.expiries()).hasSize(1);
        assertThat(inspection.observers()).hasSize(1);
        assertThat(inspection.clients()).isNotNull();
    }

    @Test
    void eachIntegrityProblemHasItsOwnWarning() {
        EnsembleId id = new EnsembleId(7);
        TreeMap<ServerId, EnsembleId> none = new TreeMap<>();
        TreeMap<ServerId, EnsembleId> foreign = new TreeMap<>(Map.of(new ServerId(2), new EnsembleId(9)));
        assertThat(new IntegrityStatus(id, null, null, none, false, false, false, List.of(), List.of()).warnings())
                .isEmpty();
        assertThat(new IntegrityStatus(
                                id, "log.1 is damaged", z(1, 5), foreign, false, false, false, List.of(), List.of())
                        .warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("log.1 is damaged"),
                        warning -> assertThat(warning).contains("0x100000005"),
                        warning -> assertThat(warning).contains("server 2", "0000000000000009"));
    }

    private static void assertNotServing(PeerFixture server, String phase) {
        assertThat(server.status().phase()).isEqualTo(phase);
        server.forget().step(new Event.TransferRequested(7, null));
        assertThat(server.effects(Effect.TransferAnswered.class))
                .singleElement()
                .matches(answer -> answer.ticket() == 7
                        && !answer.isDone()
                        && answer.text().contains("leader"));
    }

    @Test
    void aLeaderWithoutItsQuorumPortStepsDown_unlessAQuorumHasJoined() {
        PeerFixture elected = new PeerFixture(3, 3).elected().step(new Event.QuorumPortChecked(null));
        assertThat(elected.status().role()).isEqualTo(PeerState.LEADING);
        elected.step(new Event.QuorumPortChecked("taken"));
        assertThat(elected.status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(elected.step(new Event.QuorumPortChecked(null)).traced(TraceEvent.CandidacyChanged.class))
                .containsExactly(
                        new TraceEvent.CandidacyChanged(false, "taken"), new TraceEvent.CandidacyChanged(true, ""));

        PeerFixture joined = new PeerFixture(3, 3);
        joined.leadsWith(2);
        assertThat(joined.step(new Event.QuorumPortChecked("taken")).status().isServing())
                .isTrue();
    }

    @Test
    void onlyTheLeaderReportsTheLeaseOfASession() {
        PeerFixture server = new PeerFixture(3, 3);
        ScriptedLearner two = server.leadsWith(2).get(0);
        ScriptedClient client = server.client().connects(1_000);
        two.ack(z(1, 1));
        client.asks(1, new Request.Multi(List.of(ScriptedClient.create("/ephemeral", 1))));
        two.ack(z(1, 2));
        Peer peer = server.afterMillis(30).peer();
        assertThat(peer.inspection().longestLeaseMillis()).isEqualTo(1_000);
        assertThat(peer.blockedSession(client.sessionId()))
                .isEqualTo(new BlockedSession(false, true, true, BlockedSession.Contact.NONE, 1_000, 30));

        two.disconnects();
        server.afterMillis(2 * PeerFixture.TICK);
        assertThat(peer.inspection().longestLeaseMillis()).isZero();
        assertThat(peer.blockedSession(client.sessionId()))
                .isEqualTo(new BlockedSession(false, true, true, BlockedSession.Contact.NONE, 0, Long.MAX_VALUE));
    }

    @Test
    void aSnapshotIsReportedWhenItStartsAndWhenItIsDurable() {
        PeerFixture server = PeerFixture.withHistory(1, 1).forget().step(new Event.SnapshotRequested());
        Effect.FinishSnapshot finish =
                server.effects(Effect.FinishSnapshot.class).get(0);
        server.step(new Event.SnapshotFinished(finish.snapshotId(), finish.zxid()));
        assertThat(server.traced(TraceEvent.SnapshotTaken.class))
                .extracting(TraceEvent.SnapshotTaken::isFinished)
                .containsExactly(false, true);
    }
}
