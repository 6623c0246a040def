package io.matriarch.storage;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.EndKind;
import io.matriarch.storage.LogReader.LogEnd;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.Serial;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads past transactions from the log of a running server. Can be used on any thread while the server writes, and does not modify any
 * file.
 */
public final class PastLog {
    private final FileSystem files;
    private final DataDirLayout layout;

    /** Creates a reader for the server whose directories are given by {@code options}. */
    public PastLog(FileSystem files, StorageOptions options) {
        this.files = files;
        this.layout = new DataDirLayout(files, options);
    }

    /** Returns the zxid after which the log is still complete, or null if unknown. */
    public @Nullable Zxid start() throws IOException {
        ContiguityMarker mark = new ContiguityMarker(files, layout);
        mark.load();
        List<NumberedFile> logs = layout.logs();
        if (mark.start().equals(Zxid.NONE)) {
            return null;
        } else if (logs.isEmpty() || mark.isStartIn(logs)) {
            return mark.start();
        }
        Zxid oldest = before(logs.get(0));
        return oldest.isAfter(mark.start()) ? oldest : mark.start();
    }

    /** Signals that records are damaged or missing. All records before them were delivered. */
    public static final class GapException extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final long resumeAfter;

        private GapException(String problem, Zxid resumeAfter) {
            super(problem);
            this.resumeAfter = resumeAfter.value();
        }

        /** Returns the zxid after which a new read can start: the start of the next log file, or the end of the requested range. */
        public Zxid resumeAfter() {
            return new Zxid(resumeAfter);
        }
    }

    /**
     * Passes the entries after {@code after} to {@code consumer} in order, until it returns false.
     *
     * @param after the exclusive start of the range; must not be before {@link #start}
     * @param upTo the last zxid to read; newer entries may be uncommitted
     * @return whether the whole range was read; the newest entries may not have been written yet
     * @throws GapException if a log file that covers a part of the range is damaged, unreadable or missing
     */
    public boolean read(Zxid after, Zxid upTo, Predicate<LogEntry> consumer) throws IOException {
        List<NumberedFile> logs = LogCursor.logsFrom(layout.logs(), after.next());
        if (!upTo.isAfter(after) || logs.isEmpty()) {
            return !upTo.isAfter(after) || upTo.counter() == 0;
        }
        Zxid last = before(logs.get(0));
        for (int i = 0; i < logs.size(); i++) {
            NumberedFile log = logs.get(i);
            if (!follows(last, log.zxid()) || hasSnapshotBetween(last, log.zxid())) {
                throw new GapException(
                        "the transactions between " + last + " and " + log.path() + " are missing", before(log));
            }
            boolean isNewest = i == logs.size() - 1;
            String problem;
            try (LogReader reader = LogReader.open(files, log.path())) {
                LogRecord record = reader.nextPastDamageBefore(after.next());
                while (record != null
                        && (!record.entry().zxid().isAfter(last)
                                || !record.entry().zxid().isAfter(after.next())
                                || follows(last, record.entry().zxid()))) {
                    Zxid zxid = record.entry().zxid();
                    if (zxid.isAfter(upTo)) {
                        // A history can end at a snapshot label (e,0), which has no log record.
                        return upTo.counter() == 0;
                    } else if (zxid.isAfter(last) && zxid.isAfter(after) && !consumer.test(record.entry())) {
                        return false;
                    } else if (zxid.equals(upTo)) {
                        return true;
                    }
                    last = zxid.isAfter(last) ? zxid : last;
                    record = reader.nextPastDamageBefore(after.next());
                }
                problem = record == null ? damageAtEnd(reader, log, isNewest) : "lacks the transaction after " + last;
            } catch (IOException e) {
                problem = "cannot be read: " + e;
            }
            if (problem != null) {
                throw new GapException(log.path() + " " + problem, isNewest ? upTo : before(logs.get(i + 1)));
            }
        }
        return upTo.counter() == 0;
    }

    private static boolean follows(Zxid last, Zxid zxid) {
        return !zxid.isAfter(last) || zxid.directlyFollows(last);
    }

    /** Detects a missing end of an epoch, which the zxids in the logs do not reveal. */
    private boolean hasSnapshotBetween(Zxid last, Zxid next) throws IOException {
        return next.epoch() > last.epoch()
                && layout.snapshots().stream()
                        .map(NumberedFile::zxid)
                        .anyMatch(zxid -> zxid.counter() != 0 && zxid.isAfter(last) && next.isAfter(zxid));
    }

    /** Describes the damage after the last record of {@code reader}, or returns null if there is none. */
    private @Nullable String damageAtEnd(LogReader reader, NumberedFile log, boolean isNewest) throws IOException {
        LogEnd end = reader.end();
        boolean isDamaged = isNewest
                ? end.kind() == EndKind.DAMAGED && stillEndsAt(log, end.offset())
                : end.kind() == EndKind.DAMAGED || end.kind() == EndKind.TORN;
        return isDamaged ? "is damaged at offset " + end.offset() + ": " + end.reason() : null;
    }

    /** Reads the log again, because records that the server appended during the first read can look like damage. */
    private boolean stillEndsAt(NumberedFile log, long offset) throws IOException {
        try (LogReader reader = LogReader.open(files, log.path())) {
            for (LogRecord record = reader.next(); record != null; record = reader.next()) {
                if (record.end() > offset) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Returns the snapshots in the data directory, newest first. */
    public List<StoredFile> snapshots() throws IOException {
        return layout.snapshots().stream()
                .map(file -> new StoredFile(file.directory(), file.name(), file.zxid()))
                .toList();
    }

    /** Returns the zxid before the first record of {@code log}, based on the file name. */
    private static Zxid before(NumberedFile log) {
        return new Zxid(log.zxid().value() - 1);
    }
}
