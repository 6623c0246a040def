package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.learner.Learner;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import org.jspecify.annotations.Nullable;

/**
 * Puts a database that an operator brings in the place of the ensemble's (docs/operations.md). Only the leader does it:
 *
 * <pre>
 * writes the database to disk                 clients are served
 * puts it in the place of its history there   clients read, and wait with writes
 * does so in memory, and resigns              all clients wait
 * wins the election, sends it to the others   they install it, in the next epoch
 * </pre>
 *
 * <p>It is safe because the database takes the place of a transaction that only this leader can have proposed, behind all others
 * of its epoch ({@link Zxid#ofRestored}), and of which nobody was told. If a quorum comes together without this server, it
 * goes the way of every such transaction: the next leader has not seen it, and replaces it.
 *
 * <p>The next epoch comes after all that the database has seen, for clients that saw that too (CLIENT-3).
 *
 * <p>The restored tree has no sessions and no ephemeral znodes, so every global session has expired on any server that has the
 * tree. Servers expire their local sessions when they see its restore marker ({@link RestoredTree}).
 *
 * <p>Once the installation has started, the outcome is known only when this server serves again: the marker in the tree that it
 * serves then decides, whichever server leads.
 */
final class Restoration {
    /** The outcome is reported as unknown after this long without a leader, or after {@code initLimit} if that is longer. */
    private static final int MIN_LEADERLESS_MILLIS = 10_000;
    /** The same from the start of the installation, however often the role changes. */
    private static final int OUTCOME_TIMEOUT_MILLIS = 300_000;

    private final ZabContext zab;
    private final Snapshots snapshots;
    private @Nullable Incoming incoming;
    /** What the disk has, or soon will have, instead of the history that is in memory. */
    private @Nullable Incoming installing;
    /** The restore that became this server's history, until it is known whether the ensemble has adopted it. */
    private @Nullable Zxid undecided;

    private long outcomeDeadlineNanos = Long.MAX_VALUE;
    private long leaderlessDeadlineNanos = Long.MAX_VALUE;

    private static final class Incoming {
        final long snapshotId;
        final DataTree tree;
        final FrozenTree view;
        boolean isEndGiven;
        boolean isWritten;
        boolean isInstalled;

        Incoming(long snapshotId, DataTree tree) {
            this.snapshotId = snapshotId;
            this.tree = tree;
            this.view = tree.freeze();
        }
    }

    Restoration(ZabContext zab, Snapshots snapshots) {
        this.zab = zab;
        this.snapshots = snapshots;
    }

    /** {@code tree} is taken over; one that was brought before and is not in place yet is forgotten. */
    void begin(ZabRole role, DataTree tree) {
        abandon("a newer restore request replaced this one");
        if (installing != null) {
            refuse("another restore is in progress");
        } else if (!(role instanceof Leader leader) || !leader.isServing()) {
            refuse("this server is not the leader");
        } else if (tree.newest().epoch() >= Epochs.LAST - 1) {
            refuse("the snapshot contains epoch " + tree.newest().epoch() + ", and no higher epoch is available");
        } else {
            RestoredTree.expireSessions(tree);
            write(leader.epoch(), tree);
        }
    }

    private void refuse(String reason) {
        zab.out().trace(new TraceEvent.DatabaseNotRestored(reason));
    }

    private void abandon(String reason) {
        Incoming former = incoming;
        if (former != null) {
            incoming = null;
            former.view.close();
            zab.out().emit(new Effect.AbandonSnapshot(former.snapshotId));
            refuse(reason);
        }
    }

    private void write(long epoch, DataTree tree) {
        RestoredTree.mark(tree, Zxid.ofRestored(epoch), zab.now().wallMillis());
        Incoming next = new Incoming(zab.history().nextSnapshotId(), tree);
        incoming = next;
        writeNext(next);
    }

    void pieceWritten(long snapshotId) {
        Incoming current = incoming;
        if (current == null || current.snapshotId != snapshotId) {
            return; // a snapshot of our own tree
        }
        if (current.isEndGiven) {
            current.isWritten = true;
        } else {
            writeNext(current);
        }
    }

