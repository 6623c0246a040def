package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The closing of learner connections, and the resources that they hold until then. */
class LearnerLinksTest {
    private final PeerFixture leader = PeerFixture.withHistory(3, 3).with(ReplicationConfig.DEFAULT.withWindow(2, -1));
    private final ScriptedLearner two = leader.leadsWith(2).get(0);

    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            leader.client().connects(2000);
            two.ack(leader.status().lastLogged());
        }
    }

    @Test
    void aClosedConnectionIsTracedByServerIdOrElseByAddress() {
        leader.learner(1).disconnects();
        leader.learner(0).followerInfo(1).disconnects();
        assertThat(leader.traced(TraceEvent.LinkClosed.class))
                .extracting(TraceEvent.LinkClosed::who)
                .containsExactly("10.0.0.1", "server 0");
        assertThat(leader.traced(TraceEvent.Warning.class)).isEmpty();
    }

    @Test
    void onlyAckEpochMayFollowLeaderInfo() {
        ScriptedLearner one = leader.learner(1).followerInfo(1);
        assertThat(one.sends(PacketType.ACK, z(1, 2), new AckEpoch(1).encode()).got())
                .endsWith("CLOSED");
    }

    @Test
    void theLateFirstPacketOfAnAbandonedConnectionHasNoEffect() {
        ScriptedLearner abandoned = leader.learner(1);
        leader.learner(1).followerInfo(1);
        abandoned.followerInfo(9);
        assertThat(leader.status().isServing()).isTrue();
    }

    @Test
    void connectionsAboveTheLimitAreClosed() {
        for (int i = 0; i < 1100; i++) {
            leader.learner(9);
        }
        assertThat(leader.learner(9).got()).containsExactly("CLOSED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFollowerThatIsAlwaysBehindStaysOnlyIfItsLogAdvances(boolean advances) {
        ScriptedLearner one = leader.learner(1).synchronizes(1, 1, z(1, 2));
        for (int tick = 0; tick <= PeerFixture.SYNC_LIMIT + 1; tick++) {
            commit(1);
            leader.afterMillis(PeerFixture.TICK);
            one.echoesLast().ack(z(2, advances ? tick : 0));
        }
        assertThat(one.got().contains("CLOSED")).isEqualTo(!advances);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commitsStayInMemoryOnlyUntilASynchronizationEnds(boolean completes) {
        ScriptedLearner one = leader.learner(1).followerInfo(1).ackEpoch(1, z(1, 2));
        commit(5);
        if (completes) {
            assertThat(one.ackNewLeader().got()).containsSubsequence("UPTODATE", "COMMIT (2,1)", "COMMIT (2,5)");
        } else {
            one.disconnects();
        }
        assertThat(leader.learner(9).synchronizes(2, 2, z(2, 1)).got()).contains("SNAP (2,5)");
    }

    @Test
    void aDisconnectBeforeEstablishmentEndsTheLogRead() {
        PeerFixture elected = new PeerFixture(
                        3, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 10)))
                .with(ReplicationConfig.DEFAULT.withWindow(2, 1))
                .elected();
        elected.peer().buffers().fixAt(100); // a send window of one entry
        ScriptedLearner one = elected.learner(1).ofOurs().followerInfo(1).ackEpoch(1, z(1, 1));
        assertThat(elected.disk().openReads()).isEqualTo(1);
        one.disconnects();
        assertThat(elected.disk().openReads()).isZero();
    }

    @Test
    void r10_aLearnerWhoseMissingCommitsWereEvictedGetsThemFromTheLog() {
        PeerFixture server = PeerFixture.withHistory(3, 3).with(new MemoryBudget(20_000, 20_000));
        ScriptedLearner fast = server.leadsWith(2).get(0);
        ScriptedLearner slow = server.learner(1).followerInfo(1).ackEpoch(1, z(1, 2));
        for (int counter = 1; counter <= 500; counter++) {
            fast.forwards(7, counter, ScriptedClient.create("/a", 0))
                    .ack(server.status().lastLogged());
        }
        assertThat(slow.ackNewLeader().readsAll().packets(PacketType.PROPOSAL))
                .doesNotHaveDuplicates()
                .hasSize(500);
    }
}
