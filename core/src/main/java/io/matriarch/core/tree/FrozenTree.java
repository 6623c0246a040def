package io.matriarch.core.tree;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy-on-write view of a {@link DataTree} at one zxid. It is read incrementally while transactions are applied to the tree. Several
 * views may be open at once.
 *
 * <p>Creating a view copies only the session and ACL tables. While the view is open:
 *
 * <ul>
 * <li>the state of a znode is saved here before its first change (the data is shared, not copied);
 * <li>a deleted znode stays in its parent's child list, invisible to other readers, until no view contains it;
 * <li>znodes created later are recognized by their czxid.
 * </ul>
 *
 * The child lists therefore keep every znode of the view in its original order, and a depth-first cursor can pause between any two steps.
 * The cursor only stops on znodes of the view, which cannot be unlinked.
 */
public final class FrozenTree implements AutoCloseable {
    /** The size of a record without its path and data. */
    private static final int RECORD_BYTES = 76;

    /** Marks a znode that was created after the view although its czxid is within the view's range. */
    private static final Saved BORN_LATER = new Saved();

    private final DataTree tree;
    private final Znode root;
    private final Zxid zxid;
    /** No znode of the view has a greater czxid. */
    private final long newest;

    private final long digest;
    private final IdentityHashMap<Znode, Saved> saved = new IdentityHashMap<>();
    private final List<Znode> deleted = new ArrayList<>();
    private final StringBuilder path = new StringBuilder();

    private SnapshotPiece.@Nullable Tables tables;
    private @Nullable Znode cursor;
    private boolean isStarted;
    private boolean isEnded;
    private boolean isClosed;

    FrozenTree(DataTree tree, Znode root) {
        this.tree = tree;
        this.root = root;
        this.zxid = tree.lastApplied();
        this.newest = tree.newest().value();
        this.digest = tree.digest();
        this.tables = new SnapshotPiece.Tables(new LinkedHashMap<>(tree.sessions), tree.acls.lists());
    }

    /** Returns the zxid of the last transaction in this view. */
    public Zxid zxid() {
        return zxid;
    }

    /** Returns the next piece: the tables, then batches of about {@code maxBytes} with at least one znode, then the end, then null. */
    public @Nullable SnapshotPiece next(int maxBytes) {
        if (isClosed) {
            throw new IllegalStateException("the view at " + zxid + " is closed");
        }
        SnapshotPiece first = tables;
        if (first != null) {
            tables = null;
            return first;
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
        if (!nodes.isEmpty()) {
            return new SnapshotPiece.Nodes(nodes);
        }
        if (isEnded) {
            return null;
        }
        isEnded = true;
        return new SnapshotPiece.End(zxid, digest);
    }

    /** Releases the state that was retained for this view. */
    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        tree.thaw(this);
        for (Znode node : deleted) {
            if (!tree.isShown(node)) {
                node.parent.unlinkChild(node);
            }
        }
        deleted.clear();
        saved.clear();
    }

    // --- for the tree --------------------------------------------------------------------------------------------

    /** Called before {@code node} is changed or deleted. */
    void save(Znode node) {
        if (node.czxid <= newest && !saved.containsKey(node)) {
            remember(node, new Saved(node));
        }
    }

    /** Called after {@code node} is created. */
    void created(Znode node) {
        if (node.czxid <= newest) {
            remember(node, BORN_LATER);
        }
    }

    /** Called when {@code node} is deleted. Returns true if the view contains it, so that it must stay linked until the view closes. */
    boolean keepsDeleted(Znode node) {
        if (!showsDeleted(node)) {
            return false;
        }
        deleted.add(node);
        return true;
    }

    /** Whether the view contains the deleted {@code node}. If so, its state was saved before the deletion. */
    boolean showsDeleted(Znode node) {
        Saved state = saved.get(node);
        return state != null && state != BORN_LATER;
    }

    private void remember(Znode node, Saved state) {
        node.mutableDetails();
        saved.put(node, state);
    }

    /** Skips the lookup for unmodified znodes, which are the majority. A lookup makes the JVM compute an identity hash. */
    private @Nullable Saved savedOf(Znode node) {
        return node.isUntouched() ? null : saved.get(node);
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
        Znode child = firstOfView(cursor.firstChild());
        if (child != null) {
            cursor = child;
            path.append('/').append(child.name());
            return true;
        }
        while (cursor != root) {
            path.setLength(path.length() - ZnodeContent.nameLength(cursor.content) - 1);
            Znode sibling = firstOfView(cursor.next);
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

    private @Nullable Znode firstOfView(@Nullable Znode from) {
        Znode node = from;
        while (node != null && !isOfView(node)) {
            node = node.next;
        }
        return node;
    }

    private boolean isOfView(Znode node) {
        if (node.czxid > newest) {
            return false;
        }
        // A deleted znode without saved state was deleted before this view and is retained for an older one.
        Saved state = savedOf(node);
        return state == null ? !node.isDeleted() : state != BORN_LATER;
    }

    private NodeRecord record(Znode node) {
        Saved state = savedOf(node);
        return (state == null ? new Saved(node) : state).record(path.toString());
    }

    /** The state of a znode before it changed. */
    private static final class Saved {
        private final byte[] content;
        private final long aclId;
        private final long czxid;
        private final long mzxid;
        private final long ctime;
        private final long mtime;
        private final int version;
        private final int cversion;
        private final int aversion;
        private final long owner;
        private final long pzxid;

        Saved(Znode node) {
            content = node.content;
            aclId = node.aclEntry().id;
            czxid = node.czxid;
            mzxid = node.mzxid();
            ctime = node.ctime;
            mtime = node.mtime();
            version = node.version();
            cversion = node.createdChildren();
            aversion = node.aversion();
            owner = node.owner();
            pzxid = node.pzxid();
        }

        Saved() {
            this(Znode.root());
        }

        NodeRecord record(String path) {
            return new NodeRecord(
                    path,
                    ZnodeContent.data(content),
                    aclId,
                    czxid,
                    mzxid,
                    ctime,
                    mtime,
                    version,
                    cversion,
                    aversion,
                    owner,
                    pzxid);
        }
    }
}
