package io.matriarch.backup.agent;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupFiles;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.tree.DataTree;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.ShellWords;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists and verifies a backup or a copy of a data directory. Changes no file, and holds one tree at a time.
 *
 * <p>{@code --verify} compares the files with the manifest, reads every snapshot, and replays every transaction against its digest. It
 * then runs a server's startup in memory. A copy without any log is invalid, unless a restore wrote it.
 */
public final class BackupInspection {
    private final Path source;
    private final @Nullable Path logDir;
    private final Archive archive;
    private final @Nullable BackupFiles backup;
    private final BackupListener listener;
    private final FileSystem files;

    /** The digest in each snapshot of a backup. */
    private final Map<Zxid, Long> snapshotDigests = new HashMap<>();

    private long digests;

    public BackupInspection(Path source, @Nullable Path logDir, BackupListener listener) throws IOException {
        this.source = source;
        this.logDir = logDir;
        this.listener = listener;
        archive = Archive.open(source, logDir);
        backup = archive.backup();
        files = backup == null ? new RealFileSystem() : backup.view();
    }

    /**
     * Prints the restorable ranges.
     *
     * @throws BackupException if the source lacks transactions that it is known to have had
     */
    public void list() throws IOException {
        List<RestorableRange> ranges = archive.ranges();
        archive.unusableSnapshots().forEach(listener::warning);
        long currentMillis = 0;
        if (backup != null) {
            backup.notes().forEach(listener::warning);
            boolean isWhole = !backup.manifest()
                    .lastZxid()
                    .isAfter(ranges.get(ranges.size() - 1).last());
            currentMillis = isWhole ? backup.manifest().currentMillis() : 0;
        }
        for (RestorableRange range : ranges) {
            if (range.problem() != null && !isPlannedEnd(range)) {
                listener.warning("the range ends at " + range.last() + ": " + range.problem());
            }
        }
        listener.ranges(ranges, currentMillis);
        if (backup != null && backup.manifest().retainMillis() != BackupManifest.NO_RETENTION) {
            listener.retention(backup.manifest().retainMillis());
        }
        requireEnd(ranges.getLast());
    }

    /** A copy of a running backup can end early too. Its files do not show that, and it has lost the same transactions. */
    private void requireEnd(RestorableRange newest) {
        if (backup != null && backup.manifest().lastZxid().isAfter(newest.last())) {
            throw new BackupException(source + " is incomplete: its manifest lists transactions up to "
                    + backup.manifest().lastZxid()
                    + ", but its files end at " + newest.last()
                    + ". Only the states up to there can be restored. If it is a copy of a"
                    + " running backup, copy it again, " + BackupManifest.FILE_NAME + " first.");
        } else if (backup == null && newest.problem() != null && !archive.logs().isEmpty()) {
            throw invalid("it ends at " + newest.last() + ": " + newest.problem());
        }
    }

    /** Whether {@code range} ends where the files do, or where the backup received nothing until the next snapshot. */
    private boolean isPlannedEnd(RestorableRange range) {
        return backup != null
                && (!backup.reached().isAfter(range.last())
                        || backup.manifest().logs().stream()
                                .noneMatch(log -> !log.previous().isAfter(range.last())
                                        && log.last().isAfter(range.last())));
    }

    /**
     * Replays every transaction, and then starts as a server does.
     *
     * @throws BackupException if the source is invalid
     */
    public void verify() throws IOException {
        checkSnapshots();
        if (backup != null) {
            checkLogs(backup);
        } else if (archive.logs().isEmpty() && logDir == null && !archive.needsNoLog()) {
            throw new BackupException(source
                    + " is incomplete: it has no transaction log, so it lacks all writes after its newest snapshot."
                    + " Add the copy of the server's dataLogDir with --log-dir. To check the snapshots alone, add --log-dir "
                    + ShellWords.quoted(source) + ".");
        }
        archive.scan(new SnapshotComparison());
        Recovered started = start();
        list();
        listener.verified(
                source, started.lastLogged().toString(), started.tree().nodeCount(), digests);
    }

    private void checkSnapshots() throws IOException {
        for (StoredFile snapshot : archive.snapshots()) {
            SnapshotScan scan = SnapshotScan.read(
                    files, snapshot, piece -> listener.progress().show(() -> "reading " + snapshot.name()));
            String problem = snapshot.path() + " is damaged: " + scan.damage();
            if (scan.damage() == null) {
                snapshotDigests.put(snapshot.zxidOrZero(), scan.digest());
            } else if (backup != null) {
                throw invalid(problem);
            } else {
                // A server skips a snapshot that was copied while ZooKeeper was writing it.
                listener.warning(problem);
            }
        }
    }

    /** A server takes damage in the last record for a torn write. The manifest shows that the record was complete. */
    private void checkLogs(BackupFiles listed) throws IOException {
        List<RestorableRange> ranges = archive.ranges();
        for (BackupManifest.Log log : listed.manifest().logs()) {
            Zxid end = log.last().isAfter(listed.reached()) ? listed.reached() : log.last();
            boolean isCovered =
                    ranges.stream().anyMatch(range -> range.contains(log.previous()) && range.contains(end));
            if (!isCovered && end.isAfter(log.previous())) {
                BackupManifest.Log found = BackupFiles.scan(listed.root(), log);
                throw invalid(log.name() + " should hold " + log.first() + " to " + end
                        + ", but cannot be read after offset " + found.sizeBytes() + ", zxid " + found.last());
            }
        }
    }

    private Recovered start() {
        listener.progress().show(() -> "starting as a server does");
        try {
            Recovered started = DryRecovery.run(files, archive.snapshots(), archive.logs());
            if (!started.isTrusted()) {
                throw invalid("a server would not trust its history");
            }
            return started;
        } catch (StorageException e) {
            throw invalid("a server cannot start from it: " + e.problem());
        }
    }

    private BackupException invalid(String problem) {
        return new BackupException(source + " is invalid: " + problem + ". Copy it again, or use another backup.");
    }

    /** Counts the digests, which the archive compares, and compares a backup's snapshots with the replayed tree. */
    private final class SnapshotComparison implements Archive.Visitor {
        @Override
        public boolean visit(Txn txn, DataTree before) {
            listener.progress().show(() -> "replayed the transactions up to " + before.lastApplied());
            return true;
        }

        @Override
        public void applied(Txn txn, DataTree after) {
            digests += after.digestCheck().lastMatched().equals(txn.header().zxid()) ? 1 : 0;
            Long stored = backup == null ? null : snapshotDigests.get(after.lastApplied());
            if (stored != null && stored != after.digest()) {
                throw invalid(
                        "the snapshot at " + after.lastApplied() + " differs from the tree that the logs lead to");
            }
        }
    }
}
