package io.matriarch.backup.archive;

import io.matriarch.backup.archive.BackupManifest.Log;
import io.matriarch.backup.archive.BackupManifest.Snapshot;
import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.BackupGuard;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The usable files of a backup, found by comparing the directory with the manifest.
 *
 * <p>A copy of a running backup may have read the manifest last, and then lacks the newest data that the manifest lists. Markers tell such
 * a copy from a damaged one. A marker is an empty file {@code version-2/complete.ZXID}, created when everything up to ZXID is durable. A
 * copying tool lists a directory before it reads the files, so a copy that has a marker must also have that data.
 *
 * <p>The rules for copying and verifying a backup are in docs/reference/restore.md.
 */
public final class BackupFiles {
    private static final String MARKER = "complete.";
    private static final int HEX = 16;

    private final Path root;
    private final BackupManifest manifest;
    private final Set<String> usable = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    /** The zxid up to which the files must be complete. */
    private final Zxid required;

    /** The newest state that the files so far lead to. */
    private Zxid reached = Zxid.NONE;

    private BackupFiles(Path root, BackupManifest manifest, Zxid required) throws IOException {
        this.root = root;
        this.manifest = manifest;
        this.required = required;
        int nextLog = 0;
        for (Snapshot snapshot : manifest.snapshots()) {
            while (nextLog < manifest.logs().size()
                    && snapshot.zxid().isAfter(manifest.logs().get(nextLog).previous())) {
                check(manifest.logs().get(nextLog++));
            }
            check(snapshot);
        }
        for (Log log : manifest.logs().subList(nextLog, manifest.logs().size())) {
            check(log);
        }
    }

    /**
     * Checks that the files of the backup in {@code root}, which may be running or a copy, are present and have their full length.
     *
     * @throws ArchiveException if the backup is truncated or incomplete
     */
    public static BackupFiles of(Path root) throws IOException {
        if (!BackupManifest.existsIn(root)) {
            throw new ArchiveException(
                    root + " is an incomplete backup: " + BackupManifest.FILE_NAME + " is missing." + advice(root));
        }
        BackupManifest manifest = BackupManifest.read(root);
        Zxid marked = Zxid.NONE;
        for (String name : new RealFileSystem()
                .list(root.resolve(BackupManifest.DATA_DIRECTORY).toString())) {
            Zxid zxid = zxidOfMarker(name);
            marked = zxid != null && zxid.isAfter(marked) ? zxid : marked;
        }
        if (manifest.snapshots().isEmpty()) {
            throw new ArchiveException(root
                    + " is an incomplete backup: its first snapshot was not finished. Run matriarch backup again.");
        }
        // Without a marker, the oldest snapshot is still required.
        Zxid oldest = manifest.snapshots().get(0).zxid();
        return new BackupFiles(root, manifest, marked.isAfter(oldest) ? marked : oldest);
    }

    /**
     * Checks that all files in {@code manifest} are present and have their full length.
     *
     * @throws ArchiveException if one is not
     */
    public static BackupFiles requireAll(Path root, BackupManifest manifest) throws IOException {
        return new BackupFiles(root, manifest, manifest.lastZxid());
    }

    /** Returns whether {@code directory} is a backup, even one that has lost its manifest. */
    static boolean isBackup(Path directory) {
        return BackupManifest.existsIn(directory) || Files.exists(directory.resolve(BackupGuard.LOCK));
    }

    private void check(Snapshot snapshot) throws IOException {
        long sizeBytes = sizeOf(snapshot.name());
        if (sizeBytes == snapshot.sizeBytes()) {
            usable.add(snapshot.name());
            reached = snapshot.zxid();
        } else if (sizeBytes >= 0) {
            throw wrongSize(snapshot.name(), sizeBytes, snapshot.sizeBytes());
        } else if (snapshot.zxid().equals(reached)) {
            // A periodic snapshot is finished after later transactions, so no marker covers it.
            notes.add(pathOf(snapshot.name()) + " is missing, but the logs lead to the same state");
        } else if (!snapshot.zxid().isAfter(required)) {
            throw missing(snapshot.name());
        }
    }

