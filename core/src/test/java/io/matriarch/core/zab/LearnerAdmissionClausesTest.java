package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.txn.CreateTxn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which learners a leader admits, how it synchronizes those of ZooKeeper 3.4, and why it disconnects them. */
class LearnerAdmissionClausesTest {
    private static MemoryDisk disk() {
        return new MemoryDisk().epochs(5, 5).log(entries(5, 1, 2));
    }

    @Test
    void zab20_aLearnerOfAnotherEnsembleNeitherCountsNorRaisesTheEpoch() {
        PeerFixture leader = new PeerFixture(3, 3, disk().ofEnsemble(new EnsembleId(7))).elected();
        int capabilities = ScriptedLearner.OURS | Capabilities.IDENTIFIES;
        LearnerInfo info =
                new LearnerInfo(new ServerId(1), LearnerInfo.PROTOCOL_VERSION, 0, capabilities, new EnsembleId(9));

        ScriptedLearner foreign = leader.learner(1).sends(PacketType.FOLLOWERINFO, z(50, 0), info.encode());

        assertThat(foreign.got()).containsExactly("CLOSED");
        assertThat(leader.disk().acceptedEpoch()).isEqualTo(5);
        ScriptedLearner own = leader.learner(1).followerInfo(5);
        leader.learner(1).sends(PacketType.FOLLOWERINFO, z(50, 0), info.encode());
        assertThat(own.got())
                .as("nor does it evict a member with its server id")
                .containsExactly("LEADERINFO (6,0)");
    }

    @ParameterizedTest
    @CsvSource({"false, DIFF", "true, SNAP"})
    void aLearnerOf34GetsASnapshotOnlyIfItCannotApplyWhatItMissed(boolean isCreate2, String method) {
        CreateTxn create = new CreateTxn("/a", Bytes.EMPTY, Acl.OPEN, false, -1);
        LogEntry last = entry(0, 0, z(5, 3), isCreate2 ? OpCode.CREATE2 : OpCode.CREATE, create);
        PeerFixture leader = new PeerFixture(3, 3, disk().log(List.of(last)));
        leader.leadsWith(2);
        Bytes infoOf34 = new LearnerInfo(new ServerId(1), LearnerInfo.PROTOCOL_VERSION, 0, 0)
                .encode()
                .slice(0, 12);

        ScriptedLearner old = leader.learner(1).sends(PacketType.FOLLOWERINFO, z(5, 0), infoOf34);

        assertThat(old.ackEpoch(5, z(5, 1)).got().get(1)).startsWith(method);
    }

    @Test
    void zab10_3_theReasonNamesTheSilentLearner() {
        PeerFixture leader = new PeerFixture(3, 3);
        ScriptedLearner two = leader.leadsWith(2, 1).get(0);
        for (int tick = 0; tick <= PeerFixture.SYNC_LIMIT; tick++) {
            leader.afterMillis(PeerFixture.TICK);
            two.echoesLast();
        }
        assertThat(leader.effects(Effect.CloseLink.class)).singleElement().satisfies(close -> assertThat(close.reason())
                .contains("server 1", "silent"));
    }
}
