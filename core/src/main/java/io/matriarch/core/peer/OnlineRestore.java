package io.matriarch.core.peer;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.StoredZnodes;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.LeaseWait;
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
 * Replaces the ensemble's database with a snapshot that an operator uploads (docs/reference/restore.md). The leader performs these steps:
 *
 * <pre>
 * step                                         clients
 * writes the snapshot to disk                  are served
 * installs it as its history on disk           can read; writes wait
 * installs it in memory and steps down         wait
 * wins the election, sends it to the learners  find their sessions expired
 * lets the former leases run out               get new sessions afterward
 * </pre>
 *
 * <p>If both trees do not fit into the heap, the request's tree has only the reserved znodes, and storage copies the others. The leader
 * then stops serving, releases its tree and loads the installed snapshot before it steps down.
 *
 * <p>Safety: the restore acts as a transaction that only this leader can have proposed, that is ordered after all others of its epoch
 * ({@link Zxid#ofRestored}), and that no client has seen. If a quorum forms without this server, the restore is discarded like any other
 * uncommitted transaction.
 *
 * <p>The next epoch is higher than every zxid in the restored tree, so clients that saw those zxids can reconnect (CLIENT-3).
 *
 * <p>The restored tree has no sessions and no ephemeral znodes, so every global session has expired on any server that has the tree.
 * Servers expire their local sessions when they see its restore marker ({@link RestoredTree}). New sessions wait for the {@link
 * LeaseWait}, which is part of the restored tree. So is the current isolation policy, so that revoked credentials stay revoked.
 *
 * <p>Once the installation has started, the outcome is known only when this server serves again. The marker in the tree that it then serves
 * decides, whichever server leads. Success is reported when clients can create sessions again, or at the deadline for the outcome.
 */
final class OnlineRestore implements Component {
    /** The outcome is reported as unknown after this long without a leader, or after {@code initLimit} if that is longer. */
    private static final int MIN_LEADERLESS_MILLIS = 10_000;
    /** The outcome is also reported as unknown this long after the installation started, however often the role changes. */
    private static final int OUTCOME_TIMEOUT_MILLIS = 300_000;

    private final ZabContext zab;
    private final Snapshots snapshots;
    private @Nullable Incoming incoming;
    /** The restore that is being installed on disk while memory still holds the old history; otherwise null. */
    private @Nullable Incoming installing;
    /** The restore that became this server's history, until it is known whether the ensemble has adopted it. */
    private @Nullable Zxid undecided;

    /** The first zxid at which the restored database was served, while the report waits for leases to run out; otherwise null. */
    private @Nullable Zxid adopted;

    private long outcomeDeadlineNanos = Long.MAX_VALUE;
    private long leaderlessDeadlineNanos = Long.MAX_VALUE;

    private static final class Incoming {
        final long snapshotId;
        final DataTree tree;
        final FrozenTree view;
        final Event.RestoreRequested request;
        final IsolationPolicy keptPolicy;
        int copiedPieces;
        boolean isTreeGiven;

        boolean areTablesGiven;
        boolean isEndGiven;
        boolean isWritten;
        boolean isInstalled;

        Incoming(long snapshotId, Event.RestoreRequested request, IsolationPolicy keptPolicy) {
            this.keptPolicy = keptPolicy;
            this.request = request;
            this.snapshotId = snapshotId;
            this.tree = request.tree();
            this.view = tree.freeze();
        }
    }

    OnlineRestore(ZabContext zab, Snapshots snapshots) {
        this.zab = zab;
        this.snapshots = snapshots;
    }

    /** Starts restoring the request's tree and takes ownership of it. Cancels an earlier restore that is not being installed yet. */
    void begin(ZabRole role, Event.RestoreRequested request) {
        DataTree tree = request.tree();
        abandon("a newer restore request replaced this one");
        if (installing != null || adopted != null) {
            refuse("another restore is in progress");
        } else if (!(role instanceof Leader leader) || !leader.isServing()) {
            refuse("this server is not the leader");
        } else if (tree.newest().epoch() >= Epochs.LAST - 1) {
            refuse("the snapshot contains epoch " + tree.newest().epoch() + ", and no higher epoch is available");
        } else {
            RestoredTree.expireSessions(tree);
            write(leader, request);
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

    private void write(Leader leader, Event.RestoreRequested request) {
        DataTree tree = request.tree();
        if (request.waitsForLeases()) {
            LeaseWait.begin(tree, leader.longestLeaseMillis());
        }
        if (isolation().isOn()) {
            RestoredTree.keepIsolation(tree, zab.history().tree());
        }
        RestoredTree.mark(tree, Zxid.ofRestored(leader.epoch()), zab.now().wallMillis());
        Incoming next = new Incoming(zab.history().nextSnapshotId(), request, isolation());
        incoming = next;
        writeNext(next);
    }

    private IsolationPolicy isolation() {
        return AccessControl.of(zab.clientService().znodes())
                .policyOf(zab.history().tree());
    }

    void pieceWritten(long snapshotId) {
        Incoming current = incoming;
        if (current == null || current.snapshotId != snapshotId) {
            return; // this chunk belongs to a periodic snapshot, not to a restore
        }
        if (current.isEndGiven) {
            current.isWritten = true;
        } else {
            writeNext(current);
        }
    }

    private void writeNext(Incoming current) {
        StoredZnodes rest = current.request.rest();
        SnapshotPiece piece = rest != null && current.areTablesGiven ? rest.takeAcls() : null;
        if (piece == null) {
            piece = current.isTreeGiven
                    ? SnapshotPiece.End.BARE
                    : current.view.next(zab.history().config().pieceBytes());
        }
        if (piece == null) {
            throw new IllegalStateException("read past the end of a snapshot");
        }
        if (rest != null && piece instanceof SnapshotPiece.Tables tables) {
            current.areTablesGiven = true;
            piece = new SnapshotPiece.Tables(tables.sessions(), tables.acls(), tables.aclCount() + rest.aclCount());
        } else if (rest != null && piece instanceof SnapshotPiece.End && current.copiedPieces < rest.pieceCount()) {
            current.isTreeGiven = true;
            zab.out()
                    .emit(new Effect.CopyZnodes(current.snapshotId, current.view.zxid(), rest, current.copiedPieces++));
            return;
        }
        current.isEndGiven = piece instanceof SnapshotPiece.End;
        zab.out().emit(new Effect.WriteSnapshot(current.snapshotId, current.view.zxid(), piece));
    }

    /** Advances the restore as far as possible. Called in each step, before any role change. */
    @Override
    public void endStep(Role current) {
        advance(current.zabRole());
    }

    private void advance(ZabRole role) {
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
        } else if (current.isWritten && isOutdated(current, leader)) {
            current.view.close();
            zab.out().emit(new Effect.AbandonSnapshot(current.snapshotId));
            write(leader, current.request);
        } else if (current.isWritten && leader.hold()) {
            incoming = null;
            current.view.close();
            install(current);
        }
    }

    /**
     * Whether the epoch rolled over during the write, an administrator changed the isolation policy, or a session with a longer timeout
     * became an owner. The wait only grows, and there is a maximum session timeout, so the snapshot is not written again forever.
     */
    private boolean isOutdated(Incoming current, Leader leader) {
        return current.view.zxid().epoch() != leader.epoch()
                || !isolation().equals(current.keptPolicy)
                || (current.request.waitsForLeases() && leader.longestLeaseMillis() > LeaseWait.millis(current.tree));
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
        if (!now.isAtOrAfter(Math.min(outcomeDeadlineNanos, leaderlessDeadlineNanos))) {
            return;
        }
        if (adopted != null) {
            reportRestored(adopted);
        } else {
            cancelDeadlines();
            reportUnknown("this server has not rejoined a quorum since it installed the snapshot");
        }
    }

    /** When the outcome is to be reported as unknown; Long.MAX_VALUE if no report is pending. */
    @Override
    public long deadlineNanos(Role role) {
        return Math.min(outcomeDeadlineNanos, leaderlessDeadlineNanos);
    }

    private void cancelDeadlines() {
        outcomeDeadlineNanos = Long.MAX_VALUE;
        leaderlessDeadlineNanos = Long.MAX_VALUE;
    }

    private void reportRestored(Zxid firstServed) {
        adopted = null;
        cancelDeadlines();
        zab.out().trace(new TraceEvent.DatabaseRestored(firstServed));
    }

    private void reportUnknown(String reason) {
        zab.out().trace(new TraceEvent.RestoreOutcomeUnknown(reason));
    }

    /** Whether the disk is switching to the restored history. No snapshot of the in-memory tree may start meanwhile. */
    boolean isInstalling() {
        return installing != null;
    }

    private void install(Incoming current) {
        snapshots.abandon();
        Epochs epochs = zab.epochs();
        epochs.accept(Math.max(epochs.accepted(), current.tree.newest().epoch()));
        // Followers wait only two ticks for LEADERINFO. With the next epoch already on disk, it needs no fsync.
        epochs.reserveFor(zab.self());
        zab.gate().installSnapshot(current.snapshotId, current.view.zxid());
        zab.gate().whenStored(() -> current.isInstalled = true);
        installing = current;
        outcomeDeadlineNanos = zab.now().plusMillis(OUTCOME_TIMEOUT_MILLIS);
    }

    /**
     * Installs the tree in memory and steps down once the snapshot is durable. An earlier election could finish while this server is still
     * waiting for its disk.
     */
    private void replaceIfDue(Incoming current, ZabRole role) {
        if (!(role instanceof Leader leader)) {
            throw new IllegalStateException("a restored database was installed on disk but not in memory");
        }
        if (current.isInstalled || leader.exitReason() != null) {
            installing = null;
            undecided = current.view.zxid();
            zab.history().takeSnapshot(zab.now(), current.tree, current.view.zxid());
            zab.history().showConfig(zab.now());
            if (current.request.rest() == null) {
                leader.resign("the database was restored");
            } else {
                leader.resignAfterReload();
                zab.history().release(zab.now());
                zab.history().reload(zab.out());
            }
        }
    }

    /** Reports the outcome of a restore. Called while this server is serving, when its tree is the ensemble's. */
    void served() {
        DataTree tree = zab.history().tree();
        if (undecided != null) {
            decide(undecided, tree);
        }
        boolean isAwaited = outcomeDeadlineNanos != Long.MAX_VALUE;
        if (adopted != null && !(isAwaited && LeaseWait.isInProgress(tree))) {
            reportRestored(adopted);
        }
    }

    private void decide(Zxid restore, DataTree tree) {
        undecided = null;
        Zxid marker = RestoredTree.marker(tree);
        if (marker.equals(restore)) {
            adopted = tree.lastApplied();
            return;
        }
        cancelDeadlines();
        if (marker.isAfter(restore)) {
            reportUnknown("another restore, or a write to /zookeeper, followed at " + marker);
        } else {
            refuse("a server without the restored database was elected, and its data replaced the restore");
        }
    }
}
