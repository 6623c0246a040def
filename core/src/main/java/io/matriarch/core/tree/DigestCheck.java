package io.matriarch.core.tree;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.TxnDigest;
import org.jspecify.annotations.Nullable;

/**
 * Compares a tree's digest with the digests in the transactions that are applied to it (DISK-R17). Servers, recovery and the offline tools
 * all use this one comparison. The table "Digest mismatches" in docs/reference/storage-faults.md says how each of them reacts.
 *
 * <p>A digest covers the whole tree. A match therefore proves the tree, regardless of its author, and clears all earlier mismatches. A
 * mismatch alone proves nothing, because ZooKeeper logs wrong digests for correct data (DISK-R18).
 *
 * <p>A ZooKeeper snapshot is fuzzy: it may contain parts of transactions after its zxid. Mismatches are ignored until the last of those
 * has been replayed. That point is:
 *
 * <ul>
 * <li>the zxid in the file's trailer. The trailer's own digest is not checked, because the next transaction may have been partly applied
 * when the tree was written;
 * <li>without such a trailer, the first transaction whose digest matches, or the synchronization with a leader;
 * <li>for a tree received from a leader, the last transaction committed before NEWLEADER ({@link #exactFrom}).
 * </ul>
 */
public final class DigestCheck {
    private Zxid fuzzyUntil = Zxid.ZERO;
    private boolean isEndUnknown;
    private Zxid lastMatched = Zxid.NONE;
    private Zxid lastDiffering = Zxid.NONE;
    private @Nullable Mismatch first;
    private @Nullable Mismatch firstOfEpoch;
    private long mismatches;

    /** The result of one comparison. */
    public enum Result {
        MATCHES,
        /** The transaction has no digest, or one of another version. */
        NO_DIGEST,
        DIFFERS;

        /** Compares the digest of a tree with the one that a transaction carries. */
        public static Result of(long digest, @Nullable TxnDigest logged) {
            if (logged == null || logged.version() != TxnDigest.VERSION) {
                return NO_DIGEST;
            }
            return logged.value() == digest ? MATCHES : DIFFERS;
        }
    }

    /**
     * A transaction whose digest did not match.
     *
     * @param digest the tree's own digest after the transaction
     * @param logged the digest in the transaction
     * @param followsMatch whether the previous transaction of the same epoch matched. The files are then intact, because checksums and
     *     zxids vouch for that one step. Otherwise the snapshot may be wrong, or the end of an epoch may be missing.
     */
    public record Mismatch(Zxid zxid, long digest, long logged, boolean followsMatch) {}

    DigestCheck() {}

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

    /** The tree has every committed transaction, and so every one that a fuzzy snapshot can contain. */
    void caughtUp() {
        isEndUnknown = false;
    }

    /** Whether the tree may contain parts of transactions after {@code zxid}, which makes its digest meaningless. */
    boolean isFuzzyAt(Zxid zxid) {
        return !zxid.isAfter(fuzzyUntil);
    }

    void applied(Zxid zxid, long digest, @Nullable TxnDigest logged) {
        Result result = Result.of(digest, logged);
        if (result == Result.MATCHES) {
            isEndUnknown &= isFuzzyAt(zxid);
            lastMatched = zxid;
            first = null;
            firstOfEpoch = null;
        } else if (result == Result.DIFFERS && logged != null) {
            lastDiffering = zxid;
            if (isFuzzyAt(zxid) || isEndUnknown) {
                return;
            }
            mismatches++;
            if (firstOfEpoch == null || firstOfEpoch.zxid.epoch() != zxid.epoch()) {
                firstOfEpoch = new Mismatch(zxid, digest, logged.value(), lastMatched.epoch() == zxid.epoch());
                first = first == null ? firstOfEpoch : first;
            }
        }
    }

    /** The first mismatch since the last match; null if there is none. */
    public @Nullable Mismatch first() {
        return first;
    }

    /** Like {@link #first}, but within the latest epoch that has a mismatch. Servers with equal trees usually find the same one. */
    public @Nullable Mismatch firstOfEpoch() {
        return firstOfEpoch;
    }

    /** The last transaction whose digest matched; {@link Zxid#NONE} if there is none. */
    public Zxid lastMatched() {
        return lastMatched;
    }

    /** Whether the last digest differed, even if a fuzzy snapshot may explain that. */
    public boolean isInDoubt() {
        return lastDiffering.isAfter(lastMatched);
    }

    /** Whether a digest has matched at or after {@code zxid}, and none has differed. */
    public boolean hasMatchedSince(Zxid zxid) {
        return !zxid.isAfter(lastMatched) && zxid.isAfter(lastDiffering);
    }

    long mismatches() {
        return mismatches;
    }
}
