package io.matriarch.storage;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.Event.LogRead.Progress;
import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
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
    private Function<Zxid, @Nullable Zxid> predecessors = first -> null;
    private @Nullable LogReader reader;

    /**
     * Creates a cursor that starts after {@code after}.
     *
     * @param logs the file that contains the start position, and all later files
     * @param upTo the last zxid to read
     * @param isStart whether {@code after} is the start of the known history
     */
    LogCursor(FileSystem files, List<NumberedFile> logs, Zxid after, Zxid upTo, boolean isStart) {
        this.files = files;
        this.logs = logs.iterator();
        this.upTo = upTo;
        this.last = after;
        this.isFound = isStart;
    }

    /** Uses what is known about the ends of epochs, so that records lost there are not skipped unnoticed (DISK-13). */
    void checkEpochsWith(DurableMarks marks) {
        predecessors = marks::predecessorOf;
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
                boolean isWhole = isFound && (last.equals(upTo) || upTo.counter() == 0);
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
        }
        return new Event.LogRead(readId, entries, Progress.MORE);
    }

    private boolean follows(Zxid zxid) {
        if (!zxid.startsEpochAfter(last)) {
            // (e,0) represents everything before (e,1).
            return zxid.directlyFollows(last) && (isFound || last.counter() == 0);
        }
        Zxid previous = predecessors.apply(zxid);
        return isFound && (previous == null || !previous.isAfter(last));
    }

    private @Nullable LogRecord nextRecord() throws IOException {
        while (true) {
            LogReader current = reader;
            LogRecord record = current == null ? null : current.next();
            if (record != null || !logs.hasNext()) {
                return record;
            }
            close();
            reader = LogReader.open(files, logs.next().path());
        }
    }

    @Override
    public void close() throws IOException {
        LogReader closing = reader;
        reader = null;
        if (closing != null) {
            closing.close();
        }
    }
}
