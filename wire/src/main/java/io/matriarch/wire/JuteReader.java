package io.matriarch.wire;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the jute binary format (CLIENT-1, ZAB-1) from a byte range.
 *
 * <pre>
 * boolean  1 byte, nonzero is true      int, long  4, 8 bytes, big-endian
 * buffer   int length, bytes            ustring    int length, UTF-8
 * vector   int count, elements          (length or count -1 is null)
 * record   its fields, nothing else
 * </pre>
 *
 * Every method throws {@link MalformedException} if the input is truncated or a length is invalid. Lengths are checked before any memory is
 * allocated. Buffers are returned as slices of the range, not as copies.
 */
public final class JuteReader {
    private final byte[] array;
    private final int start;
    private final int end;
    private final int lengthLimit;
    private int at;

    /** Creates a reader in which buffers and strings are limited only by the remaining input. */
    public JuteReader(Bytes bytes) {
        this(bytes, Integer.MAX_VALUE);
    }

    /** Creates a reader that rejects buffers and strings longer than {@code lengthLimit} bytes. */
    public JuteReader(Bytes bytes, int lengthLimit) {
        this.array = bytes.array();
        this.start = bytes.offset();
        this.end = start + bytes.length();
        this.lengthLimit = lengthLimit;
        this.at = start;
    }

    /** Bytes not yet read. */
    public int remaining() {
        return end - at;
    }

    /** Bytes read so far. */
    public int position() {
        return at - start;
    }

    /** Moves to {@code position}, counted in bytes from the start. */
    public void seek(int position) {
        if (position < 0 || position > end - start) {
            throw new IndexOutOfBoundsException("position " + position + " of " + (end - start));
        }
        at = start + position;
    }

    /** Reads one byte. */
    public byte readByte() {
        need(1, "byte");
        return array[at++];
    }

    /** Reads one byte; any nonzero value is true. */
    public boolean readBoolean() {
        need(1, "boolean");
        return array[at++] != 0;
    }

    /** Reads a four-byte integer. */
    public int readInt() {
        need(4, "int");
        int value = BigEndian.getInt(array, at);
        at += 4;
        return value;
    }

    /** Returns the next four-byte integer without consuming it. */
    public int peekInt() {
        need(4, "int");
        return BigEndian.getInt(array, at);
    }

    /** Reads an eight-byte integer. */
    public long readLong() {
        need(8, "long");
        long value = BigEndian.getLong(array, at);
        at += 8;
        return value;
    }

    /** Reads a buffer as a slice of the range. Returns null if its length is -1. */
    public @Nullable Bytes readBuffer() {
        int length = readLength("buffer");
        if (length < 0) {
            return null;
        }
        Bytes value = Bytes.wrap(array, at, length);
        at += length;
        return value;
    }

    /** Reads a string. Returns null if its length is -1. Invalid UTF-8 becomes U+FFFD, as in ZooKeeper. */
    public @Nullable String readString() {
        int length = readLength("ustring");
        if (length < 0) {
            return null;
        }
        String value = JuteText.read(array, at, length);
        at += length;
        return value;
    }

    /** Reads a string that must not be null. {@code what} names the field in the error message. */
    public String readString(String what) {
        String value = readString();
        if (value == null) {
            throw new MalformedException("null " + what, position() - 4);
        }
        return value;
    }

    /**
     * Reads the count of a vector whose elements take at least {@code minElementBytes} each. Returns -1 for null. The count is checked
     * against the remaining input, so the caller can safely allocate that many elements.
     */
    public int readVectorCount(int minElementBytes) {
        int count = readInt();
        if (count < -1 || (long) count * minElementBytes > remaining()) {
            throw new MalformedException(
                    "vector of " + count + " elements with " + remaining() + " bytes left", position() - 4);
        }
        return count;
    }

    /** Reads a vector of non-null strings as an unmodifiable list. Returns null if the count is -1. */
    public @Nullable List<String> readStrings() {
        int count = readVectorCount(4);
        if (count <= 0) {
            return count < 0 ? null : List.of();
        }
        String[] values = new String[count];
        for (int i = 0; i < count; i++) {
            values[i] = readString("element of a vector");
        }
        return Collections.unmodifiableList(Arrays.asList(values));
    }

    /** Reads a vector of strings that must not be null. {@code what} names the field in the error message. */
    public List<String> readStrings(String what) {
        List<String> values = readStrings();
        if (values == null) {
            throw new MalformedException("null " + what, position() - 4);
        }
        return values;
    }

    /** Reads all remaining bytes as a slice. */
    public Bytes readRest() {
        return readRaw(remaining());
    }

    /** Reads exactly {@code length} bytes, without a length prefix, as a slice. */
    public Bytes readRaw(int length) {
        need(length, "bytes");
        Bytes value = Bytes.wrap(array, at, length);
        at += length;
        return value;
    }

    /** Skips a buffer or string, for stream decoders. Returns false if it is incomplete, in which case the position is unspecified. */
    public boolean trySkipBuffer() {
        if (remaining() < 4) {
            return false;
        }
        int length = readInt();
        checkLength(length, "buffer or ustring");
        if (length > end - at) {
            return false;
        }
        at += Math.max(length, 0);
        return true;
    }

    /** Skips {@code expected} if it comes next, and returns whether it did. */
    boolean skipIfNext(byte[] expected) {
        if (remaining() < expected.length
                || !Arrays.equals(array, at, at + expected.length, expected, 0, expected.length)) {
            return false;
        }
        at += expected.length;
        return true;
    }

    private int readLength(String what) {
        int length = readInt();
        checkLength(length, what);
        if (length > end - at) {
            throw new MalformedException(
                    what + " of " + length + " bytes with " + remaining() + " left", position() - 4);
        }
        return length;
    }

    private void checkLength(int length, String what) {
        if (length > lengthLimit) {
            throw new TooLargeException(what, length, lengthLimit, position() - 4);
        } else if (length < -1) {
            throw new MalformedException("unreasonable " + what + " length " + length, position() - 4);
        }
    }

    private void need(int count, String what) {
        if (count > end - at) {
            throw new MalformedException(what + " needs " + count + " bytes, " + remaining() + " left", position());
        }
    }
}
