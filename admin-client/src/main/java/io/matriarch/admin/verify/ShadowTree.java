package io.matriarch.admin.verify;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import org.jspecify.annotations.Nullable;

/** The observer's copy of the leader's tree. Compares its digest with the leader's after each transaction (ZAB-6.2). */
public final class ShadowTree {
    private final DataTree tree;
    private boolean isExact;
    private int appliedBefore;
    private long comparedCount;
    private long matchedCount;
    private long withoutDigestCount;
    private @Nullable Zxid lastEqual;
    private @Nullable Mismatch mismatch;

    /** Starts from the leader's snapshot or from an empty tree. */
    ShadowTree(DataTree tree) {
        this.tree = tree;
    }

    /** A digest mismatch after {@code zxid}: {@code local} was computed locally, and {@code leaders} was sent by the leader. */
    public record Mismatch(Zxid zxid, long local, long leaders) {}

    public DataTree tree() {
        return tree;
    }

    /**
     * Starts comparing digests after NEWLEADER. A ZooKeeper leader sends a fuzzy snapshot, so digests are meaningless until the
     * transactions that were committed during the snapshot have been applied (DISK-7).
     */
    void becomeExact() {
        tree.requireResolvedAcls();
        isExact = true;
    }

    /** Returns whether a mismatch could come from a fuzzy snapshot, which a ZooKeeper leader does not always produce correctly. */
    public boolean isDoubtful() {
        return mismatch != null && appliedBefore > 0;
    }

    void apply(UnappliedTransactions.Entry entry) {
        Txn txn = entry.txn();
        if (txn == null) {
            tree.advanceTo(entry.zxid());
            return;
        }
        tree.apply(txn, TreeListener.NONE);
        if (isExact) {
            compare(txn);
        } else {
            appliedBefore++;
        }
    }

    private void compare(Txn txn) {
        TxnDigest digest = txn.digest();
        DigestCheck.Result result = DigestCheck.Result.of(tree.digest(), digest);
        if (digest == null || result == DigestCheck.Result.NO_DIGEST) {
            withoutDigestCount++;
            return;
        }
        comparedCount++;
        if (result == DigestCheck.Result.MATCHES) {
            lastEqual = txn.header().zxid();
            matchedCount++;
            mismatch = null;
        } else if (mismatch == null) {
            mismatch = new Mismatch(txn.header().zxid(), tree.digest(), digest.value());
        }
    }

    /** Returns the number of digests compared. */
    public long comparedCount() {
        return comparedCount;
    }

    /** Returns the number of digests that matched. */
    public long matchedCount() {
        return matchedCount;
    }

    /** Returns the number of transactions that had no usable digest. */
    public long withoutDigestCount() {
        return withoutDigestCount;
    }

    /** Returns the last zxid at which the digests matched, or null. */
    public @Nullable Zxid lastEqual() {
        return lastEqual;
    }

    /** Returns the first mismatch since the last match, or null. */
    public @Nullable Mismatch mismatch() {
        return mismatch;
    }
}
