package io.matriarch.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the jute binary format (see {@link JuteReader}) into a growing array. Reuse a writer with {@link #reset()} if the bytes are sent
 * immediately. Call {@link #toBytes()} if they are retained.
 */
public final class JuteWriter {
    private static final int DEFAULT_CAPACITY = 256;
    private static final int MAX_CAPACITY = Integer.MAX_VALUE - 8;

    /** A sharing writer never copies a buffer of this size. The server's memory accounting relies on that. */
    private static final int ALWAYS_SHARED_BYTES = 16 * 1024;

    /** A sharing writer moves its content out of a full array of this size, instead of doubling the array. */
    private static final int CHUNK_BYTES = 64 * 1024;

    /** Smaller buffers are copied until the output has this size. */
    private static final int COPIED_BYTES = 128 * 1024;

    /** A reference to a smaller buffer costs as much as a copy. */
    private static final int MIN_SHARED_BYTES = 512;

    private byte[] array;
    private int length;
    private boolean isSharing;
    private @Nullable List<Shared> shared;

    /** The size of the content that is not in the array. */
    private int sharedBytes;

    /** The content that has been moved out of the array. Its first piece starts at index 0 of a private copy. */
    private @Nullable List<Bytes> moved;

    /** A buffer that belongs before index {@code at} of the array. */
    private record Shared(int at, Bytes bytes) {}

    /** A writer that starts with a small array. */
    public JuteWriter() {
        this(DEFAULT_CAPACITY);
    }

    /** A writer that starts with {@code capacity} bytes. */
    public JuteWriter(int capacity) {
        array = new byte[Math.max(capacity, 16)];
    }

    /** Bytes written so far. */
    public int length() {
        return length;
    }

    /** Returns the backing array. Its first {@link #length()} bytes are valid until the next write. */
    public byte[] array() {
        return array;
    }

    /** Discards the content and keeps the array. */
    public void reset() {
        length = 0;
        isSharing = false;
        shared = null;
        moved = null;
        sharedBytes = 0;
    }

    /**
     * Like {@link #reset}, but until the next reset, long output refers to the buffers that are written instead of copying them. Those
     * buffers must never change. If {@link #totalLength} then exceeds {@link #length}, only {@link #pieces} returns the whole content,
     * and {@link #setInt} reaches only the header at its start.
     */
    public void resetToShare() {
        reset();
        isSharing = true;
    }

    /** Bytes written so far, including those of shared buffers. */
    public int totalLength() {
        return length + sharedBytes;
    }

    /** Returns the content in order, including shared buffers. Later writes never affect the result. */
    public List<Bytes> pieces() {
        List<Bytes> pieces = moved == null ? new ArrayList<>() : new ArrayList<>(moved);
        copyTo(pieces);
        return pieces;
    }

    private void copyTo(List<Bytes> pieces) {
        byte[] own = Arrays.copyOf(array, length);
        int from = 0;
        for (Shared next : shared == null ? List.<Shared>of() : shared) {
            pieces.add(Bytes.wrap(own, from, next.at - from));
            pieces.add(next.bytes);
            from = next.at;
        }
        pieces.add(Bytes.wrap(own, from, length - from));
    }

    /**
     * Returns the content and resets the writer. A nearly full array is handed over; otherwise the content is copied. Later writes never
     * affect the result.
     */
    public Bytes toBytes() {
        int written = length;
        length = 0;
        if (written == 0) {
            return Bytes.EMPTY;
        }
        if (array.length - written <= written >> 3) {
            Bytes result = Bytes.wrap(array, 0, written);
            array = Bytes.EMPTY.array(); // most writers are not used again
            return result;
        }
        return Bytes.wrap(Arrays.copyOf(array, written));
    }

    /** Writes one byte. */
    public void writeByte(int value) {
        reserve(1);
        array[length++] = (byte) value;
    }

    /** Writes one byte, 1 or 0. */
    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    /** Writes a four-byte integer. */
    public void writeInt(int value) {
        reserve(4);
        BigEndian.putInt(array, length, value);
        length += 4;
    }

    /** Overwrites the four bytes at {@code at} that were written before. */
    public void setInt(int at, int value) {
        int end = moved == null ? length : moved.get(0).length();
        if (at < 0 || at > end - 4) {
            throw new IndexOutOfBoundsException("int at " + at + " of " + end);
        }
        BigEndian.putInt(moved == null ? array : moved.get(0).array(), at, value);
    }

    /** Writes an eight-byte integer. */
    public void writeLong(long value) {
        reserve(8);
        BigEndian.putLong(array, length, value);
        length += 8;
    }

    /** Writes the length and the bytes, or length -1 for null. */
    public void writeBuffer(@Nullable Bytes value) {
        if (value == null) {
            writeInt(-1);
            return;
        }
        writeInt(value.length());
        writeRaw(value);
    }

    /** Writes the bytes without a length prefix. */
    public void writeRaw(Bytes value) {
        if (isSharing && tryShare(value)) {
            return;
        }
        reserve(value.length());
        System.arraycopy(value.array(), value.offset(), array, length, value.length());
        length += value.length();
    }

    private boolean tryShare(Bytes value) {
        boolean isLong = (long) totalLength() + value.length() > COPIED_BYTES;
        if (value.length() < (isLong ? MIN_SHARED_BYTES : ALWAYS_SHARED_BYTES)) {
            return false;
        }
        shared = shared == null ? new ArrayList<>() : shared;
        shared.add(new Shared(length, value));
        sharedBytes = Math.addExact(sharedBytes, value.length());
        return true;
    }

    /**
     * Writes the length and the bytes, or length -1 for null. The encoding is UTF-8, except that a character above U+FFFF is written as two
     * surrogates of three bytes each, as ZooKeeper does.
     */
    public void writeString(@Nullable String value) {
        if (value == null) {
            writeInt(-1);
            return;
        }
        int chars = value.length();
        reserve((long) chars + 4);
        byte[] target = array;
        int at = length + 4;
        for (int i = 0; i < chars; i++) {
            char c = value.charAt(i);
            if (c >= 0x80) {
                writeBeyondAscii(value);
                return;
            }
            target[at++] = (byte) c;
        }
        BigEndian.putInt(target, length, chars);
        length = at;
    }

    private void writeBeyondAscii(String value) {
        long bytes = JuteText.length(value);
        reserve(bytes + 4);
        BigEndian.putInt(array, length, (int) bytes);
        length = JuteText.write(value, array, length + 4);
    }

    /** Writes the count and the strings, or count -1 for null. */
    public void writeStrings(@Nullable List<String> values) {
        if (values == null) {
            writeInt(-1);
            return;
        }
        writeInt(values.size());
        if (values instanceof EncodedStrings encoded) {
            encoded.writeTo(this);
            return;
        }
        for (String value : values) {
            writeString(value);
        }
    }

    /** Returns the number of bytes that {@link #writeBuffer} writes. */
    public static long sizeOf(@Nullable Bytes value) {
        return 4L + (value == null ? 0 : value.length());
    }

    /** Returns the number of bytes that {@link #writeString} writes. */
    public static long sizeOf(@Nullable String value) {
        return 4L + (value == null ? 0 : JuteText.length(value));
    }

    /** Returns the number of bytes that {@link #writeStrings} writes. */
    public static long sizeOf(@Nullable List<String> values) {
        long size = 4;
        for (int i = 0; values != null && i < values.size(); i++) {
            size += sizeOf(values.get(i));
        }
        return size;
    }

    /** Makes room for {@code otherBytes} and these buffers at once. Growing by doubling would copy a long list several times. */
    public void reserveFor(long otherBytes, List<Bytes> buffers) {
        if (isSharing) {
            return;
        }
        long bytes = otherBytes;
        for (Bytes buffer : buffers) {
            bytes += Integer.BYTES + buffer.length();
        }
        reserve(bytes);
    }

    private void reserve(long more) {
        if (more > array.length - length) {
            makeRoom(more);
        }
    }

    private void makeRoom(long more) {
        if (isSharing && length > 0 && array.length >= CHUNK_BYTES) {
            moved = moved == null ? new ArrayList<>() : moved;
            copyTo(moved);
            shared = null;
            sharedBytes = Math.addExact(sharedBytes, length);
            length = 0;
        }
        if (more > array.length - length) {
            grow(length + more);
        }
    }

    private void grow(long needed) {
        if (needed > MAX_CAPACITY) {
            throw new IllegalStateException("a record of " + needed + " bytes does not fit into one array");
        }
        array = Arrays.copyOf(array, (int) Math.min(MAX_CAPACITY, Math.max(needed, array.length * 2L)));
    }
}
