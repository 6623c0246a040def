package io.matriarch.backup.archive;

import io.matriarch.core.tree.DataTree;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * The facts that one pass over a snapshot reveals.
 *
 * @param exactFrom the last transaction that the snapshot may contain in part; its own zxid unless it is fuzzy
 */
record SnapshotSummary(StoredFile file, SnapshotScan scan, Zxid exactFrom) {
    static SnapshotSummary read(FileSystem files, StoredFile file, Consumer<SnapshotPiece> consumer)
            throws IOException {
        long[] newest = {0};
        SnapshotScan scan = SnapshotScan.read(files, file, piece -> {
            if (piece instanceof SnapshotPiece.Nodes nodes) {
                for (NodeRecord node : nodes.nodes()) {
                    // Servers write the configuration without a transaction.
                    if (!node.path().equals(DataTree.CONFIG)) {
                        newest[0] = Math.max(newest[0], Math.max(node.mzxid(), node.pzxid()));
                    }
                }
            }
            consumer.accept(piece);
        });
        Zxid label = file.zxidOrZero();
        Zxid end = scan.endOf(label);
        // Compat: ZooKeeper writes no trailer before 3.6, and later its trailer can lag by one transaction. The znodes
        // of a restored database keep the zxids of another history.
        boolean isLater = newest[0] > end.value() && !label.isOfRestored();
        return new SnapshotSummary(file, scan, isLater ? new Zxid(newest[0]) : end);
    }
}
