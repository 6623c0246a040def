package io.matriarch.server.metrics;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Builds trees of many shapes in a JVM of its own, and prints the measured size of each in percent of the counted size. */
final class TreeShapes {
    private static final long SIZE_BYTES = 6 << 20;

    private final JvmHeap heap = new JvmHeap();
    private final HeapLedger ledger = new HeapLedger(MemoryBudget.UNLIMITED, () -> this.tree.heapBytes());
    private DataTree tree = new DataTree();
    private long zxid;

    public static void main(String[] args) {
        new TreeShapes().run();
    }

    private void run() {
        ledger.setLayout(JvmHeap.layout(), () -> tree);
        var _ = liveBytes(); // loads the management classes
        for (int size : new int[] {0, 100, 1000, 10_000, 100_000, 1_000_000}) {
            measure("data of " + size, 85, i -> create("/n" + i, size));
        }
        // G1 does not report the unusable ends of regions as used.
        measure("data of 350000", 65, i -> create("/n" + i, 350_000));
        measure("data of 530000", 85, i -> create("/n" + i, 530_000));
        measure("wide names", 90, i -> create("/" + "\u4e2d".repeat(200) + i, 0));
        measure("overwritten", 90, i -> {
            create("/n" + i, 500);
            apply(1, OpCode.SET_DATA, new SetDataTxn("/n" + i, Bytes.wrap(new byte[100]), 1));
        });
        for (int width : new int[] {1, 64}) {
            measure("parents of " + width, 90, i -> {
                create("/n" + i, 0);
                for (int child = 0; child < width; child++) {
                    create("/n" + i + "/" + child, 0);
                }
            });
        }
        measure("after deletes", 90, i -> {
            if (i == 0) {
                createAndDeleteMany();
            }
            create("/n" + i, 10_000);
        });
        // These sizes include memory for deleting the znodes, and for the leader's tracking of sessions.
        measure("ephemerals", 80, i -> ephemeral(1, "/n" + i));
        measure("long ephemerals", 90, i -> ephemeral(1, "/" + "n".repeat(500) + i));
        measure(
                "containers",
                80,
                i -> apply(
                        1,
                        OpCode.CREATE_CONTAINER,
                        new CreateContainerTxn("/n" + i, Bytes.EMPTY, Acl.OPEN, CreateTxn.INCREMENT)));
        measure("sessions", 60, i -> {
            apply(i + 1, OpCode.CREATE_SESSION, new CreateSessionTxn(1000));
            ephemeral(i + 1, "/a" + i);
            ephemeral(i + 1, "/b" + i);
        });
        measure("addresses", 80, i -> {
            List<Acl> acl = IntStream.range(0, 200)
                    .mapToObj(n -> new Acl(1, new Id("ip", "10." + i / 256 + "." + i % 256 + "." + n)))
                    .toList();
            apply(1, OpCode.CREATE, new CreateTxn("/n" + i, Bytes.EMPTY, acl, false, CreateTxn.INCREMENT));
        });
        for (int entries : new int[] {1, 16, 17, 500}) {
            // Without compressed references, all ACLs count a fifth more, although packed ones do not grow.
            measure("ACLs of " + entries, 80, i -> {
                List<Acl> acl = IntStream.range(0, entries)
                        .mapToObj(n -> new Acl(1, new Id("digest", i + ":" + "x".repeat(28) + n)))
                        .toList();
                JuteWriter out = new JuteWriter();
                Acl.encodeList(out, acl);
                List<Acl> decoded = Acl.decodeList(new JuteReader(out.toBytes()));
                apply(1, OpCode.CREATE, new CreateTxn("/n" + i, Bytes.EMPTY, decoded, false, CreateTxn.INCREMENT));
            });
        }
    }

    private void createAndDeleteMany() {
        for (int i = 0; i < 100_000; i++) {
            ephemeral(1, "/e" + i);
        }
        for (int i = 2; i < 100_000; i++) {
            apply(1, OpCode.DELETE, new DeleteTxn("/e" + i));
        }
    }

    private void measure(String shape, int minPercent, IntConsumer step) {
        for (int i = 0; ledger.stateBytes() < SIZE_BYTES; i++) {
            step.accept(i);
        }
        long countedBytes = ledger.stateBytes();
        long withTreeBytes = liveBytes();
        tree = new DataTree();
        System.out.println(
                "shape," + shape + "," + minPercent + "," + 100 * (withTreeBytes - liveBytes()) / countedBytes);
    }

    private long liveBytes() {
        System.gc();
        return heap.liveBytes();
    }

    private void create(String path, int size) {
        apply(1, OpCode.CREATE, new CreateTxn(path, Bytes.wrap(new byte[size]), Acl.OPEN, false, CreateTxn.INCREMENT));
    }

    private void ephemeral(int session, String path) {
        apply(session, OpCode.CREATE, new CreateTxn(path, Bytes.EMPTY, Acl.OPEN, true, CreateTxn.INCREMENT));
    }

    private void apply(int session, int type, TxnBody body) {
        tree.apply(new Txn(new TxnHeader(session, 0, new Zxid(++zxid), 0, type), body, null), TreeListener.NONE);
    }
}
