package io.matriarch.backup.disk;

import io.matriarch.backup.archive.ReplayedTree;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays logged transactions on a tree and compares the tree's digest with the digest in each transaction (DISK-7, DISK-R17). Replay
 * starts at the first transaction that directly follows a snapshot. After a gap or a record that cannot be applied, it
 * restarts from a later snapshot. A mismatch is reported once a later digest has matched or the tree is discarded.
 */
final class Replay {
    /** The number of recent zxids for which a duplicate record can be distinguished from a conflicting one (DISK-R7). */
    private static final int REMEMBERED = 1024;

    private final FileSystem files;
    private final List<StoredFile> snapshots;
    private final Consumer<Finding> findings;
    private final Map<Zxid, Identity> remembered = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Zxid, Identity> eldest) {
            return size() > REMEMBERED;
        }
    };

    private @Nullable ReplayedTree tree;
    private String base = "";
    private Zxid last = Zxid.NONE;
    private long verifiedCount;

    /** The first mismatch since the last match; null if there is none. */
    private @Nullable Located mismatch;

    private record Located(StoredFile file, long offset, DigestCheck.Mismatch what) {}

    /** The fields that distinguish two transactions with the same zxid. */
    private record Identity(long session, int cxid, int type) {
        static Identity of(Txn txn) {
            return new Identity(
                    txn.header().clientId(), txn.header().cxid(), txn.header().type());
        }
    }

    /** Creates a replay that can start from any of {@code snapshots}, which are in ascending order. */
    Replay(FileSystem files, List<StoredFile> snapshots, Consumer<Finding> findings) {
        this.files = files;
        this.snapshots = snapshots;
        this.findings = findings;
    }

    /** Returns the number of digests that matched. */
    long verifiedCount() {
        return verifiedCount;
    }

    /** Returns whether the initial tree has been verified by at least one digest, or has been discarded. */
    boolean isDecided() {
        return verifiedCount > 0 || tree == null;
    }

    /** Returns the zxid of the last record; NONE initially. */
    Zxid last() {
        return last;
    }

    /** Returns whether {@code zxid} directly follows the last record, without a gap (DISK-R2). */
    boolean continuesWith(Zxid zxid) {
        return last.equals(Zxid.NONE) || zxid.directlyFollows(last);
    }

    /** Discards the tree because no further record continues from it, and reports a mismatch that no later digest has cleared. */
    void giveUp() {
        if (tree != null && mismatch != null && tree.isSuspect()) {
            findings.accept(Finding.wrong(
                    mismatch.file,
                    mismatch.offset,
                    mismatch.what.zxid(),
                    describe(mismatch)
                            + ", and no later digest matches: the snapshot differs from the leader's tree, or"
                            + " transactions are missing before this one",
                    Finding.GET_A_SNAPSHOT));
        } else {
            note("ZooKeeper logs wrong digests for correct data; 'matriarch ensemble verify' compares the servers");
        }
        mismatch = null;
        tree = null;
    }

    private void note(String conclusion) {
        if (mismatch != null) {
            findings.accept(Finding.note(
                    mismatch.file, mismatch.offset, mismatch.what.zxid(), describe(mismatch) + ": " + conclusion));
            mismatch = null;
        }
    }

    private String describe(Located located) {
        return "the record has digest " + Hex.of(located.what.logged()) + ", but replaying from " + base + " gives "
                + Hex.of(located.what.digest());
    }

    /** Starts from a tree that was just loaded from {@code snapshot}. */
    void begin(StoredFile snapshot, SnapshotScan scan, DataTree loaded) {
        base = snapshot.path();
        last = snapshot.zxidOrZero();
        tree = new ReplayedTree(loaded, scan.endOf(last));
    }

    /** Processes the next log record. {@code txn} is null if the record cannot be decoded. */
    void take(StoredFile file, long offset, Zxid zxid, @Nullable Txn txn) throws IOException {
        if (!last.equals(Zxid.NONE) && !zxid.isAfter(last)) {
            takeAgain(file, offset, zxid, txn);
            return;
        }
        if (!continuesWith(zxid)) {
            giveUp();
            reportGap(file, offset, zxid);
        }
        if (tree == null) {
            findBase(zxid);
        }
        last = zxid;
        if (txn == null) {
            giveUp();
            return;
        }
        remembered.put(zxid, Identity.of(txn));
        if (tree != null) {
            apply(tree, file, offset, txn);
        }
    }

    private void apply(ReplayedTree onto, StoredFile file, long offset, Txn txn) {
        Zxid zxid = txn.header().zxid();
        boolean isMatch;
        try {
            isMatch = onto.apply(txn);
        } catch (MalformedException unusable) {
            giveUp();
            findings.accept(Finding.wrong(
                    file, offset, zxid, "cannot be applied: " + unusable.getMessage(), Finding.GET_A_SNAPSHOT));
            return;
        }
        DigestCheck.Mismatch first = onto.tree().digestCheck().first();
        if (isMatch) {
            verifiedCount++;
            note("the digest is wrong and the data is intact, because the digest of " + zxid + " matches again");
        } else if (mismatch == null && first != null) {
            mismatch = new Located(file, offset, first);
        }
    }

    /**
     * Handles a repeated zxid (ZAB-R7). Compat: ZooKeeper leaves duplicates after an interrupted role change, and error records (ZAB-D1).
     */
    private void takeAgain(StoredFile file, long offset, Zxid zxid, @Nullable Txn txn) {
        Identity first = remembered.get(zxid);
        Identity second = txn == null ? null : Identity.of(txn);
        boolean isSame = second != null && second.equals(first);
        boolean isError = first != null && second != null && second.type() == -1;
        if (isSame || isError || (first == null && second != null && !snapshots.isEmpty())) {
            findings.accept(Finding.note(file, offset, zxid, "duplicate record for this zxid; skipped"));
        } else {
            findings.accept(Finding.wrong(
                    file,
                    offset,
                    zxid,
                    "conflicting second record for this zxid, after " + last,
                    Finding.GET_A_SNAPSHOT));
        }
    }

    private void reportGap(StoredFile file, long offset, Zxid zxid) {
        String what = "the records between " + last + " and " + zxid + " are missing";
        StoredFile holder = snapshotCovering(zxid);
        findings.accept(
                holder == null
                        ? Finding.wrong(file, offset, zxid, what, Finding.GET_A_SNAPSHOT)
                        : Finding.note(
                                file, offset, zxid, what + ", but " + holder.path() + " contains their changes"));
    }

    /** Returns the oldest snapshot that contains all transactions before {@code zxid}; null if there is none. */
    @Nullable
    StoredFile snapshotCovering(Zxid zxid) {
        Zxid needed = new Zxid(zxid.value() - 1);
        for (StoredFile snapshot : snapshots) {
            if (!needed.isAfter(snapshot.zxidOrZero())) {
                return snapshot;
            }
        }
        return null;
    }

    /**
     * Loads the snapshot that {@code zxid} directly follows. For an epoch's first zxid, any snapshot at or after the last record qualifies.
     */
    private void findBase(Zxid zxid) throws IOException {
        for (int i = snapshots.size() - 1; i >= 0 && tree == null; i--) {
            StoredFile snapshot = snapshots.get(i);
            Zxid label = snapshot.zxidOrZero();
            if (zxid.directlyFollows(label) && !last.isAfter(label)) {
                load(snapshot);
            }
        }
    }

    private void load(StoredFile snapshot) throws IOException {
        DataTree.Loader loader = new DataTree.Loader();
        SnapshotScan scan = SnapshotScan.read(files, snapshot, loader::accept);
        if (scan.damage() != null) {
            findings.accept(Finding.note(
                    snapshot, scan.goodBytes(), snapshot.zxid(), "cannot replay from this snapshot: " + scan.damage()));
            return;
        }
        begin(snapshot, scan, loader.finish(snapshot.zxidOrZero()));
    }
}
