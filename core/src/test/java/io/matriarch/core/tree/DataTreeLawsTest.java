package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Stat;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Random transactions, against an oracle and against each other. */
class DataTreeLawsTest {
    private static final int SEEDS = 40;
    private static final int TXNS = 600;

    @Test
    void everyTransactionDoesWhatTheTableOfDisk7Says() {
        for (long seed = 0; seed < SEEDS; seed++) {
            TxnStream stream = new TxnStream(seed);
            DataTree tree = new DataTree();
            TreeOracle oracle = new TreeOracle();
            for (int i = 0; i < TXNS; i++) {
                Txn txn = stream.next();
                tree.apply(txn, TreeListener.NONE);
                oracle.apply(txn);
                assertThat(tree.digest()).as("digest, seed %d, %s", seed, txn).isEqualTo(oracle.digest());
                if (i % 50 == 0 || i == TXNS - 1) {
                    assertSame(tree, oracle, "seed " + seed + ", " + txn);
                }
            }
        }
    }

    private static void assertSame(DataTree tree, TreeOracle oracle, String where) {
        Snapshots.Content content = Snapshots.of(tree);
        assertThat(content.nodes()).as(where).isEqualTo(oracle.nodes);
        assertThat(content.acls()).as(where).isEqualTo(oracle.acls);
        assertThat(content.sessions()).as(where).isEqualTo(oracle.sessions);
        assertThat(tree.nodeCount()).isEqualTo(oracle.nodes.size());
        long bytes = 1;
        Map<Long, List<String>> ephemerals = new HashMap<>();
        for (NodeRecord node : oracle.nodes.values()) {
            bytes += node.path().length()
                    + (node.data() == null ? 0 : node.data().length());
            Znode znode = tree.find(node.path());
            Stat stat = znode.stat();
            int children = oracle.childCount(node.path());
            assertThat(znode.path()).isEqualTo(node.path().isEmpty() ? "/" : node.path());
            assertThat(stat.numChildren()).isEqualTo(children);
            assertThat(stat.cversion()).isEqualTo(2 * node.cversion() - children);
            assertThat(znode.childNames()).hasSize(children).doesNotHaveDuplicates();
            assertThat(Snapshots.descendantCount(tree, znode)).isEqualTo((int) oracle.nodes.keySet().stream()
                    .filter(path -> path.startsWith(node.path() + "/"))
                    .count());
            if (stat.ephemeralOwner() != 0) {
                ephemerals
                        .computeIfAbsent(stat.ephemeralOwner(), owner -> new ArrayList<>())
                        .add(node.path());
            }
        }
        assertThat(tree.approximateDataBytes()).isEqualTo(bytes);
        ephemerals.forEach(
                (owner, paths) -> assertThat(tree.ephemerals(owner)).containsExactlyInAnyOrderElementsOf(paths));
        assertThat(tree.ephemeralCount())
                .isEqualTo(ephemerals.values().stream().mapToInt(List::size).sum());
    }

    @Test
    void aViewReadInSlicesWhileWritesGoOnEqualsTheTreeAtItsBeginning() {
        for (long seed = 0; seed < SEEDS; seed++) {
            TxnStream stream = new TxnStream(seed);
            DataTree tree = new DataTree();
            Map<FrozenTree, Snapshots.Content> expected = new LinkedHashMap<>();
            Map<FrozenTree, List<SnapshotPiece>> pieces = new LinkedHashMap<>();
            int finished = 0;
            for (int i = 0; i < TXNS; i++) {
                if (expected.size() < 3 && stream.random().nextInt(20) == 0) {
                    Snapshots.Content now = Snapshots.of(tree);
                    FrozenTree view = tree.freeze();
                    expected.put(view, now);
                    pieces.put(view, new ArrayList<>());
                }
                tree.apply(stream.next(), TreeListener.NONE);
                for (FrozenTree view : List.copyOf(expected.keySet())) {
                    if (stream.random().nextInt(4) == 0) {
                        SnapshotPiece piece = view.next(1 + stream.random().nextInt(400));
                        pieces.get(view).add(piece);
                        boolean isOver = piece instanceof SnapshotPiece.End;
                        if (isOver) {
                            assertThat(Snapshots.content(pieces.get(view)))
                                    .as("seed %d, view at %s read until %d", seed, view.zxid(), i)
                                    .isEqualTo(expected.get(view));
                            finished++;
                        }
                        if (isOver || stream.random().nextInt(50) == 0) {
                            view.close();
                            expected.remove(view);
                        }
                    }
                }
            }
            expected.keySet().forEach(FrozenTree::close);
            assertThat(finished).isPositive();
            assertNothingIsKept(tree);
        }
    }

