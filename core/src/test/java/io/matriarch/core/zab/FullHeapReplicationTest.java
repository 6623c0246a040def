package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.path;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.StoredZnodes;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SubTxn;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** ZAB-R34 and ZAB-R35: replication without room for a second tree. */
class FullHeapReplicationTest {
    private static final long WRITER = 0x200000000000001L;

    private static PeerFixture server(long sid, long replicationBytes) {
        PeerFixture server =
                new PeerFixture(sid, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 40)));
        return server.restartWith(
                        server.defaultConfig(PeerFixture.INIT_LIMIT).replicationBytes(replicationBytes),
                        server.disk().recovered())
                .step(new Event.TimePassed());
    }

    @Test
    void r34_anAbandonedSnapshot_isFollowedByAReloadBeforeAnyVote() {
        PeerFixture learner = server(1, 3_000);
        long digest = learner.peer().tree().digest();
        ScriptedLeader leader =
                learner.turnsTo(3).accepts().leaderInfoOfOurs(2).snap(z(1, 50), MemoryDisk.tree(entries(1, 1, 50)));
        assertThat(learner.peer().isTreeReleased()).isTrue();

        learner.forget().holdStorage();
        leader.disconnects();
        assertThat(learner.afterMillis(1000).toldTo(2)).isEmpty();

        assertThat(learner.stored().toldTo(2)).contains("LOOKING (1, (1,40), 1)");
        assertThat(learner.peer().tree().digest()).isEqualTo(digest);
    }

    @Test
    void r34_aReleasedTree_stillRefusesAnotherHistory() {
        PeerFixture learner = server(1, 3_000);
        ScriptedLeader leader = learner.turnsTo(3)
                .ofOurs()
                .accepts()
                .leaderInfo(3, new EnsembleId(7))
                .snap(z(2, 5), MemoryDisk.tree(entries(2, 1, 5)));
        assertThat(learner.peer().isTreeReleased()).isTrue();

        assertThat(leader.newLeader(3).got()).endsWith("CLOSED");
        assertThat(learner.disk().last()).isEqualTo(z(1, 40));
    }

    @Test
    void r35_aLargeDiff_becomesASnapshotAtNewLeader() {
        PeerFixture learner = server(1, 3_000);
        ScriptedLeader leader =
                learner.turnsTo(3).accepts().leaderInfo(2).diff(z(1, 90)).sendsCommitted(entries(1, 41, 90));
        assertThat(learner.disk().last()).isEqualTo(z(1, 40));

        leader.newLeader(2).sendsCommitted(entries(2, 1, 30));

        assertThat(learner.disk().snapshotZxid()).isEqualTo(z(1, 90));
        assertThat(learner.hasApplied(z(2, 20)))
                .as("later commits do not pile up either")
                .isTrue();
        leader.upToDate();
        assertThat(learner.crashAndRestart().status().nodeCount()).isEqualTo(new DataTree().nodeCount() + 120);
    }

    @Test
    void r35_aMultiCanBePacked_andIsAppliedAfterItWasBuffered() {
        MultiTxn multi = new MultiTxn(List.of(new SubTxn(OpCode.DELETE, new DeleteTxn(path(z(1, 1))))));
        LogEntry entry = Entries.entry(WRITER, 1, z(1, 41), OpCode.MULTI, multi);
        assertThat(Proposal.decode(entry.zxid(), entry.payload()).packed().decoded())
                .isNull();

        PeerFixture learner = server(1, 300_000);
        learner.turnsTo(3)
                .accepts()
                .leaderInfo(2)
                .diff(z(1, 41))
                .sendsCommitted(List.of(entry))
                .newLeader(2)
                .upToDate();

        assertThat(learner.peer().tree().find(path(z(1, 1)))).isNull();
    }

    @Test
    void aRestoreFromDisk_keepsTheFollowersUntilItIsLoaded() {
        PeerFixture leader = server(3, 3_000);
        ScriptedLearner two = leader.leadsWith(2).get(0);
        leader.holdStorage().step(new Event.RestoreRequested(new DataTree(), false, new OneZnode()));
        leader.stored(leader.unstored().size());

        assertThat(leader.peer().isTreeReleased()).isTrue();
        assertThat(leader.afterMillis(PeerFixture.TICK).status().isServing()).isFalse();
        assertThat(two.got()).doesNotContain("CLOSED");

        leader.stored();
        assertThat(two.got()).endsWith("CLOSED");
        assertThat(leader.peer().tree().find("/restored")).isNotNull();
        assertThat(RestoredTree.marker(leader.peer().tree())).isEqualTo(Zxid.ofRestored(2));
    }

    @Test
    void theReloadOfARestoreDoesNotCountAsLag() {
        PeerFixture leader = server(3, 3_000);
        ScriptedLearner two = leader.leadsWith(2).get(0);
        leader.holdStorage().step(new Event.RestoreRequested(new DataTree(), false, new OneZnode()));
        leader.stored(leader.unstored().size());
        for (int tick = 0; tick < 2 * PeerFixture.SYNC_LIMIT; tick++) {
            leader.afterMillis(PeerFixture.TICK);
            two.echoesLast();
        }

        assertThat(two.got()).doesNotContain("CLOSED");
        assertThat(leader.peer().inspection().memory().overload().count(Overload.LEARNER_BEHIND))
                .isZero();
    }

    private static final class OneZnode implements StoredZnodes {
        private final Queue<SnapshotPiece.MoreAcls> acls =
                new ArrayDeque<>(List.of(new SnapshotPiece.MoreAcls(Map.of(FIRST_ACL_ID, Acl.READ))));

        @Override
        public int aclCount() {
            return 1;
        }

        @Override
        public SnapshotPiece.MoreAcls takeAcls() {
            return acls.poll();
        }

        @Override
        public int pieceCount() {
            return 1;
        }

        @Override
        public SnapshotPiece.Nodes read(int index) {
            return new SnapshotPiece.Nodes(
                    List.of(new NodeRecord("/restored", Bytes.EMPTY, FIRST_ACL_ID, 1, 1, 0, 0, 0, 0, 0, 0, 1)));
        }
    }
}
