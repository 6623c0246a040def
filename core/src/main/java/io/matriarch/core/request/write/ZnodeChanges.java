package io.matriarch.core.request.write;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.NodeOwner;
import io.matriarch.core.tree.SequenceCounters;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperFlag;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.CheckTxn;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.SetAclTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.TxnBody;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Prepares one znode operation, alone or as part of a multi. It runs the checks of CLIENT-6.2 and CLIENT-6.3 in order against the pending
 * tree. The first failure determines the error. If all checks pass, the change is added to the pending tree.
 */
final class ZnodeChanges {
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;
    private static final int LAST_PLAIN_FLAG = 3;
    private static final int TTL_FLAG = 5;
    private static final int LAST_FLAG = 6;
    private static final int ANY_VERSION = -1;
    private static final int SEQUENCE_DIGITS = 10;

    private final PendingTree pending;
    private final LongPredicate isAlive;
    private final AccessControl access;
    private final ZnodeConfig config;
    private final QuotaChecks quotas;
    private final TxnLimit limit;

    /** The context of an operation: the caller's session and identities, and the zxid and time of the transaction. */
    record Call(long sessionId, List<Id> identities, long zxid, long wallMillis) {}

    /** Creates an instance. {@code isAlive} tests whether a session is global and has not ended. */
    ZnodeChanges(PendingTree pending, LongPredicate isAlive, ZnodeConfig config, QuotaChecks quotas, TxnLimit limit) {
        this.pending = pending;
        this.isAlive = isAlive;
        this.access = AccessControl.of(config);
        this.config = config;
        this.quotas = quotas;
        this.limit = limit;
    }

    /** Returns the body of a transaction or of a multi part; an {@link ErrorTxn} if a check fails. */
    TxnBody single(Request request, Call call) {
        if (request instanceof Request.Create create) {
            return create(create, call);
        } else if (request instanceof Request.SetData set) {
            return setData(set, call);
        } else if (request instanceof Request.Delete delete) {
            return delete(delete, call);
        } else if (request instanceof Request.SetAcl set) {
            return setAcl(set, call);
        } else if (request instanceof Request.Check check) {
            return check(check, call);
        }
        return failed(ErrorCode.UNIMPLEMENTED);
    }

    static ErrorTxn failed(int err) {
        return new ErrorTxn(err);
    }

    /** Whether the session is global and alive. Only such a session can own ephemeral znodes (ZAB-12). */
    private boolean isKnown(long sessionId) {
        return isAlive.test(sessionId);
    }

