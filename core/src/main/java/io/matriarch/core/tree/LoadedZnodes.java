package io.matriarch.core.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Collects the znodes of a snapshot with their hashes, grouped by {@link PathIndex} shard, until they are indexed.
 *
 * <p>It uses small arrays, because storing a reference into an old-generation object costs more than all other work for a znode.
 */
final class LoadedZnodes {
    private static final int PART = 32;

    private final @Nullable Part[] newest = new Part[PathIndex.SHARDS];
    private final int[] counts = new int[PathIndex.SHARDS];

    /** A batch of znodes of one shard. */
    static final class Part {
        final @Nullable Part older;
        final Znode[] nodes = new Znode[PART];
        final int[] hashes = new int[PART];
        int count;

        private Part(@Nullable Part older) {
            this.older = older;
        }
    }

    void add(Znode node, int hash) {
        int shard = PathIndex.shardOf(hash);
        Part part = newest[shard];
        if (part == null || part.count == PART) {
            part = new Part(part);
            newest[shard] = part;
        }
        part.nodes[part.count] = node;
        part.hashes[part.count++] = hash;
        counts[shard]++;
    }

    int count(int shard) {
        return counts[shard];
    }

    /** Returns the head of the shard's list of batches, or null if the shard is empty. */
    @Nullable
    Part newest(int shard) {
        return newest[shard];
    }

    /** Resets the collection for reuse. If a snapshot is not in depth-first order, this happens every few znodes. */
    void clear() {
        Arrays.fill(newest, null);
        Arrays.fill(counts, 0);
    }
}
