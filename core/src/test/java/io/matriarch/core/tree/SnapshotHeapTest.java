package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The ledger counts all that an open snapshot keeps in memory, also when the tree shrinks. */
class SnapshotHeapTest {
    private static final long MB = 1 << 20;
    private static final int ZNODES = 200;
    private static final String DATA = "x".repeat(100_000);

    private final DataTree tree = new DataTree();
    private final HeapLedger ledger =
            new HeapLedger(MemoryBudget.of(48 * MB, MemoryBudget.DEFAULT_TREE_PERCENT), tree::heapBytes);
    private long zxid;

    @BeforeEach
    void fill() {
        ledger.setLayout(HeapLayout.STANDARD, () -> tree);
        for (int i = 0; i < ZNODES; i++) {
            create("/n" + i);
        }
    }

    @Test
    void oldDataCountsAsStateOrAsBuffer_andOnlyOnce() {
        Random random = new Random(1);
        try (FrozenTree snapshot = tree.freeze();
                TreeView oldData = tree.view()) {
            for (int step = 0; step < 1000; step++) {
                String path = "/n" + random.nextInt(ZNODES);
                if (tree.find(path) == null) {
                    create(path);
                } else if (random.nextBoolean()) {
                    Txns.applyAll(tree, Txns.delete(++zxid, path));
                } else {
                    Txns.applyAll(tree, Txns.setData(++zxid, path, DATA.substring(random.nextInt(DATA.length())), 1));
                }
                assertThat(ledger.stateBytes() + snapshot.retainedBytes())
                        .isEqualTo(tree.heapBytes() + oldData.retainedBytes());
            }
        }
        assertThat(ledger.stateBytes()).isEqualTo(tree.heapBytes());
    }

    @Test
    void deletedDataMakesRoomOnlyAfterTheLastSnapshotHasEnded() {
        long outputBytes = ledger.limitBytes(HeapLedger.Buffer.OUTPUT);
        FrozenTree first = tree.freeze();
        FrozenTree second = tree.freeze();
        for (int i = 0; i < ZNODES; i++) {
            Txns.applyAll(tree, Txns.delete(++zxid, "/n" + i));
        }
        assertThat(ledger.limitBytes(HeapLedger.Buffer.OUTPUT)).isEqualTo(outputBytes);

        first.close();
        assertThat(ledger.limitBytes(HeapLedger.Buffer.OUTPUT)).isEqualTo(outputBytes);
        assertThat(ledger.watches().use(15 * MB)).isFalse();
        ledger.watches().use(0);

        second.close();
        assertThat(ledger.limitBytes(HeapLedger.Buffer.OUTPUT)).isGreaterThan(outputBytes + 9 * MB);
        assertThat(ledger.watches().use(15 * MB)).isTrue();
    }

    private void create(String path) {
        Txns.applyAll(tree, Txns.create(++zxid, path, (int) zxid), Txns.setData(++zxid, path, DATA, 1));
    }
}
