package io.matriarch.core.request.service;

import io.matriarch.core.port.AuditedChange;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.request.connection.QueuedRequest;
import io.matriarch.core.request.connection.WriterReports;
import io.matriarch.core.request.keeper.KeeperParts;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.wire.Acl;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SetAclTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports audit events to the host (SURFACE-7). The server that forwarded a write reports it when the outcome is known, even if the client
 * has disconnected. Every server reports the deletion of ephemeral znodes when a session ends.
 */
final class AuditTrail implements TreeListener {
    private final boolean isEnabled;
    private final TreeListener watches;
    private final WriterReports writers;
    private final EffectSink out;

    /** Writes in flight by session, oldest first. Writes lost in a leader change are dropped when a later write completes. */
    private final Map<Long, ArrayDeque<QueuedRequest>> inFlight = new HashMap<>();

    /** The paths deleted by the transaction that is being applied. */
    private final List<String> deletedPaths = new ArrayList<>();

    /** Creates an audit trail that passes every tree change on to {@code watches}. */
    AuditTrail(boolean isEnabled, TreeListener watches, WriterReports writers, EffectSink out) {
        this.isEnabled = isEnabled;
        this.watches = watches;
        this.writers = writers;
        this.out = out;
    }

    /** Returns the listener that the tree must notify of its changes. */
    TreeListener changes() {
        return isEnabled ? this : watches;
    }

    /** Records that the request was forwarded to the leader. */
    void forwarded(QueuedRequest request) {
        writers.forwarded(request);
        if (isEnabled && !request.isSync() && request.opcode() != OpCode.CLOSE_SESSION) {
            inFlight.computeIfAbsent(request.link().sessionId(), session -> new ArrayDeque<>(2))
                    .add(request);
        }
    }

    /** Reports the audit events of an applied transaction. */
    void applied(Txn txn, TxnResult result) {
        if (!isEnabled) {
            return;
        }
        long sessionId = txn.header().clientId();
        if (txn.header().type() == OpCode.CLOSE_SESSION) {
            inFlight.remove(sessionId);
            deletedPaths.forEach(path -> report(
                    new AuditedChange(sessionId, null, OpCode.CLOSE_SESSION, path, AuditedChange.NO_MODE, null, true)));
        } else {
            QueuedRequest write = take(sessionId, txn.header().cxid());
            if (write != null) {
                report(write, txn, result);
            }
        }
        deletedPaths.clear();
    }

    private @Nullable QueuedRequest take(long sessionId, int cxid) {
        ArrayDeque<QueuedRequest> writes = inFlight.get(sessionId);
        if (writes == null || writes.stream().noneMatch(write -> write.xid() == cxid)) {
            return null;
        }
        QueuedRequest write = writes.remove();
        while (write.xid() != cxid) {
            write = writes.remove();
        }
        if (writes.isEmpty()) {
            inFlight.remove(sessionId);
        }
        return write;
    }

    @SuppressWarnings("NullAway") // predates the check
    private void report(QueuedRequest write, Txn txn, TxnResult result) {
        if (!(txn.body() instanceof MultiTxn multi)) {
            boolean isDone = result.err() == ErrorCode.OK;
            Request op = KeeperParts.audited(write.request());
            report(write, op.opcode(), op, isDone ? changedPath(txn.body()) : requestedPath(op), isDone);
        } else if (multi.isFailed()) {
            report(write, OpCode.MULTI, null, null, false);
        } else {
            List<Request> ops = KeeperParts.operations(write.request());
            int next = 0;
            for (SubTxn part : multi.parts()) {
                Request op = KeeperParts.audited(ops.get(next));
                if (part.type() != OpCode.CHECK) {
                    report(write, op.opcode(), op, changedPath(part.body()), true);
                }
                next += KeeperParts.isOfDescendant(ops.get(next), part) ? 0 : 1;
            }
        }
    }

    private void report(
            QueuedRequest write, int opcode, @Nullable Request request, @Nullable String path, boolean isDone) {
        int mode = request instanceof Request.Create create ? create.flags() : AuditedChange.NO_MODE;
        List<Acl> acl = request instanceof Request.SetAcl setAcl ? setAcl.acl() : null;
        AuditedChange.Client client = new AuditedChange.Client(write.link().address(), write.identities());
        report(new AuditedChange(write.link().sessionId(), client, opcode, path, mode, acl, isDone));
    }

    private void report(AuditedChange change) {
        out.emit(new Effect.Audit(change));
    }

    private static @Nullable String requestedPath(@Nullable Request request) {
        if (request instanceof Request.Create create) {
            return create.path();
        } else if (request instanceof Request.Delete delete) {
            return delete.path();
        } else if (request instanceof Request.SetData setData) {
            return setData.path();
        }
        return request instanceof Request.SetAcl setAcl ? setAcl.path() : null;
    }

    /** Returns the final path, which includes the suffix of a sequential znode. */
    private static @Nullable String changedPath(TxnBody body) {
        if (body instanceof CreateTxn txn) {
            return txn.path();
        } else if (body instanceof CreateContainerTxn txn) {
            return txn.path();
        } else if (body instanceof CreateTtlTxn txn) {
            return txn.path();
        } else if (body instanceof DeleteTxn txn) {
            return txn.path();
        } else if (body instanceof SetDataTxn txn) {
            return txn.path();
        }
        return body instanceof SetAclTxn txn ? txn.path() : null;
    }

    // --- tree changes ------------------------------------------------------------------------------------------------

    @Override
    public void created(String path, List<Acl> acl, List<Acl> parentAcl, long zxid) {
        watches.created(path, acl, parentAcl, zxid);
    }

    @Override
    public void deleted(String path, List<Acl> acl, List<Acl> parentAcl, long zxid) {
        deletedPaths.add(path);
        watches.deleted(path, acl, parentAcl, zxid);
    }

    @Override
    public void dataChanged(String path, List<Acl> acl, long zxid) {
        watches.dataChanged(path, acl, zxid);
    }
}
