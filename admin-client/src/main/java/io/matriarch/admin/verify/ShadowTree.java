package io.matriarch.admin.verify;

import io.matriarch.admin.verify.DigestDifference.Finding;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import org.jspecify.annotations.Nullable;

/**
 * The observer's copy of the leader's tree, across connections and leaders. Checks that transactions continue it, counts them, and compares
 * its digest with the leader's after each one (ZAB-6.2). One thread uses it, but any thread may call {@link #summary}.
 */
final class ShadowTree {
    private final VerifyListener listener;
    private final DigestHistory digests;
    private final TrafficCounts traffic = new TrafficCounts();
    private DataTree tree = new DataTree();
    private State state = State.LOADING;

    /** The tree's last transaction, or the label of its snapshot. A leader finds this in its log more often than the start of an epoch. */
    private Zxid position = Zxid.ZERO;

    /** The end of the history that has been counted; {@link Zxid#NONE} before the first synchronization. */
    private Zxid counted = Zxid.NONE;

    /** Whether the tree comes from a fuzzy snapshot, and neither a digest nor the znodes have confirmed it yet. */
    private boolean isUnproven;

    private boolean hasAppliedSinceLoad;
    private boolean areZnodesDifferent;
    private FollowSummary.Tree lastComplete = new FollowSummary.Tree(Zxid.ZERO, 0, 0);
    private FollowSummary.Peak peak = new FollowSummary.Peak(0, 0, 0);

    private enum State {
        /** The tree is incomplete until NEWLEADER. A ZooKeeper leader's snapshot is fuzzy, so digests are meaningless (DISK-7). */
        LOADING,
        EXACT
    }

    ShadowTree(VerifyListener listener) {
        this.listener = listener;
        this.digests = new DigestHistory(listener::decided);
    }

    synchronized DataTree tree() {
        return tree;
    }

    /** Returns the zxid from which to request the leader's history, or {@link Zxid#NONE} for the whole tree. */
    synchronized Zxid resumePoint() {
        return state == State.EXACT ? position : Zxid.NONE;
    }

    /** Releases the tree, so that the heap never has to hold two. The next synchronization must transfer a whole tree. */
    synchronized void discard() {
        Finding ofOpen = isUnproven ? Finding.FUZZY_SNAPSHOT : Finding.UNDECIDED;
        lastComplete = completeTree();
        tree = new DataTree();
        state = State.LOADING;
        position = Zxid.ZERO;
        isUnproven = false;
        hasAppliedSinceLoad = false;
        digests.treeReplaced(ofOpen);
    }

    /** Takes the leader's snapshot, after {@link #discard}. */
    synchronized void load(DataTree snapshot) {
        tree = snapshot;
        position = snapshot.lastApplied();
        if (isNew(position)) {
            traffic.addGap();
            listener.gap(counted, position);
            counted = position;
        }
    }

    private boolean isNew(Zxid zxid) {
        return !counted.equals(Zxid.NONE) && zxid.isAfter(counted);
    }

    /** Starts comparing digests at NEWLEADER. */
    synchronized void becomeExact() {
        tree.requireResolvedAcls();
        state = State.EXACT;
        counted = position;
        recordPeak();
    }

    /** Moves to the start of the leader's epoch, which servers report as their zxid until its first transaction. */
    synchronized void enterEpoch(long epoch) {
        tree.advanceTo(Zxid.of(epoch, 0));
    }

    /**
     * Applies the next transaction and returns it. Returns null for one that the tree already has.
     *
     * @throws MalformedException if the transaction is invalid or leaves a gap; the tree is then discarded
     */
    synchronized @Nullable Txn apply(LogEntry entry) {
        Zxid zxid = entry.zxid();
        if (state == State.EXACT && !zxid.isAfter(position)) {
            return null; // Compat: a ZooKeeper leader may repeat what it committed during synchronization (ZAB-R18).
        } else if (state == State.EXACT && !zxid.directlyFollows(position)) {
            String problem = "it sent " + zxid + " after " + position;
            discard();
            throw new MalformedException(problem);
        }
        Txn txn = applyOrReject(entry);
        position = zxid.isAfter(position) ? zxid : position;
        if (isNew(zxid)) {
            traffic.add(txn, state == State.LOADING);
            counted = zxid;
        }
        if (state == State.LOADING) {
            isUnproven = true;
        } else {
            hasAppliedSinceLoad = true;
            isUnproven &= !digests.compare(zxid, tree.digest(), txn.digest());
            recordPeak();
        }
        return txn;
    }

    private Txn applyOrReject(LogEntry entry) {
        try {
            Txn txn = Txn.decode(entry.payload());
            tree.apply(txn, TreeListener.NONE);
            return txn;
        } catch (RuntimeException e) {
            // A transaction that Matriarch cannot apply is a finding, and must not end the run.
            traffic.addRejected();
            discard();
            throw new MalformedException("transaction " + entry.zxid() + " cannot be applied: " + e.getMessage());
        }
    }

    private void recordPeak() {
        if (tree.heapBytes() > peak.treeBytes()
                || tree.nodeCount() > peak.znodes()
                || tree.sessionCount() > peak.sessions()) {
            peak = new FollowSummary.Peak(
                    Math.max(peak.treeBytes(), tree.heapBytes()),
                    Math.max(peak.znodes(), tree.nodeCount()),
                    Math.max(peak.sessions(), tree.sessionCount()));
        }
    }

    /** Returns whether a transaction has shown that the leader sends digests for this tree, or that it sends none. */
    synchronized boolean hasAppliedSinceLoad() {
        return hasAppliedSinceLoad;
    }

    /** Returns whether a mismatch could come from a fuzzy snapshot, which a ZooKeeper leader does not always produce correctly. */
    synchronized boolean isUnproven() {
        return isUnproven;
    }

    /** Returns the first zxid of the difference that has no finding yet, or null. */
    synchronized @Nullable Zxid differsSince() {
        return digests.openSince();
    }

    synchronized void markLasting() {
        digests.markLasting();
    }

    synchronized void startDeciding() {
        digests.startDeciding();
    }

    /** Gives the open difference its finding. The fuzzy snapshot then no longer excuses later ones. */
    synchronized void decide(Finding finding) {
        isUnproven = false;
        digests.decide(finding);
    }

    synchronized void recordDifferentZnodes() {
        areZnodesDifferent = true;
    }

    synchronized FollowSummary summary(FollowSummary.Connections connections) {
        return new FollowSummary(
                connections, traffic.summary(), digests.summary(), completeTree(), peak, areZnodesDifferent);
    }

    private FollowSummary.Tree completeTree() {
        return state == State.EXACT
                ? new FollowSummary.Tree(tree.lastApplied(), tree.nodeCount(), tree.digest())
                : lastComplete;
    }
}
