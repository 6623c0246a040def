package io.matriarch.core.request.write;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.Overload;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.request.write.ZnodeChanges.Call;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.text.Sizes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decides whether the ensemble has the memory for another write. Transactions that are prepared but not yet applied count as well.
 *
 * <p>Deviation: ZooKeeper accepts writes until it runs out of memory. A full tree is reported as BAD_ARGUMENTS because clients before
 * 3.7 do not know QUOTA_EXCEEDED, and because no client retries it.
 */
final class WriteAdmission {
    /** The objects of a transaction in flight, apart from its payload and its pending znodes. */
    private static final int TXN_BYTES = 400;

    /** A pending znode, and its part of the decoded request and transaction. */
    private static final int CHANGE_BYTES = 350;

    /** A session with no more than this in flight is never rejected for the proposals of others. */
    private static final int QUIET_BYTES = 32 << 10;

    /** A rejection is a transaction too, so rejecting a write of this size saves little. */
    private static final int SMALL_TXN_BYTES = 4 << 10;

    private static final int MIN_CHANGES = 1000;
    private static final int MAX_LOGGED_PATH = 200;

    private record InFlight(long zxid, long sessionId, long growthBytes, long heapBytes) {}

    private final DataTree tree;
    private final MemoryLimits limits;
    private final EffectSink out;
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    private final Map<Long, Long> heapBytesBySession = new HashMap<>();
    private final CoordinationReserve reserve;
    private long growthBytes;
    private long heapBytes;

    WriteAdmission(DataTree tree, MemoryLimits limits, EffectSink out) {
        this.tree = tree;
        this.limits = limits;
        this.out = out;
        this.reserve = new CoordinationReserve(tree, limits);
    }

    /** Returns OK or the error for a write that changes the tree's heap use. */
    int checkGrowth(TreeGrowth growth, Call call) {
        if (growth.bytes() <= 0 || reserve.admit(call.sessionId(), growth, treeBytes(), call.wallMillis())) {
            return ErrorCode.OK;
        }
        reject(
                Overload.TREE_FULL,
                call,
                () -> write(growth.path()) + " exceeds "
                        + (growth.kind() == TreeGrowth.Kind.DATA
                                ? "the tree limit"
                                : "the session's share of the " + Sizes.memory(limits.reserveBytes())
                                        + " reserve for coordination"));
        return ErrorCode.BAD_ARGUMENTS;
    }

    /** Returns OK or the error for a request of {@code bodyBytes}, before anything is built for it. Clients retry OPERATION_TIMEOUT. */
    int checkProposals(Request request, long bodyBytes, Call call) {
        int changes = request instanceof Request.Multi multi ? multi.ops().size() : 1;
        if (changes > MIN_CHANGES && changes > limitBytes(0) / CHANGE_BYTES) {
            reject(
                    Overload.MULTI_TOO_LARGE,
                    call,
                    () -> write(pathOf(request)) + " has " + changes + " operations, and the limit is now "
                            + Math.max(MIN_CHANGES, limitBytes(0) / CHANGE_BYTES));
            return ErrorCode.BAD_ARGUMENTS;
        }
        long bytes = heapBytesOf(bodyBytes, changes);
        if (heapBytes <= shareBytes()
                || heapBytes + bytes <= limitBytes() + (bytes <= SMALL_TXN_BYTES ? shareBytes() : 0)
                || heapBytesBySession.getOrDefault(call.sessionId(), 0L) + bytes <= QUIET_BYTES) {
            return ErrorCode.OK;
        }
        reject(
                Overload.PROPOSALS_FULL,
                call,
                () -> write(pathOf(request)) + " exceeds the limit of " + Sizes.memory(limitBytes()));
        return ErrorCode.OPERATION_TIMEOUT;
    }

    /** Whether a closeSession may list paths of this size. It cannot be rejected, but it is also valid without them (see {@link TxnLimit}). */
    boolean hasRoomForPaths(long pathsBytes) {
        return pathsBytes <= TXN_BYTES || heapBytes + heapBytesOf(pathsBytes, 0) + pathsBytes <= limitBytes();
    }

    /** The most znodes that the recursive removals of the next transaction have memory for. Each is first listed and then deleted. */
    long maxRemovals() {
        return Math.max(QUIET_BYTES, limitBytes() - heapBytes) / (CHANGE_BYTES * 3 / 2);
    }

    /** The memory that proposals can always use. */
    private long shareBytes() {
        return limits.ledger().limitBytes(HeapLedger.Buffer.REPLICATION) / 3;
    }

