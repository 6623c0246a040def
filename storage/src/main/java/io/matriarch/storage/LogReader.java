package io.matriarch.storage;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.disk.LogFrame;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the records of one log file, and classifies its end as clean, torn or damaged (DISK-R1). The classification uses only the
 * bytes of the file. {@link LogReplay} decides what it means for the history.
 */
final class LogReader implements Closeable {
    /** Follows the size of a record or znode that exceeds the format's limit. */
    static final String FIXED_LIMIT_ADVICE =
            " (jute.maxbuffer does not raise this limit; if ZooKeeper wrote data that large,"
                    + " delete it there and take a snapshot)";

    /** clientId long, cxid int, zxid long, time long, type int (ZAB-6.1). */
    private static final int TXN_HEADER_BYTES = 32;

    private static final int INITIAL_WINDOW_BYTES = 64 << 10;
    private static final int LENGTH_AT = 8;
    private static final int ZXID_AT = 12;
    private static final byte[] ZEROS = new byte[4096];

    private final FileSystem.ReadableFile file;
    private final long fileSize;
    private byte[] window = new byte[INITIAL_WINDOW_BYTES];
    /** File offset of the window's first byte. */
    private long windowStart;

    private int windowLength;
    private long position;
    private boolean isHeaderRight;
    private @Nullable Zxid last;

    /**
     * A log record and its position.
     *
     * @param entry the zxid and a private copy of the payload
     * @param offset the file offset of this record
     * @param end the file offset of the next record
     */
    record LogRecord(LogEntry entry, long offset, long end) {
        /** Returns the fields that identify the request. Records with equal zxid and identity are the same transaction (DISK-R7). */
        Identity identity() {
            JuteReader in = new JuteReader(entry.payload());
            long clientId = in.readLong();
            int cxid = in.readInt();
            in.readLong();
            in.readLong();
            return new Identity(clientId, cxid, in.readInt());
        }
    }

    /** The header fields that distinguish transactions with the same zxid. */
    record Identity(long clientId, int cxid, int type) {}

    /** The ways in which a sequence of valid records can end. */
    enum EndKind {
        /** Only zeros follow, or nothing. */
        CLEAN,
        /** An interrupted write follows, and no valid record. */
        TORN,
        /** The file has no complete header and no valid record. */
        NO_HEADER,
        /** Invalid bytes are followed by valid records, or a fully written record has been corrupted. */
        DAMAGED
    }

    /**
     * The end of the records that can be read sequentially.
     *
     * @param offset the offset directly after the last valid record
     * @param reason a description of the problem, for the operator
     * @param later for {@link EndKind#DAMAGED}, the next valid record, if any
     * @param isLostSector for {@link EndKind#DAMAGED}, whether the damage is an unwritten sector within the last batch that may not have
     *     been fsynced; a crash can cause this
     */
    record LogEnd(
            EndKind kind,
            long offset,
            String reason,
            @Nullable LogRecord later,
            boolean isLostSector) {
        static LogEnd of(EndKind kind, long offset, String reason) {
            return new LogEnd(kind, offset, reason, null, false);
        }
    }

    private LogReader(FileSystem.ReadableFile file) throws IOException {
        this.file = file;
        this.fileSize = file.size();
        this.position = LogFormat.HEADER_BYTES;
    }

    static LogReader open(FileSystem files, String path) throws IOException {
        return new LogReader(files.openForReading(path));
    }

    /** Whether the file starts with a valid log header. If not, {@link #end} describes the problem. */
    boolean hasHeader() throws IOException {
        if (!isHeaderRight) {
            // Cached, because this is called for every record and rereading would move the window to the start of the
            // file.
            isHeaderRight = fileSize >= LogFormat.HEADER_BYTES && intAt(0) == LogFormat.MAGIC;
        }
        return isHeaderRight;
    }

    /** Returns the next record, or null if there is no valid one. In that case, {@link #end} gives the reason. */
    @Nullable
    LogRecord next() throws IOException {
        if (!hasHeader()) {
            return null;
        }
        LogRecord record = recordAt(position);
        if (record != null) {
            position = record.end();
            last = record.entry().zxid();
        }
        return record;
    }

    /** Like {@link #next}, but skips damage. A running server's log can have some, if a snapshot covers the lost records. */
    @Nullable
    LogRecord nextPastDamage() throws IOException {
        return nextPastDamageBefore(new Zxid(Long.MAX_VALUE));
    }

    /** Like {@link #next}, but skips damage that lies entirely before {@code needed}. */
    @Nullable
    LogRecord nextPastDamageBefore(Zxid needed) throws IOException {
        LogRecord record = next();
        LogRecord later = record == null ? end().later() : null;
        if (later == null || later.entry().zxid().isAfter(needed)) {
            return record;
        }
        resumeAt(later);
        return next();
    }

