package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that a restart needs: the last snapshot, and the logs with later transactions (DISK-15). No purge deletes them, because a purge
 * keeps whatever the newest snapshot needs.
 */
final class NeededFiles {
    /** Bounds the file descriptors if {@code txnLogSizeLimitInKb} is small. The loss of a further log needs a new snapshot. */
    static final int MAX_OPEN_LOGS = 32;

    private final FileSystem files;
    private final DataDirLayout layout;
    private final List<HeldFile> snapshots = new ArrayList<>();

    /** Oldest first. The last one may be open for appends. */
    private final List<HeldFile> logs = new ArrayList<>();

    /** The paths of this server's snapshots and logs, including those that it no longer needs. */
    private final Set<String> own = new HashSet<>();

    NeededFiles(FileSystem files, DataDirLayout layout) {
        this.files = files;
        this.layout = layout;
    }

    /** Opens the files of the history from the snapshot {@code base} to {@code last}. */
    void hold(Zxid base, Zxid last, TransactionLog log) throws IOException {
        own.addAll(pathsOnDisk());
        for (NumberedFile snapshot : layout.snapshots()) {
            if (snapshot.zxid().equals(base)) {
                snapshots.add(new HeldFile(files, snapshot, base, Long.MAX_VALUE));
            }
        }
        if (snapshots.isEmpty()) {
            snapshots.add(new HeldFile(files, layout.snapshotAt(base), base, 0)); // removed since it was loaded
        }
        NumberedFile open = log.openFile();
        List<NumberedFile> found = LogCursor.logsFrom(layout.logs(), new Zxid(base.value() + 1));
        for (int i = 0; i < found.size(); i++) {
            Zxid upTo = i + 1 < found.size() ? new Zxid(found.get(i + 1).zxid().value() - 1) : last;
            if (upTo.isAfter(base) && !found.get(i).equals(open)) {
                addLog(found.get(i), upTo, Long.MAX_VALUE);
            }
        }
        if (open != null) {
            addLog(open, last, log.position());
        }
    }

    void addLog(NumberedFile file, Zxid last, long end) throws IOException {
        if (logs.size() >= MAX_OPEN_LOGS) {
            logs.get(logs.size() - MAX_OPEN_LOGS).release();
        }
        logs.add(new HeldFile(files, file, last, end));
        own.add(file.path());
    }

    void extendLog(Zxid last, long end) {
        logs.get(logs.size() - 1).extend(last, end);
    }

    /** Closes a snapshot that is about to be overwritten, which Windows would refuse otherwise. */
    void releaseSnapshotAt(Zxid zxid) {
        snapshots.stream().filter(snapshot -> snapshot.last().equals(zxid)).forEach(HeldFile::release);
    }

    /** Holds a new snapshot instead of the files that it covers. */
    void advanceTo(Zxid base, @Nullable NumberedFile openLog) throws IOException {
        snapshots.forEach(HeldFile::release);
        snapshots.clear();
        snapshots.add(new HeldFile(files, layout.snapshotAt(base), base, Long.MAX_VALUE));
        while (logs.size() > (openLog == null ? 0 : 1) && !logs.get(0).last().isAfter(base)) {
            HeldFile covered = logs.remove(0);
            covered.release();
            if (covered.isLost()) {
                // Recovery could replay the records of whatever has overwritten it.
                FileCopy.moveAside(files, covered.path());
                files.forceDirectory(layout.logDirectory());
            }
        }
        own.retainAll(pathsOnDisk());
        all().forEach(file -> own.add(file.path()));
    }

    /** Returns the files that are not in place and not yet known to be lost. */
    List<HeldFile> displaced() throws IOException {
        List<HeldFile> found = new ArrayList<>();
        for (HeldFile file : all()) {
            if (!file.isLost() && !file.isInPlace()) {
                found.add(file);
            }
        }
        return found;
    }

    List<String> lost() {
        return all().stream().filter(HeldFile::isLost).map(HeldFile::path).toList();
    }

    /** Sets aside the snapshots and logs that came with a replaced directory. Recovery would mix them into this history. */
    void moveForeignFilesAside() throws IOException {
        for (String path : pathsOnDisk()) {
            if (!own.contains(path)) {
                FileCopy.moveAside(files, path);
            }
        }
    }

    /** Closes and forgets all files. */
    void release() {
        all().forEach(HeldFile::release);
        snapshots.clear();
        logs.clear();
        own.clear();
    }

    /** The snapshot is last, so that a directory whose repair was interrupted cannot pass for a shorter history. */
    private List<HeldFile> all() {
        return Stream.concat(logs.stream(), snapshots.stream()).toList();
    }

    private Set<String> pathsOnDisk() throws IOException {
        return Stream.concat(layout.snapshots().stream(), layout.logs().stream())
                .map(NumberedFile::path)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
