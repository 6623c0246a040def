package io.matriarch.backup.agent;

import io.matriarch.backup.archive.BackupFiles;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.BackupManifest.Log;
import io.matriarch.backup.archive.BackupManifest.Snapshot;
import io.matriarch.storage.FileSystem;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps a backup's manifest and files consistent: lists new files, writes the markers of {@link BackupFiles}, and deletes old files. */
final class BackupCatalog {
    private static final long MARKER_EVERY_MILLIS = 3_600_000;

    private final BackupDirectory directory;
    private final LongSupplier clock;
    private final BackupListener listener;
    private final long retainMillis;
    private BackupManifest manifest;

    /** The manifest on disk. */
    private BackupManifest written;

    private long markedMillis;

    /**
     * Reads the manifest and removes what an interrupted writer left behind.
     *
     * @throws BackupException if the backup is damaged
     */
    BackupCatalog(BackupDirectory directory, BackupSettings settings, BackupListener listener) throws IOException {
        this.directory = directory;
        this.clock = settings.clock();
        this.listener = listener;
        try {
            written = BackupManifest.read(directory.root());
            manifest = withoutPurged(written);
            retainMillis = settings.retention().periodOf(manifest);
            boolean isShortened = settings.retention().requestedMillis() != null
                    && (written.retainMillis() == BackupManifest.NO_RETENTION || retainMillis < written.retainMillis());
            manifest = with(manifest.ensemble(), manifest.currentMillis(), null, null);
            manifest = isShortened
                    ? Retention.apply(manifest, clock.getAsLong(), Long.MAX_VALUE)
                    : Retention.apply(manifest, clock.getAsLong());
            BackupFiles.requireAll(directory.root(), manifest);
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            throw new BackupException(e.getMessage() + " To continue backing up, use a new directory.");
        }
        if (retainMillis == BackupManifest.NO_RETENTION) {
            listener.warning(
                    "nothing expires, because the backup has no stored retention period. Specify --retain once.");
        }
        deleteUnlisted();
        adoptTail();
    }

    /** Drops the oldest snapshots if another program, such as ZooKeeper's purge, has deleted them. The rest is still a backup. */
    private BackupManifest withoutPurged(BackupManifest listed) throws IOException {
        Set<String> present = Set.copyOf(directory.names());
        int first = 0;
        while (first < listed.snapshots().size()
                && !present.contains(listed.snapshots().get(first).name())) {
            first++;
        }
        if (first == 0 || first == listed.snapshots().size()) {
            return listed;
        }
        listener.warning(
                "another program has deleted " + listed.snapshots().get(0).name() + " from " + directory.root()
                        + ". Only --retain may remove the files of a backup.");
        return Retention.startingAt(listed, first, clock.getAsLong());
    }

    /** Lists the records that a killed writer appended after its last manifest, and removes a torn record after them. */
    private void adoptTail() throws IOException {
        if (manifest.logs().isEmpty()) {
            return;
        }
        Log listed = manifest.logs().get(manifest.logs().size() - 1);
        Log found = listed;
        try (FileSystem.WritableFile file = directory.files().openForWriting(directory.pathOf(listed.name()))) {
            if (file.size() > listed.sizeBytes()) {
                Log scanned = BackupFiles.scan(directory.root(), listed);
                found = scanned.sizeBytes() > listed.sizeBytes() ? scanned : listed;
                file.truncate(found.sizeBytes());
                file.force();
            }
        }
        manifest = with(manifest.ensemble(), manifest.currentMillis(), null, found);
    }

    BackupManifest manifest() {
        return manifest;
    }

    /** Lists a new snapshot and a new or longer log, which must be durable, and applies the retention period. */
    void update(EnsembleId ensemble, long currentMillis, @Nullable Snapshot snapshot, @Nullable Log log)
            throws IOException {
        BackupManifest next = Retention.apply(with(ensemble, currentMillis, snapshot, log), clock.getAsLong());
        write(next);
        boolean hasOtherFiles = !namesIn(next).equals(namesIn(manifest));
        manifest = next;
        if (hasOtherFiles || Math.abs(clock.getAsLong() - markedMillis) >= MARKER_EVERY_MILLIS) {
            mark();
            deleteUnlisted();
        }
    }

    private void write(BackupManifest next) throws IOException {
        directory.writeManifest(next);
        if (written.retainMillis() != BackupManifest.NO_RETENTION && written.retainMillis() != next.retainMillis()) {
            listener.retentionChanged(written.retainMillis(), next.retainMillis());
        } else if (written.retainMillis() != next.retainMillis()) {
            listener.retention(next.retainMillis());
        }
        if (!written.snapshots().isEmpty()
                && next.snapshots()
                        .get(0)
                        .zxid()
                        .isAfter(written.snapshots().get(0).zxid())) {
            listener.expired(written.snapshots().get(0), next.snapshots().get(0));
        }
        written = next;
    }

    private BackupManifest with(
            EnsembleId ensemble, long currentMillis, @Nullable Snapshot snapshot, @Nullable Log log) {
        List<Snapshot> snapshots = new ArrayList<>(manifest.snapshots());
        if (snapshot != null) {
            snapshots.removeIf(listed -> listed.zxid().equals(snapshot.zxid()));
            snapshots.add(snapshot);
        }
        List<Log> logs = new ArrayList<>(manifest.logs());
        if (log != null) {
            logs.removeIf(listed -> listed.first().equals(log.first()));
            logs.add(log);
        }
        return new BackupManifest(ensemble, currentMillis, snapshots, logs, manifest.expired(), retainMillis);
    }

    /** Records that every later copy must reach the last listed zxid. */
    void mark() throws IOException {
        markedMillis = clock.getAsLong();
        if (!manifest.snapshots().isEmpty()) {
            directory
                    .files()
                    .openForWriting(directory.pathOf(BackupFiles.markerOf(manifest.lastZxid())))
                    .close();
        }
    }

    /** Frees space: deletes the expired files without waiting for the grace period, and only then writes the manifest. */
    void reclaim() throws IOException {
        manifest = manifest.withFiles(manifest.snapshots(), manifest.logs(), Map.of());
        deleteUnlisted();
        try {
            write(manifest);
        } catch (IOException stillFull) {
            // The next update fails too, and reports it.
        }
    }

    /** Deletes the temporary files. No log or snapshot may be in progress. */
    void deleteTemporary() throws IOException {
        for (String name : directory.names()) {
            if (name.endsWith(BackupDirectory.TMP)
                    && BackupManifest.isDataFile(name.replace(BackupDirectory.TMP, ""))) {
                directory.files().delete(directory.pathOf(name));
            }
        }
    }

    private void deleteUnlisted() throws IOException {
        Set<String> kept = namesIn(manifest);
        Zxid oldest = manifest.snapshots().isEmpty()
                ? Zxid.NONE
                : manifest.snapshots().get(0).zxid();
        for (String name : directory.names()) {
            Zxid marked = BackupFiles.zxidOfMarker(name);
            boolean isObsolete =
                    marked == null ? BackupManifest.isDataFile(name) && !kept.contains(name) : oldest.isAfter(marked);
            if (isObsolete) {
                directory.files().delete(directory.pathOf(name));
            }
        }
    }

    private static Set<String> namesIn(BackupManifest manifest) {
        Set<String> names = new HashSet<>(manifest.expired().keySet());
        manifest.snapshots().forEach(snapshot -> names.add(snapshot.name()));
        manifest.logs().forEach(log -> names.add(log.name()));
        return names;
    }
}
