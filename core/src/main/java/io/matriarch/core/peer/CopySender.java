package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.CopyMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives provisional copies of this server's history to voters that may not vote (ZAB-21). It works in every role, because a server that
 * has just lost its quorum leads or follows for a while. A copy is the history at the time of its first request.
 */
final class CopySender implements Component {
    private final ZabContext zab;
    private final History history;

    /** At most one copy for each voter. */
    private final Map<ServerId, Outgoing> copies = new TreeMap<>();

    private static final class Outgoing {
        final long id;
        final DataTree tree;
        final FrozenTree view;
        final Deque<Bytes> records = new ArrayDeque<>();
        boolean isTreeSent;
        int pieces;
        long requestNanos;

        Outgoing(long id, History history) {
            this.id = id;
            this.tree = history.tree();
            this.view = tree.freeze();
            history.pending().forEach(proposal -> records.add(proposal.entry().payload()));
        }
    }

    CopySender(ZabContext zab) {
        this.zab = zab;
        this.history = zab.history();
    }

    void requested(ServerId from, CopyMessage.Request request) {
        // The history can lose its trust, or this server its right to give it, in the middle of a copy.
        boolean mayGive = zab.verifier().isVoter(from) && zab.guard().givesCopies();
        if (request.isFirst() || !mayGive) {
            end(from);
        }
        CopyMessage.Header header = request.isFirst() && mayGive ? start(from, request.id()) : null;
        Outgoing copy = copies.get(from);
        if (copy == null || copy.id != request.id()) {
            zab.out().emit(new Effect.SendRepair(from, new CopyMessage.Refusal(request.id())));
            return;
        }
        copy.requestNanos = zab.now().nanos();
        zab.out().emit(new Effect.SendRepair(from, nextPiece(copy, header)));
        if (copy.isTreeSent && copy.records.isEmpty()) {
            end(from);
        }
    }

    private CopyMessage.Header start(ServerId to, long id) {
        copies.put(to, new Outgoing(id, history));
        return new CopyMessage.Header(
                zab.epochs().current(),
                history.lastInTree(),
                history.lastLogged(),
                history.tree().heapBytes(),
                zab.guard().provenance(),
                zab.membership().lastSeen().text(),
                zab.clientService().secrets().shared());
    }

    /**
     * Fills a piece, so that a small tree takes one round trip. A transaction is added only if it fits or is alone in it, so that no piece
     * exceeds the size of a frame.
     */
    private CopyMessage.Piece nextPiece(Outgoing copy, CopyMessage.@Nullable Header header) {
        int limitBytes = history.config().pieceBytes();
        List<SnapshotPiece> snapshot = new ArrayList<>();
        long bytes = 0;
        while (!copy.isTreeSent && bytes < limitBytes) {
            SnapshotPiece piece = Objects.requireNonNull(copy.view.next(limitBytes));
            copy.isTreeSent = piece instanceof SnapshotPiece.End;
            snapshot.add(piece);
            bytes += SnapshotEncoder.sizeForWire(piece);
        }
        List<Bytes> records = new ArrayList<>();
        while (copy.isTreeSent
                && !copy.records.isEmpty()
                && (bytes == 0 || bytes + copy.records.getFirst().length() <= limitBytes)) {
            bytes += copy.records.getFirst().length();
            records.add(copy.records.removeFirst());
        }
        return new CopyMessage.Piece(copy.id, copy.pieces++, header, snapshot, records);
    }

    /** Ends the copies that are no longer requested, or that retain a replaced tree or too many old versions. */
    @Override
    public void endStep(Role role) {
        if (copies.isEmpty()) {
            return;
        }
        for (ServerId to : List.copyOf(copies.keySet())) {
            Outgoing copy = Objects.requireNonNull(copies.get(to));
            if (copy.tree != history.tree()
                    || history.buffers().isExceededBy(copy.view)
                    || zab.now().millisSince(copy.requestNanos) > zab.limits().initMillis()) {
                end(to);
            }
        }
    }

    /** Whether a copy is in progress. */
    boolean isSending() {
        return !copies.isEmpty();
    }

    /** Ends the copy for {@code to}, if there is one. */
    void end(ServerId to) {
        Outgoing copy = copies.remove(to);
        if (copy != null) {
            copy.view.close();
        }
    }
}
