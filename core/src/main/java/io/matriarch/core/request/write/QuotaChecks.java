package io.matriarch.core.request.write;

import io.matriarch.core.request.write.PendingUsage.Usage;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Quotas;
import io.matriarch.wire.Bytes;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks writes against quotas (CLIENT-14). Compat: each part of a multi is checked against the usage before the multi. Deviation: that
 * usage includes the transactions in flight, and the result of a multi is checked too. ZooKeeper lets both exceed a hard limit.
 *
 * <p>The first write that exceeds a limit is reported. The next report comes only after a write has been within the limit. Deviation:
 * ZooKeeper reports nothing unless it enforces quotas.
 */
final class QuotaChecks {
    private static final int NO_PART = -1;

    private final Quotas quotas;
    private final PendingUsage pending;
    private final boolean isEnforced;
    private final Set<String> reported = new HashSet<>();
    private Consumer<Quotas.Excess> report = excess -> {};
    private Consumer<String> reportRejection = path -> {};

    /** The index of the part of a multi that is being prepared. */
    private int part = NO_PART;

    /** For each quota, the last part of the current multi that adds to its usage. */
    private final Map<String, Integer> growingParts = new LinkedHashMap<>();

    QuotaChecks(DataTree tree, PendingUsage pending, boolean isEnforced) {
        this.quotas = tree.quotas();
        this.pending = pending;
        this.isEnforced = isEnforced;
    }

    void reportTo(Consumer<Quotas.Excess> listener) {
        report = listener;
    }

    void reportRejectionsTo(Consumer<String> listener) {
        reportRejection = listener;
    }

    /** Whether the quota allows creating a znode with this data. Counts it as pending. */
    boolean admitCreation(String path, @Nullable Bytes data) {
        return admit(path, length(data), 1);
    }

    /** Whether the quota allows replacing the data of a znode. Counts the difference as pending. */
    boolean admitData(String path, @Nullable Bytes before, @Nullable Bytes after) {
        return admit(path, length(after) - length(before), 0);
    }

    void beginPart(int index) {
        part = index;
    }

    /** Checks the result of a multi whose parts have all passed. Returns the index of the part to fail, or a negative number. */
    int endMulti(boolean hasFailed) {
        part = NO_PART;
        int rejected = NO_PART;
        for (Map.Entry<String, Integer> growing : growingParts.entrySet()) {
            Usage net = pending.current(growing.getKey());
            if (!hasFailed
                    && rejected == NO_PART
                    && !allows(growing.getKey(), Math.max(0, net.bytes()), Math.max(0, net.count()))) {
                rejected = growing.getValue();
            }
        }
        growingParts.clear();
        return rejected;
    }

    private boolean admit(String path, long bytes, long count) {
        String prefix = quotas.above(path);
        if (prefix == null) {
            return true;
        }
        pending.add(prefix, bytes, count);
        if (part != NO_PART && bytes + count > 0) {
            growingParts.put(prefix, part);
        }
        return allows(prefix, bytes, count);
    }

    private boolean allows(String prefix, long bytes, long count) {
        Usage earlier = pending.earlier(prefix);
        List<Quotas.Excess> excesses = quotas.excesses(prefix, bytes, count, earlier.bytes(), earlier.count());
        if (excesses.isEmpty()) {
            if (part == NO_PART && bytes + count > 0) {
                reported.remove(prefix);
            }
            return true;
        }
        if (reported.add(prefix)) {
            excesses.forEach(report);
            if (reported.size() > quotas.paths().size()) {
                reported.retainAll(quotas.paths()); // some were deleted while they were exceeded
            }
        }
        boolean isRejected = isEnforced && excesses.stream().anyMatch(Quotas.Excess::isHard);
        if (isRejected) {
            reportRejection.accept(prefix);
        }
        return !isRejected;
    }

    private static int length(@Nullable Bytes data) {
        return data == null ? 0 : data.length();
    }
}
