package io.matriarch.core.zab.learner;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Buffers what the leader sends between LEADERINFO and NEWLEADER. The history is not modified until NEWLEADER confirms that the data is
 * complete. If the connection closes earlier, the buffer is discarded and the old state remains (ZAB-R15). If the tree had to be
 * released, that state is reloaded from disk (ZAB-R34).
 */
final class SynchronizationBuffer {
    /** A TRUNC may be followed by a leader's recent commits, whatever the heap of this server is. */
    private static final long MIN_OVERFLOW_BYTES = DatabaseLoader.MAX_RECENT_BYTES;

    private final History history;
    private final Epochs epochs;
    private final EffectSink out;
    private final StepClock clock;
    private final boolean isLeaderMatriarch;
    private final Deque<Proposal> proposals = new ArrayDeque<>();
    private Zxid committed = Zxid.NONE;
    private Zxid last;
    private @Nullable Zxid truncateTo;
    private @Nullable IncomingTree incoming;

    private long bufferedBytes;
    private boolean isSnapshot;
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
                last = new Zxid(packet.zxid());
                isSnapshot = true;
                incoming = new IncomingTree(history, out, last, isLeaderMatriarch, null);
            }
            default -> throw new MalformedException(PacketType.name(packet.type()) + " instead of DIFF, TRUNC or SNAP");
        }
    }

    /** Loads a snapshot chunk and writes it to a new file. The old snapshot stays in place. */
    void snapshotPiece(SnapshotPiece piece) {
        if (incoming == null) {
            throw new MalformedException("snapshot data without a preceding SNAP");
        }
        incoming.accept(piece);
        makeRoomFor(incoming);
    }

    private void makeRoomFor(IncomingTree next) {
        if (!history.hasRoomFor(next.heapBytes())) {
            history.release(clock.now());
        }
    }

    /** Whether the buffered proposals exceed the limit of the log tail. */
    boolean isFull() {
        return bufferedBytes > history.buffers().tailLimitBytes();
    }

    /**
     * Keeps the buffer within its limit before NEWLEADER, by applying committed proposals to the incoming tree.
     *
     * @return false if the buffer overflows and there is no tree to apply them to
     */
    boolean compact() {
        if (!isFull() || !hasCommitted()) {
            return true;
        }
        if (incoming == null) {
            Zxid end = truncateTo == null ? history.lastLogged() : truncateTo;
            if (history.lastInTree().isAfter(end)) {
                return bufferedBytes <= MIN_OVERFLOW_BYTES;
            }
            IncomingTree next = new IncomingTree(history, out, end, isLeaderMatriarch, history.tree());
            List<Proposal> pending = List.copyOf(history.pending());
            history.release(clock.now());
            pending.stream().filter(proposal -> !proposal.zxid().isAfter(end)).forEach(next::apply);
            incoming = next;
        }
        applyCommitted(incoming);
        return true;
    }

    /**
     * ZAB-R35: installing a snapshot deletes the log, so the snapshot must include every committed transaction that this server may have
     * acknowledged. The snapshot of a new leader can be older than its log.
     */
    void completeSnapshot() {
        if (incoming != null && hasCommitted()) {
            boolean mayHaveLogged = history.lastLogged().isAfter(incoming.zxid())
                    || proposals.getFirst().zxid().epoch() < epochs.accepted();
            if (mayHaveLogged || !incoming.isWritten()) {
                applyCommitted(incoming);
            }
        }
    }

    private void applyCommitted(IncomingTree next) {
        if (next.tree() == null) {
            throw new MalformedException("a commit in the middle of a snapshot");
        }
        while (hasCommitted()) {
            next.apply(takeFirst());
            makeRoomFor(next);
        }
    }

    private boolean hasCommitted() {
        return !proposals.isEmpty() && !proposals.getFirst().zxid().isAfter(committed);
    }

    private Proposal takeFirst() {
        Proposal first = proposals.removeFirst();
        bufferedBytes -= ReplicationMemory.bytesOf(first.entry());
        return first.unpacked();
    }

    /** Logs and applies commits that follow NEWLEADER. A reconfiguration waits for UPTODATE, because it may end the role. */
    void drain() {
        if (history.pending().stream().anyMatch(SynchronizationBuffer::isReconfiguration)) {
            return;
        }
        while (hasCommitted() && !isReconfiguration(proposals.getFirst())) {
            history.append(takeFirst());
            history.commitAll(clock.now());
        }
    }

    private static boolean isReconfiguration(Proposal proposal) {
        return proposal.txn().header().type() == OpCode.RECONFIG;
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
        proposals.addLast(proposal.packed());
        long heapBytes = ReplicationMemory.bytesOf(proposal.entry());
        history.buffers().admit(heapBytes);
        bufferedBytes += heapBytes;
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
        return isBegun && (incoming == null || incoming.tree() != null);
    }

    /** The zxid of a TRUNC; null if there was none, or if a snapshot replaces the log anyway. */
    @Nullable
    Zxid truncateTo() {
        return incoming == null ? truncateTo : null;
    }

    /** Replaces this server's history with the snapshot, if one was received. */
    void installSnapshot() {
        if (incoming != null) {
            incoming.install(clock.now(), committed);
            incoming = null;
        }
    }

    /** The tree of the complete snapshot; null if there is none. */
    @Nullable
    DataTree tree() {
        return isSnapshot && incoming != null ? incoming.tree() : null;
    }

    /** The incoming tree if its file has yet to be written; otherwise null. */
    @Nullable
    IncomingTree unwritten() {
        return incoming == null || incoming.isWritten() ? null : incoming;
    }

    /** Logs the committed proposals that are not in the log yet. Uncommitted proposals stay in the buffer. */
    void logCommitted() {
        while (hasCommitted()) {
            Proposal next = takeFirst();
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
        proposals.clear();
        if (incoming != null) {
            incoming.abandon();
            incoming = null;
        }
        history.reloadIfReleased(out);
    }
}
