package io.matriarch.core.tree;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares a tree that was loaded from a backup for an online restore, and recognizes such a tree later.
 *
 * <p>The <em>restore marker</em> is the mzxid of {@code /zookeeper}, which a restore sets to its own zxid. The marker is part of
 * every later snapshot. A server therefore detects a restore even if it missed it, or receives the tree from a ZooKeeper leader.
 */
public final class RestoredTree {
    private RestoredTree() {}

    /** Removes every session and every ephemeral znode. Takes time in proportion to their number. */
    public static void expireSessions(DataTree tree) {
        List<Long> sessionIds = new ArrayList<>(tree.sessions().keySet());
        sessionIds.addAll(tree.unknownOwners());
        for (long sessionId : sessionIds) {
            TxnHeader header = new TxnHeader(sessionId, 0, tree.lastApplied(), 0, OpCode.CLOSE_SESSION);
            tree.apply(new Txn(header, new CloseSessionTxn(null), null), TreeListener.NONE);
        }
    }

    /** Gives {@code tree} the isolation policy that {@code later} has, merged with its own. Returns whether {@code tree} has changed. */
    public static boolean keepIsolation(DataTree tree, DataTree later) {
        Znode source = later.find(IsolationPolicy.PATH);
        if (source == null) {
            return false;
        }
        Znode own = tree.find(IsolationPolicy.PATH);
        IsolationPolicy merged = later.isolation().afterRestoring(tree.isolation());
        if (own != null && merged.rules().equals(tree.isolation().rules())) {
            return false;
        }
        TxnBody body = own == null
                ? new CreateTxn(IsolationPolicy.PATH, merged.encode(), source.acl(), false, CreateTxn.INCREMENT)
                : new SetDataTxn(IsolationPolicy.PATH, merged.encode(), own.version() + 1);
        int type = own == null ? OpCode.CREATE : OpCode.SET_DATA;
        tree.apply(
                new Txn(new TxnHeader(0, 0, tree.lastApplied(), source.mtime(), type), body, null), TreeListener.NONE);
        return true;
    }

    /** Labels {@code tree} as the state at {@code zxid} and sets its restore marker. */
    public static void mark(DataTree tree, Zxid zxid, long wallMillis) {
        tree.restoredAt(zxid);
        Znode node = tree.find(DataTree.ZOOKEEPER);
        tree.beforeChange(node, DataTree.ZOOKEEPER);
        node.mutableDetails().mzxid = zxid.value();
        node.mutableDetails().mtime = wallMillis;
        tree.afterChange(node, DataTree.ZOOKEEPER);
    }

    /** Returns the zxid of the last restore, or of a later write to {@code /zookeeper}; zero if there was neither. */
    public static Zxid marker(DataTree tree) {
        Znode node = tree.find(DataTree.ZOOKEEPER);
        return node == null ? Zxid.ZERO : new Zxid(node.mzxid());
    }
}
