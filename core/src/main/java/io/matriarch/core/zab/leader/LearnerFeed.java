package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends packets to one learner in order, at the learner's pace and with bounded memory (ZAB-R38).
 *
 * <p>The host gets one window of transactions at a time. Of those behind it, the feed keeps only the range of zxids, and reads them from
 * the history when the connection has room. To the rest of the protocol, a learner that is behind only has a slow connection.
 */
final class LearnerFeed {
    /** The socket's own buffer keeps the connection busy between two windows. */
    private static final int WINDOW_BYTES = 512 << 10;
    /** Behind this many items, a newer PING replaces an older one. Syncs can start thousands of rounds a second. */
    private static final int PING_ITEMS = 64;

    private sealed interface Item permits Packet, Range, Snapshot {}

    private record Packet(QuorumPacket packet) implements Item {}

    private record Snapshot(FrozenTree tree) implements Item {}

    /**
     * The entries up to {@code through}, and the COMMITs up to {@code committed}.
     *
     * @param form gives the packets of a committed entry; null for a range of the broadcast, which later packets extend
     */
    private record Range(
            Zxid through, Zxid committed, @Nullable Function<LogEntry, List<QuorumPacket>> form) implements Item {}

    private final LearnerLink link;
    private final History history;
    private final EffectSink out;
    private final HistoryReader reader;
    private final Deque<Item> queue = new ArrayDeque<>();
    /** The last entry and the last commit that the learner has once it has read all that the host was given. */
    private Zxid sent = Zxid.NONE;

    private Zxid committed = Zxid.NONE;
    /** The value of {@link #sent} when the host last had nothing left to write. */
    private Zxid drained = Zxid.NONE;

    private long sentBytes;
    private long windowStartBytes;
    /** The LinkWritable events that the host owes. */
    private int awaited;

    private boolean isWindowFull;
    private boolean isPaused;
    private @Nullable Runnable whenSent;
    /** The PING that joins the queue when that advances. */
    private @Nullable QuorumPacket latePing;

    LearnerFeed(LearnerLink link, History history, EffectSink out) {
        this.link = link;
        this.history = history;
        this.out = out;
        this.reader = new HistoryReader(history, out, link.id);
    }

    HistoryReader reader() {
        return reader;
    }

    Zxid sent() {
        return sent;
    }

    /** The last entry that has probably reached the socket. */
    Zxid written() {
        return isWindowFull ? drained : sent;
    }

    /** The size of all transactions that were sent. */
    long sentBytes() {
        return sentBytes;
    }

    long windowBytes() {
        return Math.min(WINDOW_BYTES, history.buffers().shareBytes());
    }

    /** The number of packets and ranges that wait. */
    int queued() {
        return queue.size();
    }

    /** The snapshot that is being sent, into which no packet may be inserted; null if there is none. */
    @Nullable
    FrozenTree snapshot() {
        return queue.peekFirst() instanceof Snapshot snapshot ? snapshot.tree : null;
    }

    // --- input ---------------------------------------------------------------------------------------------------

    /** Sets the position at which the learner's history ends. */
    void startAfter(Zxid position) {
        sent = position;
        committed = position;
    }

    void send(QuorumPacket packet) {
        boolean isEntry = packet.type() == PacketType.PROPOSAL || packet.type() == PacketType.INFORM;
        if (queue.isEmpty() && !(isEntry && isBlocked())) {
            emit(packet);
        } else if (isEntry || packet.type() == PacketType.COMMIT) {
            if (!(queue.peekLast() instanceof Range last && last.form == null)) {
                add(new Range(Zxid.NONE, Zxid.NONE, null));
            }
            Range open = (Range) queue.removeLast();
            Zxid zxid = new Zxid(packet.zxid());
            queue.addLast(isEntry ? new Range(zxid, open.committed, null) : new Range(open.through, zxid, null));
        } else if (packet.type() == PacketType.PING && queue.size() >= PING_ITEMS) {
            latePing = packet;
        } else {
            add(new Packet(packet));
        }
    }

    /** Sends a packet whose order does not matter ahead of the queue. */
    void sendAhead(QuorumPacket packet) {
        if (snapshot() == null) {
            emit(packet);
        }
    }

    /** Sends the committed entries that the learner lacks up to {@code through}, each as the packets that {@code form} returns. */
    void sendHistory(Zxid through, Function<LogEntry, List<QuorumPacket>> form) {
        add(new Range(through, Zxid.NONE, form));
        advance();
    }

