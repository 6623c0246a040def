package io.matriarch.core.tree;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sums either the limits or the usage of all quotas by namespace, which is the top-level znode. The sums are updated with each change, so
 * the cost of reading them does not depend on the number of quotas. Compat: a limit that is not set adds -1.
 */
public final class QuotaTotals {
    /** The share of each limits or stats znode, by its path. */
    private final Map<String, Total> shares = new HashMap<>();

    private final Map<String, Total> byNamespace = new TreeMap<>();
    private Total all = Total.ZERO;

    /**
     * A sum over quotas.
     *
     * @param quotas the number of quotas in the sum
     * @param count the number of znodes
     */
    public record Total(int quotas, long count, long bytes) {
        private static final Total ZERO = new Total(0, 0, 0);

        private Total plus(Total other) {
            return new Total(quotas + other.quotas, count + other.count, bytes + other.bytes);
        }

        private Total negated() {
            return new Total(-quotas, -count, -bytes);
        }
    }

    QuotaTotals() {}

    /** Returns the first name in an absolute path. */
    public static String namespaceOf(String path) {
        int end = path.indexOf('/', 1);
        return path.substring(1, end < 0 ? path.length() : end);
    }

    /** Returns the sums of the first {@code max} namespaces in name order. If there are more, their sum has the key {@code others}. */
    public Map<String, Total> byNamespace(int max, String others) {
        Map<String, Total> result = new LinkedHashMap<>();
        Total rest = all;
        for (Map.Entry<String, Total> each : byNamespace.entrySet()) {
            if (result.size() == max) {
                result.merge(others, rest, Total::plus);
                break;
            }
            result.put(each.getKey(), each.getValue());
            rest = rest.plus(each.getValue().negated());
        }
        return result;
    }

    /** Sets the share of the limits or stats znode at {@code path}. */
    void put(String path, long count, long bytes) {
        Total share = new Total(1, count, bytes);
        Total before = shares.put(path, share);
        add(path, before == null ? share : share.plus(before.negated()));
    }

    /** Removes the share of the znode at {@code path}, if it has one. */
    void remove(String path) {
        Total before = shares.remove(path);
        if (before != null) {
            add(path, before.negated());
        }
    }

    private void add(String path, Total change) {
        all = all.plus(change);
        String namespace = namespaceOf(path.substring(DataTree.QUOTA.length()));
        if (byNamespace.merge(namespace, change, Total::plus).quotas == 0) {
            byNamespace.remove(namespace);
        }
    }
}