    /** Continues reading at {@code offset} if the record of {@code zxid} is there. Otherwise, the position stays. */
    void skipTo(Zxid zxid, long offset) throws IOException {
        LogRecord record = hasHeader() ? recordAt(offset) : null;
        if (record != null && record.entry().zxid().equals(zxid)) {
            position = offset;
        }
    }

    /** Continues reading at {@code record}, which {@link #end} found after the damage. */
    void resumeAt(LogRecord record) {
        position = record.offset();
        // An invalid header was part of the damage. Checking it again would cause an infinite loop.
        isHeaderRight = true;
    }

    /** Classifies the bytes after the last record that {@link #next} returned. Reads the rest of the file. */
    LogEnd end() throws IOException {
        boolean hasHeader = hasHeader();
        long from = hasHeader ? position : 0;
        long data = nextNonZero(from);
        if (data == fileSize) {
            return hasHeader
                    ? LogEnd.of(EndKind.CLEAN, from, "")
                    : LogEnd.of(EndKind.NO_HEADER, 0, "the file was created but its header was never written");
        }
        String reason = hasHeader ? describe(from) : "not a transaction log: bad magic";
        LogRecord later = search(Math.max(from, LogFormat.HEADER_BYTES));
        if (later != null) {
            boolean isUnwritten = hasHeader || isHeaderUnwritten();
            return new LogEnd(EndKind.DAMAGED, from, reason, later, isUnwritten && isLostSector(from, later.offset()));
        }
        if (!hasHeader && fileSize >= LogFormat.HEADER_BYTES && !isHeaderUnwritten()) {
            return new LogEnd(EndKind.DAMAGED, 0, reason, null, false);
        }
        if (!hasHeader) {
            return LogEnd.of(EndKind.NO_HEADER, from, reason);
        }
        return LogEnd.of(remnantAt(from).isTornEnd() ? EndKind.TORN : EndKind.DAMAGED, from, reason);
    }

    /** The bytes from {@code from} to the end of the data; valid until the next call to this reader. */
    RecordRemnant remnantAt(long from) throws IOException {
        int sector = FileSystem.SECTOR_BYTES;
        return remnant(from, Math.min(fileSize, (lastNonZero() / sector + 1) * sector));
    }

