package io.matriarch.core.tree;

import io.matriarch.core.table.HashSlots;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a znode by its full path: a hash table of znodes, which hold no path but only their name and parent. A candidate is
 * compared by walking up, so no substring is made.
 *
 * <p>The low bits of a hash choose one of {@value #SHARDS} tables, each of which grows by itself, so that no insertion pays for
 * rehashing all of a large tree.
 *
 * <p>Why not a map by full path, or maps of children by name: with half a million znodes three levels deep and names of 17
 * characters, the first took 217 bytes a znode without data and without children, the second another 209.
 *
 * <p>The root is not in it.
 */
final class PathIndex {
    /** The unmixed hash of no characters. */
    static final int EMPTY = 0x811C9DC5;

    static final int SHARDS = 256;

    private static final int FIRST_SLOTS = 48;

    private final List<HashSlots<Znode>> shards = new ArrayList<>(SHARDS);
    private int size;

    PathIndex() {
        for (int i = 0; i < SHARDS; i++) {
            // Shards of one length would all grow at once, and one pause of the garbage collector would copy them all.
            shards.add(new HashSlots<>(FIRST_SLOTS + i % (FIRST_SLOTS / 3)));
        }
    }

    int size() {
        return size;
    }

    /** Of the first {@code end} characters of {@code path}. */
    private static int hash(String path, int end) {
        return mixed(unmixed(EMPTY, path, 0, end));
    }

    /** FNV-1a over the path's UTF-16 units from {@code from} to {@code to}; {@code before} is that of those before. */
    static int unmixed(int before, String path, int from, int to) {
        int hash = before;
        for (int i = from; i < to; i++) {
            hash = (hash ^ path.charAt(i)) * 0x01000193;
        }
        return hash;
    }

    /** The hash of a path whose {@link #unmixed} one this is. */
    static int mixed(int unmixed) {
        int hash = unmixed ^ (unmixed >>> 16);
        hash *= 0x85EBCA6B;
        hash ^= hash >>> 13;
        return hash;
    }

    /** The znode whose path is the first {@code end} characters of {@code path}. */
    @Nullable
    Znode find(String path, int end) {
        int hash = hash(path, end);
        HashSlots<Znode> shard = shards.get(shardOf(hash));
        for (int slot = shard.first(hash); slot >= 0; slot = shard.next(slot)) {
            if (isPathOf(shard.at(slot), path, end)) {
                return shard.at(slot);
            }
        }
        return null;
    }

    void add(Znode node, String path) {
        int hash = hash(path, path.length());
        shards.get(shardOf(hash)).add(hash, node);
        size++;
    }

    void remove(Znode node, String path) {
        int hash = hash(path, path.length());
        shards.get(shardOf(hash)).remove(hash, node);
        size--;
    }

    /**
     * Adds the znodes of a snapshot; answers one that is there twice, and then the index is of no use.
     *
     * <p>Shard by shard, while its arrays are new and in the processor's cache: to write all over a large table would cost more than the
     * rest of loading, most of it in the garbage collector, which looks at each old part that was written to.
     */
    @Nullable
    Znode addAll(LoadedZnodes loaded) {
        for (int i = 0; i < SHARDS; i++) {
            HashSlots<Znode> shard = shards.get(i);
            shard.reserve(loaded.count(i));
            for (LoadedZnodes.Part part = loaded.newest(i); part != null; part = part.older) {
                Znode twice = addAll(shard, part);
                if (twice != null) {
                    return twice;
                }
            }
        }
        return null;
    }

    private @Nullable Znode addAll(HashSlots<Znode> shard, LoadedZnodes.Part part) {
        for (int i = 0; i < part.count; i++) {
            Znode node = part.nodes[i];
            for (int slot = shard.first(part.hashes[i]); slot >= 0; slot = shard.next(slot)) {
                if (isSame(shard.at(slot), node)) {
                    return node;
                }
            }
            shard.add(part.hashes[i], node);
        }
        size += part.count;
        return null;
    }

    static int shardOf(int hash) {
        return hash & (SHARDS - 1);
    }

    private static boolean isSame(Znode a, Znode b) {
        return a.parent == b.parent && a.name().equals(b.name());
    }

    private static boolean isPathOf(Znode node, String path, int end) {
        int rest = end;
        Znode at = node;
        while (at.parent != null) {
            int start = rest - Content.nameLength(at.content);
            if (start < 1 || path.charAt(start - 1) != '/' || !Content.isNameIn(at.content, path, start, rest)) {
                return false;
            }
            rest = start - 1;
            at = at.parent;
        }
        return rest == 0;
    }
}
