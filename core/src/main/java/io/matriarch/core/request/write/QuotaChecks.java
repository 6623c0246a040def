package io.matriarch.core.request.write;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Quotas;
import io.matriarch.wire.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks writes against quotas (CLIENT-14). Compat: prepared but unapplied changes are not counted, so concurrent writes or one multi can
 * exceed a limit.
 *
 * <p>The first write that exceeds a limit is reported. The next report comes only after a write has been within the limit. Deviation:
 * ZooKeeper reports nothing unless it enforces quotas.
 */
final class QuotaChecks {
    private final Quotas quotas;
    private final boolean isEnforced;
    private final Set<String> reported = new HashSet<>();
    private Consumer<Quotas.Excess> report = excess -> {};
    private Consumer<String> reportRejection = path -> {};

    QuotaChecks(DataTree tree, boolean isEnforced) {
        this.quotas = tree.quotas();
        this.isEnforced = isEnforced;
    }

    void reportTo(Consumer<Quotas.Excess> listener) {
        report = listener;
    }

    void reportRejectionsTo(Consumer<String> listener) {
        reportRejection = listener;
    }

    /** Whether the quota allows creating a znode with this data. */
    boolean admitCreation(String path, @Nullable Bytes data) {
        return admit(path, length(data), 1);
    }

    /** Whether the quota allows replacing the data of a znode. */
    boolean admitData(String path, @Nullable Bytes before, @Nullable Bytes after) {
        return admit(path, length(after) - length(before), 0);
    }

    private boolean admit(String path, long bytes, long count) {
        String prefix = quotas.above(path);
        if (prefix == null) {
            return true;
        }
        List<Quotas.Excess> excesses = quotas.excesses(path, bytes, count, 0, 0);
        if (excesses.isEmpty()) {
            if (bytes + count > 0) {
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
