package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Saves a durable copy of history that is about to be removed (DISK-R23). A server cannot tell uncommitted proposals from acknowledged
 * writes that the leader has lost, so it always saves a copy. The reason only decides how the copy is reported and rotated.
 *
 * <p>Every method throws if the copy cannot be saved. The history must then stay.
 */
final class HistoryArchiver {
    /** The reason for discarding a history that is known to differ, with its texts for the server log and for about.txt. */
    enum Conflict {
        LEADER(
                "the leader has a different history, so this server drops its own ",
                "The leader had a different history."),
        SUSPECT(
                "its files are damaged or do not match the leader's, so this server drops its own ",
                "It was damaged or did not match the leader's, and was replaced by a snapshot from the leader."),
        RECOVERY(
                "the ensemble was recovered from this server, so it drops its own ",
                "An operator ran 'matriarch recover'. To revert, also restore the former members in zoo.cfg."),
        RESTORE(
                "another database was restored, so this server drops its own ",
                "An operator restored another database.");

        private final String line;
        private final String about;

        Conflict(String line, String about) {
            this.line = line;
            this.about = about;
        }
    }

    private final FileSystem files;
    private final DataDirLayout layout;
    private final Notices notices;
    private final CopyRotation rotation;

    HistoryArchiver(FileSystem files, DataDirLayout layout, long limitBytes, Notices notices) {
        this.files = files;
        this.layout = layout;
        this.notices = notices;
        this.rotation = new CopyRotation(files, layout, limitBytes, notices);
    }

    /** Saves the log records after {@code to}, which end at {@code last}. The cost does not depend on the records that stay. */
    void keepTail(Zxid to, Zxid last, LogIndex index) throws IOException {
        HistoryCopy copy = HistoryCopy.next(files, layout, HistoryCopy.Kind.TAIL);
        save(copy, () -> {
            copy.create(false);
            for (NumberedFile log : LogCursor.logsFrom(layout.logs(), to)) {
                if (log.zxid().isAfter(to)) {
                    copy.add(log, false);
                } else {
                    copyEnd(log, to, index, copy.directoryIn(log.directory()));
                }
            }
            copy.finish(String.format(Locale.ROOT, """
                    Copy of log records that this server had to discard: %s.
                    The leader did not have them. That is normal for proposals that were in flight when the previous leader failed.
                    If another server was started on an old copy of its disk, they can be acknowledged writes.

                    To read them, run 'matriarch log' on this directory.
                    Newer copies displace this one, unless you create a file named keep here.
                    """, range(to, last)));
        });
        notices.addRoutine("saved the " + range(to, last) + " in " + copy.places() + " before truncating the log");
        rotation.rotate(HistoryCopy.Kind.TAIL);
    }

    /**
     * Saves the snapshot {@code base} and everything after it, up to {@code last}. Does nothing for a database that was never used.
     *
     * @param replacement the zxid of the new snapshot; {@link Zxid#NONE} if there is none
     */
    void keepSuperseded(Zxid base, Zxid last, Zxid replacement) throws IOException {
        if (!last.isAfter(Zxid.ZERO) && !hasZnodesInSnapshot()) {
            return;
        }
        boolean isLagging = replacement.epoch() == last.epoch() && !last.isAfter(replacement);
        HistoryCopy.Kind kind = isLagging ? HistoryCopy.Kind.LAGGING : HistoryCopy.Kind.SUPERSEDED;
        HistoryCopy copy = HistoryCopy.next(files, layout, kind);
        String what = "history from the snapshot at " + base + " up to " + last;
        String why = "It was replaced by the ensemble's data. That is normal for a server that is new or far behind.";
        save(copy, () -> copyFrom(base, Zxid.NONE, copy, false, about(copy, what, why)));
        notices.addRoutine("saved the " + what + " in " + copy.places() + " before replacing it");
        rotation.rotate(kind);
    }

    /**
     * Saves the whole history, and returns the directories of the copy.
     *
     * @param base the snapshot that the history rests on; {@link Zxid#NONE} if unknown
     * @param cut the last zxid that stays; {@link Zxid#NONE} if the whole history goes
     */
    String keepConflicting(Conflict why, Zxid base, Zxid cut, Zxid last) throws IOException {
        String what = range(cut, last);
        HistoryCopy copy = HistoryCopy.next(files, layout, HistoryCopy.Kind.CONFLICTING);
        String about = about(copy, what, why.about);
        save(copy, () -> {
            switch (why) {
                case LEADER, SUSPECT -> copyFrom(withSpareSnapshot(base), cut, copy, false, about);
                // After a lost quorum, these files may be the last copy.
                case RECOVERY -> copyFrom(Zxid.NONE, cut, copy, true, about);
                case RESTORE -> {
                    try {
                        // The operator may have meant another restore point, which only the older files hold.
                        copyFrom(Zxid.NONE, cut, copy, false, about);
                    } catch (IOException e) {
                        // Without hard links, the disk may have room only for the newest files.
                        copy.delete();
                        copyFrom(withSpareSnapshot(base), cut, copy, false, about);
                    }
                }
            }
        });
        notices.add(why.line + what + "; a copy is saved in " + copy.places()
                + ". If you need that data, follow the steps in " + copy.aboutPath());
        rotation.rotate(HistoryCopy.Kind.CONFLICTING);
        return copy.places();
    }

