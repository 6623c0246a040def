package io.matriarch.core.zab.learner;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tree that replaces this server's history, and its snapshot file. It comes from a SNAP, from a provisional copy, or from a learner's
 * own tree if a DIFF is too large to buffer. Once a transaction has been applied to it, the file is written from the tree (ZAB-R35).
 */
final class IncomingTree {
    private final History history;
    private final EffectSink out;
    /** False for ZooKeeper's fuzzy snapshots, whose digest would describe a state that no server ever had. */
    private final boolean isExact;

    private Zxid zxid;
    private long snapshotId;
    private DataTree.@Nullable Loader loader;
    private @Nullable DataTree tree;
    private @Nullable FrozenTree writing;
    private boolean isWritten;
    /** Whether each piece goes to the file as it arrives. */
    private boolean writesOnArrival = true;
    /** The pieces of the current file that storage has not written yet. */
    private int backlog;

    /** Starts with {@code own}, or awaits the pieces of a snapshot if that is null. */
    IncomingTree(History history, EffectSink out, Zxid zxid, boolean isExact, @Nullable DataTree own) {
        this.history = history;
        this.out = out;
        this.zxid = zxid;
        this.isExact = isExact;
        this.snapshotId = history.nextSnapshotId();
        this.tree = own;
        this.loader = own == null ? new DataTree.Loader() : null;
    }

    Zxid zxid() {
        return zxid;
    }

    /** Null until the last piece has arrived. */
    @Nullable
    DataTree tree() {
        return tree;
    }

    long heapBytes() {
        return loader != null
                ? loader.heapBytes()
                : Objects.requireNonNull(tree).heapBytes();
    }

    /** Called before the first piece if transactions are known to follow, so that the file is written only once. */
    void expectTransactions() {
        writesOnArrival = false;
    }

    /** Loads a piece and writes it to a new file. The old snapshot stays in place. */
    void accept(SnapshotPiece piece) {
        if (loader == null) {
            throw new MalformedException("snapshot data without a preceding SNAP");
        }
        loader.accept(piece);
        if (piece instanceof SnapshotPiece.End) {
            tree = loader.finish(zxid);
            loader = null;
            if (isExact) {
                tree.exactFrom(zxid);
            }
        }
        if (writesOnArrival) {
            write(piece);
        }
        history.setIncomingBytes(heapBytes());
    }

    void apply(Proposal proposal) {
        if (isWritten) {
            out.emit(new Effect.AbandonSnapshot(snapshotId));
            snapshotId = history.nextSnapshotId();
            isWritten = false;
            backlog = 0;
        }
        Objects.requireNonNull(tree).apply(proposal.txn(), TreeListener.NONE);
        zxid = proposal.zxid();
        history.setIncomingBytes(heapBytes());
    }

    /** Whether storage has been given the whole tree. */
    boolean isWritten() {
        return isWritten;
    }

    int backlog() {
        return backlog;
    }

    /** Starts to write the file from the tree, unless it is written. {@link #pieceWritten} continues. */
    void completeFile() {
        if (!isWritten) {
            writing = Objects.requireNonNull(tree).freeze();
            writeNext(writing);
        }
    }

    /** Continues after storage has written a piece. Returns whether the piece belongs to this tree's file. */
    boolean pieceWritten(long id) {
        if (id != snapshotId) {
            return false;
        }
        backlog--;
        if (writing != null) {
            writeNext(writing);
        }
        return true;
    }

    private void writeNext(FrozenTree view) {
        write(Objects.requireNonNull(view.next(history.config().pieceBytes())));
        if (isWritten) {
            view.close();
            writing = null;
        }
    }

    private void write(SnapshotPiece piece) {
        isWritten = piece instanceof SnapshotPiece.End;
        SnapshotPiece stored = piece;
        if (isWritten) {
            // The end marker has a digest on disk but not on the wire (ZAB-9).
            stored = isExact
                    ? new SnapshotPiece.End(zxid, Objects.requireNonNull(tree).digest())
                    : SnapshotPiece.End.BARE;
        }
        backlog++;
        out.emit(new Effect.WriteSnapshot(snapshotId, zxid, stored, true));
    }

    /** Replaces the history. {@code committed} is the last commit that the leader has sent. */
    void install(Now now, Zxid committed) {
        DataTree complete = Objects.requireNonNull(tree);
        complete.exactFrom(!isExact && committed.isAfter(zxid) ? committed : zxid);
        history.setIncomingBytes(0);
        history.replace(now, complete, snapshotId, zxid);
        history.showConfig(now); // the snapshot contains the leader's /zookeeper/config (ZAB-D22)
    }

    void abandon() {
        history.setIncomingBytes(0);
        out.emit(new Effect.AbandonSnapshot(snapshotId));
    }
}
