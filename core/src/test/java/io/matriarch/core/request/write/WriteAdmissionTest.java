package io.matriarch.core.request.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A full tree and a full pipeline stop the clients that fill them, and no others. */
class WriteAdmissionTest {
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;
    private static final MemoryBudget BUDGET = MemoryBudget.of(16 << 20, MemoryBudget.DEFAULT_TREE_PERCENT);

    private final DataTree tree = new DataTree();
    private final List<String> log = new ArrayList<>();
    private final ArrayDeque<Txn> uncommitted = new ArrayDeque<>();
    private MemoryLimits limits = new MemoryLimits(BUDGET, tree::heapBytes);
    private TxnPreparation preparation = lead();
    private long zxid;
    private long sessions;
    private final long producer = session();

    WriteAdmissionTest() {
        write(producer, create("/data", 0, 0));
    }

    @Test
    void locksWorkWhileProducersOfEveryKindRetry() {
        fillTree();
        fill(producer, i -> overwrite("/data/" + i, 100));
        for (int flags : new int[] {0, CONTAINER, EPHEMERAL}) {
            for (int n = 0; n < 300; n++) {
                long session = session();
                fill(session, i -> create("/data/" + session + "-" + i, 0, flags));
            }
        }
        fill(producer, i -> create("/p" + i, 0, EPHEMERAL));

        assertThatLocksWork();
        assertThat(tree.heapBytes()).isLessThan(limits.overwriteLimitBytes() + BUDGET.reserveBytes());
    }

    @Test
    void ephemeralsWithLongNamesFillHalfOfTheLimitWithTheirPaths() {
        String name = "/data/" + "x".repeat(560);

        long count = fill(producer, i -> create(name + i, 0, EPHEMERAL));

        assertThat(count * name.length()).isGreaterThan(limits.treeLimitBytes() / 2);
    }

    @Test
    void distinctAclsFillMostOfTheLimitWithTheirEntries() {
        IntFunction<List<Acl>> acl = i -> IntStream.range(0, 60)
                .mapToObj(n -> new Acl(1, new Id("digest", i + ":" + n + "x".repeat(40))))
                .toList();

        long count = fill(
                producer,
                i -> new Request.Create(
                        OpCode.CREATE, "/data/" + i, Bytes.EMPTY, acl.apply(i), 0, Request.Create.NO_TTL));

        assertThat(count * Acl.sizeOf(acl.apply(0))).isGreaterThan(limits.treeLimitBytes() * 3 / 4);
    }

    @Test
    void sessionsThatCloseTogetherListOnlyThePathsThatFit() {
        String parent = "/" + "p".repeat(1000);
        write(producer, create(parent, 0, 0));
        List<Long> owners = new ArrayList<>();
        for (int n = 0; n < 100; n++) {
            long session = session();
            owners.add(session);
            for (int i = 0; i < 30; i++) {
                assertThat(write(session, create(parent + "/" + n + "-" + i, 0, EPHEMERAL)))
                        .isZero();
            }
        }

        owners.forEach(session -> propose(session, new Request.CloseSession()));

        assertThat(uncommitted.getFirst().body().sizeBytes()).isGreaterThan(30_000);
        assertThat(uncommitted.stream().mapToLong(txn -> txn.body().sizeBytes()).sum())
                .isLessThan(2_500_000);
        assertThat(propose(producer, new Request.Delete(parent, -1))).isZero();
        long digest = uncommitted.getLast().digest().value();
        commit(uncommitted.size());
        assertThat(tree.find(parent)).isNull();
        assertThat(tree.digest()).isEqualTo(digest);
    }

    @Test
    void locksWorkOnATreeThatWasLoadedAboveTheLimit() {
        fillTree();
        limits = new MemoryLimits(MemoryBudget.of(8 << 20, 20), tree::heapBytes);
        preparation = lead();
        fill(producer, i -> create("/p" + i, 0, EPHEMERAL));

        assertThatLocksWork();
    }

    @Test
    void locksWorkAfterTheLimitHasFallen() {
        fillTree();
        limits.ledger().watches().use(2 << 20);
        assertThat(limits.ledger().watches().overdraw()).isTrue();
        assertThat(limits.treeLimitBytes()).isLessThan(tree.heapBytes() - BUDGET.reserveBytes());

        assertThatLocksWork();
    }

