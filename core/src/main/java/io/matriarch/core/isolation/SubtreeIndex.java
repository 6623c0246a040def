package io.matriarch.core.isolation;

import io.matriarch.wire.ZnodePath;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the private subtree of a path. Every read does this, so a lookup takes one pass over the start of the path and allocates nothing. */
final class SubtreeIndex {
    /** An open-addressing table by the hash code of the root, at most a quarter full. Only administrators choose the roots. */
    private final @Nullable PrivateSubtree[] slots;

    private final Set<String> ancestors = new HashSet<>();
    private final int longestRoot;

    SubtreeIndex(Collection<PrivateSubtree> subtrees) {
        slots = new PrivateSubtree[Integer.highestOneBit(subtrees.size() + 1) * 8];
        int longest = 0;
        for (PrivateSubtree subtree : subtrees) {
            int slot = slotOf(subtree.root().hashCode());
            while (slots[slot] != null) {
                slot = next(slot);
            }
            slots[slot] = subtree;
            longest = Math.max(longest, subtree.root().length());
            String ancestor = ZnodePath.parentOf(subtree.root());
            while (ancestors.add(ancestor)) {
                ancestor = ZnodePath.parentOrRoot(ancestor);
            }
        }
        longestRoot = longest;
    }

    /** Returns the innermost subtree that contains {@code path}, or null. The path may be invalid, and the znode may be missing. */
    @Nullable
    PrivateSubtree find(String path) {
        PrivateSubtree found = null;
        int last = Math.min(path.length(), longestRoot);
        int hash = 0;
        for (int end = 1; end <= last; end++) {
            hash = 31 * hash + path.charAt(end - 1); // as in String.hashCode
            if (end == path.length() || path.charAt(end) == '/') {
                PrivateSubtree inner = withRoot(path, end, hash);
                found = inner == null ? found : inner;
            }
        }
        return found;
    }

    private @Nullable PrivateSubtree withRoot(String path, int end, int hash) {
        for (int slot = slotOf(hash); ; slot = next(slot)) {
            PrivateSubtree subtree = slots[slot];
            if (subtree == null || (subtree.root().length() == end && path.startsWith(subtree.root()))) {
                return subtree;
            }
        }
    }

    boolean hasRootBelow(String path) {
        return ancestors.contains(path.isEmpty() ? ZnodePath.ROOT : path);
    }

    /** Names such as app1 and app2 have consecutive hash codes, which would form long runs. */
    private int slotOf(int hash) {
        return (hash * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(slots.length - 1);
    }

    private int next(int slot) {
        return (slot + 1) & (slots.length - 1);
    }
}