    private TxnBody create(Request.Create request, Call call) {
        int refused = whyNotMode(request);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        if (isEphemeral(request) && !isKnown(call.sessionId)) {
            return failed(ErrorCode.SESSION_EXPIRED);
        }
        String given = request.path();
        int slash = given.lastIndexOf('/');
        if (slash < 0 || given.indexOf('\0') >= 0) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = access.fixUp(request.acl(), call.identities, limit.maxBodyBytes());
        if (acl == null) {
            return failed(ErrorCode.INVALID_ACL);
        }
        String parentPath = given.substring(0, slash);
        PendingNode parent = pending.find(parentPath);
        refused = whyNotAccess(parentPath, parent, Permission.CREATE, call);
        if (parent == null || refused != ErrorCode.OK) {
            return failed(refused);
        }
        boolean isSequential = (request.flags() & SEQUENTIAL) != 0;
        String path = isSequential ? given + sequence(parent.createdChildren) : given;
        if (!ZnodePath.isValid(path) || (config.hasKeeper() && KeeperFlag.isVirtualPath(path))) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        if (!access.reaches(policy(), path, Permission.CREATE, call.identities)) {
            return failed(ErrorCode.NO_AUTH);
        }
        if (isInvalidPolicy(path, request.data()) || (isPolicy(path) && request.flags() != 0)) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        if (pending.find(path) != null || (isSequential && isExhausted(parent))) {
            return failed(ErrorCode.NODE_EXISTS);
        }
        if (parent.ephemeralOwner != 0) {
            return failed(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        }
        if (!quotas.admitCreation(path, request.data())) {
            return failed(ErrorCode.QUOTA_EXCEEDED);
        }
        return created(request, path, parent, acl, call);
    }

    /**
     * Validates the create mode (CLIENT-6.2, checks 1 to 3). Compat: the opcode, not the mode, distinguishes create from createContainer.
     */
    private int whyNotMode(Request.Create request) {
        int flags = request.flags();
        if (flags < 0 || flags > LAST_FLAG) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        boolean isTtl = flags >= TTL_FLAG;
        if (isTtl && !config.grantsTtl()) {
            return ErrorCode.UNIMPLEMENTED;
        }
        // Deviation: ZooKeeper accepts a createTTL with a non-TTL mode and a negative TTL, and then fails to apply it.
        boolean isOfMode = isTtl == (request.opcode() == OpCode.CREATE_TTL);
        boolean isInRange = !isTtl || (request.ttl() > 0 && request.ttl() <= NodeOwner.MAX_TTL_MILLIS);
        return isOfMode && isInRange ? ErrorCode.OK : ErrorCode.BAD_ARGUMENTS;
    }

    private TxnBody created(Request.Create request, String path, PendingNode parent, List<Acl> acl, Call call) {
        int createdChildren = isExhausted(parent) ? parent.createdChildren : parent.createdChildren + 1;
        PendingNode parentAfter = parent.changed(call.zxid);
        parentAfter.countChild(createdChildren);
        pending.put(parentAfter);
        PendingNode node = PendingNode.created(path, call.zxid, call.wallMillis, acl);
        node.own(owner(request, call));
        node.data = request.data();
        pending.growth().created(node, parent, (request.flags() & SEQUENTIAL) != 0, pending.costOf(acl));
        pending.put(node);
        return switch (request.opcode()) {
            case OpCode.CREATE_CONTAINER -> new CreateContainerTxn(path, request.data(), acl, createdChildren);
            case OpCode.CREATE_TTL -> new CreateTtlTxn(path, request.data(), acl, createdChildren, request.ttl());
            default -> new CreateTxn(path, request.data(), acl, isEphemeral(request), createdChildren);
        };
    }

    private static long owner(Request.Create request, Call call) {
        return switch (request.opcode()) {
            case OpCode.CREATE_CONTAINER -> NodeOwner.CONTAINER;
            case OpCode.CREATE_TTL -> NodeOwner.ofTtl(request.ttl());
            default -> isEphemeral(request) ? call.sessionId : 0;
        };
    }

    private static boolean isEphemeral(Request.Create request) {
        return request.opcode() != OpCode.CREATE_CONTAINER
                && request.flags() <= LAST_PLAIN_FLAG
                && (request.flags() & EPHEMERAL) != 0;
    }

    /** Deviation: ZooKeeper's counter also stops at the maximum, but it can then reuse a number. Matriarch rejects the create. */
    private static boolean isExhausted(PendingNode parent) {
        return SequenceCounters.isExhausted(parent.createdChildren);
    }

    private static String sequence(int number) {
        String digits = Integer.toString(number);
        return "0".repeat(Math.max(0, SEQUENCE_DIGITS - digits.length())) + digits;
    }

    /** Checks the path, and the existence and permission of its parent. These are the first checks of a delete. */
    int whyNotDeleteFromParent(String path, Call call) {
        int slash = path.lastIndexOf('/');
        if (slash < 0 || path.indexOf('\0') >= 0 || isReserved(path)) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        if (!access.reaches(policy(), path, Permission.DELETE, call.identities)) {
            return ErrorCode.NO_AUTH;
        }
        String parent = path.substring(0, slash);
        return whyNotAccess(parent, pending.find(parent), Permission.DELETE, call);
    }

    private TxnBody delete(Request.Delete request, Call call) {
        String path = request.path();
        int refused = whyNotDeleteFromParent(path, call);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        PendingNode node = pending.find(path);
        if (node == null) {
            return failed(ErrorCode.NO_NODE);
        }
        if (isOther(request.version(), node.version)) {
            return failed(ErrorCode.BAD_VERSION);
        }
        if (node.childCount > 0) {
            return failed(ErrorCode.NOT_EMPTY);
        }
        putDeleted(node, call.zxid);
        return new DeleteTxn(path);
    }

    private static boolean isReserved(String path) {
        return switch (path) {
            case "/", "/zookeeper", "/zookeeper/quota", DataTree.CONFIG -> true;
            default -> false;
        };
    }

    /** Repeats the checks, because the znode may have changed since the leader found it empty (CLIENT-9.5). */
    TxnBody deleteContainer(Request.DeleteContainer request, Call call) {
        PendingNode node = isReserved(request.path()) ? null : pending.find(request.path());
        if (node == null) {
            return failed(ErrorCode.NO_NODE);
        }
        if (node.childCount > 0) {
            return failed(ErrorCode.NOT_EMPTY);
        }
        if (!node.isUnneeded(call.wallMillis, config.removal())) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        putDeleted(node, call.zxid);
        return new DeleteTxn(request.path());
    }

    void putDeleted(PendingNode node, long zxid) {
        PendingNode parent = pending.find(node.path.substring(0, node.path.lastIndexOf('/')));
        if (parent != null) {
            PendingNode parentAfter = parent.changed(zxid);
            parentAfter.uncountChild();
            pending.put(parentAfter);
        }
        pending.growth().deleted(node.heapBytes());
        pending.usage().deleted(node.path, node.dataLength());
        pending.put(node.deleted(zxid));
    }

    @SuppressWarnings("NullAway") // predates the check
    private TxnBody setData(Request.SetData request, Call call) {
        if (!ZnodePath.isValid(request.path())) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        PendingNode node = pending.find(request.path());
        int refused = whyNotAccess(request.path(), node, Permission.WRITE, call);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        if (isInvalidPolicy(request.path(), request.data())) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        if (!quotas.admitData(request.path(), node.data, request.data())) {
            return failed(ErrorCode.QUOTA_EXCEEDED);
        }
        if (isOther(request.version(), node.version)) {
            return failed(ErrorCode.BAD_VERSION);
        }
        PendingNode after = node.changed(call.zxid);
        after.setData(request.data(), call.wallMillis);
        pending.growth().changed(node, after, 0);
        pending.put(after);
        return new SetDataTxn(request.path(), request.data(), after.version);
    }

    @SuppressWarnings("NullAway") // predates the check
    private TxnBody setAcl(Request.SetAcl request, Call call) {
        if (!ZnodePath.isValid(request.path())) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = access.fixUp(request.acl(), call.identities, limit.maxBodyBytes());
        if (acl == null) {
            return failed(ErrorCode.INVALID_ACL);
        }
        int refused = whyNotChange(request.path(), Permission.ADMIN, call);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        PendingNode node = pending.find(request.path());
        if (isOther(request.version(), node.aversion)) {
            return failed(ErrorCode.BAD_VERSION);
        }
        PendingNode after = node.changed(call.zxid);
        after.aversion++;
        after.acl = acl;
        pending.growth().changed(node, after, acl.equals(node.acl) ? 0 : pending.costOf(acl) - pending.refundOf(node));
        pending.put(after);
        return new SetAclTxn(request.path(), acl, after.aversion);
    }

    @SuppressWarnings("NullAway") // predates the check
    private TxnBody check(Request.Check request, Call call) {
        int refused = whyNotChange(request.path(), Permission.READ, call);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        PendingNode node = pending.find(request.path());
        return isOther(request.version(), node.version)
                ? failed(ErrorCode.BAD_VERSION)
                : new CheckTxn(request.path(), node.version);
    }

    /** Checks path, existence and permission, the first checks of every operation except create and delete (CLIENT-6.3). */
    int whyNotChange(String path, int permission, Call call) {
        return ZnodePath.isValid(path)
                ? whyNotAccess(path, pending.find(path), permission, call)
                : ErrorCode.BAD_ARGUMENTS;
    }

    /** Checks a permission on {@code node}, which is what the pending tree has at {@code path}. */
    int whyNotAccess(String path, @Nullable PendingNode node, int permission, Call call) {
        return access.check(policy(), path, node == null ? null : node.acl, permission, call.identities);
    }

    /** Like an ACL, a change of the policy applies to later writes before it is committed. */
    private IsolationPolicy policy() {
        return access.isolates() ? pending.isolation() : IsolationPolicy.OFF;
    }

    private boolean isPolicy(String path) {
        return access.isolates() && path.equals(IsolationPolicy.PATH);
    }

    /** A mistyped line would leave a subtree open, or a certificate valid. */
    private boolean isInvalidPolicy(String path, @Nullable Bytes data) {
        return isPolicy(path) && !access.isValid(IsolationPolicy.parse(data));
    }

    private static boolean isOther(int expected, int actual) {
        return expected != ANY_VERSION && expected != actual;
    }
}
