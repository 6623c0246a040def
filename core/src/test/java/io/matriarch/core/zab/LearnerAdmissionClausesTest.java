package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.ErrorTxn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a leader's admission and disconnection of learners, and its synchronization of ZooKeeper 3.4 learners. */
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

        assertThat(learnerOf34(leader).ackEpoch(5, z(5, 1)).got().get(1)).startsWith(method);
    }

    @Test
    void zab10_3_theReasonNamesTheSilentLearner() {
        PeerFixture leader = new PeerFixture(3, 3);
        ScriptedLearner two = leader.leadsWith(2, 1).get(0);
        for (int tick = 0; tick <= PeerFixture.SYNC_LIMIT; tick++) {
            leader.afterMillis(PeerFixture.TICK);
            two.echoesLast();
        }
        assertThat(leader.effects(Effect.CloseLink.class))
                .singleElement()
                .satisfies(close -> assertThat(close.reason()).contains("server 1", "silent"));
    }

    /** A learner responds to no PING before UPTODATE. */
    @Test
    void zab10_3_aLearnerThatWaitedForTheQuorumHasSyncLimitFromUpToDate() {
        PeerFixture leader = new PeerFixture(5, 5).elected();
        ScriptedLearner fast = leader.learner(1).followerInfo(0);
        ScriptedLearner slow = leader.learner(2).followerInfo(0);
        fast.ackEpoch(0, Zxid.ZERO);
        slow.ackEpoch(0, Zxid.ZERO);
        fast.ackNewLeader();
        leader.afterMillis((PeerFixture.SYNC_LIMIT + 1) * PeerFixture.TICK);
        slow.ackNewLeader();

        leader.afterMillis(PeerFixture.SYNC_LIMIT * PeerFixture.TICK);
        assertThat(fast.got()).contains("UPTODATE").doesNotContain("CLOSED");

        leader.afterMillis(PeerFixture.TICK);
        assertThat(fast.got()).contains("CLOSED");
    }

    @Test
    void aLearnerOf34IsRefusedWhileAContainerExists() {
        CreateContainerTxn create = new CreateContainerTxn("/a", Bytes.EMPTY, Acl.OPEN, -1);
        LogEntry container = entry(0, 0, z(5, 3), OpCode.CREATE_CONTAINER, create);
        PeerFixture leader = new PeerFixture(3, 3, disk().log(List.of(container)));
        leader.leadsWith(2);

        assertThat(learnerOf34(leader).ackEpoch(5, z(5, 1)).got()).containsExactly("LEADERINFO (6,0)", "CLOSED");
        learnerOf34(leader).ackEpoch(5, z(5, 1));
        assertThat(leader.traced(TraceEvent.Warning.class))
                .filteredOn(warning -> warning.text().contains("existing container"))
                .hasSize(1);
    }

    @Test
    void onceALearnerOf34HasConnected_onlyTransactionsThatItKnowsAreProposed() {
        PeerFixture leader = new PeerFixture(3, 3, disk());
        ScriptedLearner two = leader.leadsWith(2).get(0);
        learnerOf34(leader).disconnects();
        long session = 0x200000000000001L;

        two.forwards(session, 0, new Request.CreateSession(1000));
        two.forwards(session, 1, create(OpCode.CREATE2, 0));
        two.forwards(session, 2, create(OpCode.CREATE_CONTAINER, 4));

        assertThat(leader.logged())
                .extracting(txn -> txn.header().type())
                .containsExactly(OpCode.CREATE_SESSION, OpCode.CREATE, OpCode.ERROR);
        assertThat(leader.logged().get(2).body()).isEqualTo(new ErrorTxn(ErrorCode.UNIMPLEMENTED));
    }

    @Test
    void zab15_anObserverMasterOffersTheCapabilitiesOfAMatriarchServer() {
        PeerFixture master = new PeerFixture(2, 3, new MemoryDisk(), ObserverConfig.DEFAULT.withServed(true))
                .with(new MemoryBudget(8 << 20, 100_000));
        master.follows(3, 1);
        int offered = Capabilities.OUR_CAPABILITIES | Capabilities.LIMITS_TREE;
        LearnerInfo info = new LearnerInfo(new ServerId(4), LearnerInfo.PROTOCOL_VERSION, 0, offered);

        master.observer(4).sends(PacketType.OBSERVERINFO, Zxid.ZERO, info.encode());

        assertThat(master.effects(Effect.SendPacket.class))
                .filteredOn(send -> send.packet().type() == PacketType.LEADERINFO)
                .extracting(send -> LeaderInfo.decode(send.packet().data()).capabilities())
                .containsExactly(offered);
    }

    private static Request create(int opcode, int flags) {
        return new Request.Create(opcode, "/n" + opcode, Bytes.EMPTY, Acl.OPEN, flags, Request.Create.NO_TTL);
    }

    private static ScriptedLearner learnerOf34(PeerFixture leader) {
        Bytes info = new LearnerInfo(new ServerId(1), LearnerInfo.PROTOCOL_VERSION, 0, 0).encode();
        return leader.learner(1).sends(PacketType.FOLLOWERINFO, z(5, 0), info.slice(0, 12));
    }
}
