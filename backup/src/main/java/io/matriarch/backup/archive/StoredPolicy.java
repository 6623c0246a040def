package io.matriarch.backup.archive;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.storage.StoredHistory;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SetAclTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Reads the isolation policy of a stored state without its other znodes. A later state may be what the operator is escaping from: it may
 * not fit into the heap, or its digests may not match.
 */
public final class StoredPolicy {
    private static final Set<String> PATHS = Set.of("", "/zookeeper", IsolationPolicy.PATH);

    private StoredPolicy() {}

    /** Returns the warning for a database whose history may have continued after {@code end}. */
    public static String unknownAfter(Zxid end) {
        return "Revocations and other changes to the isolation policy after zxid " + end
                + " are unknown. A certificate that was revoked later works again, unless 'matriarch deploy' has applied the"
                + " revocations that the directory from 'matriarch init' records. An administrator must apply any others to "
                + IsolationPolicy.PATH + " again.";
    }

    /**
     * Returns a tree that has only the reserved znodes, with the policy at {@code last}.
     *
     * @throws MalformedException if the snapshot is damaged
     */
    static DataTree read(FileSystem files, StoredHistory history, StoredFile snapshot, Zxid last) throws IOException {
        DataTree.Loader loader = new DataTree.Loader();
        String damage = SnapshotSummary.read(files, snapshot, piece -> loader.accept(policyIn(piece)))
                .scan()
                .damage();
        if (damage != null) {
            throw new MalformedException(snapshot.path() + " is damaged: " + damage);
        }
        DataTree tree = loader.finish(snapshot.zxidOrZero());
        history.replay(snapshot.zxidOrZero(), entry -> {
            if (!entry.zxid().isAfter(last)) {
                apply(tree, Txn.decode(entry.payload()));
            }
            return last.isAfter(entry.zxid());
        });
        return tree;
    }

    private static SnapshotPiece policyIn(SnapshotPiece piece) {
        return piece instanceof SnapshotPiece.Nodes nodes
                ? new SnapshotPiece.Nodes(nodes.nodes().stream()
                        .filter(node -> PATHS.contains(node.path()))
                        .toList())
                : piece;
    }

    private static void apply(DataTree tree, Txn txn) {
        if (txn.body() instanceof MultiTxn multi && !multi.isFailed()) {
            List<SubTxn> parts = multi.parts().stream()
                    .filter(part -> changesPolicy(part.body()))
                    .toList();
            tree.apply(new Txn(txn.header(), new MultiTxn(parts), null), TreeListener.NONE);
        } else if (changesPolicy(txn.body())) {
            tree.apply(new Txn(txn.header(), txn.body(), null), TreeListener.NONE);
        }
    }

    private static boolean changesPolicy(TxnBody body) {
        return (body instanceof CreateTxn create && create.path().equals(IsolationPolicy.PATH))
                || (body instanceof SetDataTxn set && set.path().equals(IsolationPolicy.PATH))
                || (body instanceof SetAclTxn acl && acl.path().equals(IsolationPolicy.PATH))
                || (body instanceof DeleteTxn delete && delete.path().equals(IsolationPolicy.PATH));
    }
}
