package io.matriarch.core.tree;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A cursor over the children or descendants of one znode in a {@link TreeView}. Transactions may be applied between any two calls. */
final class TreeWalk implements Iterator<Znode> {
    private final TreeView view;
    private final Znode top;
    private final boolean isRecursive;
    private @Nullable Znode next;

    TreeWalk(TreeView view, Znode top, boolean isRecursive) {
        this.view = view;

        this.isRecursive = isRecursive;
        this.next = view.firstFrom(top.firstChild());
        // The argument may be a saved copy.
        this.top = next == null ? top : Objects.requireNonNull(next.parent);
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public Znode next() {
        Znode node = next;
        if (node == null) {
            throw new NoSuchElementException();
        }
        next = isRecursive ? view.firstFrom(node.firstChild()) : null;
        for (Znode at = node; next == null && at != top; at = Objects.requireNonNull(at.parent)) {
            next = view.firstFrom(at.next);
        }
        ZnodeState saved = view.savedOf(node);
        return saved == null ? node : saved.toZnode(node);
    }
}
