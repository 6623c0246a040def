package io.matriarch.core.request.write;

import static io.matriarch.core.request.write.ZnodeChanges.failed;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.write.ZnodeChanges.Call;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Quotas;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Permission;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns each write into exactly one transaction on the leader. A failed check yields an error transaction (ZAB-13). The checks see all
 * previously prepared transactions, whether applied or not. They run in the order of CLIENT-6.2 and CLIENT-6.3, and the first failure
 * determines the error.
 *
 * <p>Create a new instance each time a server becomes leader, after all known transactions have been applied to the tree.
 */
public final class TxnPreparation {
    private static final int ANY_VERSION = -1;

    /** A session that was opened or closed by a transaction not yet applied. */
    private record SessionChange(long zxid, long sessionId, boolean isOpening) {}

    private final DataTree tree;
    private final LongPredicate mayBeLocal;
    private final boolean isDigesting;
    private final PendingTree pending;
    private final QuotaChecks quotas;
    private final ZnodeChanges znodes;
    private final TxnLimit limit;
    private final boolean hasKeeper;
    private final MembershipChange membership;
    private final ArrayDeque<SessionChange> sessionChanges = new ArrayDeque<>();
    private final Map<Long, SessionChange> changedSessions = new HashMap<>();
    private final RemovalLimits removalLimits = new RemovalLimits();
    private WriteAdmission admission;

    /** Sessions that are opened by transactions not yet applied. */
    private int openingSessions;

    /**
     * Creates an instance for {@code tree}. The caller must report every applied transaction with {@link #applied}.
     *
     * @param isDigesting whether each transaction carries the digest of the resulting tree (ZAB-6.2)
     */
    public TxnPreparation(DataTree tree, boolean isDigesting) {
        this(tree, isDigesting, sessionId -> false, MembershipChange.never(), TxnLimit.NONE, ZnodeConfig.DEFAULT);
    }

    /**
     * Creates an instance that also accepts writes from local sessions, except for the creation of ephemeral znodes.
     *
     * @param membership validates reconfig requests
     * @param limit the size limit of a transaction
     * @param config the znode settings
     */
    public TxnPreparation(
            DataTree tree,
            boolean isDigesting,
            LongPredicate mayBeLocal,
            MembershipChange membership,
            TxnLimit limit,
            ZnodeConfig config) {
        this.tree = tree;
        this.isDigesting = isDigesting;
        this.mayBeLocal = mayBeLocal;
        this.membership = membership;
        this.limit = limit;
        this.hasKeeper = config.hasKeeper();
        this.pending = new PendingTree(tree, isDigesting);
        this.quotas = new QuotaChecks(tree, pending.usage(), config.enforcesQuotas());
        this.znodes = new ZnodeChanges(pending, this::isAlive, config, quotas, limit);
        this.admission = new WriteAdmission(tree, new MemoryLimits(MemoryBudget.UNLIMITED, () -> 0), effect -> {});
    }

    /**
     * Returns the transaction for {@code request}. Later calls see its effects. Requests with session id 0 come from the leader itself.
     *
     * @param zxid the zxid of the transaction, greater than all earlier ones
     * @param wallMillis the timestamp of the transaction
     */
    public Txn prepare(WriteRequest request, Zxid zxid, long wallMillis) {
        pending.begin();
        TxnBody body;
        try {
            body = limit.keep(request, body(request, zxid, wallMillis));
        } catch (MalformedException malformed) {
            // The forwarding peer did not validate the request (ZAB-R26). It still becomes a transaction.
            body = new ErrorTxn(ErrorCode.MARSHALLING_ERROR);
        }
        if (body instanceof ErrorTxn || (body instanceof MultiTxn multi && multi.isFailed())) {
            pending.undo();
        }
        admission.prepared(
                zxid.value(), request.sessionId(), pending.growth(), body.sizeBytes(), pending.currentChanges());
        pending.keep(zxid.value());
        return new Txn(header(request, zxid, wallMillis, typeOf(request.opcode(), body)), body, digestAfter(body));
    }

    private static int typeOf(int opcode, TxnBody body) {
        if (body instanceof ErrorTxn) {
            return OpCode.ERROR;
        }
        return OpType.of(opcode).isOfKeeper() ? KeeperChanges.typeOf(body) : opcode;
    }

