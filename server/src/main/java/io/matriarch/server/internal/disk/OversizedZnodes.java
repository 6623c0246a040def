package io.matriarch.server.internal.disk;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeView;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.internal.log.LogText;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds znodes that were written under a higher jute.maxbuffer. They load, but clients and other servers with the current value reject
 * them. It observes the load, so that the tree is searched only if a file had a record that large.
 */
public final class OversizedZnodes implements RecoverySink {
    private final RecoverySink loader;
    private final int limitBytes;
    private volatile boolean isSuspected;

    public OversizedZnodes(RecoverySink loader, int limitBytes) {
        this.loader = loader;
        this.limitBytes = limitBytes;
    }

    /** Returns a warning if the loaded {@code tree} has such a znode. */
    public Optional<String> warning(DataTree tree) {
        if (!isSuspected) {
            return Optional.empty();
        }
        Znode root = Objects.requireNonNull(tree.find("/"));
        Znode largest = root;
        try (TreeView view = tree.view()) {
            for (Iterator<Znode> nodes = view.below(root, true); nodes.hasNext(); ) {
                Znode node = nodes.next();
                largest = sizeOf(node.data()) > sizeOf(largest.data()) ? node : largest;
            }
        }
        int sizeBytes = sizeOf(largest.data());
        return sizeBytes <= limitBytes
                ? Optional.empty()
                : Optional.of("the largest znode, " + LogText.escape(largest.path()) + ", has " + sizeBytes
                        + " bytes, but this server has jute.maxbuffer=" + limitBytes
                        + ". Clients with that limit cannot"
                        + " read it, and servers with that limit may be unable to synchronize. Raise -Djute.maxbuffer on"
                        + " this server to the value under which it was written, or delete the znode");
    }

    private static int sizeOf(@Nullable Bytes data) {
        return data == null ? 0 : data.length();
    }

    @Override
    public void verifiedAt(Zxid zxid) {
        loader.verifiedAt(zxid);
    }

    @Override
    public void snapshotStarted(Zxid zxid) {
        loader.snapshotStarted(zxid);
    }

    @Override
    public void snapshotPiece(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.Nodes nodes) {
            for (NodeRecord node : nodes.nodes()) {
                observe(node.data());
            }
        }
        loader.snapshotPiece(piece);
    }

    @Override
    public void logEntry(LogEntry entry) {
        observe(entry.payload());
        loader.logEntry(entry);
    }

    private void observe(@Nullable Bytes data) {
        if (sizeOf(data) > limitBytes) {
            isSuspected = true;
        }
    }

    @Override
    public void finished(StoredState state) {
        loader.finished(state);
    }
}
