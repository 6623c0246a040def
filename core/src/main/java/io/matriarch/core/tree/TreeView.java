package io.matriarch.core.tree;

import io.matriarch.wire.Bytes;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy-on-write view of the znodes of a {@link DataTree} at one zxid. Opening a view takes constant time. Several views may be open at
 * once, and each adds to the cost of every write. While a view is open:
 *
 * <ul>
 *   <li>the state of a znode is saved here before its first change (the data is shared, not copied);
 *   <li>a deleted znode stays in its parent's child list, invisible to other readers, until no view contains it;
 *   <li>znodes created later are recognized by their czxid.
 * </ul>
 *
 * The child lists therefore keep every znode of the view in its original order, and a depth-first cursor can pause between any two steps.
 * A cursor must only stop on znodes of the view, which cannot be unlinked.
 */
public final class TreeView implements AutoCloseable {
    /** Marks a znode that was created after the view although its czxid is within the view's range. */
    private static final ZnodeState BORN_LATER = new ZnodeState(Znode.root());

    /** Marks a znode of the view whose state is no longer needed. */
    private static final ZnodeState PASSED = new ZnodeState(Znode.root());
    /** Marking a smaller znode as passed would cost more than it is likely to save. */
    private static final int MIN_PASSED_BYTES = 8 << 10;

    /** A {@link ZnodeState} and its slots in the map. */
    private static final int STATE_BYTES = 112;
    /** A deleted {@link Znode}, its details and its slot in the list. */
    private static final int DELETED_BYTES = 128;

    private final DataTree tree;

    /** No znode of the view has a greater czxid. */
    private final long newest;

    private final long lastAclId;

    private final IdentityHashMap<Znode, ZnodeState> saved = new IdentityHashMap<>();
    private final List<Znode> deleted = new ArrayList<>();
    private long retainedBytes;

    TreeView(DataTree tree) {
        this.tree = tree;
        this.newest = tree.newest().value();
        this.lastAclId = tree.acls.lastId();
    }

    /**
     * Returns the children of {@code parent}, or all its descendants in pre-order, with the state that they have in this view. Each
     * returned znode is valid until the next transaction, and its own children must not be read from it.
     *
     * @param parent a znode that {@link DataTree#find} returned at the zxid of this view, or that a walk has just returned
     */
    public Iterator<Znode> below(Znode parent, boolean isRecursive) {
        return new TreeWalk(this, parent, isRecursive);
    }

    /** An upper bound on the heap that this view retains in addition to the tree. Takes constant time. */
    public long retainedBytes() {
        return retainedBytes;
    }

    /** Releases the state that was retained for this view. */
    @Override
    public void close() {
        tree.closed(this);
        for (Znode node : deleted) {
            if (!tree.isShown(node)) {
                node.parent.unlinkChild(node);
            }
        }
        deleted.clear();
        saved.clear();
        retainedBytes = 0;
    }

    // --- for the tree --------------------------------------------------------------------------------------------

    /** Called before {@code node} is changed or deleted. */
    void save(Znode node) {
        if (node.czxid <= newest && !saved.containsKey(node)) {
            remember(node, new ZnodeState(node));
            retainedBytes += HeapEstimate.ofArray(node.content.length);
        }
    }

    /** Called after an ACL has lost its last znode. */
    void aclRemoved(AclTable.Entry acl) {
        retainedBytes += acl.id <= lastAclId ? HeapEstimate.ofAcl(acl.list) : 0;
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
        retainedBytes += DELETED_BYTES;
        // Cursors read only the name from the znode itself.
        node.content = ZnodeContent.withData(node.content, Bytes.EMPTY);
        return true;
    }

    /** Whether the view contains the deleted {@code node}. If so, its state was saved before the deletion. */
    boolean showsDeleted(Znode node) {
        ZnodeState state = saved.get(node);
        return state != null && state != BORN_LATER;
    }

    private void remember(Znode node, ZnodeState state) {
        retainedBytes += STATE_BYTES;
        saved.put(node, state);
    }

    // --- for cursors ---------------------------------------------------------------------------------------------

    /** Releases the state of a znode that the only cursor has read. {@code state} is the result of {@link #savedOf}. */
    void passed(Znode node, @Nullable ZnodeState state) {
        if (state != null) {
            retainedBytes -= HeapEstimate.ofArray(state.content().length);
        }
        if (state != null || node.content.length >= MIN_PASSED_BYTES) {
            saved.put(node, PASSED);
        }
    }

    /** Returns null if the znode has not changed since the view was opened. */
    @Nullable
    ZnodeState savedOf(Znode node) {
        return saved.isEmpty() ? null : saved.get(node);
    }

    /** Returns the first znode of the view among {@code from} and its later siblings, or null if there is none. */
    @Nullable
    Znode firstFrom(@Nullable Znode from) {
        Znode node = from;
        while (node != null && !contains(node)) {
            node = node.next;
        }
        return node;
    }

    private boolean contains(Znode node) {
        if (node.czxid > newest) {
            return false;
        }
        // A deleted znode without saved state was deleted before this view and is retained for an older one.
        ZnodeState state = savedOf(node);
        return state == null ? !node.isDeleted() : state != BORN_LATER;
    }
}
