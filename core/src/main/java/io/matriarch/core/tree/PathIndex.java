package io.matriarch.core.tree;

import io.matriarch.core.table.HashSlots;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hash index from full path to znode. A znode stores only its name and parent, so a lookup compares the path while walking up to the root
 * and allocates no substring. The root is not in the index.
 *
 * <p>The low bits of the hash select one of {@value #SHARDS} shards. Each shard grows independently, so no insertion has to rehash the
 * whole tree.
 *
 * <p>Ordinary maps use too much memory. With 500,000 znodes, three levels and 17-character names, a map by full path took 217 bytes per
 * empty leaf znode. Child maps by name took another 209.
 */
final class PathIndex {
    /** The unmixed hash of the empty string. */
    static final int EMPTY = 0x811C9DC5;

    static final int SHARDS = 256;

    private static final int FIRST_SLOTS = 48;

    private final List<HashSlots<Znode>> shards = new ArrayList<>(SHARDS);
    private int size;

    PathIndex() {
        for (int i = 0; i < SHARDS; i++) {
            // Vary the sizes. Equal shards would all grow at once, and a single GC pause would copy them all.
            shards.add(new HashSlots<>(FIRST_SLOTS + i % (FIRST_SLOTS / 3)));
        }
    }

    int size() {
        return size;
    }

    /** Returns the hash of the first {@code end} characters of {@code path}. */
    private static int hash(String path, int end) {
        return mixed(unmixed(EMPTY, path, 0, end));
    }

    /** Continues the FNV-1a hash {@code before} over the UTF-16 units of the path from {@code from} to {@code to}. */
    static int unmixed(int before, String path, int from, int to) {
        int hash = before;
        for (int i = from; i < to; i++) {
            hash = (hash ^ path.charAt(i)) * 0x01000193;
        }
        return hash;
    }

    /** Returns the final hash for an {@link #unmixed} hash. */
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

    /** Returns the znode at {@code path}, or else its nearest ancestor that exists, in one pass over the path. */
    Znode nearest(Znode root, String path) {
        Znode found = root;
        int unmixed = EMPTY;
        for (int slash = 0; slash < path.length() && path.charAt(slash) == '/'; ) {
            int next = path.indexOf('/', slash + 1);
            int end = next < 0 ? path.length() : next;
            unmixed = unmixed(unmixed, path, slash, end);
            Znode child = childOf(found, mixed(unmixed), path, slash + 1, end);
            if (child == null) {
                break;
            }
            found = child;
            slash = end;
        }
        return found;
    }

    private @Nullable Znode childOf(Znode parent, int hash, String path, int start, int end) {
        HashSlots<Znode> shard = shards.get(shardOf(hash));
        for (int slot = shard.first(hash); slot >= 0; slot = shard.next(slot)) {
            Znode node = shard.at(slot);
            if (node.parent == parent && ZnodeContent.isNameIn(node.content, path, start, end)) {
                return node;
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
        HashSlots<Znode> shard = shards.get(shardOf(hash));
        shard.remove(hash, node);
        shard.trim();
        size--;
    }

    /**
     * Adds the znodes of a snapshot. Returns a duplicate znode if there is one, in which case the index is unusable.
     *
     * <p>Shards are filled one at a time, while their arrays are new and in the CPU cache. Random writes across a large table would cost
     * more than the rest of loading, mostly because the garbage collector scans every modified part of the old generation.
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

    static boolean isPathOf(Znode node, String path, int end) {
        int rest = end;
        Znode at = node;
        while (at.parent != null) {
            int start = rest - ZnodeContent.nameLength(at.content);
            if (start < 1 || path.charAt(start - 1) != '/' || !ZnodeContent.isNameIn(at.content, path, start, rest)) {
                return false;
            }
            rest = start - 1;
            at = at.parent;
        }
        return rest == 0;
    }
}
