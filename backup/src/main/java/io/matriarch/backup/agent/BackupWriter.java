package io.matriarch.backup.agent;

import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.BackupManifest.Log;
import io.matriarch.backup.archive.BackupManifest.Snapshot;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds what one connection to a leader delivers to a backup. Nothing is published before {@link #commit}, because a new leader sends
 * transactions that a quorum may never accept.
 *
 * <p>A disk failure is an {@link UncheckedIOException}, so that callers cannot confuse it with a failure of the connection.
 */
final class BackupWriter implements AutoCloseable {
    private static final long MAX_LOG_BYTES = 256L << 20;

    /** A snapshot is due when the log after the last one is this many times its size, and above {@link #MAX_LOG_BYTES}. */
    private static final int MAX_LOG_FACTOR = 4;

    private static final long POSTPONE_MILLIS = 600_000;

    private final BackupDirectory directory;
    private final BackupCatalog catalog;
    private final BackupSettings settings;
    private final BackupListener listener;
    private EnsembleId ensemble;
    private Zxid last;
    private long currentMillis;
    private long postponedMillis;
    private @Nullable LogAppender log;
    private @Nullable SnapshotJob job;
    private boolean isCommitted;
    private boolean hasUnpublished;
    private boolean hasFailed;
    private boolean needsTree;

    private interface DiskWork {
        void run() throws IOException;
    }

    BackupWriter(BackupDirectory directory, BackupCatalog catalog, BackupSettings settings, BackupListener listener) {
        this.directory = directory;
        this.catalog = catalog;
        this.settings = settings;
        this.listener = listener;
        this.ensemble = catalog.manifest().ensemble();
        this.last = catalog.manifest().lastZxid();
        this.currentMillis = catalog.manifest().currentMillis();
    }

    private void onDisk(DiskWork work) {
        try {
            work.run();
        } catch (IOException e) {
            hasFailed = true;
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the zxid of the last transaction or snapshot that was added. */
    Zxid last() {
        return last;
    }

    /** Continues after a gap with the leader's exact {@code tree}, which the caller must not use again. */
    void startRange(DataTree tree, long timeMillis) {
        last = tree.lastApplied();
        job = SnapshotJob.ofTree(directory, tree, timeMillis);
    }

    /** Appends the transaction that follows {@link #last}. */
    void append(LogEntry entry, long timeMillis) {
        onDisk(() -> {
            if (log == null) {
                log = new LogAppender(directory, last, entry.zxid());
            }
            log.append(entry, timeMillis);
        });
        last = entry.zxid();
        hasUnpublished = true;
    }

    /** Declares that the leader is established, so that everything it sent and sends is committed. */
    void commit() {
        isCommitted = true;
    }

    /** Records that the backup has received every transaction that {@code id} had committed at {@code timeMillis}. */
    void currentAt(EnsembleId id, long timeMillis) {
        ensemble = id;
        currentMillis =
                Math.min(Math.max(currentMillis, timeMillis), settings.clock().getAsLong());
    }

    /** Whether {@link #checkpoint} has a transaction or a snapshot to publish, now or soon. */
    boolean hasWork() {
        return hasUnpublished || job != null;
    }

    /** Whether the backup's files do not rebuild the leader's tree, so that the next synchronization must request it. */
    boolean needsTree() {
        return needsTree;
    }

    /** Makes everything received durable and lists it, and starts a snapshot if one is due. */
    void checkpoint() {
        onDisk(() -> {
            if (publish() && job == null && !needsTree && isSnapshotDue()) {
                startSnapshot();
            }
        });
    }

    /** A snapshot that fills the disk would also stop the log, so it waits for room. */
    private void startSnapshot() throws IOException {
        long neededBytes = 2 * newestSnapshot().sizeBytes();
        if (directory.freeBytes() < neededBytes) {
            catalog.reclaim();
        }
        if (directory.freeBytes() < neededBytes) {
            postponedMillis = settings.clock().getAsLong() + POSTPONE_MILLIS;
            listener.warning("postponed a snapshot, because " + directory.root() + " has less than " + neededBytes
                    + " bytes free. Free space, or lower --retain.");
            return;
        }
        closeLog();
        job = SnapshotJob.ofFiles(
                directory, catalog.manifest(), settings.clock().getAsLong());
    }

    private Snapshot newestSnapshot() {
        List<Snapshot> snapshots = catalog.manifest().snapshots();
        return snapshots.get(snapshots.size() - 1);
    }

    private boolean publish() throws IOException {
        if (job != null && job.startsRange() && !job.isDone()) {
            return false;
        }
        Snapshot snapshot = job != null && job.isDone() ? finish(job) : null;
        Log listed = log == null ? null : log.publish();
        catalog.update(ensemble, currentMillis, snapshot, listed);
        hasUnpublished = false;
        if (listed != null && listed.sizeBytes() >= MAX_LOG_BYTES) {
            closeLog();
        }
        if (snapshot != null) {
            listener.snapshot(snapshot);
        }
        return true;
    }

    private @Nullable Snapshot finish(SnapshotJob done) throws IOException {
        job = null;
        try {
            Snapshot snapshot = done.result();
            directory.publish(snapshot.name());
            return snapshot;
        } catch (ArchiveException e) {
            listener.warning(
                    "cannot build a snapshot from the backup's files; requesting the leader's tree. " + e.getMessage());
            needsTree = true;
            return null;
        }
    }

    private boolean isSnapshotDue() {
        BackupManifest manifest = catalog.manifest();
        Snapshot newest = newestSnapshot();
        long logBytes = manifest.logs().stream()
                .filter(listed -> listed.last().isAfter(newest.zxid()))
                .mapToLong(Log::sizeBytes)
                .sum();
        boolean isOld = Math.abs(settings.clock().getAsLong() - newest.takenMillis()) >= settings.snapshotEveryMillis();
        return logBytes > 0
                && settings.clock().getAsLong() >= postponedMillis
                && (isOld || logBytes > Math.max(MAX_LOG_BYTES, MAX_LOG_FACTOR * newest.sizeBytes()));
    }

    private void closeLog() throws IOException {
        LogAppender closing = log;
        log = null;
        if (closing != null) {
            closing.close();
        }
    }

    /** Waits for a running snapshot. The next checkpoint publishes it. */
    void awaitSnapshot() {
        if (job != null) {
            job.await(listener.progress());
        }
    }

    /** Finishes a running snapshot and publishes what is committed. Discards the rest. */
    @Override
    public void close() {
        awaitSnapshot();
        onDisk(() -> {
            try {
                if (isCommitted && !hasFailed) {
                    publish();
                    catalog.mark();
                }
            } finally {
                closeLog();
                catalog.deleteTemporary();
            }
        });
    }
}
