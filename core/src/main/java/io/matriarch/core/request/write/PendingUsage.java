package io.matriarch.core.request.write;

import io.matriarch.core.tree.Quotas;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The usage that prepared but unapplied transactions add to each quota. A write outside all quotas is not recorded. */
final class PendingUsage {
    /** A change of usage, which may be negative. */
    record Usage(long bytes, long count) {
        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage other) {
            return new Usage(bytes + other.bytes, count + other.count);
        }
    }

    private record Share(long zxid, String quota, Usage usage) {}

    private final Quotas quotas;
    private final ArrayDeque<Share> kept = new ArrayDeque<>();
    private final Map<String, Usage> keptByQuota = new HashMap<>();
    private final Map<String, Usage> current = new LinkedHashMap<>();

    PendingUsage(Quotas quotas) {
        this.quotas = quotas;
    }

    /** Returns what the transactions before the current one add to the quota of the znode {@code quota}. */
    Usage earlier(String quota) {
        return keptByQuota.getOrDefault(quota, Usage.NONE);
    }

    /** Returns what the current transaction adds to that quota. */
    Usage current(String quota) {
        return current.getOrDefault(quota, Usage.NONE);
    }

    void add(String quota, long bytes, long count) {
        current.merge(quota, new Usage(bytes, count), Usage::plus);
    }

    void deleted(String path, int bytes) {
        String quota = quotas.above(path);
        if (quota != null) {
            add(quota, -bytes, -1);
        }
    }

    /** Confirms the current transaction. */
    void keep(long zxid) {
        if (!current.isEmpty()) {
            current.forEach((quota, usage) -> {
                kept.add(new Share(zxid, quota, usage));
                addEarlier(quota, usage);
            });
            current.clear();
        }
    }

    void undo() {
        current.clear();
    }

    /** Drops the transactions up to {@code zxid}, which the tree's usage now includes. */
    void applied(long zxid) {
        while (!kept.isEmpty() && kept.element().zxid <= zxid) {
            Share share = kept.remove();
            addEarlier(share.quota, new Usage(-share.usage.bytes, -share.usage.count));
        }
    }

    private void addEarlier(String quota, Usage change) {
        Usage sum = keptByQuota.merge(quota, change, Usage::plus);
        if (sum.bytes == 0 && sum.count == 0) {
            keptByQuota.remove(quota);
        }
    }
}