    private long limitBytes() {
        return limitBytes(limits.ledger().openOutputBytes() + limits.ledger().hostOutputBytes());
    }

    /** Proposals borrow idle output memory, because all servers together forward more than the share before they slow their clients down. */
    private long limitBytes(long outputBytes) {
        return shareBytes() + limits.ledger().spareBytes(outputBytes);
    }

    /** Returns OK or the error for a new session when there are {@code sessions} already. */
    int checkSessions(long sessions, Call call) {
        if (sessions < limits.budget().maxSessions()) {
            return ErrorCode.OK;
        }
        reject(Overload.SESSIONS_FULL, call, () -> sessions + " sessions are open");
        return ErrorCode.CONNECTION_LOSS;
    }

    /** Records a prepared transaction that changes {@code changes} znodes. */
    void prepared(long zxid, long sessionId, TreeGrowth growth, long bodyBytes, int changes) {
        InFlight txn = new InFlight(zxid, sessionId, growth.bytes(), heapBytesOf(bodyBytes, changes));
        inFlight.add(txn);
        growthBytes += txn.growthBytes;
        heapBytes += txn.heapBytes;
        limits.ledger().proposed(heapBytes);
        heapBytesBySession.merge(sessionId, txn.heapBytes, Long::sum);
        if (growth.znodeBytes() < 0) {
            reserve.freed(sessionId, -growth.znodeBytes());
        }
    }

    /** The leader holds the request and the encoded transaction. */
    private static long heapBytesOf(long bodyBytes, int changes) {
        return TXN_BYTES + 2 * HeapEstimate.ofArray(bodyBytes) + (long) changes * CHANGE_BYTES;
    }

    void applied(long zxid) {
        while (!inFlight.isEmpty() && inFlight.peek().zxid <= zxid) {
            InFlight applied = inFlight.remove();
            growthBytes -= applied.growthBytes;
            heapBytes -= applied.heapBytes;
            heapBytesBySession.merge(
                    applied.sessionId, -applied.heapBytes, (held, change) -> held + change == 0 ? null : held + change);
        }
    }

    private long treeBytes() {
        return tree.heapBytes() + growthBytes;
    }

    private void reject(Overload cause, Call call, Supplier<String> reason) {
        // Every attempt to open a session has a new id.
        long subject = cause == Overload.SESSIONS_FULL ? 0 : call.sessionId();
        limits.overload()
                .add(
                        cause,
                        subject,
                        call.wallMillis(),
                        out,
                        () -> explain(cause) + " Rejected " + client(call) + ": " + reason.get() + ".");
    }

    private String explain(Overload cause) {
        return switch (cause) {
            case TREE_FULL ->
                "Rejecting writes that grow the tree with BadArguments. " + limits.describeFull(treeBytes());
            case PROPOSALS_FULL ->
                "Rejecting writes with OperationTimeout: uncommitted proposals use more than their share"
                        + " of heap. Check the disks and the network, or raise -Xmx.";
            case MULTI_TOO_LARGE ->
                "Rejecting a multi with BadArguments: the free heap is too small. Split it, or raise -Xmx.";
            case SESSIONS_FULL ->
                "Rejecting new sessions: the heap allows " + limits.budget().maxSessions()
                        + ". Look for a client that leaks sessions, or raise -Xmx.";
            default -> throw new IllegalArgumentException(cause + " does not reject a write");
        };
    }

    private static String client(Call call) {
        return "session " + Hex.of(call.sessionId())
                + call.identities().stream()
                        .filter(id -> "ip".equals(id.scheme()))
                        .findFirst()
                        .map(id -> " at " + id.id())
                        .orElse("");
    }

    /** The path may not be validated yet. */
    private static String write(String path) {
        String shown = path.length() > MAX_LOGGED_PATH ? path.substring(0, MAX_LOGGED_PATH) + "..." : path;
        return path.isEmpty() ? "the write" : "the write to " + shown.replaceAll("\\p{Cc}", "?");
    }

    private static String pathOf(Request request) {
        if (request instanceof Request.Multi multi && !multi.ops().isEmpty()) {
            return pathOf(multi.ops().get(0));
        } else if (request instanceof Request.Create create) {
            return create.path();
        } else if (request instanceof Request.SetData set) {
            return set.path();
        } else if (request instanceof Request.SetAcl set) {
            return set.path();
        } else if (request instanceof Request.Check check) {
            return check.path();
        }
        return request instanceof Request.Delete delete ? delete.path() : "";
    }
}