    /**
     * Compat: a failed multi carries the unchanged digest. Other errors (ZAB-6.2) and a closeSession without paths (ZAB-6.4) carry none.
     */
    private @Nullable TxnDigest digestAfter(TxnBody body) {
        boolean isBare = body instanceof ErrorTxn || (body instanceof CloseSessionTxn close && close.paths() == null);
        return isDigesting && !isBare ? new TxnDigest(TxnDigest.VERSION, pending.digest()) : null;
    }

    /** Returns the error transaction for a request that is rejected before any check, for example with SESSION_MOVED. */
    public Txn refuse(WriteRequest request, Zxid zxid, long wallMillis, int err) {
        return new Txn(header(request, zxid, wallMillis, OpCode.ERROR), new ErrorTxn(err), null);
    }

    /** Sets the listener for exceeded quotas. It is called for the first violation, and again only after a write within the quota. */
    public void reportQuotas(Consumer<Quotas.Excess> listener) {
        quotas.reportTo(listener);
    }

    /** Sets the listener for writes that a hard quota rejects. It receives the path that has the quota, once for each write. */
    public void reportQuotaRejections(Consumer<String> listener) {
        quotas.reportRejectionsTo(listener);
    }

    /** Rejects what exceeds {@code limits}, and warns through {@code out}. Call it before the first transaction. */
    public void limitMemory(MemoryLimits limits, EffectSink out) {
        admission = new WriteAdmission(tree, limits, out);
    }

    /** Returns the sessions whose ephemeral znodes are created or changed by transactions that are not applied yet. */
    public List<Long> pendingOwners() {
        return pending.owners();
    }

    /** Drops the pending state up to {@code zxid}, which the tree has now applied. */
    public void applied(Zxid zxid) {
        pending.applied(zxid);
        admission.applied(zxid.value());
        while (!sessionChanges.isEmpty() && sessionChanges.peek().zxid <= zxid.value()) {
            SessionChange change = sessionChanges.poll();
            changedSessions.remove(change.sessionId, change);
            openingSessions -= change.isOpening ? 1 : 0;
        }
    }

    /** Returns the number of znode changes that are prepared but not yet applied. */
    public int outstandingChanges() {
        return pending.size();
    }

    private static TxnHeader header(WriteRequest request, Zxid zxid, long wallMillis, int type) {
        return new TxnHeader(request.sessionId(), request.cxid(), zxid, wallMillis, type);
    }

    private TxnBody body(WriteRequest request, Zxid zxid, long wallMillis) {
        Request decoded = hasKeeper
                ? KeeperRequest.decode(request.opcode(), request.body())
                : Request.decode(request.opcode(), request.body());
        Call call = new Call(request.sessionId(), request.identities(), zxid.value(), wallMillis);
        if (decoded instanceof Request.CreateSession create) {
            int refused = admission.checkSessions((long) tree.sessionCount() + openingSessions, call);
            if (refused != ErrorCode.OK) {
                return failed(refused);
            }
            changeSession(new SessionChange(zxid.value(), request.sessionId(), true));
            return new CreateSessionTxn(create.timeoutMillis());
        }
        if (decoded instanceof Request.CloseSession) {
            return closeSession(call);
        }
        if (decoded instanceof Request.DeleteContainer delete) {
            // ZAB-R25: ZooKeeper accepts this from any client.
            return request.sessionId() == 0 ? znodes.deleteContainer(delete, call) : failed(ErrorCode.UNIMPLEMENTED);
        }
        if (decoded instanceof Request.Reconfig && !membership.isEnabled()) {
            return failed(ErrorCode.RECONFIG_DISABLED);
        }
        if (!isAlive(request.sessionId()) && !mayBeLocal.test(request.sessionId())) {
            return failed(ErrorCode.SESSION_EXPIRED);
        }
        int overloaded = admission.checkProposals(decoded, request.body().length(), call);
        if (overloaded != ErrorCode.OK) {
            return failed(overloaded);
        }
        if (decoded instanceof Request.Multi multi) {
            return multi(multi, call);
        }
        if (decoded instanceof Request.Reconfig reconfig) {
            return reconfig(reconfig, call);
        }
        // ZooKeeper cannot read a log that contains a check outside a multi (ZAB-6.1).
        return isPartOnly(decoded) ? failed(ErrorCode.UNIMPLEMENTED) : single(decoded, call);
    }

    private TxnBody single(Request request, Call call) {
        TxnBody body = request instanceof KeeperRequest extension
                ? keeperChanges(call).alone(extension)
                : znodes.single(request, call);
        int refused = admission.checkGrowth(pending.growth(), call);
        return refused == ErrorCode.OK ? body : failed(refused);
    }

