package io.matriarch.backup.agent;

import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupFiles;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Passes the history and the transactions of one leader to a {@link BackupWriter}, and checks that they continue the backup. */
final class LeaderStream implements ObserverConnection.SyncListener {
    private static final long CHECKPOINT_EVERY_NANOS = 400_000_000L;
    private static final long IDLE_CHECKPOINT_EVERY_NANOS = 5_000_000_000L;

    /** The pause when the socket is empty. Reading in batches saves most of the wakeups. */
    private static final long BATCH_MILLIS = 10;

    private final ObserverConnection connection;
    private final BackupDirectory directory;
    private final BackupManifest manifest;
    private final BackupWriter writer;
    private final BackupListener listener;
    private final LongSupplier clock;
    private final boolean allowsRestored;

    /** The backup's last transaction while the leader has yet to repeat it; null afterward, or if the backup ends with a snapshot. */
    private BackupManifest.@Nullable Log overlap;

    /** Whether the backup ends with a snapshot, and nothing has shown yet that the leader's transactions continue it. */
    private boolean isUnproven;

    private @Nullable DataTree tree;
    private @Nullable Txn lastApplied;

    /** The result of synchronization. */
    enum Outcome {
        CURRENT,
        /** The leader's log does not continue the backup's. */
        DIVERGED,
        /** Only the leader's tree can show whether it has the backup's history. */
        UNPROVEN,
        /** The leader's tree does not match its own digest. Another fuzzy snapshot may be consistent (DISK-7). */
        INCONSISTENT
    }

    /** Ends a synchronization whose transactions do not continue the backup. */
    private static final class DivergedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    LeaderStream(
            ObserverConnection connection,
            BackupDirectory directory,
            BackupManifest manifest,
            BackupWriter writer,
            BackupListener listener,
            BackupSettings settings) {
        this.connection = connection;
        this.directory = directory;
        this.manifest = manifest;
        this.writer = writer;
        this.listener = listener;
        this.clock = settings.clock();
        this.allowsRestored = settings.allowsRestored();
    }

    /**
     * Catches up with the leader.
     *
     * @param wantsTree whether to request the tree even if the leader has the missing transactions
     * @param isTreeOnlyProof whether that tree need not be stored if the backup already ends with its zxid
     * @param acceptsInconsistent whether to keep a tree that does not match the leader's digest
     * @throws BackupException if the leader has another history
     */
    Outcome synchronize(boolean wantsTree, boolean isTreeOnlyProof, boolean acceptsInconsistent) throws IOException {
        long startMillis = clock.getAsLong();
        Zxid from = wantsTree ? Zxid.NONE : resumePoint();
        if (from.equals(Zxid.NONE)) {
            // Compat: a ZooKeeper leader that has its whole history in memory may send that instead of a snapshot.
            tree = new DataTree();
        }
        try {
            if (!connection.synchronize(from, this, listener.progress()) || overlap != null) {
                return Outcome.DIVERGED;
            } else if (isUnproven) {
                return Outcome.UNPROVEN;
            }
        } catch (DivergedException e) {
            return Outcome.DIVERGED;
        }
        DataTree received = tree;
        tree = null;
        if (received == null) {
            listener.resumed(connection, manifest.lastZxid());
        } else if (!isConsistent(received) && !acceptsInconsistent) {
            return Outcome.INCONSISTENT;
        } else {
            startRange(received, wantsTree && !isTreeOnlyProof);
        }
        writer.commit();
        writer.currentAt(connection.ensemble(), startMillis);
        return Outcome.CURRENT;
    }

    /** Requests the backup's last transaction again. Zxids alone do not identify a history, but that transaction's time does. */
    private Zxid resumePoint() {
        EnsembleId id = connection.ensemble();
        if (manifest.snapshots().isEmpty()
                || (id.conflictsWith(manifest.ensemble()) && !id.isRelatedTo(manifest.ensemble()))) {
            return Zxid.NONE;
        }
        BackupManifest.Log log = manifest.logs().isEmpty()
                ? null
                : manifest.logs().get(manifest.logs().size() - 1);
        if (log != null && log.last().equals(manifest.lastZxid())) {
            overlap = log;
            return new Zxid(log.last().value() - 1);
        }
        isUnproven = !connection.ensemble().isKnown() || !connection.ensemble().equals(manifest.ensemble());
        return manifest.lastZxid();
    }

