package io.matriarch.core.request.write;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.NodeDigest;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of the tree after all prepared transactions. The leader checks each new write against it. It is an overlay of changed znodes on
 * the applied tree. Changes made since {@link #begin} are confirmed with {@link #keep} or rolled back with {@link #undo}.
 */
final class PendingTree {
    private static final ArrayDeque<PendingNode> NONE = new ArrayDeque<>(0);

    private final DataTree tree;
    private final Map<String, PendingNode> changed = new HashMap<>();
    private final ArrayDeque<PendingNode> kept = new ArrayDeque<>();
    private final List<PendingNode> current = new ArrayList<>();

    /** The ephemeral znodes in {@link #kept} by their session, oldest first. */
    private final Map<Long, ArrayDeque<PendingNode>> keptByOwner = new HashMap<>();

    /** Applies to the znodes that are not in {@link #changed}. */
    private final PendingCloses closing = new PendingCloses();

    /** The changed paths by their parent's path. Built on demand by {@link #children}, and dropped after each transaction. */
    private @Nullable Map<String, Set<String>> changedByParent;

    /** The number of entries of {@link #current} that are in {@link #changedByParent}. */
    private int indexedCount;

    private final @Nullable NodeDigest digests;
    private long digest;
    private long digestBefore;
    private final TreeGrowth growth = new TreeGrowth();
    private final PendingUsage usage;

    /** Creates an empty overlay. {@link #digest} is maintained only if {@code isDigesting} is true. */
    PendingTree(DataTree tree, boolean isDigesting) {
        this.tree = tree;
        this.digests = isDigesting ? new NodeDigest() : null;
        this.digest = tree.digest();
        this.usage = new PendingUsage(tree.quotas());
    }

    /** The digest that the tree will have (DISK-9). */
    long digest() {
        return digest;
    }

    /** Returns the znode, or null if it will not exist. Both "" and "/" name the root. */
    @Nullable
    PendingNode find(String path) {
        String key = path.isEmpty() ? "/" : path;
        PendingNode node = changed.get(key);
        if (node != null) {
            return node.exists ? node : null;
        }
        Znode applied = remaining(key);
        return applied == null ? null : closing.stateOf(key, applied);
    }

    /** Returns the isolation policy that the tree will have. */
    IsolationPolicy isolation() {
        PendingNode node = changed.get(IsolationPolicy.PATH);
        return node == null ? tree.isolation() : node.asPolicy();
    }

    /** Returns the applied znode, unless a pending closeSession deletes it. */
    private @Nullable Znode remaining(String path) {
        Znode applied = tree.find(path);
        return applied == null || isClosing(applied) ? null : applied;
    }

    private boolean isClosing(Znode node) {
        return closing.contains(node.ephemeralOwner());
    }

    /** Returns the children that {@code parent}, which is not the root, will have. */
    @SuppressWarnings("NullAway") // predates the check
    List<PendingNode> children(PendingNode parent) {
        if (parent.childCount == 0) {
            return List.of();
        }
        List<PendingNode> children = new ArrayList<>(parent.childCount);
        Znode applied = tree.find(parent.path);
        if (applied != null && parent.isStateOf(applied)) {
            String prefix = parent.path + "/";
            applied.forEachChild(child -> {
                String path = prefix.concat(child.name());
                if (!changed.containsKey(path) && !isClosing(child)) {
                    children.add(closing.stateOf(path, child));
                }
            });
        }
        if (children.size() < parent.childCount) {
            for (String path : changedByParent().getOrDefault(parent.path, Set.of())) {
                PendingNode child = changed.get(path);
                if (child.exists) {
                    children.add(child);
                }
            }
        }
        return children;
    }

    private Map<String, Set<String>> changedByParent() {
        if (changedByParent == null) {
            changedByParent = new HashMap<>();
            indexedCount = 0;
            kept.forEach(this::index);
        }
        current.subList(indexedCount, current.size()).forEach(this::index);
        indexedCount = current.size();
        return changedByParent;
    }

    @SuppressWarnings("NullAway") // predates the check
    private void index(PendingNode node) {
        String parent = node.path.substring(0, node.path.lastIndexOf('/'));
        changedByParent.computeIfAbsent(parent, path -> new LinkedHashSet<>()).add(node.path);
    }

    void put(PendingNode node) {
        PendingNode before = replace(node);
        if (digests != null) {
            digest -= before != null ? before.digest : appliedDigest(digests, node.path);
            node.digest = node.exists ? digests.of(node.record()) : 0;
            digest += node.digest;
        }
    }

    /** Like a {@link #put} of the tombstone of {@code node}, which must be the current state. This saves a lookup in the applied tree. */
    void delete(PendingNode node, long zxid) {
        replace(node.deleted(zxid));
        growth.deleted(node.heapBytes());
        usage.deleted(node.path, node.dataLength());
        digest -= digests == null ? 0 : digests.of(node.record());
    }

    /** Returns the previous pending state. A transaction keeps only its last state of each znode, such as the parent of many creates. */
    private @Nullable PendingNode replace(PendingNode node) {
        PendingNode before = changed.put(node.path, node);
        if (before != null && before.zxid == node.zxid) {
            node.before = before.before;
            node.position = before.position;
            current.set(node.position, node);
        } else {
            node.before = before;
            node.position = current.size();
            current.add(node);
        }
        return before;
    }

    private long appliedDigest(NodeDigest of, String path) {
        Znode applied = remaining(path);
        if (applied == null) {
            return 0;
        }
        return closing.affects(applied) ? of.of(closing.stateOf(path, applied).record()) : tree.digestOf(applied, path);
    }

    /** The size of the applied names that {@link #children} would copy. */
    long appliedNamesBytes(PendingNode parent) {
        Znode applied = parent.childCount == 0 ? null : tree.find(parent.path);
        return applied == null || !parent.isStateOf(applied) ? 0 : tree.childNamesBytes(applied);
    }

    /** The change of the tree's heap use since {@link #begin}. */
    TreeGrowth growth() {
        return growth;
    }

    PendingUsage usage() {
        return usage;
    }

    /** The number of znode changes since {@link #begin}. */
    int currentChanges() {
        return current.size();
    }

    /** The memory that one more use of {@code acl} may need. An ACL with a single use may be gone by then. */
    long costOf(List<Acl> acl) {
        return tree.aclUses(acl) > 1 ? 0 : HeapEstimate.ofAcl(acl);
    }

    /** The memory that is freed when {@code node} gives up its ACL. Counted only if the applied tree shows it as the last use. */
    long refundOf(PendingNode node) {
        return !changed.containsKey(node.path) && tree.aclUses(node.acl) == 1 ? HeapEstimate.ofAcl(node.acl) : 0;
    }

    void begin() {
        // Children and usage must not be counted twice if the tree is ahead of the calls to applied.
        closing.applied(tree.lastApplied().value());
        usage.applied(tree.lastApplied().value());
        current.clear();
        growth.reset();
        digestBefore = digest;
    }

    void keep(long zxid) {
        usage.keep(zxid);
        changedByParent = null;
        for (PendingNode node : current) {
            node.before = null;
            kept.add(node);
            if (isEphemeral(node)) {
                keptByOwner
                        .computeIfAbsent(node.ephemeralOwner, owner -> new ArrayDeque<>(2))
                        .add(node);
            }
        }
        current.clear();
    }

    void undo() {
        for (int i = current.size() - 1; i >= 0; i--) {
            PendingNode node = current.get(i);
            if (node.before == null) {
                changed.remove(node.path);
            } else {
                changed.put(node.path, node.before);
            }
        }
        current.clear();
        digest = digestBefore;
        usage.undo();
        growth.reset();
    }

    /** Drops the changes up to {@code zxid}, which the tree has now applied. */
    @SuppressWarnings("NullAway") // predates the check
    void applied(Zxid zxid) {
        while (!kept.isEmpty() && kept.peek().zxid <= zxid.value()) {
            PendingNode node = kept.poll();
            changed.remove(node.path, node);
            if (isEphemeral(node)) {
                ArrayDeque<PendingNode> owned = keptByOwner.get(node.ephemeralOwner);
                owned.remove();
                if (owned.isEmpty()) {
                    keptByOwner.remove(node.ephemeralOwner);
                }
            }
        }
        closing.applied(zxid.value());
        usage.applied(zxid.value());
    }

    /** Returns the owners of the ephemeral znodes in the overlay, in ascending order. */
    List<Long> owners() {
        return keptByOwner.keySet().stream().sorted().toList();
    }

    private static boolean isEphemeral(PendingNode node) {
        return node.exists && node.ephemeralOwner != 0;
    }

    /** Deletes the session's ephemeral znodes, including pending ones, and passes each path to {@code deleted}. This cannot be undone. */
    void closeSession(long sessionId, long zxid, Consumer<String> deleted) {
        boolean isFirst = sessionId != 0 && !closing.contains(sessionId);
        List<Znode> applied = isFirst ? tree.ephemeralNodes(sessionId) : List.of();
        if (isFirst) {
            closing.add(sessionId, zxid);
        }
        Siblings siblings = new Siblings(zxid);
        Consumer<String> both = deleted.andThen(siblings::add);
        boolean hasChanges = !changed.isEmpty();
        for (Znode node : applied) {
            String path = node.path();
            if (hasChanges && changed.containsKey(path)) {
                deleteChanged(path, sessionId, zxid, both);
            } else {
                digest -= digests == null ? 0 : tree.digestOf(node, path);
                growth.deleted(HeapEstimate.ofZnode(path, node));
                Bytes data = node.data();
                usage.deleted(path, data == null ? 0 : data.length());
                both.accept(path);
            }
        }
        for (PendingNode node : keptByOwner.getOrDefault(sessionId, NONE)) {
            deleteChanged(node.path, sessionId, zxid, both);
        }
        siblings.flush();
    }

    @SuppressWarnings("NullAway") // predates the check
    private void deleteChanged(String path, long sessionId, long zxid, Consumer<String> deleted) {
        PendingNode node = changed.get(path);
        if (node.exists && node.ephemeralOwner == sessionId) {
            delete(node, zxid);
            deleted.accept(path);
        }
    }

    /** A run of deleted znodes with the same parent, which is updated once for all of them. */
    private final class Siblings {
        private final long zxid;
        private String prefix = "/";
        private int count;

        Siblings(long zxid) {
            this.zxid = zxid;
        }

        void add(String path) {
            if (!isChild(path, prefix)) {
                flush();
                prefix = path.substring(0, path.lastIndexOf('/') + 1);
            }
            count++;
        }

        void flush() {
            if (count > 0) {
                uncountChildren(prefix.substring(0, Math.max(1, prefix.length() - 1)), count, zxid);
            }
            count = 0;
        }
    }

    private void uncountChildren(String path, int count, long zxid) {
        PendingNode parent = changed.get(path);
        Znode applied = parent == null ? remaining(path) : null;
        if (parent != null && parent.exists) {
            PendingNode after = parent.changed(zxid);
            after.uncountChildren(count, zxid);
            put(after);
        } else if (applied != null) {
            // The digest covers the pzxid, but not the number of children.
            NodeDigest of = closing.hasChanged(applied) ? null : digests;
            digest -= of == null ? 0 : appliedDigest(of, path);
            closing.uncountChildren(applied, count);
            digest += of == null ? 0 : appliedDigest(of, path);
        }
    }

    private static boolean isChild(String path, String prefix) {
        return path.startsWith(prefix) && path.indexOf('/', prefix.length()) < 0;
    }

    /** Returns the number of changes that are prepared but not yet applied. */
    int size() {
        return kept.size();
    }
}
