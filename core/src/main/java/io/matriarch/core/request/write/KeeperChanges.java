package io.matriarch.core.request.write;

import static io.matriarch.core.request.write.ZnodeChanges.failed;

import io.matriarch.core.request.keeper.KeeperChecks;
import io.matriarch.core.request.write.ZnodeChanges.Call;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.CheckTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.TxnBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Prepares the Keeper operations of one transaction as ZooKeeper's creates, deletes and checks (KEEPER-4). An operation that changes
 * nothing becomes a check, which every server applies without looking at the tree.
 *
 * <p>Each operation has one part until the whole transaction has succeeded. {@link #expand} then adds the deletes of descendants.
 */
final class KeeperChanges {
    private static final int SEQUENTIAL = 2;
    private static final int ANY_VERSION = -1;

    private final PendingTree pending;
    private final ZnodeChanges znodes;
    private final TxnLimit limit;
    private final RemovalLimits removalLimits;
    private final long maxRemovals;
    private final Call call;

    /** The deletes that precede the part with the same index. */
    private final Map<Integer, List<SubTxn>> descendantsByPart = new HashMap<>();

    private int removedZnodes;
    private int visitedZnodes;
    private long removalBytes;

    KeeperChanges(
            PendingTree pending,
            ZnodeChanges znodes,
            TxnLimit limit,
            RemovalLimits removalLimits,
            long maxRemovals,
            Call call) {
        this.pending = pending;
        this.znodes = znodes;
        this.limit = limit;
        this.removalLimits = removalLimits;
        this.maxRemovals = maxRemovals;
        this.call = call;
    }

    /** The transaction type of a successful body that this class returned. */
    static int typeOf(TxnBody body) {
        if (body instanceof CreateTxn) {
            return OpCode.CREATE;
        } else if (body instanceof DeleteTxn) {
            return OpCode.DELETE;
        } else if (body instanceof CheckTxn) {
            return OpCode.CHECK;
        }
        return OpCode.MULTI;
    }

    /** Returns the transaction body for an operation outside a multi. ZooKeeper can read a check only inside a multi (ZAB-6.1). */
    TxnBody alone(KeeperRequest request) {
        TxnBody body = part(request, 0, 0);
        if (body instanceof ErrorTxn) {
            abandon();
        }
        boolean needsMulti = body instanceof CheckTxn || (body instanceof DeleteTxn && removedZnodes > 1);
        return needsMulti ? new MultiTxn(expand(List.of(new SubTxn(typeOf(body), body)))) : body;
    }

    /** Returns the part for the operation at {@code index}. {@code usedBytes} is the size of the earlier parts. */
    TxnBody part(KeeperRequest request, int index, long usedBytes) {
        if (request instanceof KeeperRequest.CreateIfNotExists create) {
            return createIfNotExists(create);
        } else if (request instanceof KeeperRequest.TryRemove remove) {
            return tryRemove(remove);
        } else if (request instanceof KeeperRequest.RemoveRecursive remove) {
            return removeRecursive(remove, index, usedBytes);
        } else if (request instanceof KeeperRequest.CheckNotExists || request instanceof KeeperRequest.CheckStat) {
            return check(request);
        }
        return failed(ErrorCode.UNIMPLEMENTED);
    }

    /** Records that the transaction has failed. */
    void abandon() {
        removalLimits.wasted(call.sessionId(), visitedZnodes);
    }

    /** Returns the parts of a successful transaction, with the descendants of each removed znode before it. */
    List<SubTxn> expand(List<SubTxn> parts) {
        if (descendantsByPart.isEmpty()) {
            return parts;
        }
        List<SubTxn> all = new ArrayList<>(parts.size() + removedZnodes);
        for (int i = 0; i < parts.size(); i++) {
            all.addAll(descendantsByPart.getOrDefault(i, List.of()));
            all.add(parts.get(i));
        }
        return all;
    }

    private TxnBody createIfNotExists(KeeperRequest.CreateIfNotExists request) {
        if ((request.flags() & SEQUENTIAL) != 0) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        TxnBody body = znodes.single(request.create(), call);
        return errorOf(body) == ErrorCode.NODE_EXISTS ? unchanged(request) : body;
    }

    private TxnBody tryRemove(KeeperRequest.TryRemove request) {
        TxnBody body = znodes.single(new Request.Delete(request.path(), request.version()), call);
        return switch (errorOf(body)) {
            case ErrorCode.NO_NODE, ErrorCode.BAD_VERSION, ErrorCode.NOT_EMPTY -> unchanged(request);
            default -> body;
        };
    }

    private TxnBody check(KeeperRequest request) {
        int err = znodes.whyNotChange(request.path(), Permission.READ, call);
        if (err == ErrorCode.OK || err == ErrorCode.NO_NODE) {
            PendingNode node = pending.find(request.path());
            err = KeeperChecks.evaluate(request, node == null ? null : node.stat());
        }
        return err == ErrorCode.OK ? unchanged(request) : failed(err);
    }

    /** A subtree that does not fit into the transaction gets NOT_EMPTY, after which ClickHouse deletes it piece by piece. */
    private TxnBody removeRecursive(KeeperRequest.RemoveRecursive request, int index, long usedBytes) {
        int refused = znodes.whyNotDeleteFromParent(request.path(), call);
        PendingNode root = refused == ErrorCode.OK ? pending.find(request.path()) : null;
        if (root == null) {
            return refused == ErrorCode.OK || refused == ErrorCode.NO_NODE ? unchanged(request) : failed(refused);
        }
        long maxZnodes = Math.min(
                request.limit(),
                Math.min(maxRemovals, removalLimits.maxZnodes(call.sessionId(), call.wallMillis())) - removedZnodes);
        List<PendingNode> subtree = new ArrayList<>(List.of(root));
        long bytes = usedBytes + Integer.BYTES + delete(root).sizeBytes();
        for (int i = 0; i < subtree.size(); i++) {
            PendingNode node = subtree.get(i);
            if (znodes.whyNotAccess(node.path, node, Permission.DELETE, call) != ErrorCode.OK) {
                return failed(ErrorCode.NO_AUTH);
            }
            // The lower bound of the children's size keeps a long path from being copied thousands of times.
            if (subtree.size() + node.childCount > maxZnodes
                    || limit.isExceededBy(pending.appliedNamesBytes(node) / 2)
                    || limit.isExceededBy(bytes + removalBytes + (long) node.childCount * node.path.length())) {
                return failed(ErrorCode.NOT_EMPTY);
            }
            for (PendingNode child : pending.children(node)) {
                subtree.add(child);
                visitedZnodes++;
                removalBytes += delete(child).sizeBytes();
            }
        }
        return remove(subtree, index);
    }

    /** Deletes a subtree that is listed level by level. Only the root's parent is updated, because all other parents are deleted. */
    private TxnBody remove(List<PendingNode> subtree, int index) {
        List<SubTxn> descendants = new ArrayList<>(subtree.size() - 1);
        for (int i = subtree.size() - 1; i > 0; i--) {
            PendingNode node = subtree.get(i);
            pending.delete(node, call.zxid());
            descendants.add(delete(node));
        }
        znodes.putDeleted(subtree.get(0), call.zxid());
        removedZnodes += subtree.size();
        descendantsByPart.put(index, descendants);
        return delete(subtree.get(0)).body();
    }

    private static SubTxn delete(PendingNode node) {
        return new SubTxn(OpCode.DELETE, new DeleteTxn(node.path));
    }

    private static TxnBody unchanged(KeeperRequest request) {
        return new CheckTxn(request.path(), ANY_VERSION);
    }

    private static int errorOf(TxnBody body) {
        return body instanceof ErrorTxn error ? error.err() : ErrorCode.OK;
    }
}
