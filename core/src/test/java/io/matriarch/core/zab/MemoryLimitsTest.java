package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.TreeLimit;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A leader rejects what the heaps of its quorum cannot hold. */
class MemoryLimitsTest {
    private static final long SESSION = 0x100000000000001L;
    private static final long LIMIT = 100_000;
    private static final MemoryBudget BUDGET = new MemoryBudget(8 << 20, LIMIT);
    private static final int CAPABLE = ScriptedLearner.OURS | Capabilities.LIMITS_TREE;

    private final PeerFixture leader = new PeerFixture(3, 3).with(BUDGET);
    private final ScriptedLearner follower =
            leader.elected().learner(2).ofOursThatLimitsTree().synchronizes(0, 0, Zxid.ZERO);
    private int cxid;

    MemoryLimitsTest() {
        leader.forget();
        write(new Request.CreateSession(1000));
    }

    static Stream<Named<IntFunction<Request>>> growingWrites() {
        return Stream.of(
                Named.of("large data", i -> create("/n" + i, 10_000)),
                Named.of("tiny znodes", i -> create("/n" + i, 0)),
                Named.of("long names", i -> create("/" + "\u4e2d".repeat(2_000) + i, 1)),
                Named.of("large ephemerals", i -> create("/n" + i, 7_000, Acl.OPEN, 1)),
                Named.of("distinct ACLs", i -> create("/n" + i, 1, acl(i, 1_000), 0)),
                Named.of("setData", i -> new Request.SetData("/", bytes(5_000 * i), -1)),
                Named.of("setACL", i -> new Request.SetAcl("/", acl(i, 1_000 * i), -1)),
                Named.of("multi", i -> new Request.Multi(List.of(create("/a" + i, 900), create("/b" + i, 900)))));
    }

    @ParameterizedTest
    @MethodSource("growingWrites")
    void rejectsEveryKindOfGrowthNearTheLimit(IntFunction<Request> writes) {
        assertThat(fill(writes)).isEqualTo(ErrorCode.BAD_ARGUMENTS);

        assertThat(treeBytes()).isBetween(LIMIT * 85 / 100, LIMIT);
        assertThat(limits().overload().count(Overload.TREE_FULL)).isOne();
    }

