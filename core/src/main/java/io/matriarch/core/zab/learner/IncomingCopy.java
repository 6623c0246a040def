package io.matriarch.core.zab.learner;

import io.matriarch.core.port.Effect;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.identity.HistoryEnd;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.CopyMessage;
import io.matriarch.wire.text.Sizes;
import io.matriarch.wire.txn.Txn;
import org.jspecify.annotations.Nullable;

/**
 * A provisional copy that this server is receiving from another voter (ZAB-21). It keeps several requests in flight while its disk
 * keeps up. The stored history is unchanged until {@link #install}, which replaces it atomically with one snapshot.
 */
public final class IncomingCopy {
    private static final int MAX_BACKLOG = 16;

    private final ZabContext zab;
    private final History history;
    private final ServerId source;
    private final CopyMessage.Header header;
    private final long id;
    private final @Nullable Configuration lastSeen;
    private final IncomingTree incoming;

    private int requested = 1;
    private int received;

    /** Throws MalformedException if this server cannot take the history that {@code header} describes. */
    public IncomingCopy(ZabContext zab, ServerId source, long id, CopyMessage.Header header) {
        this.zab = zab;
        this.history = zab.history();
        this.source = source;
        this.id = id;
        this.header = header;
        requireAcceptable();
        this.lastSeen =
                zab.configurations().mayChange() ? Configurations.parse(Bytes.utf8(header.configuration())) : null;
        this.incoming = new IncomingTree(history, zab.out(), header.snapshotZxid(), true, null);
        if (header.lastLogged().isAfter(header.snapshotZxid())) {
            incoming.expectTransactions();
        }
    }

    private void requireAcceptable() {
        HistoryEnd end = new HistoryEnd(header.currentEpoch(), header.lastLogged());
        if (header.snapshotZxid().value() < 0
                || header.snapshotZxid().isAfter(end.zxid())
                || end.zxid().epoch() > end.epoch()
                || end.epoch() >= Epochs.LAST) {
            throw new MalformedException("its history ends at " + end.zxid() + " in epoch " + end.epoch());
        } else if (!zab.guard().acceptsCopy(header.provenance(), end)) {
            throw new MalformedException("its history has changed");
        } else if (header.treeBytes() >= history.memory().budget().usableBytes()) {
            throw new MalformedException("its tree of " + Sizes.memory(header.treeBytes())
                    + " does not fit into this server's heap; raise -Xmx");
        }
    }

    /** Whether the current tree must be released to make room for this copy (ZAB-R34). */
    public boolean lacksRoom() {
        return !history.hasRoomFor(header.treeBytes());
    }

    /** Loads a piece. Throws MalformedException if it does not continue the copy. */
    public void received(CopyMessage.Piece piece) {
        if (piece.index() != received++) {
            throw new MalformedException("its piece " + (received - 1) + " is missing");
        }
        piece.snapshot().forEach(incoming::accept);
        piece.records().forEach(this::apply);
        if (isReceived()) {
            incoming.completeFile();
        }
        requestMore();
    }

    /** The file is written from the tree, so that it never holds only a part of the source's log (ZAB-R35). */
    private void apply(Bytes record) {
        Zxid zxid = Txn.decode(record).header().zxid();
        if (incoming.tree() == null || !zxid.directlyFollows(incoming.zxid()) || zxid.isAfter(header.lastLogged())) {
            throw new MalformedException("its transaction " + zxid + " does not follow " + incoming.zxid());
        }
        incoming.apply(Proposal.decode(zxid, record));
    }

    /** Continues after storage has written a piece. Returns whether the piece belongs to this copy. */
    public boolean pieceWritten(long snapshotId) {
        boolean isOwn = incoming.pieceWritten(snapshotId);
        requestMore();
        return isOwn;
    }

    private void requestMore() {
        while (!isReceived() && incoming.backlog() < MAX_BACKLOG && requested - received < CopyMessage.WINDOW) {
            requested++;
            zab.out().emit(new Effect.SendRepair(source, new CopyMessage.Request(id, false)));
        }
    }

    /** Whether the source has sent everything, so that the copy no longer depends on it. */
    public boolean isReceived() {
        return incoming.tree() != null && incoming.zxid().equals(header.lastLogged());
    }

    /** Whether {@link #install} may be called. */
    public boolean isComplete() {
        return isReceived() && incoming.isWritten();
    }

    /** Stores the mark of a copy, the history, and then its epoch, in the order of ZAB-R14. */
    public void install() {
        Epochs epochs = zab.epochs();
        zab.configurations().seeNewer(lastSeen);
        zab.clientService().secrets().follow("the source of its copy", header.secret());
        zab.guard().takeCopy(header.provenance());
        epochs.accept(Math.max(epochs.accepted(), header.currentEpoch()));
        incoming.install(zab.now(), Zxid.NONE);
        epochs.enter(header.currentEpoch(), history);
    }

    public void abandon() {
        incoming.abandon();
        history.reloadIfReleased(zab.out());
    }
}
