package io.matriarch.provision.check;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import java.util.function.LongPredicate;

/** The heap size that commands recommend for a server: the smallest one at which the server would not warn about a limit. */
public final class RequiredHeap {
    private static final long STEP_BYTES = 64L << 20;
    private static final long MAX_BYTES = 1L << 40;

    private RequiredHeap() {}

    /** Returns the heap in bytes for a tree and its sessions, with the default settings and without connections or watches. */
    public static long of(long treeBytes, long sessions) {
        return smallestUnless(heapBytes -> {
            MemoryBudget budget = MemoryBudget.of(heapBytes, MemoryBudget.DEFAULT_TREE_PERCENT);
            return isNear(treeBytes, new HeapLedger(budget, () -> treeBytes).treeLimitBytes())
                    || isNear(sessions, budget.maxSessions());
        });
    }

    static long smallestUnless(LongPredicate isTooSmall) {
        long heapBytes = STEP_BYTES;
        while (heapBytes < MAX_BYTES && isTooSmall.test(heapBytes)) {
            heapBytes += STEP_BYTES;
        }
        return heapBytes;
    }

    static boolean isNear(long used, long limit) {
        return used >= limit / 100 * MemoryLimits.WARNING_PERCENT;
    }
}
