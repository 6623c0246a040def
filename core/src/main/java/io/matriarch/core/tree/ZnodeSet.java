package io.matriarch.core.tree;

import java.util.LinkedHashSet;
import java.util.Set;

/** An insertion-ordered set of znodes that, unlike a {@link LinkedHashSet}, releases its table as it empties. */
final class ZnodeSet {
    private Set<Znode> nodes = new LinkedHashSet<>(4);
    private int peakSize;

    void add(Znode node) {
        nodes.add(node);
        peakSize = Math.max(peakSize, nodes.size());
    }

    void remove(Znode node) {
        nodes.remove(node);
        if (nodes.size() < peakSize / 8) {
            nodes = new LinkedHashSet<>(nodes);
            peakSize = nodes.size();
        }
    }

    /** The znodes, oldest first. The result is for reading, and is valid until the next change. */
    Set<Znode> nodes() {
        return nodes;
    }
}
