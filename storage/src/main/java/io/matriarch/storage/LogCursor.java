package io.matriarch.storage;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.Event.LogRead.Progress;
import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.EndKind;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of the log in batches for a learner, while the log grows (ZAB-8.1 case 5, DISK-R10, DISK-R11).
 *
 * <p>The range starts directly after a position that the log must contain. That position is a record, the start of the known history, or
 * the start of an epoch whose first record is present. The entries must be contiguous.
 */
final class LogCursor implements Closeable {
    /** The target size of a batch. A single entry may exceed it. */
    private static final int PIECE_BYTES = 256 << 10;

    /** The maximum bytes that one call skips while searching for the start position. Log fsyncs wait during the call. */
    private static final int SEARCH_BYTES = 256 << 10;

    private final FileSystem files;
    private final Iterator<NumberedFile> logs;
    private final Zxid upTo;
    private Zxid last;
    private boolean isFound;
    private final DurableMarks marks;
    private final LogIndex index;

    /** The files from that of the last record on. The last one is being read. */
    private final Deque<LogReader> readers = new ArrayDeque<>();

    /**
     * Creates a cursor that starts after {@code after}.
     *
     * @param logs the file that contains the start position, and all later files
     * @param upTo the last zxid to read
     * @param isStart whether {@code after} is the start of the known history
     */
    LogCursor(
            FileSystem files,
            DurableMarks marks,
            LogIndex index,
            List<NumberedFile> logs,
            Zxid after,
            Zxid upTo,
            boolean isStart) {
        this.marks = marks;
        this.index = index;
        this.files = files;
        this.logs = logs.iterator();
        this.upTo = upTo;
        this.last = after;
        this.isFound = isStart;
    }

    /** Returns the logs from the newest one that starts at or before {@code zxid}, or all logs if none does. */
    static List<NumberedFile> logsFrom(List<NumberedFile> all, Zxid zxid) {
        int first = 0;
        for (int i = 0; i < all.size() && !all.get(i).zxid().isAfter(zxid); i++) {
            first = i;
        }
        return all.subList(first, all.size());
    }

    /** Reads the next batch, which may be empty. Call again only if the result is {@link Progress#MORE}. */
    Event.LogRead next(long readId) throws IOException {
        List<LogEntry> entries = new ArrayList<>();
        long pieceBytes = 0;
        long searchedBytes = 0;
        while (pieceBytes < PIECE_BYTES && searchedBytes < SEARCH_BYTES) {
            LogRecord record = nextRecord();
            if (record == null || record.entry().zxid().isAfter(upTo)) {
                // A history can end at a snapshot label (e,0), which has no log record.
                boolean isWhole = isFound && (last.equals(upTo) || (upTo.counter() == 0 && lacksNothingBefore(record)));
                return new Event.LogRead(readId, entries, isWhole ? Progress.DONE : Progress.UNAVAILABLE);
            }
            Zxid zxid = record.entry().zxid();
            int bytes = record.entry().payload().length();
            if (!zxid.isAfter(last)) {
                isFound |= zxid.equals(last);
                searchedBytes += bytes;
            } else if (follows(zxid)) {
                isFound = true;
                entries.add(record.entry());
                pieceBytes += bytes;
                last = zxid;
                if (zxid.equals(upTo)) {
                    return new Event.LogRead(readId, entries, Progress.DONE);
                }
            } else {
                return new Event.LogRead(readId, List.of(), Progress.UNAVAILABLE);
            }
            closeAllBut(1);
        }
        return new Event.LogRead(readId, entries, Progress.MORE);
    }

    /** Whether no record is missing between the last one and {@code next}, which is null at the end of the log. */
    private boolean lacksNothingBefore(@Nullable LogRecord next) throws IOException {
        return next != null
                ? follows(next.entry().zxid())
                : !marks.highWater().isAfter(last) && !endsInDamage(readers.size());
    }

    private boolean follows(Zxid zxid) throws IOException {
        if (!zxid.startsEpochAfter(last)) {
            // (e,0) represents everything before (e,1).
            return zxid.directlyFollows(last) && (isFound || last.counter() == 0);
        }
        // The zxids do not show whether the end of the earlier epoch is missing (DISK-13).
        Zxid previous = marks.predecessorOf(zxid);
        return isFound && (previous == null ? !endsInDamage(readers.size() - 1) : !previous.isAfter(last));
    }

    /** Whether one of the first {@code count} open files has unreadable bytes after its last record. Reads them to their ends. */
    private boolean endsInDamage(int count) throws IOException {
        for (LogReader reader : readers.stream().limit(count).toList()) {
            EndKind kind = reader.end().kind();
            if (kind == EndKind.DAMAGED || kind == EndKind.TORN) {
                return true;
            }
        }
        return false;
    }

    private @Nullable LogRecord nextRecord() throws IOException {
        while (true) {
            LogRecord record = readers.isEmpty() ? null : readers.getLast().next();
            if (record != null || !logs.hasNext()) {
                return record;
            }
            NumberedFile log = logs.next();
            readers.addLast(LogReader.open(files, log.path()));
            index.seek(readers.getLast(), log.zxid(), last);
        }
    }

    private void closeAllBut(int count) throws IOException {
        while (readers.size() > count) {
            readers.removeFirst().close();
        }
    }

    @Override
    public void close() throws IOException {
        closeAllBut(0);
    }
}