    private RecordRemnant remnant(long from, long to) throws IOException {
        int length =
                (int) Math.max(0, Math.min(to - from, LogFormat.MAX_PAYLOAD_BYTES + LogFormat.RECORD_OVERHEAD_BYTES));
        int index = load(from, length);
        return new RecordRemnant(Bytes.wrap(window, index, length), from);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private String describe(long at) throws IOException {
        if (fileSize - at < LogFormat.RECORD_OVERHEAD_BYTES) {
            return "the file ends inside a record";
        }
        int length = intAt(at + LENGTH_AT);
        if (length < TXN_HEADER_BYTES || length > LogFormat.MAX_PAYLOAD_BYTES) {
            long end = at + LogFormat.RECORD_OVERHEAD_BYTES + length;
            boolean isComplete =
                    length > LogFormat.MAX_PAYLOAD_BYTES && end <= fileSize && byteAt(end - 1) == LogFormat.END_MARK;
            return isComplete
                    ? "a record of " + length + " bytes, above the limit of " + LogFormat.MAX_PAYLOAD_BYTES + " bytes"
                            + FIXED_LIMIT_ADVICE
                    : "invalid record length " + length;
        }
        long end = at + LogFormat.RECORD_OVERHEAD_BYTES + length;
        if (end > fileSize) {
            return "the file ends inside a record";
        }
        return byteAt(end - 1) == LogFormat.END_MARK ? "the checksum is wrong" : "the end mark is missing";
    }

    /** Returns the valid record at offset {@code at}, or null. */
    private @Nullable LogRecord recordAt(long at) throws IOException {
        if (at > fileSize - LogFormat.RECORD_OVERHEAD_BYTES) {
            return null;
        }
        int length = intAt(at + LENGTH_AT);
        if (length < TXN_HEADER_BYTES || length > LogFormat.MAX_PAYLOAD_BYTES) {
            return null;
        }
        int frameBytes = LogFormat.RECORD_OVERHEAD_BYTES + length;
        // Check the end mark first, so that a torn length field does not cause a large read or allocation.
        if (frameBytes > fileSize - at || byteAt(at + frameBytes - 1) != LogFormat.END_MARK) {
            return null;
        }
        int index = load(at, frameBytes);
        LogFrame frame = LogFormat.frameAt(Bytes.wrap(window, 0, windowLength), index, LogFormat.MAX_PAYLOAD_BYTES);
        if (frame.verdict() != LogFrame.Verdict.RECORD) {
            return null;
        }
        Bytes payload = Bytes.wrap(frame.payload().toByteArray());
        JuteReader header = new JuteReader(payload);
        header.seek(ZXID_AT);
        return new LogRecord(new LogEntry(new Zxid(header.readLong()), payload), at, at + frameBytes);
    }

    /** Searches byte by byte from {@code from} for a valid record that is newer than the last valid one (DISK-R1). */
    private @Nullable LogRecord search(long from) throws IOException {
        long at = from;
        while (at <= fileSize - LogFormat.RECORD_OVERHEAD_BYTES) {
            // A record starts with four zero bytes and a nonzero checksum, so long runs of zeros can be skipped.
            long data = nextNonZero(at);
            if (data == fileSize) {
                return null;
            }
            at = Math.max(at, data - LENGTH_AT + 1);
            if (at <= fileSize - LogFormat.RECORD_OVERHEAD_BYTES && intAt(at) == 0) {
                LogRecord record = recordAt(at);
                if (record != null && (last == null || record.entry().zxid().isAfter(last))) {
                    return record;
                }
            }
            at++;
        }
        return null;
    }

    /**
     * Whether the bytes from {@code from} to the record at {@code later} look like a batch that was only partly on disk when the machine
     * crashed. Three conditions must hold: a sector still contains its preallocated zeros, the data ends before another batch could have
     * followed, and no single corrupted byte explains the damage.
     */
    private boolean isLostSector(long from, long later) throws IOException {
        if (lastNonZero() - from > TransactionLog.MAX_UNFORCED_BYTES) {
            return false;
        }
        long sectorEnd = Math.min(fileSize, (later / FileSystem.SECTOR_BYTES + 1) * FileSystem.SECTOR_BYTES);
        return remnant(from, sectorEnd).hasUnwrittenSector((int) (later - from));
    }

    /**
     * Whether the header is unwritten or partly written, so that each byte is either correct or zero. In that case the file was never
     * fsynced, because any fsync includes the header.
     */
    private boolean isHeaderUnwritten() throws IOException {
        JuteWriter expected = new JuteWriter(LogFormat.HEADER_BYTES);
        LogFormat.encodeHeader(expected);
        byte[] header = expected.array();
        for (int i = 0; i < LogFormat.HEADER_BYTES; i++) {
            byte found = byteAt(i);
            if (found != 0 && found != header[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns the offset of the first nonzero byte at or after {@code from}, or the file size if there is none. */
    private long nextNonZero(long from) throws IOException {
        for (long at = from; at < fileSize; at = windowStart + windowLength) {
            for (int i = load(at, 1); i < windowLength; i += ZEROS.length) {
                int count = Math.min(ZEROS.length, windowLength - i);
                int zeros = Arrays.mismatch(window, i, i + count, ZEROS, 0, count);
                if (zeros >= 0) {
                    return windowStart + i + zeros;
                }
            }
        }
        return fileSize;
    }

    private long lastNonZero() throws IOException {
        for (long end = fileSize; end > 0; ) {
            long start = Math.max(0, end - INITIAL_WINDOW_BYTES);
            int first = load(start, (int) (end - start));
            for (int i = first + (int) (end - start) - 1; i >= first; i--) {
                if (window[i] != 0) {
                    return windowStart + i;
                }
            }
            end = start;
        }
        return 0;
    }

    private int intAt(long at) throws IOException {
        int i = load(at, Integer.BYTES);
        return ByteBuffer.wrap(window).getInt(i);
    }

    private byte byteAt(long at) throws IOException {
        if (at >= windowStart && at < windowStart + windowLength) {
            return window[(int) (at - windowStart)];
        }
        ByteBuffer one = ByteBuffer.allocate(1);
        return file.read(at, one) == 1 ? one.get(0) : 0;
    }

    /** Loads {@code count} bytes at offset {@code at} into the window and returns their index there. The range must be within the file. */
    private int load(long at, int count) throws IOException {
        if (at < windowStart || at + count > windowStart + windowLength) {
            if (count > window.length) {
                window = new byte[count];
            }
            windowStart = at;
            windowLength = 0;
            ByteBuffer target = ByteBuffer.wrap(window);
            while (windowLength < count) {
                int read = file.read(at + windowLength, target);
                if (read <= 0) {
                    // The size was read when the file was opened. If the file has shrunk since, the missing part reads
                    // as zeros.
                    Arrays.fill(window, windowLength, count, (byte) 0);
                    windowLength = count;
                } else {
                    windowLength += read;
                }
            }
        }
        return (int) (at - windowStart);
    }
}