    @Test
    void onlyTheFirstOverwritesOfSmallZnodesAreLimited() {
        write(producer, create("/large", 1000, 0));
        int count = fillTree();

        assertThat(fill(producer, i -> overwrite("/data/" + i, 100))).isBetween(count / 2, count - 1);

        assertThat(write(producer, overwrite("/data/0", 100))).isZero();
        assertThat(write(producer, overwrite("/large", 1000))).isZero();
        assertThat(write(session(), overwrite("/data/" + (count - 1), 100))).isZero();
    }

    @Test
    void dataCannotEnterTheReserveAlongWithAnEphemeral() {
        fillTree();

        assertThat(write(session(), new Request.Multi(List.of(create("/e", 0, EPHEMERAL), create("/d", 100, 0)))))
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void logsEachRejectedSessionOnce() {
        fillTree();
        write(producer, create("/again", 500, 0));
        write(session(), create("/other", 500, 0));

        assertThat(log).hasSize(2).last().asString().contains("0x2", "10.0.0.1", "/other", "tree limit", "(3 since");
    }

    @Test
    void aQuietClientWritesWhileTooMuchIsUncommitted() {
        long quiet = session();
        for (int i = 0; i < 100; i++) {
            propose(producer, overwrite("/data", 100_000));
        }

        assertThat(propose(producer, overwrite("/data", 100_000))).isEqualTo(ErrorCode.OPERATION_TIMEOUT);
        for (int i = 0; i < 5_000; i++) {
            propose(producer, overwrite("/data", 1));
        }
        assertThat(propose(quiet, overwrite("/data", 5_000))).isZero();
    }

    @Test
    void rejectsAMultiThatTheFreeHeapCannotHold() {
        int count = fillTree();
        List<Request> deletes = IntStream.range(0, count)
                .<Request>mapToObj(i -> new Request.Delete("/data/" + i, -1))
                .toList();

        assertThat(write(producer, new Request.Multi(deletes))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(log).last().asString().contains(count + " operations");
        assertThat(write(producer, new Request.Multi(deletes.subList(0, 5_000))))
                .isZero();
    }

    @Test
    void pendingClosesGiveTheSameResultsAsAppliedOnes() {
        WriteAdmissionTest serial = new WriteAdmissionTest();
        Random random = new Random(1);
        for (int i = 0; i < 30_000; i++) {
            long session = 1L + random.nextInt(4);
            String parent = "/p" + random.nextInt(6);
            Request request = switch (random.nextInt(8)) {
                case 0 -> new Request.CloseSession();
                case 1 -> new Request.CreateSession(1000);
                case 2 -> create(parent, 0, 0);
                case 3 -> new Request.Delete(parent, -1);
                case 4 -> overwrite(parent, random.nextInt(20));
                default -> create(parent + "/" + random.nextInt(4), 0, EPHEMERAL);
            };
            // A session id is never reused while its close is pending.
            if (request instanceof Request.CreateSession) {
                commit(uncommitted.size());
            }
            assertThat(propose(session, request)).as("step %d", i).isEqualTo(serial.write(session, request));
            commit(random.nextInt(2));
        }
        assertThat(tree.digestMismatches()).isZero();
    }

    @Test
    void aSessionIsQuietOnlyOnceItsProposalsHaveCommitted() {
        long other = session();
        propose(other, overwrite("/data", 20_000));
        propose(other, overwrite("/data", 1));
        IntStream.range(0, 100).forEach(i -> propose(producer, overwrite("/data", 100_000)));
        IntStream.range(0, 1_000).forEach(i -> propose(producer, overwrite("/data", 1)));
        assertThat(propose(producer, overwrite("/data", 1))).as("a small write").isZero();
        assertThat(propose(other, overwrite("/data", 5_000))).isEqualTo(ErrorCode.OPERATION_TIMEOUT);

        commit(1);
        assertThat(propose(other, overwrite("/data", 5_000))).isZero();
    }

    @Test
    void proposalsBorrowOnlyTheMemoryThatOutputDoesNotUse() {
        long writeBytes = 2 * HeapEstimate.ofArray(50_000); // the request and its transaction
        long spareBytes = limits.ledger().spareBytes(0);
        long shareBytes = limits.ledger().limitBytes(HeapLedger.Buffer.REPLICATION) / 3;
        for (long outputBytes : new long[] {0, spareBytes / 2, spareBytes}) {
            limits.ledger().setOpenOutputBytes(outputBytes / 2);
            limits.ledger().setHostOutputBytes(outputBytes / 2);
            long accepted = IntStream.range(0, 100)
                    .filter(i -> propose(producer, overwrite("/data", 50_000)) == ErrorCode.OK)
                    .count();
            commit(uncommitted.size());

            assertThat(accepted - (shareBytes + spareBytes - outputBytes) / writeBytes)
                    .isBetween(-1L, 1L);
        }
    }

    @Test
    void aRejectedProposalIsLoggedWithAShortPrintablePath() {
        String path = "/a\n" + "b".repeat(200_000);
        IntStream.range(0, 100).forEach(i -> propose(producer, overwrite("/data", 100_000)));
        for (Request op : List.of(
                create(path, 0, 0),
                overwrite(path, 0),
                new Request.SetAcl(path, Acl.OPEN, -1),
                new Request.Delete(path, -1),
                new Request.Multi(List.of(new Request.Check(path, -1))))) {
            propose(++sessions, new Request.CreateSession(1000));
            log.clear();

            assertThat(propose(sessions, op)).isEqualTo(ErrorCode.OPERATION_TIMEOUT);
            assertThat(log)
                    .singleElement()
                    .asString()
                    .contains("OperationTimeout", "/a?b", "b...")
                    .hasSizeLessThan(600);
        }
    }

    @Test
    void aMultiFailsAtItsFirstOperationThatGrowsAFullTree() {
        limits = new MemoryLimits(new MemoryBudget(16 << 20, tree.heapBytes()), tree::heapBytes);
        preparation = lead();
        Request check = new Request.Check("/data", -1);
        propose(producer, new Request.Multi(List.of(check, create("/a", 100, 0), create("/b", 100, 0))));

        assertThat(((MultiTxn) uncommitted.getLast().body()).parts())
                .map(part -> errorOf(part.body()))
                .containsExactly(ErrorCode.OK, ErrorCode.BAD_ARGUMENTS, ErrorCode.RUNTIME_INCONSISTENCY);
    }

    private void assertThatLocksWork() {
        long session = session();
        assertThat(write(session, create("/locks", 0, 0))).isZero();
        assertThat(write(session, create("/locks/a", 0, CONTAINER))).isZero();
        for (int i = 0; i < 1000; i++) {
            Request lock = create("/locks/a/" + i, 50, EPHEMERAL);
            assertThat(write(session, i % 2 == 0 ? lock : new Request.Multi(List.of(lock))))
                    .isZero();
            assertThat(write(session, overwrite("/locks/a/" + i, 200))).isZero();
            assertThat(write(session, new Request.Delete("/locks/a/" + i, -1))).isZero();
        }
    }

    private TxnPreparation lead() {
        TxnPreparation next = new TxnPreparation(tree, true);
        next.limitMemory(
                limits, effect -> log.add(((Effect.Trace) effect).event().sentence()));
        return next;
    }

    private long session() {
        write(++sessions, new Request.CreateSession(1000));
        return sessions;
    }

    private int fillTree() {
        return fill(producer, i -> create("/data/" + i, 100, 0));
    }

    private int fill(long session, IntFunction<Request> writes) {
        int count = 0;
        while (count < 100_000 && write(session, writes.apply(count)) == ErrorCode.OK) {
            count++;
        }
        return count;
    }

    private int write(long session, Request request) {
        int err = propose(session, request);
        commit(uncommitted.size());
        return err;
    }

    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            tree.apply(uncommitted.remove(), TreeListener.NONE);
            preparation.applied(tree.lastApplied());
        }
    }

    private int propose(long session, Request request) {
        WriteRequest write =
                new WriteRequest(session, 1, request.opcode(), request.encode(), List.of(new Id("ip", "10.0.0.1")));
        uncommitted.add(preparation.prepare(write, new Zxid(++zxid), 0));
        return errorOf(uncommitted.getLast().body());
    }

    private static int errorOf(TxnBody body) {
        if (body instanceof MultiTxn multi) {
            return multi.parts().stream()
                    .mapToInt(part -> errorOf(part.body()))
                    .min()
                    .orElseThrow();
        }
        return body instanceof ErrorTxn error ? error.err() : ErrorCode.OK;
    }

    private static Request create(String path, int dataBytes, int flags) {
        int opcode = flags == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        return new Request.Create(
                opcode, path, Bytes.wrap(new byte[dataBytes]), Acl.OPEN, flags, Request.Create.NO_TTL);
    }

    private static Request overwrite(String path, int dataBytes) {
        return new Request.SetData(path, Bytes.wrap(new byte[dataBytes]), -1);
    }
}