    @Test
    void aWalkThatIsInterleavedWithWritesSeesTheTreeAtItsStart() {
        for (long seed = 0; seed < SEEDS; seed++) {
            TxnStream stream = new TxnStream(seed);
            DataTree tree = new DataTree();
            for (int round = 0; round < 30; round++) {
                List<NodeRecord> all = List.copyOf(Snapshots.of(tree).nodes().values());
                Znode top = tree.find(
                        round % 3 == 0
                                ? "/"
                                : all.get(stream.random().nextInt(all.size())).path());
                boolean isRecursive = stream.random().nextBoolean();
                List<String> expected = new ArrayList<>();
                describeBelow(tree, top, isRecursive, expected);
                List<String> seen = new ArrayList<>();
                try (TreeView view = tree.view()) {
                    Iterator<Znode> walk = view.below(top, isRecursive);
                    do {
                        for (int i = 0; i < 3; i++) {
                            tree.apply(stream.next(), TreeListener.NONE);
                        }
                        if (walk.hasNext()) {
                            seen.add(describe(walk.next()));
                        }
                    } while (walk.hasNext());
                }
                assertThat(seen).as("seed %d, round %d", seed, round).isEqualTo(expected);
            }
            assertNothingIsKept(tree);
        }
    }

    /** Servers take snapshots at different times, and digests cover neither quota usage nor the other totals. */
    @Test
    void openViewsChangeNothingThatTransactionsCompute() {
        for (long seed = 0; seed < SEEDS; seed++) {
            TxnStream stream = new TxnStream(seed);
            DataTree viewed = treeWithQuotas();
            DataTree plain = treeWithQuotas();
            List<TreeView> views = new ArrayList<>();
            for (int i = 0; i < TXNS; i++) {
                if (stream.random().nextInt(10) == 0) {
                    views.add(viewed.view());
                }
                if (!views.isEmpty() && stream.random().nextInt(10) == 0) {
                    views.remove(stream.random().nextInt(views.size())).close();
                }
                Txn txn = stream.next();
                assertThat(viewed.apply(txn, TreeListener.NONE)).isEqualTo(plain.apply(txn, TreeListener.NONE));
                assertThat(totalsOf(viewed)).as("seed %d, %s", seed, txn).isEqualTo(totalsOf(plain));
            }
            views.forEach(TreeView::close);
            assertThat(Snapshots.of(viewed)).isEqualTo(Snapshots.of(plain));

            DataTree recounted = Snapshots.load(Snapshots.pieces(viewed.freeze(), 100), viewed.lastApplied());
            assertThat(usageOf(viewed)).as("seed %d", seed).hasSize(3).isEqualTo(usageOf(recounted));
        }
    }

    private static DataTree treeWithQuotas() {
        DataTree tree = new DataTree();
        for (String name : List.of("a", "b", "c")) {
            for (String part : List.of("", "/zookeeper_limits", "/zookeeper_stats")) {
                CreateTxn create = new CreateTxn(DataTree.QUOTA + "/" + name + part, Bytes.EMPTY, Acl.OPEN, false, -1);
                tree.apply(Txns.txn(0, OpCode.CREATE, create), TreeListener.NONE);
            }
        }
        return tree;
    }

    private static Map<String, QuotaTotals.Total> usageOf(DataTree tree) {
        return tree.quotas().usage().byNamespace(Integer.MAX_VALUE, "");
    }

    private static List<Object> totalsOf(DataTree tree) {
        return List.of(
                usageOf(tree),
                tree.digest(),
                tree.nodeCount(),
                tree.ephemeralCount(),
                tree.approximateDataBytes(),
                tree.heapBytes(),
                tree.childNamesBytes(tree.find("/")),
                tree.ephemeralPathsBytes(Txns.SESSION),
                tree.ephemeralHeapBytes(Txns.SESSION),
                tree.aclUses(Acl.OPEN),
                tree.emptyContainers().sorted().toList());
    }

    private static void describeBelow(DataTree tree, Znode parent, boolean isRecursive, List<String> lines) {
        for (String name : parent.childNames()) {
            Znode child = tree.find((parent.parent == null ? "" : parent.path()) + "/" + name);
            lines.add(describe(child));
            if (isRecursive) {
                describeBelow(tree, child, true, lines);
            }
        }
    }

    private static String describe(Znode node) {
        return node.path() + " " + node.stat() + " " + node.data() + " " + node.acl();
    }

    /** When no view is open, no deleted znode hangs in a list. */
    private static void assertNothingIsKept(DataTree tree) {
        List<Znode> open = new ArrayList<>(List.of(tree.find("/")));
        while (!open.isEmpty()) {
            Znode node = open.remove(open.size() - 1);
            int children = 0;
            for (Znode child = node.firstChild(); child != null; child = child.next) {
                assertThat(child.isDeleted()).isFalse();
                assertThat(child.parent).isSameAs(node);
                assertThat(child.next == null ? node.firstChild().prev : child.next.prev)
                        .isSameAs(child);
                children++;
                open.add(child);
            }
            assertThat(children).isEqualTo(node.childCount());
        }
    }

