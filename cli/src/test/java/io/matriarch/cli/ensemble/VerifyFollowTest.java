package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.ensemble.FakeLeader.Script;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code ensemble verify --for} against scripted leaders. */
@Timeout(60)
@VerifyTier
class VerifyFollowTest {
    private static final QuorumPacket DIFF = QuorumPacket.of(PacketType.DIFF, 0);

    @TempDir
    private Path directory;

    private DataTree leaders = new DataTree();
    private long leadersMillis = 1_000_000;

    @Test
    void rejoin_requestsTheDifferenceAndComparesItsDigests() throws Exception {
        QuorumPacket first = create(2, 1, 0);
        Script old = closing(2, List.of(DIFF), first);
        // The next leader repeats a transaction, and sends one with a wrong digest.
        Script next = closing(3, List.of(DIFF, first, create(2, 2, 5)), create(3, 1, 0));
        try (FakeLeader leader = new FakeLeader(old, next, staying(3, List.of(DIFF)));
                BackgroundVerify run = follow(leader)) {
            run.awaitLine("joined", 3);
            JsonNode summary = run.stop();
            assertThat(requested(leader)).containsExactly(Zxid.NONE, Zxid.of(2, 1), Zxid.of(3, 1));
            assertThat(numbers(summary, "leaderChanges", "rejoins", "transactions", "compared", "matched", "gaps"))
                    .containsExactly(1L, 2L, 3L, 3L, 2L, 0L);
            assertThat(summary.at("/differences/passing").asLong()).isEqualTo(1);
            assertThat(summary.at("/firstDifferences/0/first").asString()).isEqualTo("0x200000002");
        }
    }

    @Test
    void lastingDifference_isHandledAtOnceAndHidesNoLaterOne() throws Exception {
        Script first = staying(2, List.of(DIFF), create(2, 1, 0), create(2, 2, 5), create(2, 3, 5));
        try (FakeLeader leader = new FakeLeader(first);
                BackgroundVerify run = follow(leader)) {
            JsonNode difference = run.awaitLine("digestDifference", 1);
            assertThat(difference.path("outcome").asString()).isEqualTo("undecided");
            assertThat(difference.path("transactions").asLong()).isEqualTo(2);
            for (QuorumPacket packet : List.of(create(2, 4, 5), create(2, 5, 9), create(2, 6, 5))) {
                leader.send(packet);
            }
            JsonNode later = run.awaitLine("digestDifference", 2);
            assertThat(later.path("first").asString()).isEqualTo("0x200000005");
            assertThat(later.path("outcome").asString()).isEqualTo("passing");
            assertThat(requested(leader)).hasSize(1);
        }
    }

    @Test
    void differenceThatASnapshotReplaces_preventsAGoodVerdict() throws Exception {
        QuorumPacket first = create(2, 1, 0);
        QuorumPacket second = create(2, 2, 5);
        Script truncating = staying(3, List.of(QuorumPacket.of(PacketType.TRUNC, first.zxid())));
        Script whole = staying(3, List.of(DIFF, first, second), create(3, 1, 0));
        try (FakeLeader leader = new FakeLeader(closing(2, List.of(DIFF), first, second), truncating, whole);
                BackgroundVerify run =
                        new BackgroundVerify("--config", leader.config(directory), "--for", "2s", "--leader-only")) {
            assertThat(run.awaitExit()).as("%s", run).isEqualTo(2);
            assertThat(run.awaitLine("truncated", 1).path("zxid").asString()).isEqualTo("0x200000002");
            assertThat(requested(leader)).containsExactly(Zxid.NONE, Zxid.of(2, 2), Zxid.NONE);
            assertThat(run.awaitLine("digest", 1).path("equal").asBoolean()).isTrue();
            assertThat(numbers(run.awaitLine("summary", 1), "transactions", "differences/undecided"))
                    .containsExactly(3L, 1L);
            assertThat(run.lastLine().path("kind").asString()).isEqualTo("result");
        }
    }

    @Test
    void snapshotAfterARejoin_isAGap_andKeepsTheLargestTree() throws Exception {
        Script old = closing(2, List.of(DIFF), create(2, 1, 0), create(2, 2, 0));
        leaders = new DataTree();
        QuorumPacket snapshot = QuorumPacket.of(PacketType.SNAP, Zxid.of(2, 9).value());
        Script next = closing(2, List.of(snapshot), create(2, 10, 0));
        try (FakeLeader leader = new FakeLeader(old, next, staying(2, List.of(DIFF)));
                BackgroundVerify run = follow(leader)) {
            run.awaitLine("joined", 3);
            assertThat(run.awaitLine("gap", 1).toString()).contains("0x200000002", "0x200000009");
            assertThat(numbers(run.stop(), "gaps", "transactions", "matched", "maxZnodes", "leaderChanges"))
                    .containsExactly(1L, 3L, 3L, 6L, 0L);
        }
    }

    @Test
    void leaderThatKeepsDroppingTheObserver_getsFewSnapshotRequests() throws Exception {
        QuorumPacket snapshot = QuorumPacket.of(PacketType.SNAP, Zxid.of(2, 9).value());
        try (FakeLeader leader = new FakeLeader(closing(2, List.of(snapshot)));
                BackgroundVerify run = follow(leader)) {
            run.awaitLine("joined", 5);
            // The pauses before the fourth and the fifth snapshot are lower bounds, which a slow machine cannot break.
            assertThat(run.stop().path("elapsedMillis").asLong()).isGreaterThanOrEqualTo(3_000);
        }
    }

