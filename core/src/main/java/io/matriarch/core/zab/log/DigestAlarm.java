package io.matriarch.core.zab.log;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a transaction whose digest does not match this server's tree (ZAB-6.2, DISK-R17).
 *
 * <p>Either tree may be the wrong one. The server therefore leaves its role and keeps its data until the other voters have decided
 * the dispute. If it loses, it takes a snapshot from the leader. If it wins, it ignores the digests of the wrong tree.
 *
 * <p>A server takes one such snapshot per epoch. If the digests differ again, the leader computes them differently, such as
 * ZooKeeper with an ASCII default charset (DISK-R18), and another snapshot would not help.
 */
public final class DigestAlarm {
    private final boolean isOn;
    private long seen;
    private long ofEarlierTrees;
    private long lostInEpoch = -1;
    private HistoryClaim.@Nullable Dispute dispute;

    DigestAlarm(boolean isOn, DataTree tree) {
        this.isOn = isOn;
        treeTaken(tree);
    }

    /** {@code tree} replaces the previous tree, and with it any dispute about that one. */
    void treeTaken(DataTree tree) {
        ofEarlierTrees += seen;
        seen = tree.digestMismatches();
        dispute = null;
    }

    /** The number of transactions after which the digests differed, since this process started. */
    long mismatches() {
        return ofEarlierTrees + seen;
    }

    /** The dispute that is open, or the last one that this tree has won; null if there is neither. */
    public HistoryClaim.@Nullable Dispute dispute() {
        return dispute;
    }

    /** Whether the other voters have yet to decide if this server's tree is right. */
    public boolean isOpen() {
        return dispute != null && !dispute.isUpheld();
    }

    /** Checks the tree after transactions were applied in {@code epoch}. Returns why the role must end; null if it need not. */
    public @Nullable String applied(DataTree tree, long epoch, EffectSink out) {
        seen = tree.digestMismatches();
        Zxid first = tree.digestMismatch();
        if (!isOn || first == null || isOpen()) {
            return null;
        }
        if (lostInEpoch == epoch) {
            tree.ignoreDigestsThrough(Zxid.ofRestored(epoch));
            out.trace(new TraceEvent.DigestMismatch(
                    first, "continuing, because a snapshot from this leader did not help"));
            return null;
        }
        dispute = new HistoryClaim.Dispute(first, tree.digestAtMismatch(), epoch, false);
        out.trace(new TraceEvent.DigestMismatch(first, "asking the other voters which tree is right"));
        return "the tree does not match the digest of transaction " + first;
    }

    /** A quorum agrees with this tree. Digests up to the end of {@code epoch} may come from the wrong one. */
    public void uphold(DataTree tree, long epoch) {
        HistoryClaim.Dispute open = Objects.requireNonNull(dispute);
        dispute = new HistoryClaim.Dispute(open.zxid(), open.digest(), epoch, true);
        tree.ignoreDigestsThrough(Zxid.ofRestored(epoch));
    }

    /** A quorum disagrees with this tree. */
    void lose() {
        lostInEpoch = dispute == null ? lostInEpoch : dispute.epoch();
        dispute = null;
    }
}