    /** Sends and closes the snapshot. */
    void sendSnapshot(FrozenTree tree) {
        add(new Snapshot(tree));
        advance();
    }

    /** Runs {@code action} when the queue is empty, which may be immediately. */
    void whenSent(Runnable action) {
        whenSent = action;
        advance();
    }

    /** Withholds transactions at the learner's request (ZAB-R36). */
    void setPaused(boolean isRequested) {
        isPaused = isRequested;
        advance();
    }

    void linkWritable() {
        awaited = Math.max(0, awaited - 1);
        isWindowFull &= awaited > 0;
        drained = awaited > 0 ? drained : sent;
        advance();
    }

    /** Discards the queue of a closed connection. */
    void close() {
        while (!queue.isEmpty()) {
            removeFirst();
        }
        whenSent = null;
        reader.reset();
    }

    /** While anything waits, recent commits stay in memory as far as the heap allows, which is faster than the log. */
    private void add(Item item) {
        if (queue.isEmpty()) {
            history.recentCommits().pin();
        }
        queue.addLast(item);
    }

    private void removeFirst() {
        if (queue.removeFirst() instanceof Snapshot snapshot) {
            snapshot.tree.close();
        }
        if (queue.isEmpty()) {
            history.recentCommits().unpin();
        }
    }

    // --- output --------------------------------------------------------------------------------------------------

    /** Sends as much of the queue as the window and the log allow. */
    void advance() {
        while (!queue.isEmpty() && complete(queue.getFirst())) {
            if (latePing != null) {
                add(new Packet(latePing));
                latePing = null;
            }
            removeFirst();
        }
        Runnable action = whenSent;
        if (action != null && queue.isEmpty()) {
            whenSent = null;
            action.run();
        }
    }

    private boolean isBlocked() {
        return isWindowFull || isPaused;
    }

    private boolean complete(Item item) {
        if (item instanceof Range range) {
            return sendEntries(range);
        } else if (item instanceof Snapshot snapshot) {
            return !isBlocked() && sendPiece(snapshot.tree);
        } else if (item instanceof Packet next) {
            emit(next.packet);
        }
        return true;
    }

    private boolean sendPiece(FrozenTree tree) {
        SnapshotPiece piece = Objects.requireNonNull(tree.next(history.config().pieceBytes()));
        out.emit(new Effect.SendSnapshotPiece(link.id, piece));
        awaited++;
        isWindowFull = !(piece instanceof SnapshotPiece.End);
        return !isWindowFull;
    }

    private boolean sendEntries(Range range) {
        sendCommits(range.committed);
        while (range.through.isAfter(sent)) {
            LogEntry entry = reader.next(sent);
            if (isBlocked() || reader.isWaiting()) {
                return false;
            } else if (entry == null || entry.zxid().isAfter(range.through)) {
                if (range.through.counter() != 0) {
                    throw new IllegalStateException(
                            "the history has no entry between " + sent + " and " + range.through);
                }
                startAfter(range.through); // the label of a snapshot, which has no entry
            } else if (range.form != null) {
                range.form.apply(entry).forEach(this::emit);
            } else {
                emit(link.isObserver ? Proposal.inform(entry) : Proposal.packet(entry));
                sendCommits(range.committed);
            }
        }
        return true;
    }

    /** The uncommitted proposals of a follower are consecutive and of one epoch. */
    private void sendCommits(Zxid upTo) {
        Zxid last = upTo.isAfter(sent) ? sent : upTo;
        while (last.isAfter(committed)) {
            Zxid next = last.epoch() == committed.epoch() ? committed.next() : Zxid.of(last.epoch(), 1);
            emit(Proposal.commit(link.has(Capabilities.CUMULATIVE) ? last : next));
        }
    }

    private void emit(QuorumPacket packet) {
        out.emit(new Effect.SendPacket(link.id, packet));
        switch (packet.type()) {
            case PacketType.COMMIT, PacketType.COMMITANDACTIVATE -> committed = new Zxid(packet.zxid());
            case PacketType.PROPOSAL, PacketType.INFORM, PacketType.INFORMANDACTIVATE -> entrySent(packet);
            default -> {}
        }
    }

    private void entrySent(QuorumPacket packet) {
        sent = new Zxid(packet.zxid());
        sentBytes += Objects.requireNonNull(packet.data()).length();
        if (!isWindowFull && sentBytes - windowStartBytes >= windowBytes()) {
            windowStartBytes = sentBytes;
            isWindowFull = true;
            awaited++;
            out.emit(new Effect.AwaitWritable(link.id));
        }
    }
}
