package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Builds the small tree that stands in for a released one (ZAB-R34). It has the sessions, the reserved znodes and a sample of the
 * top-level znodes, without data. That is enough to decide whether a history is empty, restored or unrelated to another (ZAB-20).
 */
public final class TreeOutline {
    private static final int MAX_SAMPLE_BYTES = 256 << 10;

    private final Map<Long, List<Acl>> acls = new LinkedHashMap<>();
    private final List<NodeRecord> records = new ArrayList<>();
    private long sampleBytes;

    private TreeOutline() {}

    /** Returns the outline of {@code tree}, which retains none of its znodes. */
    public static DataTree of(DataTree tree) {
        TreeOutline outline = new TreeOutline();
        List<Znode> reserved = new ArrayList<>();
        for (String path : List.of("", DataTree.ZOOKEEPER, DataTree.CONFIG, DataTree.QUOTA)) {
            Znode node = tree.find(path);
            if (node != null) {
                reserved.add(node);
                outline.add(node, path);
            }
        }
        for (Znode parent : reserved) {
            outline.sample(parent, child -> child.owner() == 0 && !reserved.contains(child));
            outline.sample(parent, child -> child.owner() != 0 && !reserved.contains(child));
        }
        DataTree.Loader loader = new DataTree.Loader();
        loader.accept(new SnapshotPiece.Tables(tree.sessions(), outline.acls));
        loader.accept(new SnapshotPiece.Nodes(outline.records));
        loader.accept(SnapshotPiece.End.BARE);
        return loader.finish(tree.lastApplied());
    }

    private void sample(Znode parent, Predicate<Znode> isWanted) {
        parent.forEachChild(child -> {
            if (sampleBytes < MAX_SAMPLE_BYTES && isWanted.test(child)) {
                sampleBytes += HeapEstimate.ofZnode(child.path(), null, false) + Acl.sizeOf(child.acl());
                add(child, child.path());
            }
        });
    }

    private void add(Znode node, String path) {
        acls.put(node.aclEntry().id, node.acl());
        records.add(new NodeRecord(
                path,
                Bytes.EMPTY,
                node.aclEntry().id,
                node.czxid(),
                node.mzxid(),
                node.ctime(),
                node.mtime(),
                node.version(),
                node.createdChildren(),
                node.aversion(),
                node.owner(),
                node.pzxid()));
    }
}
