package io.matriarch.cli.check;

import io.matriarch.cli.check.LimitResult.Status;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.server.admin.AdminPort;
import io.matriarch.server.client.ClientPort;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.internal.ConfigKeys;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Compares the data and the load with the limits that {@link MemoryBudget} derives from the server's heap. */
final class MemoryChecks {
    private static final long HEAP_STEP_BYTES = 64L << 20;
    private static final long MAX_SUGGESTED_BYTES = 1L << 40;

    private final ServerConfig config;
    private final MemoryBudget budget;
    private final @Nullable TreeFacts tree;
    private final ClientLoad load;

    /** {@code tree} is null if there is no data to measure. */
    MemoryChecks(ServerConfig config, ServerHeap heap, @Nullable TreeFacts tree, ClientLoad load) {
        this.config = config;
        this.budget = budgetOf(heap.bytes());
        this.tree = tree;
        this.load = load;
    }

    private MemoryBudget budgetOf(long heapBytes) {
        return MemoryBudget.of(heapBytes, config.get(ConfigKeys.TREE_HEAP_PERCENT));
    }

    LimitResult treeSize() {
        if (budget.treeLimitBytes() == MemoryBudget.NO_LIMIT) {
            return LimitResult.of(Status.PASSED, "treeHeapPercent=0 disables the limit");
        }
        return compare(
                "the tree",
                tree == null ? null : tree.heapBytes(),
                MemoryBudget::treeLimitBytes,
                ServerHeap::format,
                Status.PASSED,
                "writes that grow the tree fail with BadArguments, so clients cannot acquire locks (treeHeapPercent=0 disables this)");
    }

    LimitResult listingSize() {
        return compare(
                tree == null ? "one listing" : tree.listing(),
                tree == null ? null : tree.listingBytes(),
                MemoryBudget::listingBytes,
                ServerHeap::format,
                Status.PASSED,
                "that request fails with BadArguments");
    }

    LimitResult sessions() {
        return compare(
                "sessions",
                tree == null ? null : (long) tree.sessions(),
                MemoryBudget::maxSessions,
                Long::toString,
                Status.UNKNOWN,
                "new sessions are refused");
    }

    LimitResult connections() {
        boolean isSecure = config.clientTls().isPresent();
        return asEstimate(compare(
                isSecure ? "connections, if all use TLS" : "connections",
                load.connections(),
                each -> each.connectionBytes() / ClientPort.connectionHeapBytes(isSecure),
                Long::toString,
                Status.UNKNOWN,
                "new connections are refused"));
    }

    /** Assumes that each watch is on another path of average length. */
    LimitResult watches() {
        WatchTable table = new WatchTable((link, event, acl, zxid) -> {});
        table.add(new LinkId(1), "/" + "x".repeat(tree == null ? 0 : tree.meanPathLength()), WatchKind.CHILD);
        return asEstimate(compare(
                "watches on distinct paths",
                load.watches(),
                each -> each.clientStateBytes(tree == null ? 0 : tree.heapBytes()) / table.heapBytes(),
                Long::toString,
                Status.UNKNOWN,
                "the connection with the most watches is closed"));
    }

    LimitResult clientBuffers() {
        return LimitResult.unknown(ServerHeap.format(budget.requestBytes()) + " for requests, "
                + ServerHeap.format(budget.stalledResponseBytes()) + " for stalled responses");
    }

    LimitResult replicationBuffers() {
        return LimitResult.unknown(ServerHeap.format(budget.proposalBytes()) + " for uncommitted writes"
                + (config.isStandalone()
                        ? ""
                        : ", " + ServerHeap.format(budget.peerBacklogBytes()) + " for lagging servers"));
    }

    /** Compares the limit of an uploaded tree with the present tree, which is what a backup would contain. */
    LimitResult restoreSize() {
        long treeBytes = tree == null ? 0 : tree.heapBytes();
        return asEstimate(compare(
                "a backup of this tree",
                tree == null ? null : treeBytes,
                each -> AdminPort.restoreLimitBytes(each.heapBytes(), treeBytes, each.treeLimitBytes()),
                ServerHeap::format,
                Status.UNKNOWN,
                "the admin port rejects its restore"));
    }

    /** A worst case must not block a migration. */
    private static LimitResult asEstimate(LimitResult result) {
        return result.status() == Status.EXCEEDED
                ? new LimitResult(Status.WARNING, result.details(), result.used(), result.limit())
                : result;
    }

    private LimitResult compare(
            String subject,
            @Nullable Long used,
            ToLongFunction<MemoryBudget> limitOf,
            LongFunction<String> unit,
            Status ifBelow,
            String consequence) {
        long limit = limitOf.applyAsLong(budget);
        if (used == null) {
            return new LimitResult(
                    Status.UNKNOWN, List.of("limit " + unit.apply(limit) + "; not measured"), null, limit);
        }
        String usage = subject + ": " + unit.apply(used) + ", limit " + unit.apply(limit);
        if (!isNear(used, limit)) {
            return new LimitResult(ifBelow, List.of(usage), used, limit);
        }
        long heapBytes = HEAP_STEP_BYTES;
        while (heapBytes < MAX_SUGGESTED_BYTES && isNear(used, limitOf.applyAsLong(budgetOf(heapBytes)))) {
            heapBytes += HEAP_STEP_BYTES;
        }
        String detail = usage + " with a heap of " + ServerHeap.format(budget.heapBytes()) + ". Above the limit, "
                + consequence + ". Raise the heap to at least -Xmx" + (heapBytes >> 20) + "m.";
        return new LimitResult(used >= limit ? Status.EXCEEDED : Status.WARNING, List.of(detail), used, limit);
    }

    private static boolean isNear(long used, long limit) {
        return used >= limit / 100 * MemoryLimits.WARNING_PERCENT;
    }
}
