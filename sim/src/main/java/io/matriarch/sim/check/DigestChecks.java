package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Checks one server's tree against the digests in its transactions, and defines the two injected causes of a mismatch (DISK-R17). */
public final class DigestChecks {
    /** The digest covers this znode, but no simulated client reads it, so the reference model stays valid. */
    private static final String CHANGED_PATH = "/zookeeper";

    private final int sid;
    private final DeliveredHistory history;

    /** Tests whether this server and the leader of an epoch both run Matriarch. Null until a tree has been changed in this run. */
    private @Nullable LongPredicate isProof;

    private Zxid changedAfter = Zxid.NONE;
    private boolean hasHeldChange;
    private boolean hasInheritedChange;
    private boolean hasLostDispute;
    private @Nullable DataTree served;

    DigestChecks(int sid, DeliveredHistory history) {
        this.sid = sid;
        this.history = history;
    }

    /** Changes a tree without a transaction, as faulty memory would. */
    public static void change(DataTree tree) {
        TxnHeader header = new TxnHeader(0, 0, Zxid.ZERO, 0, OpCode.SET_DATA);
        tree.apply(new Txn(header, new SetDataTxn(CHANGED_PATH, Bytes.utf8("changed"), 0), null), TreeListener.NONE);
    }

    /** Whether {@code tree} is, or was copied from, one that {@link #change} has changed. */
    public static boolean isChanged(DataTree tree) {
        Znode node = tree.find(CHANGED_PATH);
        Bytes data = node == null ? null : node.data();
        return data != null && data.length() > 0;
    }

    /** Returns {@code txn} with a wrong digest. It is negative, which the sum of a simulated tree's CRCs never is. */
    public static Txn withWrongDigest(Txn txn) {
        TxnDigest digest = txn.digest();
        return digest == null
                ? txn
                : new Txn(txn.header(), txn.body(), new TxnDigest(digest.version(), ~digest.value()));
    }

    /** Allows mismatches from now on, because some server's tree has been changed after {@code zxid}. */
    public void treesMayDiffer(Zxid zxid, LongPredicate ofEpoch) {
        changedAfter = zxid;
        isProof = ofEpoch;
    }

    /** Whether this server has ever had a changed tree. */
    public boolean hasHeldChange() {
        return hasHeldChange;
    }

    /** Whether this server received the changed tree without having lost a dispute, so its vote for that tree is not a defect. */
    public boolean hasInheritedChange() {
        return hasInheritedChange;
    }

    void stepped(DataTree tree) {
        if (!hasHeldChange && isProof != null && isChanged(tree)) {
            hasHeldChange = true;
            hasInheritedChange = !hasLostDispute;
        }
    }

    void lostDispute() {
        hasLostDispute = true;
    }

    /** Checks that the server disputes a digest only for a reason. Its repair would otherwise hide the defect behind the mismatch. */
    void disputed(Zxid zxid) {
        require(
                isProof != null && isProof.test(zxid.epoch()),
                Invariant.DIGESTS_AGREE,
                () -> "server " + sid + " disputes the digest of " + zxid);
    }

    /** Checks a tree after recovery or after it applied transactions. */
    void applied(DataTree tree) {
        // A later match clears the mismatch, but not the count.
        require(
                tree.digestMismatches() == 0 || isProof != null || history.hasWrongDigests(),
                Invariant.DIGESTS_AGREE,
                () -> "server " + sid + " had a tree that differed from the leader's before " + tree.lastApplied());
        Zxid first = tree.digestMismatch();
        require(
                first == null || isProof != null || loggedDigest(first, 0) < 0,
                Invariant.DIGESTS_AGREE,
                () -> "server " + sid + " has a tree that differs from the leader's since " + first);
    }

    /** Checks a server that still serves after it applied transactions under the leader of {@code epoch}. */
    void serves(DataTree tree, long epoch) {
        Zxid last = tree.lastApplied();
        boolean isNew = last.isAfter(changedAfter) && last.epoch() == epoch && last.counter() > 0;
        // A snapshot without a trailer may be fuzzy, so the digests that bring its tree up to date are not compared
        // (seed 101781).
        boolean isFirstUse = served != tree && tree.digestMismatches() == 0;
        served = tree;
        if (isProof != null && isNew && !isFirstUse && isProof.test(epoch)) {
            require(
                    loggedDigest(last, tree.digest()) == tree.digest(),
                    Invariant.DIFFERENCE_ENDS_SERVICE,
                    () -> "server " + sid + " serves after " + last + " with another tree than its leader");
        }
    }

    private long loggedDigest(Zxid zxid, long otherwise) {
        TxnDigest digest = history.txn(zxid.value()).digest();
        return digest == null ? otherwise : digest.value();
    }
}
