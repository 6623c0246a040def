package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the zxid after which the log on disk has no gaps (ZAB-R11). A snapshot received from a leader leaves a gap in the log. The zxids
 * do not reveal that gap if it lies between the end of one epoch and the start of another (ZOOKEEPER-2846). The start of the contiguous
 * range is therefore stored in a file that ZooKeeper ignores:
 *
 * <pre>
 * 0 100000001 2000000f1 2000000f0     hexadecimal: the start; the log with the first record after it (0 if none);
 *                                     the newest log and the newest snapshot that Matriarch wrote
 * </pre>
 *
 * <p>A newer log or snapshot means that ZooKeeper has used the directory and may have left a gap. The start is then reset to the snapshot
 * that replay began with, because ZooKeeper writes a snapshot after every gap. Each file name is recorded before the file is created.
 * Losing this file is safe: it can only shorten the known range.
 */
final class ContiguityMarker {
    static final String NAME = "contiguous";
    private static final int HEX = 16;

    private final AtomicFile file;
    private final DataDirLayout layout;
    private Zxid start = Zxid.NONE;
    private Zxid firstLog = Zxid.ZERO;
    private Zxid newestLog = Zxid.ZERO;
    private Zxid newestSnapshot = Zxid.ZERO;

    ContiguityMarker(FileSystem files, DataDirLayout layout) {
        this.file = new AtomicFile(files, layout.snapshotDirectory(), NAME);
        this.layout = layout;
    }

    /** Returns the zxid after which the log is complete, or NONE if unknown. */
    Zxid start() {
        return start;
    }

    /**
     * Whether {@code logs} still includes the file with the first record after {@link #start}. If that file was purged, the first record of
     * a later epoch could be mistaken for that record.
     */
    boolean isStartIn(List<NumberedFile> logs) {
        return logs.stream().anyMatch(log -> log.zxid().equals(firstLog));
    }

    /** Loads the state that a running server has stored for its directory. */
    void load() throws IOException {
        String line = file.read();
        Zxid[] mark = line == null ? null : parse(line);
        if (mark != null) {
            start = mark[0];
            firstLog = mark[1];
        }
    }

    /** Records that replay started at the snapshot {@code base} and found the log after it complete. Durable on return. */
    void recovered(Zxid base) throws IOException {
        String line = file.read();
        Zxid[] mark = line == null ? null : parse(line);
        Zxid log = newestLogOnDisk();
        Zxid snapshot = newestSnapshotOnDisk();
        boolean isOurs = mark != null && !log.isAfter(mark[2]) && !snapshot.isAfter(mark[3]);
        boolean reachesBack = isOurs && !mark[0].isAfter(base);
        start = reachesBack ? mark[0] : base;
        firstLog = reachesBack ? mark[1] : firstAbove(base);
        newestLog = log;
        newestSnapshot = snapshot;
        if (!text().equals(line)) {
            file.replace(text());
        }
    }

    /** Records that a log starting at {@code first} is about to be created. Durable on return. */
    void beforeLogCreated(Zxid first) throws IOException {
        newestLog = first;
        firstLog = firstLog.equals(Zxid.ZERO) ? first : firstLog;
        file.replace(text());
    }

    /** Records that a local snapshot is about to be renamed to its final name. Durable on return. */
    void beforeSnapshotRenamed(Zxid zxid) throws IOException {
        if (zxid.isAfter(newestSnapshot)) {
            newestSnapshot = zxid;
            file.replace(text());
        }
    }

    /** Records that the history ends at {@code zxid}, and that only the next log starts a contiguous range. Durable on return. */
    void installed(Zxid zxid) throws IOException {
        start = zxid;
        firstLog = Zxid.ZERO;
        changed();
    }

    /** Records that the log was truncated to {@code zxid}. Durable on return. */
    void truncated(Zxid zxid) throws IOException {
        if (!zxid.isAfter(start)) {
            start = zxid;
            firstLog = Zxid.ZERO;
        }
        changed();
    }

    private void changed() throws IOException {
        newestLog = newestLogOnDisk();
        newestSnapshot = newestSnapshotOnDisk();
        file.replace(text());
    }

    /** Returns the first zxid of the newest log that starts at or before {@code base} + 1, or else of the oldest log (DISK-3.3). */
    private Zxid firstAbove(Zxid base) throws IOException {
        List<NumberedFile> logs = LogCursor.logsFrom(layout.logs(), base.next());
        return logs.isEmpty() ? Zxid.ZERO : logs.get(0).zxid();
    }

    private Zxid newestLogOnDisk() throws IOException {
        List<NumberedFile> logs = layout.logs();
        return logs.isEmpty() ? Zxid.ZERO : logs.get(logs.size() - 1).zxid();
    }

    private Zxid newestSnapshotOnDisk() throws IOException {
        List<NumberedFile> snapshots = layout.snapshots();
        return snapshots.isEmpty() ? Zxid.ZERO : snapshots.get(0).zxid();
    }

    private String text() {
        return hex(start) + " " + hex(firstLog) + " " + hex(newestLog) + " " + hex(newestSnapshot);
    }

    private static String hex(Zxid zxid) {
        return Long.toHexString(zxid.value());
    }

    private static Zxid @Nullable [] parse(String line) {
        String[] words = line.split(" ");
        Zxid[] mark = new Zxid[4];
        if (words.length != mark.length) {
            return null;
        }
        for (int i = 0; i < mark.length; i++) {
            try {
                mark[i] = new Zxid(Long.parseLong(words[i], HEX));
            } catch (NumberFormatException notHex) {
                return null;
            }
        }
        return mark;
    }
}
