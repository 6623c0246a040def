package io.matriarch.storage;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.LogReader.EndKind;
import io.matriarch.storage.LogReader.LogEnd;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads all readable records of one log file and continues past damage. Does not modify the file (DISK-2, DISK-R1). */
public final class LogScan {
    private LogScan() {}

    /** Receives records and damage in file order. */
    public interface Visitor {
        /**
         * Receives a record with a valid checksum.
         *
         * @param offset the file offset of the record
         * @param sizeBytes the size of the whole record, including its framing
         * @return whether to continue
         */
        boolean takeRecord(LogEntry entry, long offset, int sizeBytes) throws IOException;

        /** Receives bytes that are neither a record nor preallocated space. */
        void takeDamage(Damage damage) throws IOException;
    }

    /**
     * A range of bytes that is not a valid record.
     *
     * @param offset the file offset of the range
     * @param what a description of the problem
     * @param next the zxid of the next valid record; null if there is none
     * @param nextOffset the file offset of that record, or -1
     * @param hasRecords whether a valid record precedes the range in this file
     * @param isTorn whether an interrupted write at the end of the file explains the bytes
     */
    public record Damage(
            long offset, String what, @Nullable Zxid next, long nextOffset, boolean hasRecords, boolean isTorn) {}

    /** Reads {@code file} from its beginning. */
    public static void read(FileSystem files, StoredFile file, Visitor visitor) throws IOException {
        try (LogReader reader = LogReader.open(files, file.path())) {
            boolean hasRecords = false;
            while (true) {
                for (LogRecord record = reader.next(); record != null; record = reader.next()) {
                    hasRecords = true;
                    int sizeBytes = (int) (record.end() - record.offset());
                    if (!visitor.takeRecord(record.entry(), record.offset(), sizeBytes)) {
                        return;
                    }
                }
                LogEnd end = reader.end();
                if (end.kind() == EndKind.CLEAN) {
                    return;
                }
                LogRecord later = end.later();
                visitor.takeDamage(new Damage(
                        end.offset(),
                        end.reason(),
                        later == null ? null : later.entry().zxid(),
                        later == null ? -1 : later.offset(),
                        hasRecords,
                        end.kind() != EndKind.DAMAGED));
                if (later == null) {
                    return;
                }
                reader.resumeAt(later);
            }
        }
    }
}
