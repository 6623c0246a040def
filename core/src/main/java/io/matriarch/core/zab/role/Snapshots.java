package io.matriarch.core.zab.role;

import io.matriarch.core.database.Overload;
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
import io.matriarch.wire.text.Sizes;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Writes periodic snapshots of the committed tree, in chunks, while the server keeps serving. {@link SnapshotSchedule} sets the schedule
 * (DISK-4).
 */
public final class Snapshots {
    /** Transactions do not wait for a snapshot that has made no progress for this long. */
    private static final int STALL_MILLIS = 2_000;

    private final StepClock clock;
    private final History history;
    private final DurabilityGate gate;
    private final EffectSink out;
    private final Membership membership;
    private final ObserverConfig observers;
    private final SnapshotSchedule pace;
    private @Nullable Running running;
    /** Whether a snapshot was requested and has not started yet. One that was already running does not satisfy the request. */
    private boolean isWanted;

    private static final class Running {
        final long id;
        final DataTree tree;
        final FrozenTree view;
        final Zxid zxid;
        boolean isEndWritten;
        boolean isRequested;
        boolean wasBehind;
        long progressNanos;

        Running(long id, DataTree tree) {
            this.id = id;
            this.tree = tree;
            this.view = tree.freeze();
            this.zxid = view.zxid();
        }
    }

    /**
     * Takes a snapshot after at most {@code snapCount} transactions (at least 2) or {@code snapSizeBytes} bytes (0 or less for no limit).
     */
    public Snapshots(ZabContext zab, int snapCount, long snapSizeBytes, Random random) {
        this.clock = zab.clock();
        this.history = zab.history();
        this.gate = zab.gate();
        this.out = zab.out();
        this.membership = zab.membership();
        this.observers = zab.observers();
        this.pace = new SnapshotSchedule(snapCount, snapSizeBytes, random);
    }

    /** Starts a snapshot if one is due. Called at the end of each step while the server is serving. */
    public void beginIfDue() {
        if (membership.isObserver() && !observers.isLogging()) {
            return;
        }
        long appliedCount = history.appliedCount();
        long appliedBytes = history.appliedBytes();
        if (running != null || !(isWanted || pace.isDue(appliedCount, appliedBytes))) {
            return;
        }
        pace.begun(appliedCount, appliedBytes);
        begin();
        isWanted = false;
    }

    /**
     * Abandons the running snapshot if it retains a replaced tree or too many old versions. Returns whether transactions must wait for it.
     */
    public boolean limitMemory() {
        Running current = running;
        if (current == null) {
            return false;
        }
        if (current.tree == history.tree()) {
            if (!history.buffers().isExceededBy(current.view)) {
                return isBehind(current);
            }
            out.trace(new TraceEvent.Warning(
                    TraceEvent.Topic.STORAGE,
                    "Abandoning the snapshot at " + current.zxid + ": it retains "
                            + (current.view.retainedBytes() >> 10)
                            + " KB of overwritten data. Check the disk, or raise -Xmx."));
            isWanted |= current.isRequested;
        }
        abandon();
        return false;
    }

    private boolean isBehind(Running current) {
        boolean isBehind = clock.now().millisSince(current.progressNanos) <= STALL_MILLIS
                && history.buffers().isBehind(current.view);
        if (isBehind && !current.wasBehind) {
            current.wasBehind = true;
            history.memory()
                    .overload()
                    .add(
                            Overload.SNAPSHOT_BEHIND,
                            0,
                            clock.now().wallMillis(),
                            out,
                            () -> "Transactions on this server wait for its snapshot at " + current.zxid
                                    + ", which retains " + Sizes.memory(current.view.retainedBytes())
                                    + " of overwritten data. Check the disk, or raise -Xmx.");
        }
        return isBehind;
    }

    /** Requests a snapshot. It starts once the server is serving and any running snapshot has finished. */
    public void request() {
        isWanted = true;
    }

    /** Starts a snapshot of the tree, unless one is already running. */
    public void begin() {
        if (running != null) {
            return;
        }
        gate.rollLog();
        Running begun = new Running(history.nextSnapshotId(), history.tree());
        running = begun;
        begun.isRequested = isWanted;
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

    /** Cancels the running snapshot, because the history is about to be replaced. */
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
        current.progressNanos = clock.now().nanos();
        current.isEndWritten = piece instanceof SnapshotPiece.End;
        out.emit(new Effect.WriteSnapshot(current.id, current.zxid, piece));
    }

    private void end(Running current) {
        current.view.close();
        running = null;
    }
}
