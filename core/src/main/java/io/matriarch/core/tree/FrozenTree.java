package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a {@link DataTree} at one zxid. It is read incrementally from a {@link TreeView} while transactions are applied to the tree.
 * Creating it copies only the session and ACL tables.
 */
public final class FrozenTree implements AutoCloseable {
    /** The size of a record without its path and data. */
    private static final int RECORD_BYTES = 76;

    private final DataTree tree;
    private final long treeBytesBefore;
    private final long totalBytes;
    private final TreeView view;
    private final Znode root;
    private final Zxid zxid;

    private final long digest;

    private final StringBuilder path = new StringBuilder();

    private final ArrayDeque<AclTable.Entry> acls;

    private @Nullable Map<Long, Integer> sessions;
    private @Nullable Znode cursor;
    private long readBytes;
    private boolean isStarted;
    private boolean isEnded;
    private boolean isClosed;

    FrozenTree(DataTree tree, Znode root) {
        this.tree = tree;
        this.treeBytesBefore = tree.heapBytes();
        this.totalBytes = tree.acls.heapBytes() + tree.approximateDataBytes() + (long) RECORD_BYTES * tree.nodeCount();
        this.view = tree.view();
        this.root = root;
        this.zxid = tree.lastApplied();

        this.digest = tree.digest();
        this.sessions = new LinkedHashMap<>(tree.sessions);
        this.acls = tree.acls.entries();
    }

    /** Returns the zxid of the last transaction in this view. */
    public Zxid zxid() {
        return zxid;
    }

    /** The heap that old versions take beyond {@link #unreleasedBytes}. */
    public long retainedBytes() {
        return view.retainedBytes() - unreleasedBytes();
    }

    /** The old versions that take the room by which the tree has shrunk. They count as state, so that deletions need not wait. */
    long unreleasedBytes() {
        return Math.min(view.retainedBytes(), Math.max(0, treeBytesBefore - tree.heapBytes()));
    }

    /** The part that has been read, from 0 to 1. */
    public double progress() {
        return Math.min(1, (double) readBytes / totalBytes);
    }

    /** Returns the next piece: the tables, then batches of about {@code maxBytes} of ACLs and of znodes, then the end, then null. */
    public @Nullable SnapshotPiece next(int maxBytes) {
        if (isClosed) {
            throw new IllegalStateException("the view at " + zxid + " is closed");
        }
        Map<Long, Integer> first = sessions;
        if (first != null) {
            sessions = null;
            int aclCount = acls.size();
            return new SnapshotPiece.Tables(first, nextAcls(maxBytes), aclCount);
        }
        if (!acls.isEmpty()) {
            return new SnapshotPiece.MoreAcls(nextAcls(maxBytes));
        }
        List<NodeRecord> nodes = new ArrayList<>();
        int bytes = 0;
        while (bytes < maxBytes && advance()) {
            NodeRecord node = record(cursor);
            nodes.add(node);
            bytes += RECORD_BYTES
                    + node.path().length()
                    + (node.data() == null ? 0 : node.data().length());
        }
        readBytes += bytes;
        if (!nodes.isEmpty()) {
            return new SnapshotPiece.Nodes(nodes);
        }
        if (isEnded) {
            return null;
        }
        isEnded = true;
        return new SnapshotPiece.End(zxid, digest);
    }

    private Map<Long, List<Acl>> nextAcls(int maxBytes) {
        Map<Long, List<Acl>> batch = new LinkedHashMap<>();
        for (long bytes = 0; bytes < maxBytes && !acls.isEmpty(); ) {
            AclTable.Entry entry = acls.remove();
            batch.put(entry.id, entry.list);
            bytes += Long.BYTES + Acl.sizeOf(entry.list);
            readBytes += HeapEstimate.ofAcl(entry.list);
        }
        return batch;
    }

    /** Releases the state that was retained for this view. */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        acls.clear();
        view.close();
        tree.closed(this);
    }

    // --- the cursor ----------------------------------------------------------------------------------------------

    /** Moves the cursor to the next znode of the view, in pre-order; false if there is none. */
    private boolean advance() {
        if (!isStarted) {
            isStarted = true;
            cursor = root;
            return true;
        }
        if (cursor == null) {
            return false;
        }
        Znode child = view.firstFrom(cursor.firstChild());
        if (child != null) {
            cursor = child;
            path.append('/').append(child.name());
            return true;
        }
        while (cursor != root) {
            path.setLength(path.length() - ZnodeContent.nameLength(cursor.content) - 1);
            Znode sibling = view.firstFrom(cursor.next);
            if (sibling != null) {
                cursor = sibling;
                path.append('/').append(sibling.name());
                return true;
            }
            cursor = cursor.parent;
        }
        cursor = null;
        return false;
    }

    private NodeRecord record(Znode node) {
        ZnodeState state = view.savedOf(node);
        view.passed(node, state);
        return (state == null ? new ZnodeState(node) : state).record(path.toString());
    }
}
