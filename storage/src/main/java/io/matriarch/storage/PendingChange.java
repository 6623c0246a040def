package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes a change to several files atomic. The intent is first written durably to the file {@code pending}, which is deleted once the whole
 * change is durable. A server that finds this file at startup redoes the change. A crash therefore never leaves a mix of old and new files
 * (DISK-11, DISK-R9, DISK-R16).
 *
 * <pre>
 * install 200000000     snapshot.200000000 becomes the base; delete all logs and all other snapshots
 * truncate 100000005    delete log records, logs and snapshots after this zxid
 * aside 0               rename logs and snapshots to "aside.*", which leaves no history (DISK-R4)
 * discard 0             delete the history and the files that describe it, and allow a new database (ZAB-20)
 * </pre>
 */
final class PendingChange {
    private static final String NAME = "pending";
    private static final int HEX = 16;

    /**
     * A truncation reads snapshots until this many end at or before its zxid. Older ones were finished before them, and a
     * directory can hold years of those. One is not enough, because ZooKeeper leaves a fuzzy snapshot in place when it truncates its log.
     */
    private static final int CHECKED_SNAPSHOTS = 2;

    private final FileSystem files;
    private final DataDirLayout layout;
    private final AtomicFile mark;
    private final LogIndex index;

    /** The last zxid of each snapshot that was verified for this change, by path. */
    private final Map<String, Zxid> snapshotEnds = new HashMap<>();

    /** The type of change. */
    enum Kind {
        INSTALL,
        TRUNCATE,
        ASIDE,
        DISCARD
    }

    PendingChange(FileSystem files, DataDirLayout layout) {
        this(files, layout, new LogIndex());
    }

    PendingChange(FileSystem files, DataDirLayout layout, LogIndex index) {
        this.index = index;
        this.files = files;
        this.layout = layout;
        this.mark = new AtomicFile(files, layout.snapshotDirectory(), NAME);
    }

    /** Records the intent. Once this returns, the change will complete even after a crash. */
    void begin(Kind kind, Zxid zxid) throws IOException {
        mark.replace(kind.name().toLowerCase(Locale.ROOT) + " " + Long.toHexString(zxid.value()));
    }

    /** Completes the change that a previous process began, if any. Durable on return. */
    void finishLeftover() throws IOException {
        finish(false);
    }

    /**
     * Completes the change that {@link #begin} recorded. Durable on return. For an install, the caller must already have verified and
     * renamed the snapshot.
     */
    void finish() throws IOException {
        finish(true);
    }

    private void finish(boolean isVerified) throws IOException {
        String line = mark.read();
        if (line == null) {
            return;
        }
        String[] words = line.split(" ", 2);
        Kind kind = kindNamed(words[0]);
        Zxid zxid = words.length == 2 ? zxidFrom(words[1]) : null;
        if (kind == null || zxid == null) {
            throw new StorageException(mark.path() + " contains '" + line
                    + "', which is not a valid pending operation, so the server cannot recover safely."
                    + " Restore the file or move version-2 away");
        }
        switch (kind) {
            case INSTALL -> install(zxid, isVerified);
            case TRUNCATE -> truncate(zxid);
            case ASIDE -> setAside();
            case DISCARD -> discard();
        }
        files.forceDirectory(layout.logDirectory());
        files.forceDirectory(layout.snapshotDirectory());
        mark.delete();
    }

    private void install(Zxid zxid, boolean isVerified) throws IOException {
        NumberedFile base = isVerified ? layout.snapshotAt(zxid) : readableAt(zxid);
        if (base == null) {
            // The crash happened before the rename, so the old history is still valid.
            return;
        }
        if (!isVerified) {
            // The marks may still describe the replaced history.
            files.delete(layout.snapshotDirectory() + "/" + DurableMarks.NAME);
        }
        for (NumberedFile log : layout.logs()) {
            files.delete(log.path());
        }
        for (NumberedFile snapshot : layout.snapshots()) {
            if (!snapshot.name().equals(base.name())) {
                files.delete(snapshot.path());
            }
        }
    }

