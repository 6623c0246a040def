package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;

/** ZAB-R31: keepalives between LEADERINFO and the first heartbeat. The fixture's initLimit is 1,000 ms. */
class KeepAliveClausesTest {
    private final PeerFixture follower = new PeerFixture(1, 3).with(HeartbeatConfig.DEFAULT);

    private ScriptedLeader joins() {
        return follower.turnsTo(3).accepts().ofOursThatEchoes().leaderInfo(1);
    }

    private PeerState roleAfter(long millis) {
        return follower.afterMillis(millis).status().role();
    }

    @Test
    void r31_aLearnerLeavesASilentLeaderAfterTheHeartbeatTimeout() {
        ScriptedLeader leader = joins();
        assertThat(roleAfter(799)).isEqualTo(PeerState.FOLLOWING);
        assertThat(leader.packets()).anyMatch(packet -> packet.type() == PacketType.KEEPALIVE);
        assertThat(roleAfter(1)).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void r31_echoesKeepTheLearnerUntilInitLimitButNoLonger() {
        ScriptedLeader leader = joins();
        assertThat(roleAfter(700)).isEqualTo(PeerState.FOLLOWING);
        leader.sends(PacketType.KEEPALIVE, Zxid.ZERO, null);
        assertThat(roleAfter(299)).isEqualTo(PeerState.FOLLOWING);
        assertThat(roleAfter(1)).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void r31_aLeaderWithoutTheCapabilityGetsNoKeepAlive() {
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfoOfOurs(1);
        assertThat(roleAfter(999)).isEqualTo(PeerState.FOLLOWING);
        assertThat(leader.packets()).noneMatch(packet -> packet.type() == PacketType.KEEPALIVE);
    }

    @Test
    void r31_aSnapshotMayStallForInitLimit() {
        joins().sends(PacketType.SNAP, Zxid.ZERO, null);
        assertThat(roleAfter(999)).isEqualTo(PeerState.FOLLOWING);
    }

    @Test
    void r31_aLearnerDoesNotBlameTheLeaderForItsOwnPause() {
        joins();
        assertThat(follower.isAwayFor(900).status().role()).isEqualTo(PeerState.FOLLOWING);
    }

    @Test
    void r31_aLeaderEchoesWhileItsDiskIsBusy() {
        PeerFixture leader =
                new PeerFixture(3, 3).with(HeartbeatConfig.DEFAULT).elected().holdStorage();
        ScriptedLearner one = leader.learner(1).ofOursThatKeepsAlive().followerInfo(0);
        one.sends(PacketType.KEEPALIVE, Zxid.ZERO, null);
        assertThat(one.got()).anyMatch(packet -> packet.startsWith("KEEPALIVE"));
    }

    @Test
    void r31_aLeaderPutsNoEchoIntoASnapshot() {
        MemoryDisk disk = new MemoryDisk().epochs(1, 1).log(entries(1, 1, 5));
        PeerFixture leader = new PeerFixture(3, 3, disk).with(HeartbeatConfig.DEFAULT);
        leader.elected().leadsWith(2);
        ScriptedLearner one = leader.learner(1).ofOursThatKeepsAlive().followerInfo(0);
        one.ackEpoch(-1, Zxid.NONE).sends(PacketType.KEEPALIVE, Zxid.ZERO, null);
        assertThat(one.got())
                .anyMatch(packet -> packet.startsWith("SNAP"))
                .noneMatch(packet -> packet.startsWith("KEEPALIVE"));
    }

    @Test
    void r31_theTimeoutGrowsAfterItExpires() {
        joins();
        assertThat(roleAfter(800)).isEqualTo(PeerState.LOOKING);
        follower.turnsTo(2).accepts().ofOursThatEchoes().leaderInfo(2);
        assertThat(roleAfter(999)).isEqualTo(PeerState.FOLLOWING);
    }
}