    private KeeperChanges keeperChanges(Call call) {
        return new KeeperChanges(pending, znodes, limit, removalLimits, admission.maxRemovals(), call);
    }

    private static boolean isPartOnly(Request request) {
        return request instanceof Request.Check;
    }

    /** Prepares a reconfig. The permission is checked last (CLIENT-15). By default only the super user may write the config znode. */
    @SuppressWarnings("NullAway") // predates the check
    private TxnBody reconfig(Request.Reconfig request, Call call) {
        MembershipChange.Outcome outcome = membership.of(request, call.zxid());
        Configuration next = outcome.next();
        if (next == null) {
            return failed(outcome.err());
        }
        int refused = znodes.whyNotChange(DataTree.CONFIG, Permission.WRITE, call);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        PendingNode after = pending.find(DataTree.CONFIG).changed(call.zxid());
        after.version = ANY_VERSION;
        pending.put(after);
        return new SetDataTxn(DataTree.CONFIG, Bytes.utf8(next.text()), ANY_VERSION);
    }

    // --- multi ---------------------------------------------------------------------------------------------------

    /**
     * Prepares a multi atomically. After a failure, earlier parts keep their bodies and later parts get error -2 (ZAB-6.3). Preparation
     * stops once the size limit is exceeded, because the auth scheme can make the parts many times larger than the request.
     */
    @SuppressWarnings("NullAway") // predates the check
    private TxnBody multi(Request.Multi multi, Call call) {
        List<SubTxn> parts = new ArrayList<>(multi.ops().size());
        boolean hasFailed = false;
        long size = 0;
        int firstGrowing = -1;
        KeeperChanges keeper = hasKeeper ? keeperChanges(call) : null;
        for (int i = 0; i < multi.ops().size() && !limit.isExceededBy(size); i++) {
            Request op = multi.ops().get(i);
            quotas.beginPart(i);
            TxnBody body;
            if (hasFailed) {
                body = failed(ErrorCode.RUNTIME_INCONSISTENCY);
            } else {
                body = op instanceof KeeperRequest extension
                        ? keeper.part(extension, i, size)
                        : znodes.single(op, call);
            }
            hasFailed |= body instanceof ErrorTxn;
            SubTxn part = new SubTxn(typeOf(op.opcode(), body), body);
            parts.add(part);
            size += part.sizeBytes();
            firstGrowing = firstGrowing < 0 && pending.growth().bytes() > 0 ? i : firstGrowing;
        }
        // Only the net effect counts, so that a multi can replace znodes in a full tree.
        int overQuota = quotas.endMulti(hasFailed);
        int refused = hasFailed || overQuota >= 0 ? ErrorCode.OK : admission.checkGrowth(pending.growth(), call);
        if (overQuota >= 0) {
            failFrom(parts, overQuota, ErrorCode.QUOTA_EXCEEDED);
        } else if (refused != ErrorCode.OK) {
            failFrom(parts, firstGrowing, refused);
        }
        if (keeper != null && !hasFailed && overQuota < 0 && refused == ErrorCode.OK) {
            return new MultiTxn(keeper.expand(parts));
        } else if (keeper != null) {
            keeper.abandon();
        }
        return new MultiTxn(parts);
    }

    private static void failFrom(List<SubTxn> parts, int first, int err) {
        for (int i = first; i < parts.size(); i++) {
            parts.set(i, new SubTxn(OpCode.ERROR, failed(i == first ? err : ErrorCode.RUNTIME_INCONSISTENCY)));
        }
    }

    // --- sessions ------------------------------------------------------------------------------------------------

    private TxnBody closeSession(Call call) {
        long pathsBytes = tree.ephemeralPathsBytes(call.sessionId());
        List<String> paths =
                limit.isExceededBy(pathsBytes) || !admission.hasRoomForPaths(pathsBytes) ? null : new ArrayList<>();
        pending.closeSession(call.sessionId(), call.zxid(), paths == null ? path -> {} : paths::add);
        changeSession(new SessionChange(call.zxid(), call.sessionId(), false));
        return new CloseSessionTxn(paths);
    }

    private void changeSession(SessionChange change) {
        sessionChanges.add(change);
        changedSessions.put(change.sessionId, change);
        openingSessions += change.isOpening ? 1 : 0;
    }

    private boolean isAlive(long sessionId) {
        @Nullable SessionChange change = changedSessions.get(sessionId);
        return change == null ? tree.hasSession(sessionId) : change.isOpening;
    }
}
