package io.matriarch.provision.check;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.HeapLedger.Buffer;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.Reservation;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.server.admin.AdminPort;
import io.matriarch.server.client.ClientPort;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ZnodeKeys;
import io.matriarch.wire.text.Sizes;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Compares the data and the load with the limits that {@link HeapLedger} derives from the server's heap. */
final class MemoryChecks {
    private final ServerConfig config;
    private final MemoryBudget budget;
    private final @Nullable TreeFacts tree;
    private final ClientLoad load;
    private final long watchBytes;

    /** {@code tree} is null if there is no data to measure. */
    MemoryChecks(ServerConfig config, ServerHeap heap, @Nullable TreeFacts tree, ClientLoad load) {
        this.config = config;
        this.budget = budgetOf(heap.bytes());
        this.tree = tree;
        this.load = load;
        this.watchBytes = watchBytes(tree == null ? 0 : tree.meanPathLength());
    }

    private MemoryBudget budgetOf(long heapBytes) {
        return MemoryBudget.of(heapBytes, config.get(ZnodeKeys.TREE_HEAP_PERCENT));
    }

    /** Returns the ledger of a server that has loaded the tree and has no clients yet. */
    private HeapLedger ledgerOf(MemoryBudget each) {
        long treeBytes = tree == null ? 0 : tree.heapBytes();
        return new HeapLedger(each, () -> treeBytes);
    }

    /** Returns the ledger after the measured clients have connected. Their reservations lower the tree limit, but never fill it. */
    private HeapLedger ledgerWithLoad(MemoryBudget each) {
        HeapLedger ledger = ledgerOf(each);
        ledger.connections().use(Objects.requireNonNullElse(load.connections(), 0L) * connectionBytes());
        ledger.watches().use(Objects.requireNonNullElse(load.watches(), 0L) * watchBytes);
        return ledger;
    }

    /** Returns the size to which a reservation can grow. */
    private static long capacityBytes(Reservation reservation, MemoryBudget each) {
        reservation.use(each.heapBytes());
        return reservation.reservedBytes();
    }

    private long connectionBytes() {
        return ClientPort.connectionHeapBytes(config.clientTls().isPresent());
    }

    /** Assumes that each watch is on another path of the same length. */
    private static long watchBytes(int pathLength) {
        WatchTable table = new WatchTable((link, event, acl, zxid) -> {});
        table.add(new LinkId(1), "/" + "x".repeat(pathLength), WatchKind.CHILD);
        long firstBytes = table.heapBytes();
        table.add(new LinkId(1), "/" + "y".repeat(pathLength + 1), WatchKind.CHILD);
        return table.heapBytes() - firstBytes;
    }

    LimitResult treeSize() {
        if (budget.treeLimitBytes() == MemoryBudget.NO_LIMIT) {
            return LimitResult.of(Status.PASSED, "treeHeapPercent=0 disables the limit");
        }
        return compare(
                "the tree",
                tree == null ? null : tree.heapBytes(),
                each -> ledgerWithLoad(each).treeLimitBytes(),
                Sizes::requiredMemory,
                Status.PASSED,
                "writes that grow the tree fail with BadArguments, and locks have only a small reserve"
                        + (config.isStandalone()
                                ? ""
                                : "; if the leader and a quorum have more heap, this server is left out instead"));
    }

    LimitResult listingSize() {
        return compare(
                tree == null ? "one listing" : tree.listing(),
                tree == null ? null : tree.listingBytes(),
                each -> ledgerOf(each).maxResponseBytes(),
                Sizes::requiredMemory,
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
                each -> capacityBytes(ledgerOf(each).connections(), each) / connectionBytes(),
                Long::toString,
                Status.UNKNOWN,
                "new connections are refused"));
    }

    LimitResult watches() {
        return asEstimate(compare(
                "watches on distinct paths",
                load.watches(),
                each -> capacityBytes(ledgerWithLoad(each).watches(), each) / watchBytes,
                Long::toString,
                Status.UNKNOWN,
                "the client with the most watches is disconnected"));
    }

    LimitResult clientBuffers() {
        return LimitResult.unknown(limitOf(Buffer.REQUESTS) + " for requests, " + limitOf(Buffer.OUTPUT)
                + " for unread responses and events");
    }

    LimitResult replicationBuffers() {
        return LimitResult.unknown(limitOf(Buffer.REPLICATION) + " for uncommitted writes"
                + (config.isStandalone() ? "" : " and lagging servers"));
    }

    private String limitOf(Buffer buffer) {
        return Sizes.requiredMemory(ledgerWithLoad(budget).limitBytes(buffer));
    }

    /** Compares the limit of an uploaded tree with the present tree, which is what a backup would contain. */
    LimitResult restoreSize() {
        long treeBytes = tree == null ? 0 : tree.heapBytes();
        return asEstimate(compare(
                "a backup of this tree",
                tree == null ? null : treeBytes,
                each -> AdminPort.restoreLimitBytes(each.heapBytes(), each.treeLimitBytes()),
                Sizes::requiredMemory,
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
        if (!RequiredHeap.isNear(used, limit)) {
            return new LimitResult(ifBelow, List.of(usage), used, limit);
        }
        long heapBytes =
                RequiredHeap.smallestUnless(each -> RequiredHeap.isNear(used, limitOf.applyAsLong(budgetOf(each))));
        String detail = usage + " with a heap of " + Sizes.requiredMemory(budget.heapBytes()) + ". Above the limit, "
                + consequence + ". Raise the heap to at least -Xmx" + (heapBytes >> 20) + "m.";
        return new LimitResult(used >= limit ? Status.EXCEEDED : Status.WARNING, List.of(detail), used, limit);
    }
}
