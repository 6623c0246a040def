package io.matriarch.core.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Finds the ancestors of a path that may be in a collection of paths, in one pass over the path. Looking up each ancestor by itself would
 * take time quadratic in the depth.
 *
 * <p>The filter stores only hashes. It never omits an ancestor that was added, and the caller must verify those that it returns.
 */
public final class AncestorFilter {
    /** The approximate heap use of one path. */
    public static final int PATH_BYTES = 32;

    private static final long FNV_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    /** The number of added paths with each hash. */
    private final LongTable<Integer> counts = new LongTable<>();

    /** Adds a path. A path that was added several times must be removed as often. */
    public void add(String path) {
        long hash = hashOf(path);
        Integer count = counts.get(hash);
        counts.putLong(hash, count == null ? 1 : count + 1);
    }

    /** Removes a path that was added. */
    public void remove(String path) {
        long hash = hashOf(path);
        Integer count = counts.get(hash);
        if (count == null) {
            throw new IllegalStateException(path + " was not added");
        } else if (count == 1) {
            counts.remove(hash);
        } else {
            counts.putLong(hash, count - 1);
        }
    }

    /** Returns the ancestors of {@code path} that may have been added, nearest first. The root is the last ancestor of any other path. */
    public List<String> ancestorsOf(String path) {
        if (counts.size() == 0 || path.length() <= 1) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        long hash = next(FNV_BASIS, path.charAt(0));
        for (int end = 1; end < path.length(); end++) {
            char c = path.charAt(end);
            if ((end == 1 || c == '/') && counts.containsKey(hash)) {
                found.add(path.substring(0, end));
            }
            hash = next(hash, c);
        }
        Collections.reverse(found);
        return found;
    }

    private static long hashOf(String path) {
        long hash = FNV_BASIS;
        for (int i = 0; i < path.length(); i++) {
            hash = next(hash, path.charAt(i));
        }
        return hash;
    }

    private static long next(long hash, char c) {
        return (hash ^ c) * FNV_PRIME;
    }
}
