package io.matriarch.core.request.write;

import io.matriarch.core.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The effects of closeSession transactions that are not yet applied. A session may own most of the tree, so there is no memory for a {@link
 * PendingNode} for each of its znodes and their parents.
 */
final class PendingCloses {
    /** The children that a parent loses, and the last transaction that deletes one. */
    private static final class Loss {
        int children;
        long zxid;
    }

    /** One transaction. {@code parents} has an element for each child that is counted in a {@link Loss}. */
    private record Close(long sessionId, long zxid, List<Znode> parents) {}

    private final ArrayDeque<Close> closes = new ArrayDeque<>();
    private final Set<Long> sessions = new HashSet<>();
    private Map<Znode, Loss> losses = new HashMap<>();

    boolean contains(long sessionId) {
        return !sessions.isEmpty() && sessions.contains(sessionId);
    }

    void add(long sessionId, long zxid) {
        sessions.add(sessionId);
        closes.add(new Close(sessionId, zxid, new ArrayList<>()));
    }

    /** Whether the newest transaction already deletes a child of {@code parent}. */
    boolean hasChanged(Znode parent) {
        Loss loss = losses.get(parent);
        return loss != null && loss.zxid == closes.getLast().zxid;
    }

    /** Records that the newest transaction deletes {@code count} children of {@code parent}. */
    void uncountChildren(Znode parent, int count) {
        Loss loss = losses.computeIfAbsent(parent, key -> new Loss());
        loss.children += count;
        loss.zxid = closes.getLast().zxid;
        closes.getLast().parents.addAll(Collections.nCopies(count, parent));
    }

    boolean affects(Znode parent) {
        return !losses.isEmpty() && losses.containsKey(parent);
    }

    /** Returns the state of an applied znode after these transactions. */
    PendingNode stateOf(String path, Znode applied) {
        PendingNode node = PendingNode.of(path, applied);
        Loss loss = losses.isEmpty() ? null : losses.get(applied);
        if (loss != null) {
            node.uncountChildren(loss.children, loss.zxid);
        }
        return node;
    }

    /** Drops the transactions up to {@code zxid}. */
    void applied(long zxid) {
        while (!closes.isEmpty() && closes.element().zxid <= zxid) {
            Close close = closes.remove();
            sessions.remove(close.sessionId);
            if (closes.isEmpty()) {
                losses = new HashMap<>(); // also releases the table
                return;
            }
            for (Znode parent : close.parents) {
                losses.computeIfPresent(parent, (key, loss) -> --loss.children == 0 ? null : loss);
            }
        }
    }
}
