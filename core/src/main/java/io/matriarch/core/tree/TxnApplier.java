package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.txn.CheckTxn;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.SetAclTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.SubTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies transactions to a {@link DataTree}, following the table in DISK-7. */
final class TxnApplier {
    private final DataTree tree;
    /** A boxed timeout shared between sessions, most of which have the same one. */
    private Integer lastTimeoutMillis = 0;

    TxnApplier(DataTree tree) {
        this.tree = tree;
    }

    TxnResult apply(Txn txn, TreeListener listener) {
        if (txn.body() instanceof MultiTxn multi) {
            return multi.isFailed() ? failedMulti(multi) : multi(txn.header(), multi, listener);
        }
        return apply(txn.header(), txn.body(), listener);
    }

    private TxnResult apply(TxnHeader header, TxnBody body, TreeListener listener) {
        if (body instanceof CreateTxn t) {
            long owner = t.ephemeral() ? header.clientId() : 0;
            return create(header, new Creation(t.path(), t.data(), t.acl(), owner, t.parentCVersion()), listener);
        } else if (body instanceof SetDataTxn t) {
            return setData(header, t, listener);
        } else if (body instanceof DeleteTxn t) {
            return delete(header.zxid().value(), t.path(), listener);
        } else if (body instanceof CreateContainerTxn t) {
            long owner = NodeOwner.CONTAINER;
            return create(header, new Creation(t.path(), t.data(), t.acl(), owner, t.parentCVersion()), listener);
        } else if (body instanceof CreateTtlTxn t) {
            long owner = NodeOwner.ofTtl(t.ttl());
            return create(header, new Creation(t.path(), t.data(), t.acl(), owner, t.parentCVersion()), listener);
        } else if (body instanceof SetAclTxn t) {
            return setAcl(t);
        } else if (body instanceof CreateSessionTxn t) {
            if (lastTimeoutMillis != t.timeoutMillis()) {
                lastTimeoutMillis = t.timeoutMillis();
            }
            tree.sessions.putLong(header.clientId(), lastTimeoutMillis);
            return TxnResult.OK;
        } else if (body instanceof CloseSessionTxn t) {
            return closeSession(header, t, listener);
        } else if (body instanceof ErrorTxn t) {
            return TxnResult.failed(t.err());
        } else if (body instanceof CheckTxn) {
            return TxnResult.OK;
        }
        throw new IllegalStateException("nested multi in transaction " + header.zxid());
    }

    private TxnResult multi(TxnHeader header, MultiTxn multi, TreeListener listener) {
        List<TxnResult> parts = new ArrayList<>(multi.parts().size());
        for (SubTxn part : multi.parts()) {
            parts.add(apply(header, part.body(), listener));
        }
        return new TxnResult(ErrorCode.OK, null, parts);
    }

    /** Parts before the failure report 0. The failed part and later parts report their own error codes (CLIENT-12.3). */
    private static TxnResult failedMulti(MultiTxn multi) {
        List<TxnResult> parts = new ArrayList<>(multi.parts().size());
        for (SubTxn part : multi.parts()) {
            parts.add(part.body() instanceof ErrorTxn error ? TxnResult.failed(error.err()) : TxnResult.OK);
        }
        return new TxnResult(ErrorCode.OK, null, parts);
    }

    // --- znodes --------------------------------------------------------------------------------------------------

    private record Creation(String path, @Nullable Bytes data, List<Acl> acl, long owner, int parentCVersion) {}

    private TxnResult create(TxnHeader header, Creation creation, TreeListener listener) {
        String path = creation.path();
        int parentEnd = path.lastIndexOf('/');
        Znode parent = parentEnd < 0 ? null : tree.find(path, parentEnd);
        if (parent == null) {
            return TxnResult.failed(ErrorCode.NO_NODE);
        }
        long zxid = header.zxid().value();
        Znode existing = tree.find(path);
        if (existing != null) {
            // Replay onto a fuzzy snapshot, whose ACL table may lack this ACL.
            tree.beforeChange(existing, path);
            tree.putAcl(existing, creation.acl());
            tree.afterChange(existing, path);
            raise(parent, path.substring(0, parentEnd), creation.parentCVersion(), zxid);
            return TxnResult.failed(ErrorCode.NODE_EXISTS);
        }
        // Update the parent first, so that open views save its state before the child is added.
        raise(parent, path.substring(0, parentEnd), creation.parentCVersion(), zxid);
        byte[] content = ZnodeContent.of(path, parentEnd + 1, creation.data());
        AclTable.Entry acl = tree.acls.use(creation.acl());
        Znode node = new Znode(parent, content, acl, zxid, header.timeMillis());
        if (creation.owner() != 0) {
            node.mutableDetails().owner = creation.owner();
        }
        tree.attach(node, path);
        tree.ttlNodesCreated += NodeOwner.isTtl(creation.owner()) ? 1 : 0;
        TxnResult result = TxnResult.of(node.stat());
        tree.quotas().created(path, node.dataLength());
        listener.created(path, node.acl(), parent.acl(), zxid);
        return result;
    }

