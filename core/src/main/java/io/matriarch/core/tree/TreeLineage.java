package io.matriarch.core.tree;

import io.matriarch.core.table.LongTable;
import java.util.Objects;
import java.util.function.Consumer;

/** The evidence by which a later state of a tree is recognized, where zxids alone cannot show that (ZAB-22). It does not retain the tree. */
public final class TreeLineage {
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** The znodes of the newest change, by {@link #identityOf}. */
    private final LongTable<Change> changes = new LongTable<>();
    /** The ACL versions above 0, because setACL leaves no zxid. */
    private final LongTable<Integer> aclVersions = new LongTable<>();

    private long newest;

    private record Change(long mzxid, long mtime, long pzxid, long childrenHash) {}

    /** Visits every znode of {@code own}. */
    public TreeLineage(DataTree own) {
        forEach(own, node -> newest = Math.max(newest, newestOf(node)));
        forEach(own, node -> {
            if (newestOf(node) == newest) {
                changes.put(identityOf(node), new Change(node.mzxid(), node.mtime(), node.pzxid(), childrenHash(node)));
            }
            if (node.aversion() > 0) {
                aclVersions.put(identityOf(node), Integer.valueOf(node.aversion()));
            }
        });
    }

    /** Whether {@code later} visibly includes the newest change. The result is also false if later writes have removed the evidence. */
    public boolean isIncludedIn(DataTree later) {
        boolean[] isFound = {newest == 0};
        boolean[] lacksAcl = {false};
        forEach(later, node -> {
            long identity = identityOf(node);
            Change change = changes.get(identity);
            isFound[0] |= change != null && newestCommonChange(change, node) >= newest;
            lacksAcl[0] |= node.aversion() < aclVersions.getOrDefault(identity, Integer.MIN_VALUE);
        });
        return isFound[0] && !lacksAcl[0];
    }

    private static long newestOf(Znode node) {
        return Math.max(node.mzxid(), node.pzxid());
    }

    private static long newestCommonChange(Change change, Znode same) {
        boolean hasSameData = same.mzxid() == change.mzxid && same.mtime() == change.mtime;
        // Two histories can use one zxid for different children.
        boolean hasSameChildren = same.pzxid() == change.pzxid && childrenHash(same) == change.childrenHash;
        return Math.max(hasSameData ? change.mzxid : same.czxid(), hasSameChildren ? change.pzxid : 0);
    }

    private static void forEach(DataTree tree, Consumer<Znode> action) {
        Znode root = Objects.requireNonNull(tree.find("/"));
        Znode config = tree.find(DataTree.CONFIG);
        action.accept(root);
        try (TreeView view = tree.view()) {
            view.below(root, true).forEachRemaining(node -> {
                if (node != config) { // each server writes this znode itself
                    action.accept(node);
                }
            });
        }
    }

    private static long identityOf(Znode node) {
        return mix(mix(hash(node.path()), node.czxid()), node.ctime());
    }

    private static long childrenHash(Znode node) {
        long[] sum = {0};
        node.forEachChild(child -> sum[0] += hash(child.name()));
        return sum[0];
    }

    /** A 64-bit hash of {@code text}. */
    public static long hash(String text) {
        long hash = ODD_MULTIPLIER;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash, text.charAt(i));
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        long product = (hash ^ value) * ODD_MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }
}