    /** Finds a valid snapshot at {@code zxid} with any compression, because the setting may have changed since the crash. */
    private @Nullable NumberedFile readableAt(Zxid zxid) throws IOException {
        for (NumberedFile snapshot : layout.snapshots()) {
            if (snapshot.zxid().equals(zxid) && SnapshotReader.isIntact(files, snapshot)) {
                return snapshot;
            }
        }
        return null;
    }

    private void truncate(Zxid to) throws IOException {
        int kept = 0;
        for (NumberedFile snapshot : layout.snapshots()) {
            if (mayExceed(snapshot, to)) {
                files.delete(snapshot.path());
            } else if (++kept == CHECKED_SNAPSHOTS) {
                break;
            }
        }
        List<NumberedFile> logs = layout.logs();
        for (int i = logs.size() - 1; i >= 0; i--) {
            NumberedFile log = logs.get(i);
            if (!log.zxid().isAfter(to)) {
                cutAbove(log, to);
                return;
            }
            files.delete(log.path());
        }
    }

    /** Whether the snapshot may contain transactions after {@code to}, based on its name or, if it is fuzzy, its trailers. */
    boolean mayExceed(NumberedFile snapshot, Zxid to) throws IOException {
        if (snapshot.zxid().isAfter(to)) {
            return true;
        }
        try {
            Zxid end = snapshotEnds.get(snapshot.path());
            if (end == null) {
                end = SnapshotReader.readTrailers(files, snapshot).endOf(snapshot.zxid());
                snapshotEnds.put(snapshot.path(), end);
            }
            return end.isAfter(to);
        } catch (MalformedException broken) {
            return true;
        }
    }

    private void cutAbove(NumberedFile log, Zxid to) throws IOException {
        long firstAbove = -1;
        long kept = 0;
        try (LogReader reader = LogReader.open(files, log.path())) {
            index.seek(reader, log.zxid(), to);
            for (LogRecord record = reader.nextPastDamage(); record != null; record = reader.nextPastDamage()) {
                Zxid zxid = record.entry().zxid();
                if (zxid.isAfter(to)) {
                    firstAbove = record.offset();
                    break;
                }
                kept++;
                if (zxid.equals(to)) {
                    firstAbove = record.end(); // also if the next record is damaged
                    break;
                }
            }
        }
        if (kept == 0) {
            files.delete(log.path());
        } else if (firstAbove >= 0) {
            cut(log, firstAbove);
        }
    }

    /** Truncates a file. Durable on return. */
    void cut(NumberedFile log, long offset) throws IOException {
        FileCopy.makeWritable(files, log.directory(), log.name());
        try (FileSystem.WritableFile file = files.openForWriting(log.path())) {
            file.truncate(offset);
            file.force();
        }
    }

    private void setAside() throws IOException {
        for (NumberedFile snapshot : layout.snapshots()) {
            FileCopy.moveAside(files, snapshot.path());
        }
        for (NumberedFile log : layout.logs()) {
            FileCopy.moveAside(files, log.path());
        }
    }

    private void discard() throws IOException {
        for (NumberedFile snapshot : layout.snapshots()) {
            files.delete(snapshot.path());
        }
        for (NumberedFile log : layout.logs()) {
            files.delete(log.path());
        }
        for (String name : List.of(
                EpochFile.CURRENT,
                DurableMarks.NAME,
                ContiguityMarker.NAME,
                EnsembleIdFile.NAME,
                AdmissionsFile.NAME,
                StandaloneFile.NAME)) {
            files.delete(layout.snapshotDirectory() + "/" + name);
            files.delete(layout.snapshotDirectory() + "/" + name + DataDirLayout.TMP_SUFFIX);
        }
        layout.createInitializeMarker();
    }

    private static @Nullable Kind kindNamed(String word) {
        for (Kind kind : Kind.values()) {
            if (kind.name().toLowerCase(Locale.ROOT).equals(word)) {
                return kind;
            }
        }
        return null;
    }

    private static @Nullable Zxid zxidFrom(String word) {
        try {
            return new Zxid(Long.parseLong(word, HEX));
        } catch (NumberFormatException notHex) {
            return null;
        }
    }
}
