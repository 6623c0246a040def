package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;

/** The start, limits and cleanup of an observer's synchronization with an observer master (ZAB-15). */
class ObserverMasterSyncTest {
    private static final int HELD_BACK_BYTES = entry(2, 1).payload().length();

    private final PeerFixture master = new PeerFixture(
                    2,
                    3,
                    new MemoryDisk().epochs(1, 1).log(entries(1, 1, 10)),
                    new ObserverConfig(true, HELD_BACK_BYTES, 10, 100, 0, 0, true))
            .with(ReplicationConfig.DEFAULT.withWindow(2, 1));
    private final ScriptedLeader leader = master.follows(3, 2);

    @Test
    void anObserverAtTheStartOfTheEpochDoesNotWaitForACommit() {
        assertThat(master.observer(5).synchronizes(2, 2, z(2, 0)).got()).endsWith("UPTODATE");
    }

    @Test
    void onlyCommitsDuringTheSynchronizationCountTowardItsLimit() {
        leader.proposes(entry(2, 1)).commits(z(2, 1));
        ScriptedLearner observer = master.observer(5).followerInfo(2).ackEpoch(2, z(2, 1));
        leader.proposes(entry(2, 2)).commits(z(2, 2));
        assertThat(observer.ackNewLeader().got()).endsWith("UPTODATE", "INFORM (2,2)");
    }

    @Test
    void aDisconnectEndsTheLogRead() {
        master.peer().buffers().fixAt(3L * HELD_BACK_BYTES); // a send window of one entry
        ScriptedLearner observer = master.observer(5).ofOurs().followerInfo(1).ackEpoch(1, z(1, 1));
        assertThat(master.disk().openReads()).isEqualTo(1);
        observer.disconnects();
        assertThat(master.disk().openReads()).isZero();
    }

    @Test
    void pingsHaveTheirOwnTimer() {
        ScriptedLearner observer = master.observer(5).synchronizes(1, 1, z(1, 10));
        master.afterMillis(2 * PeerFixture.TICK);
        assertThat(observer.packets(PacketType.PING)).hasSize(4);
    }

    @Test
    void theDigestsOfAZooKeeperLeaderAreNotOfferedAsExact() {
        LearnerInfo info =
                new LearnerInfo(new ServerId(5), LearnerInfo.PROTOCOL_VERSION, 0, Capabilities.RELAYS_EXACT_DIGESTS);
        ScriptedLearner observer = master.observer(5).sends(PacketType.OBSERVERINFO, z(1, 0), info.encode());
        assertThat(LeaderInfo.decode(
                                observer.packets(PacketType.LEADERINFO).get(0).data())
                        .capabilities())
                .isZero();
    }
}
