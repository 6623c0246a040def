package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Zxid;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A log or snapshot file, for read-only tools (DISK-1).
 *
 * @param directory the directory that contains the file
 * @param name the file name
 * @param zxid the zxid in the name, which is a log's first record or the minimum that a snapshot contains; null if the name is not one that
 *     a server generates
 */
public record StoredFile(
        String directory, String name, @Nullable Zxid zxid) {
    /** Returns the log or snapshot at {@code path}, which may have any name. */
    public static StoredFile at(String path) {
        return at(path, File.separatorChar);
    }

    /** Like {@link #at(String)}, on a platform that separates names with {@code separator} as well as with a slash. */
    static StoredFile at(String path, char separator) {
        int slash = Math.max(path.lastIndexOf('/'), path.lastIndexOf(separator));
        String directory = slash < 0 ? "." : path.substring(0, Math.max(1, slash));
        String name = path.substring(slash + 1);
        Zxid asLog = zxidOf(name, DataDirLayout.LOG_PREFIX, name.length());
        return new StoredFile(directory, name, asLog != null ? asLog : snapshotZxid(name));
    }

    /** The logs in a data directory or its {@code version-2}, ascending by zxid. */
    public static List<StoredFile> logsIn(FileSystem files, String directory) throws IOException {
        List<StoredFile> found = new ArrayList<>();
        String place = placeOf(files, directory);
        for (String name : files.list(place)) {
            Zxid zxid = zxidOf(name, DataDirLayout.LOG_PREFIX, name.length());
            if (zxid != null) {
                found.add(new StoredFile(place, name, zxid));
            }
        }
        return ascending(found);
    }

    /** The snapshots in a data directory or its {@code version-2}, ascending by zxid. */
    public static List<StoredFile> snapshotsIn(FileSystem files, String directory) throws IOException {
        List<StoredFile> found = new ArrayList<>();
        String place = placeOf(files, directory);
        for (String name : files.list(place)) {
            Zxid zxid = snapshotZxid(name);
            if (zxid != null) {
                found.add(new StoredFile(place, name, zxid));
            }
        }
        return ascending(found);
    }

    /** Returns the full path. */
    public String path() {
        return directory + "/" + name;
    }

    /** The zxid in the name; 0 if there is none. */
    public Zxid zxidOrZero() {
        return zxid == null ? Zxid.ZERO : zxid;
    }

    NumberedFile numbered() {
        return new NumberedFile(directory, name, zxidOrZero());
    }

    private static String placeOf(FileSystem files, String directory) throws IOException {
        String below = directory + DataDirLayout.VERSION_DIRECTORY;
        return files.list(below).isEmpty() ? directory : below;
    }

    private static @Nullable Zxid snapshotZxid(String name) {
        return zxidOf(name, DataDirLayout.SNAPSHOT_PREFIX, name.length() - DataDirLayout.extensionLength(name));
    }

    private static @Nullable Zxid zxidOf(String name, String prefix, int end) {
        OptionalLong zxid = DataDirLayout.zxidIn(name, prefix, end);
        return zxid.isPresent() ? new Zxid(zxid.getAsLong()) : null;
    }

    private static List<StoredFile> ascending(List<StoredFile> files) {
        files.sort(Comparator.comparing(StoredFile::zxidOrZero).thenComparing(StoredFile::name));
        return files;
    }
}
