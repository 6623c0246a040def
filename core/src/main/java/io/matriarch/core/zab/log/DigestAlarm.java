package io.matriarch.core.zab.log;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reacts to a digest mismatch on a running server (ZAB-6.2, DISK-R17).
 *
 * <p>Only a digest from the current leader, and only from a Matriarch leader, proves that two trees differ. Either may be the wrong one.
 * The server therefore leaves its role and keeps its data until the other voters have decided the dispute. Any other digest is a hint that
 * is counted and logged. Nothing is lost by that: if the trees do differ, the next digest from a Matriarch leader shows it.
 */
public final class DigestAlarm {
    private final boolean isOn;
    private DataTree tree;
    private long ofEarlierTrees;

    /** The number of mismatches of {@link #tree} that were logged, or passed over because their epoch had a warning. */
    private long handled;

    private Zxid verified = Zxid.NONE;
    private long warnedEpoch = -1;
    private HistoryClaim.@Nullable Dispute dispute;
    private boolean isOpen;

    DigestAlarm(boolean isOn, DataTree tree) {
        this.isOn = isOn;
        this.tree = tree;
    }

    /** {@code next} replaces the previous tree, and with it any dispute about that one. */
    void treeTaken(DataTree next) {
        ofEarlierTrees += tree.digestMismatches();
        tree = next;
        handled = 0;
        verified = Zxid.NONE;
        lose();
    }

    /** The number of transactions after which the digests differed, since this process started. */
    long mismatches() {
        return ofEarlierTrees + tree.digestMismatches();
    }

    /** Whether this server waits for the other voters to decide if its tree is right. */
    public boolean isOpen() {
        return isOpen;
    }

    /** Whether a digest has differed from this tree and no later one has matched. */
    public boolean isInDoubt() {
        return isOn && tree.digestCheck().isInDoubt();
    }

    /**
     * The mismatch that this server reports to its peers; null if there is none. That includes a hint, because it can confirm the dispute
     * of a peer that received the same digest from its author.
     */
    public HistoryClaim.@Nullable Dispute dispute() {
        DigestCheck.Mismatch mismatch = isOn ? tree.digestCheck().firstOfEpoch() : null;
        if (dispute != null && (isOpen || mismatch == null || !mismatch.zxid().isAfter(dispute.zxid()))) {
            return dispute;
        }
        return mismatch == null ? null : disputeOf(mismatch);
    }

    /**
     * Checks the tree after transactions were applied. Returns why the role must end; null if it need not.
     *
     * @param epoch the epoch of the current leader
     * @param isComparable whether that leader runs Matriarch, and there is another voter to compare with
     */
    public @Nullable String applied(long epoch, boolean isComparable, EffectSink out) {
        if (!isOn || isOpen) {
            return null;
        }
        DigestCheck.Mismatch mismatch = tree.digestCheck().firstOfEpoch();
        if (mismatch != null && isComparable && mismatch.zxid().epoch() == epoch) {
            handled = tree.digestMismatches();
            dispute = disputeOf(mismatch);
            isOpen = true;
            out.trace(new TraceEvent.DigestMismatch(mismatch.zxid(), "asking the other voters which tree is right"));
            return "the tree does not match the digest of transaction " + mismatch.zxid();
        }
        if (mismatch != null && handled < tree.digestMismatches() && warnedEpoch != epoch) {
            warnedEpoch = epoch;
            out.trace(new TraceEvent.Warning(
                    TraceEvent.Topic.STORAGE,
                    "digest mismatch: transaction " + mismatch.zxid() + " does not match this server's tree. The server"
                            + " continues, because that alone is no proof of damage: ZooKeeper logs wrong digests for"
                            + " correct data. Run 'matriarch ensemble verify' to compare the servers"));
        }
        handled = tree.digestMismatches();
        return null;
    }

    /**
     * Records the last match under the leader of {@code epoch}, which the next recovery must reproduce. A leader that has peers does not
     * call this: if its memory is corrupt, its own digests match although only its files are right.
     */
    public void recordMatch(long epoch) {
        Zxid matched = tree.digestCheck().lastMatched();
        verified = matched.epoch() == epoch ? matched : verified;
    }

    /** The last recorded match; {@link Zxid#NONE} if there is none. */
    Zxid verified() {
        return verified;
    }

    /** A quorum agrees with this tree. */
    public void uphold() {
        HistoryClaim.Dispute open = Objects.requireNonNull(dispute);
        dispute = new HistoryClaim.Dispute(open.zxid(), open.digest(), open.epoch(), true);
        isOpen = false;
    }

    /** No quorum can decide the dispute, but none contradicts this tree either. The digests of the next leader will decide. */
    public void adjourn() {
        isOpen = false;
    }

    /** A quorum disagrees with this tree. */
    void lose() {
        dispute = null;
        isOpen = false;
    }

    private static HistoryClaim.Dispute disputeOf(DigestCheck.Mismatch mismatch) {
        return new HistoryClaim.Dispute(
                mismatch.zxid(), mismatch.digest(), mismatch.zxid().epoch(), false);
    }
}