    /** Updates the parent's creation count and pzxid. Both only increase, so that replay does not count a child twice. */
    private void raise(Znode parent, String path, int parentCVersion, long zxid) {
        int cversion = parentCVersion == CreateTxn.INCREMENT ? parent.createdChildren() + 1 : parentCVersion;
        if (cversion > parent.createdChildren()) {
            tree.beforeChange(parent, path);
            parent.mutableDetails().cversion = cversion;
            parent.mutableDetails().pzxid = zxid;
            tree.afterChange(parent, path);
            tree.sequences().update(parent);
        }
    }

    private TxnResult delete(long zxid, String path, TreeListener listener) {
        int parentEnd = path.lastIndexOf('/');
        Znode parent = parentEnd < 0 || path.length() == 1 ? null : tree.find(path, parentEnd);
        if (parent == null) {
            return TxnResult.failed(ErrorCode.NO_NODE);
        }
        childDeleted(parent, path, zxid);
        Znode node = tree.find(path);
        if (node == null) {
            return TxnResult.failed(ErrorCode.NO_NODE);
        }
        if (node.childCount() > 0) {
            detachChildren(node);
        }
        remove(node, path, zxid, listener);
        return TxnResult.OK;
    }

    private void childDeleted(Znode parent, String childPath, long zxid) {
        if (zxid > parent.pzxid()) {
            String path = childPath.substring(0, childPath.lastIndexOf('/'));
            tree.beforeChange(parent, path);
            parent.mutableDetails().pzxid = zxid;
            tree.afterChange(parent, path);
        }
    }

    private void remove(Znode node, String path, long zxid, TreeListener listener) {
        List<Acl> acl = node.acl();
        detach(node, path);
        listener.deleted(path, acl, node.parent.acl(), zxid);
    }

    private void detach(Znode node, String path) {
        int dataLength = node.dataLength();
        tree.detach(node, path);
        tree.quotas().deleted(path, dataLength);
    }

    /**
     * Removes all descendants. This is needed only during replay onto a fuzzy snapshot, which may contain children of a later znode with
     * the same path. Later transactions create those children again.
     */
    private void detachChildren(Znode node) {
        Znode at = node;
        while (true) {
            Znode child = firstLiveChild(at);
            if (child != null) {
                at = child;
            } else if (at == node) {
                return;
            } else {
                Znode parent = at.parent;
                detach(at, at.path());
                at = parent;
            }
        }
    }

    private static @Nullable Znode firstLiveChild(Znode node) {
        Znode child = node.firstChild();
        while (child != null && child.isDeleted()) {
            child = child.next;
        }
        return child;
    }

    private TxnResult setData(TxnHeader header, SetDataTxn txn, TreeListener listener) {
        Znode node = tree.find(txn.path());
        if (node == null) {
            return TxnResult.failed(ErrorCode.NO_NODE);
        }
        int before = node.dataLength();
        tree.beforeChange(node, txn.path());
        tree.putData(node, txn.data());
        ZnodeDetails own = node.mutableDetails();
        own.mtime = header.timeMillis();
        own.mzxid = header.zxid().value();
        own.version = txn.version();
        TxnResult result = TxnResult.of(node.stat());
        tree.afterChange(node, txn.path());
        tree.quotas().changed(txn.path(), node.dataLength() - before);
        listener.dataChanged(txn.path(), node.acl(), header.zxid().value());
        return result;
    }

    private TxnResult setAcl(SetAclTxn txn) {
        Znode node = tree.find(txn.path());
        if (node == null) {
            return TxnResult.failed(ErrorCode.NO_NODE);
        }
        tree.beforeChange(node, txn.path());
        tree.putAcl(node, txn.acl());
        node.mutableDetails().aversion = txn.version();
        tree.afterChange(node, txn.path());
        return TxnResult.of(node.stat());
    }

    // --- sessions ------------------------------------------------------------------------------------------------

    private TxnResult closeSession(TxnHeader header, CloseSessionTxn txn, TreeListener listener) {
        long sessionId = header.clientId();
        long zxid = header.zxid().value();
        tree.sessions.remove(sessionId);
        // Each znode leaves the queue when it is deleted, which frees the memory for its watch event.
        ArrayDeque<Znode> owned = new ArrayDeque<>(tree.releaseEphemerals(sessionId));
        List<String> listed = txn.paths();
        // The transaction normally lists exactly these znodes in this order, or none. They then need no lookup.
        int done = 0;
        for (; !owned.isEmpty() && (listed == null || done < listed.size()); done++) {
            Znode node = owned.element();
            String path = listed == null ? node.path() : listed.get(done);
            if (node.childCount() > 0 || (listed != null && !PathIndex.isPathOf(node, path, path.length()))) {
                break;
            }
            owned.remove();
            childDeleted(node.parent, path, zxid);
            remove(node, path, zxid, listener);
        }
        for (int i = done; listed != null && i < listed.size(); i++) {
            delete(zxid, listed.get(i), listener);
        }
        for (Znode node = owned.poll(); node != null; node = owned.poll()) {
            String path = node.path();
            if (tree.find(path) == node) {
                delete(zxid, path, listener);
            }
        }
        return TxnResult.OK;
    }
}