    @ParameterizedTest
    @MethodSource("growingWrites")
    void countsWritesInFlight(IntFunction<Request> writes) {
        int err = ErrorCode.OK;
        for (int i = 0; i < 2_000 && err == ErrorCode.OK; i++) {
            err = errorOf(propose(writes.apply(i)));
        }
        commit();

        assertThat(err).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(treeBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void acceptsEverythingElseWhenTheTreeIsAboveTheLimit() {
        write(create("/acl", 0, acl(0, 2_000), 0));
        fill(i -> create("/n" + i, 10_000));
        follower.reportsTreeLimit(LIMIT / 10);

        assertThat(write(new Request.SetData("/n0", bytes(10_000), -1))).isZero();
        assertThat(write(new Request.SetData("/n0", bytes(9_000), -1))).isZero();
        assertThat(write(new Request.SetAcl("/acl", acl(1, 1_000), -1))).isZero();
        assertThat(write(new Request.Multi(List.of(create("/new", 5_000), new Request.Delete("/n1", -1)))))
                .isZero();
        assertThat(write(new Request.Delete("/n2", -1))).isZero();
        assertThat(write(create("/more", 1))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(write(new Request.CloseSession())).isZero();
        assertThat(write(new Request.CreateSession(1000))).isZero();
    }

    @Test
    void resumesAfterDeletesAndLeavesNoTraceOfRejectedWrites() {
        long emptyBytes = treeBytes();
        fill(i -> create("/n" + i, 10_000, acl(i, 10), 0));
        for (String name : leader.peer().tree().find("/").childNames()) {
            write(new Request.Delete("/" + name, -1));
        }

        assertThat(treeBytes()).isEqualTo(emptyBytes);
        assertThat(write(create("/again", 80_000))).isZero();
        assertThat(leader.status().digestMismatches()).isZero();
    }

    @Test
    void aRejectedMultiNamesTheFirstOperationThatGrowsTheTree() {
        MultiTxn multi = (MultiTxn)
                propose(new Request.Multi(List.of(new Request.Check("/", -1), create("/a", 200_000), create("/b", 0))));

        assertThat(multi.parts())
                .extracting(part -> errorOf(part.body()))
                .containsExactly(ErrorCode.OK, ErrorCode.BAD_ARGUMENTS, ErrorCode.RUNTIME_INCONSISTENCY);
    }

    @Test
    void warnsBeforeTheLimitAndOnceForRepeatedRejections() {
        write(create("/a", 70_000));
        assertThat(warnings()).isEmpty();
        write(create("/b", 12_000));
        assertThat(warnings()).singleElement().asString().contains("heap", "-Xmx");

        write(create("/c", 50_000));
        write(create("/c", 50_000));

        assertThat(warnings()).hasSize(2).last().asString().contains("BadArguments");
    }

    @Test
    void theEstimateSurvivesARestart() {
        fill(i -> create("/n" + i, 100 * i, acl(i % 3, 10), i % 2));
        long before = treeBytes();

        assertThat(leader.crashAndRestart().peer().tree().heapBytes()).isEqualTo(before);
    }

    // --- reports of learners -------------------------------------------------------------------------------------

    @Test
    void aLearnerReportsItsLimitOnlyToALeaderWithTheCapability() {
        ScriptedLeader zooKeeper =
                new PeerFixture(1, 3).with(BUDGET).turnsTo(3).accepts().leaderInfo(1);
        ScriptedLeader capable = capableLeaderOf(new PeerFixture(1, 3).with(BUDGET));

        assertThat(reportsTo(zooKeeper)).isEmpty();
        assertThat(reportsTo(capable)).containsExactly(new TreeLimit(new ServerId(1), LIMIT, BUDGET.usableBytes()));
    }

    // --- other limits --------------------------------------------------------------------------------------------

    @Test
    void rejectsWritesWithARetryableErrorWhileTooMuchIsUncommitted() {
        Request overwrite = new Request.SetData("/", bytes(50_000), -1);
        int accepted = 0;
        while (accepted < 100 && errorOf(propose(overwrite)) == ErrorCode.OK) {
            accepted = leader.status().outstandingProposals();
        }

        long replicationBytes = limits().ledger().limitBytes(HeapLedger.Buffer.REPLICATION);
        assertThat(accepted * 50_000L).isBetween(replicationBytes / 3, replicationBytes);
        assertThat(errorOf(propose(overwrite))).isEqualTo(ErrorCode.OPERATION_TIMEOUT);
        commit();
        assertThat(write(overwrite)).isZero();
    }

    @Test
    void limitsSessionsIncludingThoseInFlight() {
        for (int i = 1; i < BUDGET.maxSessions() + 10; i++) {
            follower.forwards(SESSION + i, 0, new Request.CreateSession(1000));
        }
        commit();
        assertThat((long) leader.status().sessionCount()).isEqualTo(BUDGET.maxSessions());

        write(new Request.CloseSession());

        assertThat(write(new Request.CreateSession(1000))).isZero();
    }

    private static ScriptedLeader capableLeaderOf(PeerFixture learner) {
        Bytes info = new LeaderInfo(LearnerInfo.PROTOCOL_VERSION, CAPABLE).encode();
        return learner.turnsTo(3).accepts().sends(PacketType.LEADERINFO, z(1, 0), info);
    }

    private static List<TreeLimit> reportsTo(ScriptedLeader upstream) {
        return upstream.packets().stream()
                .filter(packet -> packet.type() == PacketType.TREELIMIT)
                .map(packet -> TreeLimit.decode(packet.data()))
                .toList();
    }

    /** Writes until the first error, and returns it. */
    private int fill(IntFunction<Request> writes) {
        int err = ErrorCode.OK;
        for (int i = 0; i < 2_000 && err == ErrorCode.OK; i++) {
            err = write(writes.apply(i));
        }
        return err;
    }

    private int write(Request request) {
        int err = errorOf(propose(request));
        commit();
        return err;
    }

    private TxnBody propose(Request request) {
        follower.forwards(SESSION, ++cxid, request);
        List<Effect.Append> appends = leader.effects(Effect.Append.class);
        return Txn.decode(appends.get(appends.size() - 1).entry().payload()).body();
    }

    private void commit() {
        follower.ack(leader.status().lastLogged());
    }

    private static int errorOf(TxnBody body) {
        if (body instanceof MultiTxn multi) {
            return multi.parts().stream()
                    .mapToInt(part -> errorOf(part.body()))
                    .filter(err -> err != ErrorCode.OK)
                    .findFirst()
                    .orElse(ErrorCode.OK);
        }
        return body instanceof ErrorTxn error ? error.err() : ErrorCode.OK;
    }

    private long treeBytes() {
        return leader.peer().tree().heapBytes();
    }

    private MemoryLimits limits() {
        return leader.peer().inspection().memory();
    }

    private List<String> warnings() {
        return leader.effects(Effect.Trace.class).stream()
                .map(Effect.Trace::event)
                .filter(TraceEvent.Warning.class::isInstance)
                .map(TraceEvent::sentence)
                .toList();
    }

    private static Request create(String path, int dataBytes) {
        return create(path, dataBytes, Acl.OPEN, 0);
    }

    private static Request create(String path, int dataBytes, List<Acl> acl, int flags) {
        return new Request.Create(OpCode.CREATE, path, bytes(dataBytes), acl, flags, Request.Create.NO_TTL);
    }

    private static List<Acl> acl(int number, int length) {
        return List.of(Acl.OPEN.get(0), new Acl(1, new Id("digest", number + ":" + "x".repeat(length + 1))));
    }

    private static Bytes bytes(int length) {
        return Bytes.wrap(new byte[length]);
    }

    @Test
    void aFormerLeaderAppliesOnlyItsOwnLimit() {
        follower.reportsTreeLimit(LIMIT / 2);
        assertThat(limits().treeLimitBytes()).isEqualTo(LIMIT / 2);
        leader.afterMillis(20 * PeerFixture.TICK);
        assertThat(leader.status().isServing()).isFalse();
        assertThat(limits().treeLimitBytes()).isEqualTo(LIMIT);
    }
}
