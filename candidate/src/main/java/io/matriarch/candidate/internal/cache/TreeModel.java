package io.matriarch.candidate.internal.cache;

import io.matriarch.candidate.TreeEvent;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The znodes that a {@link TreeCache} has reported, from which it derives the next events. Invariant: every znode except the root has its
 * parent in the model. Used on the session's thread.
 */
final class TreeModel {
    private final String root;
    private final Consumer<TreeEvent> events;
    private final TreeMap<String, Version> known = new TreeMap<>();
    private int scan;

    /**
     * The times distinguish znodes with equal zxids after the servers have lost their data.
     *
     * @param scan the last scan during which the znode was read
     */
    private record Version(long czxid, long ctime, long mzxid, long mtime, int scan) {}

    TreeModel(String root, Consumer<TreeEvent> events) {
        this.root = root;
        this.events = events;
    }

    /** Starts to read the whole tree again. */
    void startScan() {
        scan++;
    }

    /** Whether the znode is the root or its parent is known. Otherwise it is found later, when its parent is listed. */
    boolean isAttached(String path) {
        return path.equals(root) || known.containsKey(ZnodePaths.parentOf(path));
    }

    boolean contains(String path) {
        return known.containsKey(path);
    }

    /** The known path that follows {@code path} in lexical order, or null. */
    @Nullable
    String after(String path) {
        return known.higherKey(path);
    }

    /** Records an attached znode. Returns true if it is new in this scan, and its children must be listed. */
    boolean put(String path, byte[] content, Stat stat) {
        Version before = known.get(path);
        if (before != null && (before.czxid != stat.getCzxid() || before.ctime != stat.getCtime())) {
            remove(path);
            before = null;
        }
        known.put(path, new Version(stat.getCzxid(), stat.getCtime(), stat.getMzxid(), stat.getMtime(), scan));
        if (before == null) {
            events.accept(new TreeEvent.Added(path, content, stat));
        } else if (before.mzxid != stat.getMzxid() || before.mtime != stat.getMtime()) {
            events.accept(new TreeEvent.Changed(path, content, stat));
        }
        return before == null || before.scan != scan;
    }

    /** Removes a znode and its descendants, children first. */
    void remove(String path) {
        if (!known.containsKey(path)) {
            return;
        }
        String prefix = ZnodePaths.childPrefix(path);
        // '0' is the character after '/'.
        NavigableMap<String, Version> below =
                known.subMap(prefix, false, prefix.substring(0, prefix.length() - 1) + '0', false);
        below.descendingKeySet().forEach(gone -> events.accept(new TreeEvent.Removed(gone)));
        below.clear();
        known.remove(path);
        events.accept(new TreeEvent.Removed(path));
    }

    /** Removes the znodes that this scan did not find, except below those whose children could not be listed. */
    void removeUnseen(Set<String> unlisted) {
        known.entrySet().stream()
                .filter(entry -> entry.getValue().scan != scan)
                .map(Map.Entry::getKey)
                .filter(path -> unlisted.stream().noneMatch(parent -> path.startsWith(ZnodePaths.childPrefix(parent))))
                .toList()
                .forEach(this::remove);
    }
}
