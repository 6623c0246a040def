package io.matriarch.core.tree;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.TxnDigest;
import org.jspecify.annotations.Nullable;

/**
 * Compares the tree's digest with the digests in transactions (DISK-5.7, DISK-R17; ZAB-6.2).
 *
 * <p>A ZooKeeper snapshot is fuzzy: it may contain parts of transactions after its zxid. Digests are meaningless until the last of those
 * has been replayed. That point is:
 *
 * <ul>
 * <li>the zxid in the file's trailer. The trailer's own digest is not checked, because the next transaction may have been partly applied
 * when the tree was written;
 * <li>without such a trailer, the first transaction whose digest matches. Earlier mismatches are ignored;
 * <li>for a tree received from a leader, the last transaction committed before NEWLEADER ({@link #exactFrom}).
 * </ul>
 */
final class DigestCheck {
    private Zxid fuzzyUntil = Zxid.ZERO;
    private boolean isEndUnknown;
    private @Nullable Zxid mismatch;
    private long mismatches;
    private long digestAtMismatch;
    private Zxid ignoredThrough = Zxid.NONE;

    void loaded(Zxid label, SnapshotPiece.End end) {
        Zxid zxid = end.zxid();
        boolean isTold = zxid != null && !label.isAfter(zxid);
        fuzzyUntil = isTold ? zxid : label;
        isEndUnknown = !isTold && label.isAfter(Zxid.ZERO);
    }

    /** Declares that the tree contains no change after {@code zxid} yet. */
    void exactFrom(Zxid zxid) {
        fuzzyUntil = zxid;
        isEndUnknown = false;
    }

    /** Whether the tree may contain parts of transactions after {@code zxid}, which makes its digest meaningless. */
    boolean isFuzzyAt(Zxid zxid) {
        return !zxid.isAfter(fuzzyUntil);
    }

    void applied(Zxid zxid, long digest, @Nullable TxnDigest expected) {
        if (expected == null || expected.version() != TxnDigest.VERSION || isFuzzyAt(zxid)) {
            return;
        }
        if (expected.value() == digest) {
            isEndUnknown = false;
        } else if (!isEndUnknown) {
            mismatches++;
            if (mismatch == null && zxid.isAfter(ignoredThrough)) {
                mismatch = zxid;
                digestAtMismatch = digest;
            }
        }
    }

    @Nullable
    Zxid mismatch() {
        return mismatch;
    }

    long mismatches() {
        return mismatches;
    }

    long digestAtMismatch() {
        return digestAtMismatch;
    }

    void ignoreThrough(Zxid zxid) {
        ignoredThrough = zxid;
        mismatch = null;
    }
}
