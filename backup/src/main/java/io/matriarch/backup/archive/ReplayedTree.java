package io.matriarch.backup.archive;

import io.matriarch.core.database.CharsetDigests;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;

/**
 * A tree that an offline tool has loaded from a snapshot and replays a log onto (DISK-7, DISK-R17). The files do not say who wrote a
 * digest, so only a mismatch where files are joined casts suspicion on them, and only until a later digest matches.
 */
public final class ReplayedTree {
    private final DataTree tree;
    private boolean isSuspect;

    /** Starts from a snapshot that is known to contain parts of the transactions up to {@code snapshotEnd}. */
    public ReplayedTree(DataTree tree, Zxid snapshotEnd) {
        this.tree = tree;
        // Compat: a snapshot that ZooKeeper took under load may include part of the transaction after the one in its
        // trailer.
        tree.exactFrom(snapshotEnd.next());
    }

    public DataTree tree() {
        return tree;
    }

    /**
     * Applies the next transaction. Returns whether its digest matches.
     *
     * @throws MalformedException if it cannot be applied
     */
    public boolean apply(Txn txn) {
        Zxid zxid = txn.header().zxid();
        tree.apply(txn, TreeListener.NONE);
        DigestCheck.Mismatch first = tree.digestCheck().first();
        if (first == null) {
            isSuspect = false;
        } else if (first.zxid().equals(zxid)) {
            isSuspect = !first.followsMatch() && differsFrom(txn);
        }
        return tree.digestCheck().lastMatched().equals(zxid);
    }

    /** Whether the digests have differed ever since the snapshot or the start of an epoch. */
    public boolean isSuspect() {
        return isSuspect;
    }

    /** Compat: ZooKeeper hashes paths in the platform's charset (DISK-R18). That check takes linear time. */
    boolean differsFrom(Txn txn) {
        return DigestCheck.Result.of(tree.digest(), txn.digest()) == DigestCheck.Result.DIFFERS
                && txn.digest() != null
                && !CharsetDigests.anyEquals(tree, txn.digest().value());
    }
}
