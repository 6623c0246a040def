package io.matriarch.core.zab.learner;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeLineage;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.TxnDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Buffers what the leader sends between LEADERINFO and NEWLEADER. The history is not modified until NEWLEADER confirms that the data is
 * complete. If the connection closes earlier, the buffer is discarded and the old state remains (ZAB-R15).
 */
final class SynchronizationBuffer {
    private final History history;
    private final Epochs epochs;
    private final EffectSink out;
    private final StepClock clock;
    private final boolean isLeaderMatriarch;
    private final Deque<Proposal> proposals = new ArrayDeque<>();
    private Zxid committed = Zxid.NONE;
    private Zxid last;
    private @Nullable Zxid truncateTo;
    private @Nullable Zxid snapshotZxid;
    private long snapshotId;
    private DataTree.@Nullable Loader loader;
    private @Nullable DataTree tree;
    private boolean isBegun;

    /** {@code isLeaderOurs} is true for a Matriarch leader, whose snapshots match their zxid exactly (ZAB-R8). */
    SynchronizationBuffer(ZabContext zab, boolean isLeaderOurs) {
        this.history = zab.history();
        this.epochs = zab.epochs();
        this.out = zab.out();
        this.clock = zab.clock();
        this.isLeaderMatriarch = isLeaderOurs;
        this.last = zab.history().lastLogged();
    }

    /** Handles DIFF, TRUNC or SNAP. Exactly one of them must come first. */
    void begin(QuorumPacket packet) {
        if (isBegun) {
            throw new MalformedException(PacketType.name(packet.type()) + " in the middle of a synchronization");
        }
        if (!history.isTrusted() && packet.type() != PacketType.SNAP) {
            throw new MalformedException(
                    PacketType.name(packet.type()) + " instead of SNAP, although this server has no usable history");
        }
        isBegun = true;
        switch (packet.type()) {
            case PacketType.DIFF -> {}
            case PacketType.TRUNC -> {
                truncateTo = new Zxid(packet.zxid());
                if (truncateTo.isAfter(last)) {
                    throw new MalformedException(
                            "asked to truncate the log to " + truncateTo + ", but it ends at " + last);
                }
                last = truncateTo;
            }
            case PacketType.SNAP -> {
                requireOfKnownEpoch("snapshot ", new Zxid(packet.zxid()));
                snapshotZxid = new Zxid(packet.zxid());
                last = snapshotZxid;
                snapshotId = history.nextSnapshotId();
                loader = new DataTree.Loader();
            }
            default -> throw new MalformedException(PacketType.name(packet.type()) + " instead of DIFF, TRUNC or SNAP");
        }
    }

    /** Loads a snapshot chunk and writes it to a new file. The old snapshot stays in place. */
    void snapshotPiece(SnapshotPiece piece) {
        if (loader == null || snapshotZxid == null) {
            throw new MalformedException("snapshot data without a preceding SNAP");
        }
        loader.accept(piece);
        SnapshotPiece stored = piece;
        if (piece instanceof SnapshotPiece.End) {
            DataTree complete = loader.finish(snapshotZxid);
            tree = complete;
            loader = null;
            // The end marker has a digest on disk but not on the wire (ZAB-9). Omit it for a fuzzy snapshot, which may
            // contain later transactions: its digest would describe a state that no server ever had.
            stored =
                    isLeaderMatriarch ? new SnapshotPiece.End(snapshotZxid, complete.digest()) : SnapshotPiece.End.BARE;
        }
        out.emit(new Effect.WriteSnapshot(snapshotId, snapshotZxid, stored));
    }

    /** Buffers a proposal. Proposals that the base already contains are skipped (ZAB-R18). */
    void propose(Zxid zxid, Proposal proposal) {
        requireBegun(PacketType.PROPOSAL);
        if (!zxid.isAfter(last)) {
            return;
        }
        if (!zxid.directlyFollows(last)) {
            throw new MalformedException("proposal " + zxid + " does not follow " + last);
        }
        requireOfKnownEpoch("proposal ", zxid);
        last = zxid;
        proposals.addLast(proposal);
    }

    /** The leader's history cannot reach beyond its own epoch, which this server has just accepted. */
    private void requireOfKnownEpoch(String what, Zxid zxid) {
        if (zxid.epoch() < 0 || zxid.epoch() > epochs.accepted()) {
            throw new MalformedException(what + zxid + " from the leader of epoch " + epochs.accepted());
        }
    }

    void commit(Zxid zxid) {
        requireBegun(PacketType.COMMIT);
        if (zxid.isAfter(last)) {
            throw new MalformedException("commit of " + zxid + ", which was not proposed; the last was " + last);
        }
        if (zxid.isAfter(committed)) {
            committed = zxid;
        }
    }

    /** Proposals and commits are invalid until DIFF, TRUNC or SNAP has defined the base. */
    private void requireBegun(int type) {
        if (!isBegun) {
            throw new MalformedException(PacketType.name(type) + " before DIFF, TRUNC or SNAP");
        }
    }

    /** Whether the base is known and its snapshot, if any, has arrived completely. */
    boolean isComplete() {
        return isBegun && (snapshotZxid == null || tree != null);
    }

    @Nullable
    Zxid truncateTo() {
        return truncateTo;
    }

    /** Whether the received history visibly includes this server's, all of which must be in its tree (ZAB-22). */
    boolean includesOwnHistory() {
        Zxid own = history.lastLogged();
        if (tree == null) {
            return truncateTo == null || !own.isAfter(truncateTo);
        }
        // The snapshot of a new leader can be older than its log.
        for (Proposal proposal : proposals) {
            if (proposal.zxid().equals(own)) {
                TxnDigest digest = proposal.txn().digest();
                return digest == null || digest.value() == history.tree().digest();
            }
        }
        return TreeLineage.includes(tree, history.tree());
    }

    /** Replaces this server's history with the snapshot, if one was received. */
    void installSnapshot() {
        if (tree != null && snapshotZxid != null) {
            boolean hasFollowers = committed.isAfter(snapshotZxid) && !isLeaderMatriarch;
            tree.exactFrom(hasFollowers ? committed : snapshotZxid);
            history.replace(clock.now(), tree, snapshotId, snapshotZxid);
            history.showConfig(clock.now()); // the snapshot contains the leader's /zookeeper/config (ZAB-D22)
            snapshotZxid = null;
        }
    }

    /** The tree of the complete snapshot; null if there is none. */
    @Nullable
    DataTree tree() {
        return tree;
    }

    /** Logs the committed proposals that are not in the log yet. Uncommitted proposals stay in the buffer. */
    void logCommitted() {
        while (!proposals.isEmpty() && !proposals.peekFirst().zxid().isAfter(committed)) {
            Proposal next = proposals.removeFirst();
            if (next.zxid().isAfter(history.lastLogged())) {
                history.append(next);
            }
        }
    }

    /** Whether the leader runs Matriarch, which discards the ACKs of closed connections and sends exact snapshots (ZAB-R8). */
    boolean isLeaderMatriarch() {
        return isLeaderMatriarch;
    }

    /** The zxid of the last proposal received, or of the base if there is none. */
    Zxid last() {
        return last;
    }

    /** The proposals that were not committed when NEWLEADER arrived, oldest first. */
    Deque<Proposal> uncommitted() {
        return proposals;
    }

    /** The highest committed zxid received; {@code Zxid.NONE} if there is none. */
    Zxid committed() {
        return committed;
    }

    /** Discards a partially received snapshot after the connection has closed. */
    void abandon() {
        if (snapshotZxid != null) {
            out.emit(new Effect.AbandonSnapshot(snapshotId));
        }
    }
}
