package io.matriarch.core.zab.role;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.History;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot of the committed tree every so many transactions or bytes, piece by piece while the server works on.
 * The number is drawn anew each time, so that the servers of an ensemble do not all write at once (DISK-4).
 */
public final class Snapshots {
    private final History history;
    private final DurabilityGate gate;
    private final EffectSink out;
    private final Membership membership;
    private final ObserverConfig observers;
    private final SnapshotPace pace;
    private @Nullable Running running;
    /** An operator waits for one that is no older than his question. */
    private boolean isWanted;

    private static final class Running {
        final long id;
        final DataTree tree;
        final FrozenTree view;
        final Zxid zxid;
        boolean isEndWritten;

        Running(long id, DataTree tree) {
            this.id = id;
            this.tree = tree;
            this.view = tree.freeze();
            this.zxid = view.zxid();
        }
    }

    /**
     * Snapshots every {@code snapCount} transactions (as in zoo.cfg, at least 2) or {@code snapSizeBytes} of them (0 or
     * less: any), or a little sooner.
     */
    public Snapshots(ZabContext zab, int snapCount, long snapSizeBytes, Random random) {
        this.history = zab.history();
        this.gate = zab.gate();
        this.out = zab.out();
        this.membership = zab.membership();
        this.observers = zab.observers();
        this.pace = new SnapshotPace(snapCount, snapSizeBytes, random);
    }

    /** Begins a snapshot if it is time for one. Called at the end of a step of a server that serves. */
    public void beginIfDue() {
        if (membership.isObserver() && !observers.isLogging()) {
            return;
        }
        long appliedCount = history.appliedCount();
        long appliedBytes = history.appliedBytes();
        if (running != null || !(isWanted || pace.isDue(appliedCount, appliedBytes))) {
            return;
        }
        isWanted = false;
        pace.begun(appliedCount, appliedBytes);
        begin();
    }

    /** The next one begins as soon as this server serves and the one before is written. */
    public void request() {
        isWanted = true;
    }

    /** Begins a snapshot of what is in the tree, unless one is being written. */
    public void begin() {
        if (running != null) {
            return;
        }
        gate.rollLog();
        Running begun = new Running(history.nextSnapshotId(), history.tree());
        running = begun;
        out.trace(new TraceEvent.SnapshotTaken(begun.zxid, false));
        writeNext(begun);
    }

    public void pieceWritten(long snapshotId) {
        Running current = running;
        if (current == null || current.id != snapshotId) {
            return;
        }
        if (current.tree != history.tree()) {
            out.emit(new Effect.AbandonSnapshot(current.id));
            end(current);
        } else if (current.isEndWritten) {
            out.emit(new Effect.FinishSnapshot(current.id, current.zxid));
            end(current);
        } else {
            writeNext(current);
        }
    }

    /** Gives up the one that is being written: its history is about to be replaced. */
    public void abandon() {
        Running current = running;
        if (current != null) {
            out.emit(new Effect.AbandonSnapshot(current.id));
            end(current);
        }
    }

    private void writeNext(Running current) {
        SnapshotPiece piece = current.view.next(history.config().pieceBytes());
        if (piece == null) {
            throw new IllegalStateException("read past the end of a snapshot");
        }
        current.isEndWritten = piece instanceof SnapshotPiece.End;
        out.emit(new Effect.WriteSnapshot(current.id, current.zxid, piece));
    }

    private void end(Running current) {
        current.view.close();
        running = null;
    }
}