    @Test
    void missingOrInvalidTransaction_causesAFullSynchronization() throws Exception {
        QuorumPacket first = create(2, 1, 0);
        QuorumPacket second = create(2, 2, 0);
        QuorumPacket third = create(2, 3, 0);
        Bytes headerOnly =
                new Txn(header(2, 4, OpCode.CREATE), body("/x"), null).encode().slice(0, TxnHeader.SIZE_BYTES);
        QuorumPacket invalid = QuorumPacket.of(PacketType.INFORM, Zxid.of(2, 4).value(), headerOnly);
        List<QuorumPacket> history = List.of(DIFF, first, second, third);
        try (FakeLeader leader = new FakeLeader(
                        staying(2, List.of(DIFF), first, third), staying(2, history, invalid), staying(2, history));
                BackgroundVerify run = follow(leader)) {
            run.awaitLine("joined", 3);
            assertThat(numbers(run.stop(), "transactions", "compared", "duringSnapshot", "invalid"))
                    .containsExactly(3L, 1L, 2L, 1L);
            assertThat(requested(leader)).containsOnly(Zxid.NONE);
        }
    }

    @Test
    void delayedTransactions_makeTheObserverDisconnect() throws Exception {
        QuorumPacket prompt = create(2, 1, 0);
        leadersMillis -= 600_000;
        try (FakeLeader leader =
                        new FakeLeader(staying(2, List.of(DIFF), prompt, create(2, 2, 0)), staying(2, List.of(DIFF)));
                BackgroundVerify run = follow(leader)) {
            run.awaitLine("joined", 2);
            assertThat(numbers(run.stop(), "fellBehind", "transactions")).containsExactly(1L, 2L);
        }
    }

    @Test
    void silenceBeyondTheTimeout_isNotALostLeader() throws Exception {
        try (FakeLeader leader = new FakeLeader(staying(2, List.of(DIFF), create(2, 1, 0)));
                BackgroundVerify run = new BackgroundVerify(
                        "--config", leader.config(directory), "--for", "2s", "--timeout", "1s", "--leader-only")) {
            assertThat(run.awaitExit()).as("%s", run).isZero();
            assertThat(run.all("disconnected")).isEmpty();
        }
    }

    @Test
    void reconfiguration_isFollowedToANewMember_whoseIdTheObserverGivesUp() throws Exception {
        try (FakeLeader added = new FakeLeader(staying(3, List.of(DIFF)))) {
            SetDataTxn change = new SetDataTxn(DataTree.CONFIG, Bytes.utf8(added.line(254)), -1);
            Script refusing = staying(2, List.of(QuorumPacket.of(PacketType.PROPOSAL, 1)));
            try (FakeLeader old = new FakeLeader(
                            staying(2, List.of(DIFF), inform(header(2, 1, OpCode.RECONFIG), change, 0)), refusing);
                    BackgroundVerify run = follow(old)) {
                assertThat(numbers(run.awaitLine("joined", 2), "sid", "observer"))
                        .containsExactly(254L, 253L);
            }
        }
    }

    @Test
    void idOfAMemberThatOnlyTheLeaderKnows_neverAcknowledges() throws Exception {
        try (FakeLeader leader =
                        new FakeLeader(new Script(2, List.of(DIFF), "server.254=0.0.0.0:1:2", List.of(), false));
                BackgroundVerify run = follow(leader)) {
            run.awaitLine("joined", 1);
            assertThat(leader.heard().subList(0, 3))
                    .extracting(QuorumPacket::type)
                    .containsExactly(PacketType.OBSERVERINFO, PacketType.ACKEPOCH, PacketType.OBSERVERINFO);
            assertThat(leader.heard(PacketType.OBSERVERINFO))
                    .extracting(info -> LearnerInfo.decode(info.data()).sid().value())
                    .containsExactly(254L, 253L);
        }
    }

    private BackgroundVerify follow(FakeLeader leader) throws Exception {
        return new BackgroundVerify("--config", leader.config(directory), "--for", "3d");
    }

    private static List<Zxid> requested(FakeLeader leader) {
        return leader.heard(PacketType.ACKEPOCH).stream()
                .map(packet -> new Zxid(packet.zxid()))
                .toList();
    }

    private static List<Long> numbers(JsonNode line, String... names) {
        return List.of(names).stream()
                .map(name -> line.at("/" + name).asLong(-1))
                .toList();
    }

    private static Script closing(long epoch, List<QuorumPacket> history, QuorumPacket... live) {
        return new Script(epoch, history, "", List.of(live), true);
    }

    private static Script staying(long epoch, List<QuorumPacket> history, QuorumPacket... live) {
        return new Script(epoch, history, "", List.of(live), false);
    }

    /** Returns the INFORM of a create, whose digest is wrong by {@code error}. */
    private QuorumPacket create(long epoch, long counter, long error) {
        return inform(header(epoch, counter, OpCode.CREATE), body("/n" + epoch + "-" + counter), error);
    }

    private CreateTxn body(String path) {
        return new CreateTxn(path, Bytes.utf8("x"), Acl.OPEN, false, leaders.nodeCount());
    }

    private TxnHeader header(long epoch, long counter, int type) {
        return new TxnHeader(1, 1, Zxid.of(epoch, counter), leadersMillis, type);
    }

    private QuorumPacket inform(TxnHeader header, TxnBody body, long error) {
        leaders.apply(new Txn(header, body, null), TreeListener.NONE);
        TxnDigest digest = new TxnDigest(TxnDigest.VERSION, leaders.digest() + error);
        return QuorumPacket.of(PacketType.INFORM, header.zxid().value(), new Txn(header, body, digest).encode());
    }
}
