package io.matriarch.wire.disk;

import io.matriarch.wire.Bytes;

/**
 * The result of reading one position of a log file with {@link LogFormat#frameAt}. The storage module decides how recovery handles each
 * verdict (DISK-2.4, DISK-2.5).
 *
 * @param verdict the classification of the bytes
 * @param payload the record's payload as a slice; empty unless the record is valid
 */
public record LogFrame(Verdict verdict, Bytes payload) {
    /** The classification of the bytes. */
    public enum Verdict {
        /** A complete record with a correct checksum. */
        RECORD,
        /** The window ends before the record does. */
        INCOMPLETE,
        /** The checksum and length are zero, which indicates preallocated space. */
        ZEROS,
        /** The length is invalid. */
        BAD_LENGTH,
        /** The last byte is not the end mark, as after a torn write. */
        BAD_END_MARK,
        /** The end mark is present, but the payload does not match the checksum. */
        BAD_CHECKSUM
    }

    static LogFrame of(Verdict verdict) {
        return new LogFrame(verdict, Bytes.EMPTY);
    }

    /** Returns the size of the whole record in the file. */
    public int sizeBytes() {
        return LogFormat.RECORD_OVERHEAD_BYTES + payload.length();
    }
}
