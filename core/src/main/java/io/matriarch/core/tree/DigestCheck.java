package io.matriarch.core.tree;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.TxnDigest;
import org.jspecify.annotations.Nullable;

/**
 * Compares a tree's digest with the digests in the transactions that are applied to it (DISK-R17). Servers, recovery and the offline tools
 * all use this one comparison. The cases at the end of this comment say how each of them reacts.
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
 *
 * <p>Digest written by: ZooKeeper, or an earlier leader of either kind. Mismatch found by: a running server. The server continues, counts
 * the mismatch, and warns once per epoch. If the trees do differ, the next digest from a Matriarch leader shows it.
 *
 * <p>Digest written by: the current ZooKeeper leader. Mismatch found by: a follower, in three mismatches at least 1 s apart with no match
 * between them, or in one digest that matches on another server. The follower serves until the other voters that follow the leader, and
 * have no mismatch themselves, form a quorum. When no write is in flight, it then keeps a copy in {@code former.N} and takes a snapshot,
 * at most once per epoch.
 *
 * <p>Digest written by: the current Matriarch leader. Mismatch found by: a server, while a quorum agrees with the leader. The server stops
 * serving, keeps a copy of its files in {@code former.N}, and takes a snapshot. Check its memory and disk.
 *
 * <p>Digest written by: the current Matriarch leader. Mismatch found by: a quorum of voters with one tree. They elect a new leader. The
 * old leader steps down, keeps a copy, and takes a snapshot. Check its memory and disk.
 *
 * <p>Digest written by: the current Matriarch leader. Mismatch found by: some voters, and neither tree has a quorum. The servers that
 * disagree keep their data and do not vote or serve. Start the missing voters. If there are none, start a standalone server on a copy of
 * each data directory, check the znodes that differ against your applications, and copy {@code version-2} from the server with the right
 * tree.
 *
 * <p>Digest written by: the current Matriarch leader, which then fails. Mismatch found by: a server whose peers have not applied the
 * transaction, or have continued under another leader. After 2 s the server joins the election. The digests of the next leader decide.
 *
 * <p>Digest written by: another server, or the only voter itself, and it matched when this server applied it. Mismatch found by: the
 * server's replay at startup, {@code server --check}, {@code adopt}, {@code recover}. The files do not reproduce the tree, which is
 * damage. {@code digest.enabled=false} skips the check.
 *
 * <p>Digest written by: anyone, and this server has not recorded a match. Mismatch found by: the same. The server starts, as in the first
 * case. This covers the files of ZooKeeper and of earlier releases.
 *
 * <p>Digest written by: unknown, and the previous digest of the epoch or a later one matches. Mismatch found by: {@code log},
 * {@code snapshot}, {@code history}, {@code restore}, {@code backup --verify}. The command continues. {@code log} and {@code snapshot}
 * print a note.
 *
 * <p>Digest written by: unknown, and no digest matches from a snapshot or the start of an epoch on. Mismatch found by: the same. The
 * command fails, because the files may not belong together. To use them anyway, start a server on a copy and back it up.
 *
 * <p>Digest written by: the leader. Mismatch found by: {@code ensemble verify}. The command reports it, and decides a lasting one by the
 * znodes that it reads from every server.
 *
 * <p>A server records the last match in {@code version-2/durable}, so it never needs to know who wrote a stored digest.
 *
 * <p>A transaction is committed before its digest is compared. A leader with a wrong tree can commit the writes that are in flight, and
 * servers with different trees serve reads until the next transaction.
 *
 * <p>ZooKeeper followers, and servers that received their tree from the leader as a snapshot, count for the leader. A wrong tree can win
 * with their votes. The outvoted server's copy in {@code former.N} then has the right one. With {@code electionAlg} 0 to 2, the leader
 * always wins.
 *
 * <p>Under a ZooKeeper leader, a different tree is replaced only after a write and while the other voters form a quorum. If it remains, it
 * can cause a tie under the next leader. Run {@code ensemble verify} before you stop the last ZooKeeper server.
 *
 * <p>A follower that is about to take a snapshot does not count in an election until it has received the snapshot or is restarted.
 *
 * <p>An observer treats all digests as in the first case if its observer master runs ZooKeeper or an earlier release.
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