    private void check(Log log) throws IOException {
        long sizeBytes = sizeOf(log.name());
        if (sizeBytes < 0 && !log.first().isAfter(required)) {
            throw missing(log.name());
        } else if (sizeBytes < 0 || !log.previous().equals(reached)) {
            return;
        }
        Log found = sizeBytes < log.sizeBytes() ? scan(root, log) : log;
        // A read that races with an append ends after a record or, rarely, after a page.
        boolean isCut = found.sizeBytes() < sizeBytes && sizeBytes % FileSystem.SECTOR_BYTES != 0;
        if (sizeBytes < log.sizeBytes() && (isCut || required.isAfter(found.last()))) {
            throw wrongSize(log.name(), sizeBytes, log.sizeBytes());
        }
        usable.add(log.name());
        reached = found.last();
    }

    /** Returns the entry that describes the valid records of {@code log}. Without any, its last zxid is {@link Log#previous}. */
    public static Log scan(Path root, Log log) throws IOException {
        Log[] found = {new Log(log.previous(), log.first(), log.previous(), 0, 0)};
        boolean[] isDamaged = {false};
        String path =
                root.resolve(BackupManifest.DATA_DIRECTORY).resolve(log.name()).toString();
        LogScan.read(new RealFileSystem(), StoredFile.at(path), new LogScan.Visitor() {
            @Override
            public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) {
                if (!isDamaged[0]) {
                    found[0] = new Log(
                            log.previous(), log.first(), entry.zxid(), RangeFinder.timeOf(entry), offset + sizeBytes);
                }
                return !isDamaged[0];
            }

            @Override
            public void takeDamage(LogScan.Damage damage) {
                isDamaged[0] = true;
            }
        });
        return found[0];
    }

    private Path pathOf(String name) {
        return root.resolve(BackupManifest.DATA_DIRECTORY).resolve(name);
    }

    private long sizeOf(String name) throws IOException {
        return Files.exists(pathOf(name)) ? Files.size(pathOf(name)) : -1;
    }

    private ArchiveException missing(String name) {
        return new ArchiveException(root + " is an incomplete backup: " + pathOf(name) + " is missing." + advice(root));
    }

    private ArchiveException wrongSize(String name, long actual, long expected) {
        return new ArchiveException(root + " is a " + (actual < expected ? "truncated" : "damaged") + " backup: "
                + pathOf(name) + " has " + actual + " bytes, but the manifest lists " + expected + "." + advice(root));
    }

    private static String advice(Path root) {
        return " Copy it again from the original. To read what is left, specify "
                + root.resolve(BackupManifest.DATA_DIRECTORY) + ".";
    }

    /** Returns whether the snapshot or log {@code name} is listed, present and part of a restorable range. */
    boolean isUsable(String name) {
        return usable.contains(name);
    }

    /** Returns the name of the marker for {@code zxid}. */
    public static String markerOf(Zxid zxid) {
        return MARKER + Long.toHexString(zxid.value());
    }

    /** Returns the zxid in the name of a marker, or null if {@code name} is not one. */
    public static @Nullable Zxid zxidOfMarker(String name) {
        boolean isMarker =
                name.startsWith(MARKER) && name.substring(MARKER.length()).matches("[0-9a-f]{1,16}");
        return isMarker ? new Zxid(Long.parseUnsignedLong(name.substring(MARKER.length()), HEX)) : null;
    }

    public Path root() {
        return root;
    }

    public BackupManifest manifest() {
        return manifest;
    }

    /** Returns the zxid that the files must reach when they are read. */
    public Zxid reached() {
        return reached;
    }

    /** Describes harmless differences from the manifest. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns a file system whose listings show only the usable files. */
    public FileSystem view() {
        return new ForwardingFileSystem(new RealFileSystem()) {
            @Override
            public List<String> list(String directory) throws IOException {
                return super.list(directory).stream().filter(usable::contains).toList();
            }
        };
    }
}
