package io.matriarch.core.tree;

import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the size of each wide or large list of children. A response can thus be counted before it is built, and the host can warn before a
 * list outgrows the clients' limit.
 */
final class ListingSizes {
    /** The children of a parent with fewer are added up on demand. */
    private static final int WIDE = 64;

    private static final int LARGE_BYTES = 16 << 10;
    /** Without a name of this size, a parent that is not wide cannot become large. */
    private static final int LONG_NAME_BYTES = LARGE_BYTES / WIDE;

    /** The sizes of the parents that are wide or in {@link #large}. */
    private final IdentityHashMap<Znode, long[]> sizes = new IdentityHashMap<>();

    private final Set<Znode> large = new LinkedHashSet<>();

    long of(Znode parent) {
        long[] size = tracked(parent);
        return size == null ? parent.childNamesBytes() : size[0];
    }

    /** Returns parents whose list has at least {@link #LARGE_BYTES}, including all with twice as much. */
    Stream<Znode> large() {
        return large.stream();
    }

    /** Called after {@code child} was linked and counted. */
    void added(Znode parent, Znode child) {
        long[] size = tracked(parent);
        int bytes = child.listedBytes();
        if (size != null) {
            size[0] += bytes;
            if (size[0] >= LARGE_BYTES && size[0] - bytes < LARGE_BYTES) {
                large.add(parent);
            }
        } else if (parent.childCount() == WIDE || bytes >= LONG_NAME_BYTES) {
            long sum = parent.childNamesBytes();
            if (sum >= LARGE_BYTES) {
                large.add(parent);
            }
            if (sum >= LARGE_BYTES || parent.childCount() == WIDE) {
                sizes.put(parent, new long[] {sum});
            }
        }
    }

    /** Called while {@code child} is still counted. */
    void removing(Znode parent, Znode child) {
        long[] size = tracked(parent);
        if (size == null) {
            return;
        }
        boolean wasLarge = size[0] >= LARGE_BYTES;
        size[0] -= child.listedBytes();
        if (size[0] < LARGE_BYTES) {
            if (wasLarge) {
                large.remove(parent);
            }
            if (parent.childCount() <= WIDE) {
                sizes.remove(parent);
            }
        }
    }

    private long @Nullable [] tracked(Znode parent) {
        return parent.childCount() < WIDE && large.isEmpty() ? null : sizes.get(parent);
    }
}
