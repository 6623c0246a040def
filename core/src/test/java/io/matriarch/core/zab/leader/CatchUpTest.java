package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.leader.BusyLeader.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** ZAB-R38: the way back of a learner that is far behind. */
class CatchUpTest {
    @ParameterizedTest
    @EnumSource(names = {"FOLLOWER", "OBSERVER"})
    void r38_aLearnerGetsUpToDateOnlyWhenItKeepsUp(Kind kind) {
        BusyLeader leader = new BusyLeader(PeerFixture.SYNC_LIMIT);
        ScriptedLearner slow = leader.connect(kind, leader.committed());
        for (int round = 0; round < 20; round++) {
            leader.write(8, 3_000);
            leader.pass(PeerFixture.TICK);
            slow.readsWindow().ack(z(2, 0));
        }
        assertThat(slow.got()).doesNotContain("UPTODATE", "CLOSED");

        assertThat(slow.readsAll().got()).containsSubsequence("COMMIT (2,161)", "UPTODATE");
    }

    @ParameterizedTest
    @CsvSource({"1, 200", "8, 10"})
    void r38_aLearnerThatLacksLittleDataOrTimeGetsUpToDateAtOnce(int writes, int millis) {
        BusyLeader leader = new BusyLeader(PeerFixture.SYNC_LIMIT);
        ScriptedLearner learner = leader.connect(Kind.FOLLOWER, leader.committed());
        leader.write(writes, 3_000);
        leader.pass(millis);

        assertThat(learner.ackNewLeader().got()).containsSubsequence("UPTODATE", "PROPOSAL (2,2)");
    }

    @ParameterizedTest
    @CsvSource({
        "FOLLOWER, 12, 0.33, SNAP",
        "OBSERVER, 12, 0.33, SNAP",
        "FOLLOWER, 8, 0.33, DIFF",
        "BACKUP, 12, 0.33, DIFF",
        "FOLLOWER, 12, 0, DIFF"
    })
    void r38_aSnapshotReplacesALongerDiff_fromMemoryOrFromTheLog(
            Kind kind, int writes, double sizeFactor, String plan) {
        for (int recentCommits : new int[] {1, 100}) {
            BusyLeader leader = new BusyLeader(
                    PeerFixture.SYNC_LIMIT, ReplicationConfig.DEFAULT.withWindow(recentCommits, sizeFactor));
            leader.server.peer().buffers().fixAt(0);
            leader.write(writes, 500_000);

            assertThat(leader.connect(kind, z(2, 1)).got().get(1)).startsWith(plan);
            assertThat(leader.server.effects(Effect.ReadLog.class).isEmpty()).isEqualTo(recentCommits > writes);
        }
    }
}