    @Test
    void aTreeLoadedFromItsSnapshotIsTheSameTree() {
        for (long seed = 0; seed < SEEDS; seed++) {
            TxnStream stream = new TxnStream(seed);
            DataTree tree = new DataTree();
            for (int i = 0; i < TXNS; i++) {
                tree.apply(stream.next(), TreeListener.NONE);
            }
            List<SnapshotPiece> pieces = Snapshots.pieces(tree.freeze(), 100);
            DataTree loaded = Snapshots.load(pieces, tree.lastApplied());
            assertThat(Snapshots.of(loaded)).isEqualTo(Snapshots.of(tree));
            assertThat(loaded.digest()).isEqualTo(tree.digest());
            assertThat(loaded.approximateDataBytes()).isEqualTo(tree.approximateDataBytes());
            assertThat(loaded.ephemeralCount()).isEqualTo(tree.ephemeralCount());
            for (int i = 0; i < 100; i++) {
                Txn txn = stream.next();
                assertThat(loaded.apply(txn, TreeListener.NONE)).isEqualTo(tree.apply(txn, TreeListener.NONE));
            }
            assertThat(Snapshots.of(loaded)).isEqualTo(Snapshots.of(tree));
        }
    }

    /** Ours and Apache's come depth first; that parents come before their children is all that is promised. */
    @Test
    void aSnapshotInAnyOrderThatHasParentsFirstMakesTheSameTree() {
        for (long seed = 0; seed < SEEDS; seed++) {
            TxnStream stream = new TxnStream(seed);
            DataTree tree = new DataTree();
            for (int i = 0; i < TXNS; i++) {
                tree.apply(stream.next(), TreeListener.NONE);
            }
            List<SnapshotPiece> pieces = Snapshots.pieces(tree.freeze(), Integer.MAX_VALUE);
            List<NodeRecord> nodes = new ArrayList<>(((SnapshotPiece.Nodes) pieces.get(1)).nodes());
            Collections.shuffle(nodes, stream.random());
            nodes.sort(Comparator.comparing(node -> node.path().split("/", -1).length));
            List<SnapshotPiece> mixed = List.of(pieces.get(0), new SnapshotPiece.Nodes(nodes), pieces.get(2));
            DataTree loaded = Snapshots.load(mixed, tree.lastApplied());
            assertThat(Snapshots.of(loaded)).isEqualTo(Snapshots.of(tree));
            for (NodeRecord node : nodes) {
                assertThat(loaded.find(node.path()).path())
                        .isEqualTo(node.path().isEmpty() ? "/" : node.path());
            }

            nodes.add(nodes.get(1 + stream.random().nextInt(nodes.size() - 1)));
            List<SnapshotPiece> twice = List.of(pieces.get(0), new SnapshotPiece.Nodes(nodes), pieces.get(2));
            assertThatThrownBy(() -> Snapshots.load(twice, tree.lastApplied()))
                    .isInstanceOf(MalformedException.class)
                    .hasMessageEndingWith("twice");
        }
    }

    @Test
    void theSameTransactionsMakeTheSameTreeToTheOrderOfChildren() {
        TxnStream one = new TxnStream(7);
        TxnStream two = new TxnStream(7);
        DataTree first = new DataTree();
        DataTree second = new DataTree();
        for (int i = 0; i < TXNS; i++) {
            first.apply(one.next(), TreeListener.NONE);
            second.apply(two.next(), TreeListener.NONE);
        }
        assertThat(Snapshots.pieces(first.freeze(), 500)).isEqualTo(Snapshots.pieces(second.freeze(), 500));
        assertThat(first.lastApplied()).isEqualTo(new Zxid(TXNS));
    }

    @Test
    void theIndexFindsWhatIsThereAndNothingElseAtAnySize() {
        DataTree tree = new DataTree();
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            String path = (i % 3 == 0 || paths.isEmpty() ? "" : paths.get(i * 31 % paths.size())) + "/n" + i;
            tree.apply(Txns.create(i + 1, path, -1), TreeListener.NONE);
            paths.add(path);
        }
        for (String path : paths) {
            assertThat(tree.find(path).path()).isEqualTo(path);
            assertThat(tree.find(path + "/")).isNull();
            assertThat(tree.find(path + "x")).isNull();
            assertThat(tree.find(path.substring(1))).isNull();
            assertThat(tree.find("/" + path)).isNull();
        }
    }
}
