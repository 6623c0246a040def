package io.matriarch.core.tree;

import io.matriarch.core.table.AncestorFilter;
import io.matriarch.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the usage of subtrees that have a quota (CLIENT-14, DISK-8). Clients set the quota of {@code /a/b} by writing {@code
 * /zookeeper/quota/a/b/zookeeper_limits}. Each server updates the sibling {@code zookeeper_stats} locally as it applies transactions. That
 * update needs no transaction, changes no Stat or digest, and fires no watch.
 *
 * <p>Usage includes the znode with the quota, its descendants and their data. A znode counts only toward the nearest quota above it.
 */
public final class Quotas {
    private static final String PREFIX = DataTree.QUOTA + "/";
    private static final String LIMITS = "/zookeeper_limits";
    private static final String STATS = "/zookeeper_stats";

    private final DataTree tree;
    /** The paths that have a quota. */
    private final Set<String> limited = new HashSet<>();

    private final AncestorFilter limitedAncestors = new AncestorFilter();
    private final QuotaTotals limitTotals = new QuotaTotals();
    private final QuotaTotals usageTotals = new QuotaTotals();

    /**
     * A quota violation, actual or prospective.
     *
     * @param path the znode that has the quota
     * @param isOfBytes true for the byte limit, false for the znode count limit
     * @param isHard whether it is a hard limit, which rejects the write if quotas are enforced
     * @param usage the number of znodes or bytes after the write
     */
    public record Excess(String path, boolean isOfBytes, boolean isHard, long usage, long limit) {}

    Quotas(DataTree tree) {
        this.tree = tree;
    }

    /** Returns the sums of the limits in effect. */
    public QuotaTotals limits() {
        return limitTotals;
    }

    /** Returns the sums of the usage. */
    public QuotaTotals usage() {
        return usageTotals;
    }

    /** Returns the paths that have a quota, as a read-only view. */
    public Set<String> paths() {
        return Collections.unmodifiableSet(limited);
    }

    /** Returns the nearest path with a quota at or above {@code path}, or null if there is none. A quota on the root is ignored. */
    public @Nullable String above(String path) {
        if (limited.isEmpty()) {
            return null;
        }
        if (limited.contains(path)) {
            return path;
        }
        for (String ancestor : limitedAncestors.ancestorsOf(path)) {
            if (limited.contains(ancestor)) {
                return ancestor;
            }
        }
        return null;
    }

    /**
     * Returns the limits that adding {@code bytes} and {@code count} at {@code path} would exceed. A hard limit takes precedence over a
     * soft one. The count is checked first; if it exceeds a hard limit, the bytes are not checked.
     *
     * @param pendingBytes the bytes that earlier transactions add to the usage in the current tree
     * @param pendingCount the znodes that they add
     */
    public List<Excess> excesses(String path, long bytes, long count, long pendingBytes, long pendingCount) {
        String prefix = above(path);
        Znode limitsNode = prefix == null ? null : tree.find(DataTree.QUOTA + prefix + LIMITS);
        Znode usageNode = prefix == null ? null : tree.find(DataTree.QUOTA + prefix + STATS);
        if (limitsNode == null || usageNode == null) {
            return List.of();
        }
        QuotaText limits = QuotaText.parse(limitsNode.data());
        QuotaText usage = QuotaText.parse(usageNode.data());
        usage.add(QuotaText.BYTES, pendingBytes);
        usage.add(QuotaText.COUNT, pendingCount);
        List<Excess> excesses = new ArrayList<>();
        Excess ofZnodes = count == 0 ? null : excess(prefix, false, usage.get(QuotaText.COUNT) + count, limits);
        if (ofZnodes != null) {
            excesses.add(ofZnodes);
        }
        boolean isDecided = ofZnodes != null && ofZnodes.isHard;
        Excess ofBytes =
                bytes == 0 || isDecided ? null : excess(prefix, true, usage.get(QuotaText.BYTES) + bytes, limits);
        if (ofBytes != null) {
            excesses.add(ofBytes);
        }
        return excesses;
    }

    private static @Nullable Excess excess(String prefix, boolean isOfBytes, long usage, QuotaText limits) {
        long hard = limits.get(isOfBytes ? QuotaText.BYTE_HARD_LIMIT : QuotaText.COUNT_HARD_LIMIT);
        boolean isHard = hard > QuotaText.NONE;
        long limit = isHard ? hard : limits.get(isOfBytes ? QuotaText.BYTES : QuotaText.COUNT);
        return limit > QuotaText.NONE && usage > limit ? new Excess(prefix, isOfBytes, isHard, usage, limit) : null;
    }

    // --- for the tree --------------------------------------------------------------------------------------------

