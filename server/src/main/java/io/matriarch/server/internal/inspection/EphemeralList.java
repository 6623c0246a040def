package io.matriarch.server.internal.inspection;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** The first ephemeral znodes of a tree at one moment. Once the event loop has copied their paths, any thread can format them. */
public final class EphemeralList {
    private final Map<Long, List<String>> paths = new LinkedHashMap<>();
    private final Queue<Uncopied> uncopied = new ArrayDeque<>();
    private int owners;
    private int omitted;
    private long freeChars;

    private record Uncopied(List<Znode> nodes, List<String> paths) {}

    /** Selects up to {@code limit} znodes, whose paths may have about {@code maxChars} together. Event loop only. */
    public EphemeralList(DataTree tree, int limit, long maxChars) {
        this.freeChars = maxChars;
        List<Long> all = tree.ephemeralOwners();
        int count = 0;
        for (int i = 0; i < all.size() && count < limit; i++) {
            List<Znode> nodes = tree.ephemeralNodes(all.get(i));
            Uncopied own = new Uncopied(nodes.subList(0, Math.min(nodes.size(), limit - count)), new ArrayList<>());
            uncopied.add(own);
            paths.put(all.get(i), own.paths);
            count += own.nodes.size();
        }
        this.owners = all.size();
        this.omitted = tree.ephemeralCount() - count;
    }

    /** Copies up to {@code count} more paths, and returns whether all are copied. A deleted znode keeps its path. Event loop only. */
    public boolean copyPaths(int count) {
        for (int left = count; left > 0 && !uncopied.isEmpty(); left--) {
            Uncopied next = uncopied.element();
            if (freeChars > 0) {
                String path = next.nodes.get(next.paths.size()).path();
                next.paths.add(path);
                freeChars -= path.length();
            }
            if (freeChars <= 0 || next.paths.size() == next.nodes.size()) {
                omitted += next.nodes.size() - next.paths.size();
                uncopied.remove();
            }
        }
        return uncopied.isEmpty();
    }

    /** Removes the sessions and paths that the caller may not see, and returns the number of removed paths. Event loop only. */
    public int retain(VisibleEntries visible) {
        if (visible.isAll()) {
            return 0;
        }
        int before = pathCount();
        int sessionsBefore = paths.size();
        paths.keySet().removeIf(session -> !visible.sessions().test(session));
        owners -= sessionsBefore - paths.size();
        paths.values().forEach(own -> own.removeIf(visible.paths().negate()));
        return before - pathCount();
    }

    private int pathCount() {
        return paths.values().stream().mapToInt(List::size).sum();
    }

    /** The paths by the id of their session. */
    public Map<Long, List<String>> paths() {
        return paths;
    }

    /** The number of all sessions that own ephemeral znodes. */
    public int owners() {
        return owners;
    }

    /** The number of ephemeral znodes beyond the limit. */
    public int omitted() {
        return omitted;
    }
}
