package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-R21: a leader that sends an impossible history loses its connection. The learner stores none of it, and can follow again. */
class InvalidLeaderClausesTest {
    private final PeerFixture follower =
            new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)));

    @Test
    void r21_aProposalFromALaterEpochDuringBroadcast() {
        ScriptedLeader leader = follower.follows(3, 2).proposes(entry(3, 1));
        assertDisconnectedAndAbleToFollow(leader);
    }

    @Test
    void r21_aProposalFromALaterEpochDuringSynchronization() {
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2);
        leader.diff(z(3, 1)).sendsCommitted(entries(3, 1, 1)).newLeader(2);
        assertDisconnectedAndAbleToFollow(leader);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 3})
    void r21_aSnapshotFromAnImpossibleEpoch(long epoch) {
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2);
        leader.snap(z(epoch, 1), new DataTree()).newLeader(2);
        assertDisconnectedAndAbleToFollow(leader);
    }

    @Test
    void r21_aSnapshotAndProposalsFromTheLeadersOwnEpochAreValid() {
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2);
        leader.snap(z(2, 1), new DataTree()).sendsCommitted(entries(2, 2, 2));
        leader.newLeader(2).upToDate();
        assertThat(follower.hasApplied(z(2, 2))).isTrue();
    }

    @Test
    void r21_anUntrustedHistoryIsNotExtendedByADiff() {
        PeerFixture server = new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).distrusted());
        ScriptedLeader leader = server.hearsOf(3, 2).dialed().accepts().leaderInfo(2);
        leader.diff(Zxid.ZERO).newLeader(2);
        assertThat(leader.got()).endsWith("CLOSED");
        assertThat(server.disk().currentEpoch()).isEqualTo(1);

        server.afterMillis(1000).hearsOf(3, 2);
        server.dialed()
                .accepts()
                .leaderInfo(2)
                .snap(z(2, 0), new DataTree())
                .newLeader(2)
                .upToDate();
        assertThat(server.status().isServing()).isTrue();
    }

    private void assertDisconnectedAndAbleToFollow(ScriptedLeader leader) {
        assertThat(leader.got()).endsWith("CLOSED");
        assertThat(follower.disk().last()).isEqualTo(z(1, 2));
        follower.afterMillis(1000).follows(3, 3).sendsCommitted(entries(3, 1, 1));
        assertThat(follower.hasApplied(z(3, 1))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1000000, false", "5000000, true"})
    void packetsThatArriveDuringAReloadAreBounded(int sizeBytes, boolean isClosed) {
        MemoryBudget budget = new MemoryBudget(1_200_000, 100_000);
        ScriptedLeader leader = follower.with(budget).turnsTo(3).accepts().leaderInfoOfOurs(2);
        follower.holdStorage();
        leader.trunc(z(1, 1)).newLeader(2);

        byte[] data = new byte[sizeBytes];
        leader.sends(PacketType.PING, Zxid.ZERO, Bytes.wrap(data));

        assertThat(leader.got().contains("CLOSED")).isEqualTo(isClosed);
        assertThat(follower.peer().isSaturated()).isEqualTo(!isClosed);
    }
}
