package io.matriarch.server;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.MemoryLimits.Shortage;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.metrics.Family;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the tree's heap use as metrics and as a warning. For the event loop only; a null core has nothing to report. */
final class TreeMemoryMetrics {
    private TreeMemoryMetrics() {}

    static List<Family> families(@Nullable PeerInspection core) {
        if (core == null) {
            return List.of();
        }
        MemoryLimits limits = core.memory();
        List<Family> families = new ArrayList<>();
        families.add(Family.gauge(
                "matriarch_tree_heap_bytes",
                "estimated heap use of the tree",
                core.tree().heapBytes()));
        if (limits.treeLimitBytes() != MemoryBudget.NO_LIMIT) {
            families.add(Family.gauge(
                    "matriarch_tree_heap_limit_bytes",
                    "limit on the tree's heap use; on the leader, that of the smallest member",
                    limits.treeLimitBytes()));
        }
        families.add(Family.counter(
                "matriarch_tree_full_rejections",
                "writes rejected because the tree was at its limit",
                limits.rejected(Shortage.TREE)));
        families.add(Family.counter(
                "matriarch_proposal_memory_rejections",
                "writes rejected because uncommitted proposals used too much memory",
                limits.rejected(Shortage.PROPOSALS)));
        families.add(Family.counter(
                "matriarch_session_limit_rejections",
                "sessions rejected because the session limit for this heap size was reached",
                limits.rejected(Shortage.SESSIONS)));
        return families;
    }

    static List<String> warnings(@Nullable PeerInspection core) {
        String warning = core == null ? null : core.memory().warning(core.tree().heapBytes());
        return warning == null ? List.of() : List.of(warning);
    }
}
