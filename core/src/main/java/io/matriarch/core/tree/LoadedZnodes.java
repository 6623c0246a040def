package io.matriarch.core.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of a snapshot until all are there, each with its hash, by the shards of the {@link PathIndex}.
 *
 * <p>In small arrays: to write a reference into an object that the garbage collector has known for long costs more than all else that is
 * done for a znode.
 */
final class LoadedZnodes {
    private static final int PART = 32;

    private final @Nullable Part[] newest = new Part[PathIndex.SHARDS];
    private final int[] counts = new int[PathIndex.SHARDS];

    /** Some znodes of one shard. */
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

    /** Where the znodes of a shard begin; null if there are none. */
    @Nullable
    Part newest(int shard) {
        return newest[shard];
    }

    /** Forgets all, and is ready for others: where parents come late, this happens for every few znodes. */
    void clear() {
        Arrays.fill(newest, null);
        Arrays.fill(counts, 0);
    }
}