    /** Whether {@code first} leads from the backup's tree to the leader's digest, which covers the zxids and times of all znodes. */
    private boolean continuesBackup(LogEntry first) {
        Txn txn = Txn.decode(first.payload());
        if (txn.digest() == null) {
            return false;
        }
        try {
            BackupManifest.Snapshot newest =
                    manifest.snapshots().get(manifest.snapshots().size() - 1);
            DataTree saved = Archive.of(BackupFiles.requireAll(
                            directory.root(), manifest.withFiles(List.of(newest), List.of(), Map.of())))
                    .load(newest.zxid());
            saved.apply(txn, TreeListener.NONE);
            return saved.digestCheck().lastMatched().equals(first.zxid());
        } catch (IOException | MalformedException unusable) {
            return false;
        }
    }

    @Override
    public void snapshot(DataTree leaders) {
        tree = leaders;
        isUnproven = false;
        overlap = null;
    }

    @Override
    public void transaction(LogEntry entry) {
        if (tree != null) {
            lastApplied = Txn.decode(entry.payload());
            tree.apply(lastApplied, TreeListener.NONE);
        } else if (overlap != null) {
            if (!entry.zxid().equals(overlap.last()) || timeOf(entry) != overlap.lastMillis()) {
                throw new DivergedException();
            }
            overlap = null;
        } else if ((isUnproven && !continuesBackup(entry)) || !append(entry)) {
            throw new DivergedException();
        }
        isUnproven = false;
        listener.progress().show(() -> "received the transactions up to " + entry.zxid());
    }

    @Override
    public void newLeader() {
        if (tree != null) {
            tree.requireResolvedAcls();
        }
    }

    private boolean isConsistent(DataTree received) {
        return lastApplied == null
                || DigestCheck.Result.of(received.digest(), lastApplied.digest()) != DigestCheck.Result.DIFFERS;
    }

    private void startRange(DataTree received, boolean isWanted) {
        if (!isConsistent(received)) {
            listener.warning("the leader's tree does not match its own digest; run matriarch ensemble verify");
        }
        received.advanceTo(Zxid.of(connection.epoch(), 0));
        try {
            String conflict = Lineage.conflict(directory, manifest, connection.ensemble(), received, allowsRestored);
            if (conflict != null) {
                throw new BackupException(
                        BackupException.Reason.FOREIGN_HISTORY,
                        "refusing to add to " + directory.root() + ": " + conflict
                                + ". The backup is unchanged. Check the"
                                + " addresses, restore the servers from this backup, or back them up to a new directory.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean isKnown = received.lastApplied().equals(manifest.lastZxid());
        if (isKnown && !isWanted) {
            listener.resumed(connection, manifest.lastZxid());
            return;
        }
        listener.receivedTree(connection, received, isKnown ? Zxid.NONE : manifest.lastZxid());
        writer.startRange(received, clock.getAsLong());
    }

    /** Appends a transaction. Returns false if it would leave a gap. */
    private boolean append(LogEntry entry) {
        Zxid zxid = entry.zxid();
        Zxid last = writer.last();
        if (!zxid.isAfter(last)) {
            return true; // Compat: a ZooKeeper leader may repeat what it committed during synchronization.
        }
        boolean isNext = zxid.directlyFollows(last);
        if (isNext) {
            writer.append(entry, timeOf(entry));
        }
        return isNext;
    }

    private static long timeOf(LogEntry entry) {
        return TxnHeader.decode(new JuteReader(entry.payload())).timeMillis();
    }

    /**
     * Streams transactions until the connection fails or the writer needs the leader's tree.
     *
     * @param timeoutMillis the read timeout
     * @param checkpointed runs after each checkpoint
     */
    void follow(int timeoutMillis, Runnable checkpointed) throws IOException, InterruptedException {
        long checkpointNanos = System.nanoTime() - IDLE_CHECKPOINT_EVERY_NANOS;
        long emptyMillis = 0;
        while (!writer.needsTree()) {
            long everyNanos = writer.hasWork() ? CHECKPOINT_EVERY_NANOS : IDLE_CHECKPOINT_EVERY_NANOS;
            if (System.nanoTime() - checkpointNanos >= everyNanos) {
                checkpointNanos = System.nanoTime();
                writer.checkpoint();
                checkpointed.run();
                continue;
            }
            if (!connection.hasInput()) {
                emptyMillis = clock.getAsLong();
                if (writer.hasWork()) {
                    Thread.sleep(BATCH_MILLIS);
                    continue;
                }
            }
            LogEntry entry = connection.next();
            if (entry != null && !append(entry)) {
                throw new MalformedException("the leader sent " + entry.zxid() + " after " + writer.last());
            }
            // The packet was sent after the socket was last empty. After a pause of this process, that is long ago.
            long nowMillis = clock.getAsLong();
            long sentMillis =
                    nowMillis - emptyMillis <= timeoutMillis / 4 && !connection.hasInput() ? nowMillis : emptyMillis;
            writer.currentAt(connection.ensemble(), entry == null ? sentMillis : Math.max(emptyMillis, timeOf(entry)));
        }
    }
}