    private void writeNext(Incoming current) {
        SnapshotPiece piece = current.view.next(zab.history().config().pieceBytes());
        if (piece == null) {
            throw new IllegalStateException("read past the end of a snapshot");
        }
        current.isEndGiven = piece instanceof SnapshotPiece.End;
        zab.out().emit(new Effect.WriteSnapshot(current.snapshotId, current.view.zxid(), piece));
    }

    /** Goes on as far as it can; called in each step, before the role may change. */
    void advance(ZabRole role) {
        reportIfOverdue(role);
        if (installing != null) {
            replaceIfDue(installing, role);
            return;
        }
        Incoming current = incoming;
        if (current == null) {
            return;
        }
        if (!(role instanceof Leader leader) || !leader.isServing() || leader.exitReason() != null) {
            abandon("this server is no longer the leader");
        } else if (current.isWritten && current.view.zxid().epoch() != leader.epoch()) {
            current.view.close();
            zab.out().emit(new Effect.AbandonSnapshot(current.snapshotId));
            write(leader.epoch(), current.tree); // the epoch was used up meanwhile
        } else if (current.isWritten && leader.hold()) {
            incoming = null;
            current.view.close();
            install(current);
        }
    }

    private void reportIfOverdue(ZabRole role) {
        if (outcomeDeadlineNanos == Long.MAX_VALUE) {
            return;
        }
        Now now = zab.now();
        if (role instanceof Learner || (role instanceof Leader leader && leader.isJoined())) {
            leaderlessDeadlineNanos = Long.MAX_VALUE;
        } else if (leaderlessDeadlineNanos == Long.MAX_VALUE) {
            leaderlessDeadlineNanos =
                    now.plusMillis(Math.max(MIN_LEADERLESS_MILLIS, zab.limits().initMillis()));
        }
        if (now.isAtOrAfter(deadlineNanos())) {
            cancelDeadlines();
            reportUnknown("this server has not rejoined a quorum since it installed the snapshot");
        }
    }

    /** When the outcome is to be reported as unknown; Long.MAX_VALUE if no report is pending. */
    long deadlineNanos() {
        return Math.min(outcomeDeadlineNanos, leaderlessDeadlineNanos);
    }

    private void cancelDeadlines() {
        outcomeDeadlineNanos = Long.MAX_VALUE;
        leaderlessDeadlineNanos = Long.MAX_VALUE;
    }

    private void reportUnknown(String reason) {
        zab.out().trace(new TraceEvent.RestoreOutcomeUnknown(reason));
    }

    /** Whether no snapshot of the history in memory may be begun, since the disk has another. */
    boolean isInstalling() {
        return installing != null;
    }

    private void install(Incoming current) {
        snapshots.abandon();
        Epochs epochs = zab.epochs();
        epochs.accept(Math.max(epochs.accepted(), current.tree.newest().epoch()));
        // Followers wait only two ticks for LEADERINFO. With the next epoch already on disk, it needs no fsync.
        epochs.keepFor(zab.self());
        zab.gate().installSnapshot(current.snapshotId, current.view.zxid());
        zab.gate().whenStored(() -> current.isInstalled = true);
        installing = current;
        outcomeDeadlineNanos = zab.now().plusMillis(OUTCOME_TIMEOUT_MILLIS);
    }

    /** Once it is durable: an election that began before could end while this server still waits for its disk. */
    private void replaceIfDue(Incoming current, ZabRole role) {
        if (!(role instanceof Leader leader)) {
            throw new IllegalStateException("a restored database was installed on disk but not in memory");
        }
        if (current.isInstalled || leader.exitReason() != null) {
            installing = null;
            undecided = current.view.zxid();
            zab.history().takeSnapshot(zab.now(), current.tree, current.view.zxid());
            zab.history().showConfig(zab.now());
            leader.resign("the database was restored");
        }
    }

    /** This server serves: what it serves is the ensemble's database. */
    void served() {
        Zxid restore = undecided;
        if (restore == null) {
            return;
        }
        undecided = null;
        cancelDeadlines();
        DataTree tree = zab.history().tree();
        Zxid marker = RestoredTree.marker(tree);
        if (marker.equals(restore)) {
            zab.out().trace(new TraceEvent.DatabaseRestored(tree.lastApplied()));
        } else if (marker.isAfter(restore)) {
            reportUnknown("another restore, or a write to /zookeeper, followed at " + marker);
        } else {
            refuse("a server without the restored database was elected, and its data replaced the restore");
        }
    }
}