    /** Called after a znode with {@code bytes} of data is created. */
    void created(String path, int bytes) {
        String limits = withQuota(path, LIMITS);
        if (limits != null && !limits.isEmpty()) {
            limit(limits);
        }
        String stats = withQuota(path, STATS);
        if (stats != null) {
            count(stats);
        }
        add(path, bytes, 1);
        updateTotals(path);
    }

    private void limit(String path) {
        if (limited.add(path)) {
            limitedAncestors.add(path);
        }
    }

    /** Called after a znode with {@code bytes} of data is deleted. */
    void deleted(String path, int bytes) {
        String limits = withQuota(path, LIMITS);
        if (limits != null && limited.remove(limits)) {
            limitedAncestors.remove(limits);
        }
        add(path, -bytes, -1);
        updateTotals(path);
    }

    /** Called after the data size of a znode changes by {@code bytes}. */
    void changed(String path, int bytes) {
        add(path, bytes, 0);
        updateTotals(path);
    }

    /** Updates the totals after a client's change. The parent is included, because it may have gained or lost its only child. */
    private void updateTotals(String path) {
        if (path.startsWith(PREFIX)) {
            updateShare(path);
            updateShare(path.substring(0, path.lastIndexOf('/')));
        }
    }

    /** Compat: every limits or stats znode counts, unless it has children or null data. */
    private void updateShare(String path) {
        boolean isLimits = path.endsWith(LIMITS);
        if (!isLimits && !path.endsWith(STATS)) {
            return;
        }
        Znode node = tree.find(path);
        if (node == null || node.childCount() > 0 || node.data() == null) {
            (isLimits ? limitTotals : usageTotals).remove(path);
            return;
        }
        QuotaText text = QuotaText.parse(node.data());
        if (isLimits) {
            limitTotals.put(
                    path,
                    text.limit(QuotaText.COUNT_HARD_LIMIT, QuotaText.COUNT),
                    text.limit(QuotaText.BYTE_HARD_LIMIT, QuotaText.BYTES));
        } else {
            usageTotals.put(path, text.get(QuotaText.COUNT), text.get(QuotaText.BYTES));
        }
    }

    /** Recomputes all usage after loading, because the usage in a snapshot may be older or newer than its znodes. */
    void loaded() {
        Znode root = tree.find(DataTree.QUOTA);
        if (root != null) {
            register(root);
        }
    }

    private void register(Znode root) {
        Znode at = root;
        while (at != null) {
            // Compat: a limits znode that has children is ignored.
            String path = at.firstChild() == null ? withQuota(at.path(), LIMITS) : null;
            if (path != null && !path.isEmpty()) {
                limit(path);
                count(path);
            }
            updateShare(at.path());
            at = after(at, root);
        }
    }

    /** Returns the path to which the limits or stats znode at {@code path} applies, or null if it is not such a znode. */
    private static @Nullable String withQuota(String path, String name) {
        boolean isOfQuota = path.startsWith(PREFIX) && path.endsWith(name);
        return isOfQuota ? path.substring(DataTree.QUOTA.length(), path.length() - name.length()) : null;
    }

    private void count(String path) {
        Znode top = tree.find(path);
        long count = 0;
        long bytes = 0;
        for (Znode at = top; at != null; at = after(at, top)) {
            if (!at.isDeleted()) {
                count++;
                bytes += at.dataLength();
            }
        }
        store(path, QuotaText.usage(count, bytes));
    }

    /** Returns the next znode in a pre-order traversal of the subtree at {@code top}. */
    private static @Nullable Znode after(Znode at, Znode top) {
        if (at.firstChild() != null) {
            return at.firstChild();
        }
        Znode up = at;
        while (up != top && up.next == null) {
            up = up.parent;
        }
        return up == top ? null : up.next;
    }

    private void add(String path, long bytes, long count) {
        String prefix = above(path);
        Znode node = prefix == null ? null : tree.find(DataTree.QUOTA + prefix + STATS);
        if (node != null) {
            QuotaText usage = QuotaText.parse(node.data());
            usage.add(QuotaText.COUNT, count);
            usage.add(QuotaText.BYTES, bytes);
            store(prefix, usage);
        }
    }

    private void store(String prefix, QuotaText usage) {
        String path = DataTree.QUOTA + prefix + STATS;
        Znode node = tree.find(path);
        if (node != null) {
            Bytes text = usage.encode();
            tree.beforeChange(node, path);
            tree.putData(node, text);
            tree.afterChange(node, path);
            if (node.childCount() == 0) {
                usageTotals.put(path, usage.get(QuotaText.COUNT), usage.get(QuotaText.BYTES));
            }
        }
    }
}
