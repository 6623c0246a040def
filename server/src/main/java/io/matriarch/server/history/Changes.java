package io.matriarch.server.history;

import io.matriarch.wire.Acl;
import io.matriarch.wire.txn.CloseSessionTxn;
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
import java.util.List;

/** Extracts the znode changes from a transaction, without access to the tree. */
final class Changes {
    private Changes() {}

    /** Receives the changes in transaction order. */
    interface Visitor {
        void created(String path, List<Acl> acl);

        /** The znode's data was set. */
        void changed(String path);

        void deleted(String path);

        /** The znode's ACL was set. */
        void aclSet(String path, List<Acl> acl);
    }

    /**
     * Passes the changes in {@code txn} to {@code taker}.
     *
     * @return false if the transaction does not list its changes, as in a closeSession from a ZooKeeper 3.5 leader
     */
    static boolean visit(Txn txn, Visitor taker) {
        return visit(txn.body(), taker);
    }

    private static boolean visit(TxnBody body, Visitor taker) {
        if (body instanceof CreateTxn t) {
            taker.created(t.path(), t.acl());
        } else if (body instanceof CreateContainerTxn t) {
            taker.created(t.path(), t.acl());
        } else if (body instanceof CreateTtlTxn t) {
            taker.created(t.path(), t.acl());
        } else if (body instanceof SetDataTxn t) {
            taker.changed(t.path());
        } else if (body instanceof DeleteTxn t) {
            taker.deleted(t.path());
        } else if (body instanceof SetAclTxn t) {
            taker.aclSet(t.path(), t.acl());
        } else if (body instanceof CloseSessionTxn t) {
            List<String> paths = t.paths();
            if (paths == null) {
                return false;
            }
            paths.forEach(taker::deleted);
        } else if (body instanceof MultiTxn multi && !multi.isFailed()) {
            for (SubTxn part : multi.parts()) {
                visit(part.body(), taker);
            }
        }
        return true;
    }
}
