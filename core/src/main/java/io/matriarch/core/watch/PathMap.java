package io.matriarch.core.watch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A map by path in {@value #SHARDS} shards, so that no step has to resize or list all of it. A path never changes its shard. Each shard is
 * a {@link HashMap}, which stays fast if a client chooses paths with equal hashes.
 */
final class PathMap<V> {
    static final int SHARDS = 256;

    /** Paths that differ only in their last two characters mostly share a shard, which then stays in the CPU cache. */
    private static final int IGNORED_HASH_BITS = 10;

    private static final int SPREAD = 0x9E3779B9;
    private static final int SHRINK_FACTOR = 32;

    private final List<Map<String, V>> shards = new ArrayList<>(SHARDS);
    private final int[] peakSizes = new int[SHARDS];
    private int size;

    PathMap() {
        for (int i = 0; i < SHARDS; i++) {
            shards.add(new HashMap<>(2));
        }
    }

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    @Nullable
    V get(String path) {
        return shards.get(shardOf(path)).get(path);
    }

    /** Adds a path that is not in the map. */
    void add(String path, V value) {
        int index = shardOf(path);
        Map<String, V> shard = shards.get(index);
        shard.put(path, value);
        peakSizes[index] = Math.max(peakSizes[index], shard.size());
        size++;
    }

    /** Removes a path that is in the map. */
    void remove(String path) {
        int index = shardOf(path);
        Map<String, V> shard = shards.get(index);
        shard.remove(path);
        if (shard.size() < peakSizes[index] / SHRINK_FACTOR) {
            shards.set(index, new HashMap<>(shard)); // a map keeps its largest table
            peakSizes[index] = shard.size();
        }
        size--;
    }

    /** The values of one shard. The result is for reading, and is valid until the next change. */
    Collection<V> shard(int index) {
        return shards.get(index).values();
    }

    private static int shardOf(String path) {
        return ((path.hashCode() >>> IGNORED_HASH_BITS) * SPREAD) >>> Integer.numberOfLeadingZeros(SHARDS - 1);
    }
}
