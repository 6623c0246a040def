package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.path;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.txn.SetDataTxn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-R36: a server takes no transactions while its own snapshot retains too much overwritten data. */
class SnapshotBehindTest {
    private static final int DATA_BYTES = 8_000;

    private static void startSnapshot(PeerFixture server) {
        server.holdSnapshotWrites().step(new Event.SnapshotRequested());
    }

    private static void finishSnapshot(PeerFixture server) {
        for (int i = 0; i < server.effects(Effect.WriteSnapshot.class).size(); i++) {
            server.step(new Event.SnapshotPieceWritten(
                    server.effects(Effect.WriteSnapshot.class).get(i).snapshotId()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void r36_aLeaderCommitsNothingUntilItsSnapshotAdvancesOrStalls(boolean stalls) {
        BusyLeader leader = new BusyLeader(1_000);
        leader.write(1, DATA_BYTES);
        startSnapshot(leader.server);
        leader.write(1, DATA_BYTES);
        leader.proposeOverwrite(0);
        leader.commit();
        leader.pass(PeerFixture.TICK);
        assertThat(leader.committed()).isEqualTo(z(2, 3));
        assertThat(leader.count(Overload.SNAPSHOT_BEHIND)).isOne();
        assertThat(leader.warnings()).anyMatch(text -> text.contains("the disk of this server"));

        if (stalls) {
            leader.pass(2_000);
        } else {
            finishSnapshot(leader.server);
        }

        assertThat(leader.committed()).isEqualTo(z(2, 4));
    }

    @Test
    void r36_aFollowerPausesItsFeedUntilItsSnapshotAdvances() {
        PeerFixture follower = PeerFixture.withHistory(1, 3);
        follower.peer().buffers().fixAt(3 * BusyLeader.WINDOW_BYTES);
        Bytes info =
                new LeaderInfo(LearnerInfo.PROTOCOL_VERSION, ScriptedLearner.OURS | Capabilities.SLOWS_DOWN).encode();
        ScriptedLeader leader = follower.turnsTo(3).accepts().sends(PacketType.LEADERINFO, z(2, 0), info);
        leader.diff(z(1, 2)).newLeader(2).upToDate().sendsCommitted(List.of(overwrite(1)));
        startSnapshot(follower);

        assertThat(leader.sendsCommitted(List.of(overwrite(2))).got()).endsWith("SLOWDOWN (0,1)");
        finishSnapshot(follower);
        assertThat(leader.got()).endsWith("SLOWDOWN (0,1)", "SLOWDOWN (0,0)");
    }

    private static LogEntry overwrite(int counter) {
        SetDataTxn txn = new SetDataTxn(path(z(1, 1)), Bytes.wrap(new byte[DATA_BYTES]), counter);
        return Entries.entry(0, 0, z(2, counter), OpCode.SET_DATA, txn);
    }
}
