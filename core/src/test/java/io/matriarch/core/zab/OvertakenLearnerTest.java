package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.path;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ZAB-R38: a synchronization continues from the log if the leader's memory no longer has the commits that it needs. */
class OvertakenLearnerTest {
    private static final long WRITER = 0x200000000000001L;

    /** The log tail has room for about 20 of these. */
    private static final Request WRITE = new Request.SetData(path(z(1, 1)), Bytes.wrap(new byte[10_000]), -1);

    private final PeerFixture leader =
            new PeerFixture(3, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 5)));
    private ScriptedLearner two;
    private int cxid;

    @BeforeEach
    void lead() {
        leader.restartWith(
                        leader.defaultConfig(1_000)
                                .replicationBytes(300_000)
                                .memory(new MemoryBudget(1L << 30, 3 << 20)),
                        leader.disk().recovered())
                .step(new Event.TimePassed());
        two = leader.elected().learner(2).ofOurs().synchronizes(1, 1, z(1, 5));
        two.forwards(WRITER, 0, new Request.CreateSession(100_000)).ack(z(2, 1));
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            two.forwards(WRITER, ++cxid, WRITE).ack(leader.status().lastLogged());
        }
    }

    private void writeLargeZnodes() {
        for (int i = 0; i < 4; i++) {
            two.forwards(WRITER, ++cxid, new Request.SetData(path(z(1, 2 + i)), Bytes.wrap(new byte[70_000]), -1))
                    .ack(leader.status().lastLogged());
        }
    }

    /** Lets a second pass, and then writes. */
    private void overtake(int count) {
        for (int millis = 0; millis <= 1_000; millis += PeerFixture.TICK) {
            leader.afterMillis(PeerFixture.TICK);
            two.ack(leader.status().lastLogged());
        }
        write(count);
        assertThat(leader.status().lastCommitted()).isEqualTo(z(2, cxid + 1));
    }

    private ScriptedLearner joins() {
        return leader.learner(1).ofOursThatSlowsDown().followerInfo(2).ackEpoch(-1, z(2, 1));
    }

    private void requireComplete(ScriptedLearner learner) {
        assertThat(learner.readsAll().got())
                .containsOnlyOnce("NEWLEADER (2,0)", "UPTODATE")
                .doesNotContain("CLOSED");
        assertThat(learner.packets(PacketType.PROPOSAL))
                .map(QuorumPacket::zxid)
                .isEqualTo(LongStream.rangeClosed(
                                z(2, 2).value(), leader.status().lastLogged().value())
                        .boxed()
                        .toList());
    }

    @Test
    void r6_anOlderLearnerGetsNoCommitBetweenNewLeaderAndUpToDate() {
        ScriptedLearner one = leader.learner(1).ofOurs().followerInfo(2).ackEpoch(-1, z(2, 1));
        overtake(30);
        assertThat(one.ackNewLeader().got()).containsSubsequence("UPTODATE", "PROPOSAL (2,2)");
        requireComplete(one);
    }

    @Test
    void r38_aZooKeeperLearnerContinuesFromTheLog() {
        write(30);
        ScriptedLearner one = leader.learner(1).followerInfo(2).ackEpoch(-1, z(2, 1));
        overtake(30);
        requireComplete(one.ackNewLeader());
    }

    @Test
    void r38_anOvertakenSnapshotIsCompleted() {
        writeLargeZnodes();
        ScriptedLearner one = leader.learner(1).followerInfo(2).ackEpoch(-1, Zxid.NONE);
        overtake(40);
        leader.step(new Event.LinkWritable(one.link()));
        write(20);
        assertThat(leader.status().lastCommitted()).isEqualTo(z(2, 65));
        assertThat(one.ackNewLeader().got()).contains("SNAP (2,5)", "UPTODATE").doesNotContain("CLOSED");
        assertThat(one.packets(PacketType.PROPOSAL)).doesNotHaveDuplicates().hasSize(60);
    }

    @Test
    void r38_aSnapshotThatRetainsTooMuchStartsAgain() {
        writeLargeZnodes();
        ScriptedLearner one = leader.learner(1).followerInfo(2).ackEpoch(-1, Zxid.NONE);
        overtake(40);
        assertThat(one.got()).doesNotContain("CLOSED");
        leader.peer().buffers().fixAt(3_000);
        writeLargeZnodes();
        assertThat(one.got()).endsWith("CLOSED");
        assertThat(leader.learner(1).synchronizes(2, -1, Zxid.NONE).got()).contains("UPTODATE");
    }

    @Test
    void r38_aLostConnectionEndsTheRead() {
        ScriptedLearner one = joins();
        overtake(40);
        one.ack(z(2, 0));
        write(15);
        assertThat(leader.disk().openReads()).isOne();

        one.disconnects();

        assertThat(leader.disk().openReads()).isZero();
        assertThat(leader.status().lastLogged()).isEqualTo(z(2, 56));
        requireComplete(joins().ackNewLeader());
    }

    @Test
    void r38_anUnreadableLogEndsInASnapshot() {
        ScriptedLearner one = joins();
        overtake(30);
        leader.disk().loseLogFrom(z(2, 5));
        assertThat(one.ackNewLeader().takesSnapshot().got()).endsWith("CLOSED");
        assertThat(joins().ackNewLeader().got()).contains("SNAP (2,31)", "UPTODATE");
    }

    /** A second read would reopen a finished range, and send it twice. */
    @Test
    void r38_onlyOneReadIsInFlight() {
        ScriptedLearner one = joins();
        overtake(30);
        leader.holdLogReads();
        one.ack(Zxid.of(2, 0));
        leader.step(new Event.LinkWritable(one.link()));
        assertThat(leader.effects(Effect.ReadLog.class)).hasSize(1);
    }
}
