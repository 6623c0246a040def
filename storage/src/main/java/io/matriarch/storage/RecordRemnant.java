package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.util.zip.Adler32;

/**
 * The bytes at an offset where a log record should start and does not. Distinguishes a torn write from corruption (DISK-R1).
 *
 * <p>The log is written over zeros, and a disk writes a sector entirely or not at all. An interrupted write therefore leaves a
 * record that stops early, or a record with a sector of zeros in it. Any other invalid record was complete once.
 */
final class RecordRemnant {
    private static final int LENGTH_AT = 8;
    private static final int ZXID_AT = 12;
    private static final int TXN_HEADER_BYTES = 32;

    /** A record has more nonzero bytes than this: its checksum, length, zxid, time and end mark. */
    private static final int MAX_STRAY_BYTES = 8;

    private final Bytes bytes;
    private final long offset;
    private final int dataLength;

    /** @param bytes from {@code offset} to the end of the sector with the next valid record, or of the last sector with data */
    RecordRemnant(Bytes bytes, long offset) {
        this.bytes = bytes;
        this.offset = offset;
        int length = bytes.length();
        while (length > 0 && bytes.byteAt(length - 1) == 0) {
            length--;
        }
        this.dataLength = length;
    }

    /** Whether an interrupted write explains these bytes, given that no valid record follows. */
    boolean isTornEnd() {
        if (isStray()) {
            return true;
        }
        int frameBytes = frameBytes();
        boolean stopsEarly = frameBytes > dataLength && !hasPayloadWithWrongLength();
        return stopsEarly || hasUnwrittenSector(frameBytes < 0 || frameBytes > dataLength ? dataLength : frameBytes);
    }

    /** Whether the first {@code length} bytes contain a sector that was never written, rather than zeros in a record's data. */
    boolean hasUnwrittenSector(int length) {
        int sector = FileSystem.SECTOR_BYTES;
        for (int start = 0, end = sector - (int) (offset % sector); start < length; start = end, end += sector) {
            // Every record starts with four zero bytes.
            if (end > Integer.BYTES && isZero(start, Math.min(end, bytes.length()))) {
                return start == 0 || !SingleByteCorruption.explains(bytes.slice(0, length));
            }
        }
        return false;
    }

    /** Whether the data is exactly as long as its length field says, so that no further record is hidden in it. */
    boolean isOneRecord() {
        return frameBytes() == dataLength;
    }

    /** The zxid field as it reads now; {@link Zxid#NONE} if it is cut off. */
    Zxid zxid() {
        int at = LogFormat.RECORD_PREFIX_BYTES + ZXID_AT;
        return bytes.length() < at + Long.BYTES
                ? Zxid.NONE
                : new Zxid(new JuteReader(bytes.slice(at, at + Long.BYTES)).readLong());
    }

    private boolean isStray() {
        int count = 0;
        for (int i = 0; i < dataLength && count <= MAX_STRAY_BYTES; i++) {
            count += bytes.byteAt(i) == 0 ? 0 : 1;
        }
        return count <= MAX_STRAY_BYTES;
    }

    /** The size of the record according to its length field; -1 if that is invalid. */
    private int frameBytes() {
        if (dataLength < LogFormat.RECORD_PREFIX_BYTES) {
            return -1;
        }
        int length = new JuteReader(bytes.slice(LENGTH_AT, LogFormat.RECORD_PREFIX_BYTES)).readInt();
        return length < TXN_HEADER_BYTES || length > LogFormat.MAX_PAYLOAD_BYTES
                ? -1
                : LogFormat.RECORD_OVERHEAD_BYTES + length;
    }

    /** Whether a shorter payload matches the checksum and is followed by an end mark. */
    private boolean hasPayloadWithWrongLength() {
        long stored = new JuteReader(bytes).readLong();
        Adler32 adler = new Adler32();
        for (int i = LogFormat.RECORD_PREFIX_BYTES; i < dataLength; i++) {
            if (bytes.byteAt(i) == LogFormat.END_MARK && adler.getValue() == stored) {
                return true;
            }
            adler.update(bytes.byteAt(i));
        }
        return false;
    }

    private boolean isZero(int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes.byteAt(i) != 0) {
                return false;
            }
        }
        return true;
    }
}
