package io.matriarch.core.tree;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the znodes that have had many children, so that the host can warn before a sequence counter is exhausted. A znode's counter is the
 * number of children ever created under it. This index is not part of the replicated state.
 */
public final class SequenceCounters {
    /** The value of an exhausted counter. */
    public static final int LIMIT = Integer.MAX_VALUE;

    /** Each tracked znode takes this many creates, which keeps the set small. */
    private static final int TRACKED_FROM = 1 << 20;

    private final Set<Znode> tracked = new LinkedHashSet<>();

    /**
     * The counter of one znode.
     *
     * @param value the next sequence number, or {@link #LIMIT} if none is left
     */
    public record Usage(String path, int value) {
        /** Whether sequential creates under this znode fail. */
        public boolean isExhausted() {
            return value == LIMIT;
        }
    }

    SequenceCounters() {}

    /** Whether a counter has no numbers left. Data from an old ZooKeeper server can have a counter that overflowed. */
    public static boolean isExhausted(int createdChildren) {
        return createdChildren == LIMIT || createdChildren < 0;
    }

    /** Returns the highest counter, or 0 if all are below 2^20. */
    public int max() {
        return tracked.stream().mapToInt(SequenceCounters::valueOf).max().orElse(0);
    }

    /** Returns the counters that have reached {@code least}, highest first. Counters below 2^20 are never included. */
    public List<Usage> atLeast(int least) {
        return tracked.stream()
                .filter(node -> valueOf(node) >= least)
                .map(node -> new Usage(node.path(), valueOf(node)))
                .sorted(Comparator.comparingInt(Usage::value).reversed().thenComparing(Usage::path))
                .toList();
    }

    /** Called after a znode is added to the tree or its counter is raised. */
    void update(Znode node) {
        if (valueOf(node) >= TRACKED_FROM) {
            tracked.add(node);
        }
    }

    /** Called when a znode is deleted. */
    void remove(Znode node) {
        if (node.createdChildren() != 0) {
            tracked.remove(node);
        }
    }

    private static int valueOf(Znode node) {
        return isExhausted(node.createdChildren()) ? LIMIT : node.createdChildren();
    }
}
