package io.matriarch.core.tree;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Tracks the size of the list of children of each wide parent, so that a response can be counted before it is built. */
final class ListingSizes {
    /** The children of a parent with fewer are added up on demand. */
    private static final int WIDE = 64;

    private final IdentityHashMap<Znode, long[]> sizes = new IdentityHashMap<>();

    long of(Znode parent) {
        long[] size = tracked(parent);
        return size == null ? parent.childNamesBytes() : size[0];
    }

    /** Called after {@code child} was linked and counted. */
    void added(Znode parent, Znode child) {
        long[] size = tracked(parent);
        if (size != null) {
            size[0] += child.listedBytes();
        } else if (parent.childCount() == WIDE) {
            sizes.put(parent, new long[] {parent.childNamesBytes()});
        }
    }

    /** Called while {@code child} is still counted. */
    void removing(Znode parent, Znode child) {
        long[] size = tracked(parent);
        if (parent.childCount() == WIDE) {
            sizes.remove(parent);
        } else if (size != null) {
            size[0] -= child.listedBytes();
        }
    }

    private long @Nullable [] tracked(Znode parent) {
        return parent.childCount() < WIDE ? null : sizes.get(parent);
    }
}