    /** Describes a part of the history. Either end may be {@link Zxid#NONE}. */
    private static String range(Zxid after, Zxid last) {
        return "history" + (after.equals(Zxid.NONE) ? "" : " after " + after + ",")
                + (last.equals(Zxid.NONE) ? "" : " up to " + last);
    }

    private static void save(HistoryCopy copy, DiskWork work) throws IOException {
        try {
            work.run();
        } catch (IOException e) {
            try {
                copy.delete();
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw new IOException(
                    "no copy could be saved in " + copy.places() + ", so the history is unchanged: " + e.getMessage(),
                    e);
        }
    }

    /** Copies the bytes after the record {@code to}, including damaged ones, to a log of their own. */
    private void copyEnd(NumberedFile log, Zxid to, LogIndex index, String directory) throws IOException {
        long offset = LogFormat.HEADER_BYTES;
        LogRecord first;
        try (LogReader reader = LogReader.open(files, log.path())) {
            index.seek(reader, log.zxid(), to);
            first = reader.nextPastDamage();
            while (first != null && !first.entry().zxid().isAfter(to)) {
                offset = first.end();
                first = reader.nextPastDamage();
            }
            if (first == null && reader.end().kind() == LogReader.EndKind.CLEAN) {
                return;
            }
        }
        NumberedFile named =
                layout.logStartingAt(first == null ? to.next() : first.entry().zxid());
        // ZooKeeper can repeat a record at the start of the next log (DISK-R7), which then has this name.
        String name = files.exists(named.path()) ? log.name() : named.name();
        try (FileSystem.WritableFile target = files.openForWriting(directory + "/" + name)) {
            JuteWriter header = new JuteWriter(LogFormat.HEADER_BYTES);
            LogFormat.encodeHeader(header);
            target.write(0, ByteBuffer.wrap(header.array(), 0, LogFormat.HEADER_BYTES));
            FileCopy.range(files, log.path(), offset, Long.MAX_VALUE, target, LogFormat.HEADER_BYTES);
            target.force();
        }
    }

    /**
     * Copies the snapshots from {@code oldest} onward and their logs. {@link Zxid#NONE} selects all files.
     *
     * @param cut the zxid at which the log will be cut; {@link Zxid#NONE} if files will only be deleted
     */
    private void copyFrom(Zxid oldest, Zxid cut, HistoryCopy copy, boolean isPinned, String about) throws IOException {
        NumberedFile cutLog = layout.logs().stream()
                .filter(log -> !log.zxid().isAfter(cut))
                .reduce((earlier, later) -> later)
                .orElse(null);
        copy.create(isPinned);
        for (NumberedFile snapshot : layout.snapshots()) {
            if (!oldest.isAfter(snapshot.zxid())) {
                copy.add(snapshot, false);
            }
        }
        for (NumberedFile log : LogCursor.logsFrom(layout.logs(), new Zxid(oldest.value() + 1))) {
            copy.add(log, log.equals(cutLog));
        }
        copy.finish(about);
    }

    /** Returns where a copy must start to include {@code base} and two snapshots, in case one is damaged. */
    private Zxid withSpareSnapshot(Zxid base) throws IOException {
        List<NumberedFile> snapshots = layout.snapshots();
        Zxid second = snapshots.size() < 2 ? Zxid.NONE : snapshots.get(1).zxid();
        return base.equals(Zxid.NONE) || base.isAfter(second) ? second : base;
    }

    /** An operator can restore a backup under the name snapshot.0, so the zxid does not prove that a database is empty. */
    private boolean hasZnodesInSnapshot() throws IOException {
        AtomicBoolean isFound = new AtomicBoolean();
        for (NumberedFile snapshot : layout.snapshots()) {
            try {
                SnapshotReader.read(files, snapshot, piece -> {
                    if (piece instanceof SnapshotPiece.Nodes part
                            && !part.nodes().stream().allMatch(node -> node.czxid() == 0 && isReserved(node.path()))) {
                        isFound.set(true);
                    }
                });
            } catch (MalformedException unknown) {
                return true;
            }
        }
        return isFound.get();
    }

    private static boolean isReserved(String path) {
        return path.length() <= 1 || (path + "/").startsWith("/zookeeper/");
    }

    private static String about(HistoryCopy copy, String what, String why) {
        return String.format(Locale.ROOT, """
                Copy of data that this server had to discard: %s.
                %s

                To revert to this copy (the ensemble loses all later writes):
                1. Stop all servers.
                2. On each server, rename version-2 in dataDir and dataLogDir. If this copy is inside, its path changes too.
                3. On each server, create a new version-2 in both. Copy snapshot.* into that of dataDir, and log.* into that of dataLogDir,
                   from this server's %s
                4. Start all servers.

                If you do not need this copy, delete the directory. Newer copies displace it, unless it contains a file named keep.
                """, what, why, copy.places());
    }
}
