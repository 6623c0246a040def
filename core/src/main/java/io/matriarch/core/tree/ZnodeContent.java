package io.matriarch.core.tree;

import io.matriarch.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Packs the name and data of a znode into one immutable array. A separate string and array would take 40 more bytes.
 *
 * <pre>
 * length of the name, 1 byte, up to 254 | name in Latin-1 | data
 * 255 | 1: no data (null), 2: name in UTF-16 | length of the name in bytes, int | name | data
 * </pre>
 */
final class ZnodeContent {
    private static final int MARK = 0xff;
    private static final int NO_DATA = 1;
    private static final int WIDE = 2;
    private static final int LONG_HEADER_BYTES = 6;
    private static final int LENGTH_AT = 2;

    private ZnodeContent() {}

    /** Packs {@code data} with the name that starts at index {@code nameStart} of {@code path}. */
    static byte[] of(String path, int nameStart, @Nullable Bytes data) {
        int end = path.length();
        int units = 0;
        for (int i = nameStart; i < end; i++) {
            units |= path.charAt(i);
        }
        boolean isWide = units > 0xff;
        byte[] content = allocate(isWide ? 2 * (end - nameStart) : end - nameStart, isWide, data);
        int at = nameStart(content);
        if (!isWide) {
            copyLatin1(path, nameStart, content, at);
            return content;
        }
        for (int i = nameStart; i < end; i++) {
            char c = path.charAt(i);
            content[at++] = (byte) (c >> 8);
            content[at++] = (byte) c;
        }
        return content;
    }

    /** Like {@link #of}, but returns the array of {@code data} if it already has that content, as in a decoded snapshot. */
    static byte[] adopt(String path, int nameStart, @Nullable Bytes data) {
        if (data != null && data.offset() > 0) {
            byte[] array = data.array();
            if (!isLong(array)
                    && dataStart(array) == data.offset()
                    && dataLength(array) == data.length()
                    && isNameIn(array, path, nameStart, path.length())) {
                return array;
            }
        }
        return of(path, nameStart, data);
    }

    @SuppressWarnings("deprecation") // getBytes drops the high bytes, which are all zero here
    private static void copyLatin1(String path, int from, byte[] target, int at) {
        path.getBytes(from, path.length(), target, at);
    }

    /** Returns a new array with the same name and the given data. */
    static byte[] withData(byte[] content, @Nullable Bytes data) {
        int nameBytes = nameBytes(content);
        byte[] changed = allocate(nameBytes, isWide(content), data);
        System.arraycopy(content, nameStart(content), changed, nameStart(changed), nameBytes);
        return changed;
    }

    /** Returns the length of the array for the znode at {@code path}. */
    static long lengthOf(String path, @Nullable Bytes data) {
        int nameStart = path.lastIndexOf('/') + 1;
        long nameBytes = encodedBytes(path, nameStart);
        boolean isLong = needsLongHeader(nameBytes, nameBytes > path.length() - nameStart, data);
        return (isLong ? LONG_HEADER_BYTES : 1) + nameBytes + (data == null ? 0 : data.length());
    }

    private static boolean needsLongHeader(long nameBytes, boolean isWide, @Nullable Bytes data) {
        return data == null || isWide || nameBytes >= MARK;
    }

    private static byte[] allocate(int nameBytes, boolean isWide, @Nullable Bytes data) {
        boolean isLong = needsLongHeader(nameBytes, isWide, data);
        int dataStart = (isLong ? LONG_HEADER_BYTES : 1) + nameBytes;
        byte[] content = new byte[dataStart + (data == null ? 0 : data.length())];
        if (isLong) {
            content[0] = (byte) MARK;
            content[1] = (byte) ((data == null ? NO_DATA : 0) | (isWide ? WIDE : 0));
            ByteBuffer.wrap(content).putInt(LENGTH_AT, nameBytes);
        } else {
            content[0] = (byte) nameBytes;
        }
        if (data != null) {
            System.arraycopy(data.array(), data.offset(), content, dataStart, data.length());
        }
        return content;
    }

    // --- the name ------------------------------------------------------------------------------------------------

    static String name(byte[] content) {
        if (isWide(content)) {
            // Copy the chars directly, because a charset decoder would lose an unpaired surrogate.
            char[] units = new char[nameLength(content)];
            copyName(content, units, 0);
            return new String(units);
        }
        return new String(content, nameStart(content), nameBytes(content), StandardCharsets.ISO_8859_1);
    }

    /** Returns the size of {@code text} from index {@code start} as a name or string: one or two bytes per character. */
    static long encodedBytes(String text, int start) {
        int units = 0;
        for (int i = start; i < text.length(); i++) {
            units |= text.charAt(i);
        }
        return (units > 0xff ? 2L : 1L) * (text.length() - start);
    }

    /** Returns the length of the name in characters. */
    static int nameLength(byte[] content) {
        return isWide(content) ? nameBytes(content) / 2 : nameBytes(content);
    }

    /** Copies the name into {@code target} at index {@code start}. */
    static void copyName(byte[] content, char[] target, int start) {
        int length = nameLength(content);
        for (int i = 0; i < length; i++) {
            target[start + i] = nameCharAt(content, i);
        }
    }

    /** Copies a name that is not wide into {@code target}, so that it ends before index {@code end}. Returns the index of its start. */
    static int copyLatin1Name(byte[] content, byte[] target, int end) {
        int length = nameBytes(content);
        System.arraycopy(content, nameStart(content), target, end - length, length);
        return end - length;
    }

    /** Whether the name equals the range of {@code path} from {@code start} to {@code end}. */
    static boolean isNameIn(byte[] content, String path, int start, int end) {
        if (end - start != nameLength(content)) {
            return false;
        }
        if (isWide(content)) {
            return path.startsWith(name(content), start);
        }
        int at = nameStart(content);
        for (int i = start; i < end; i++) {
            if (path.charAt(i) != (content[at++] & 0xff)) {
                return false;
            }
        }
        return true;
    }

    private static char nameCharAt(byte[] content, int index) {
        int start = nameStart(content);
        return isWide(content)
                ? (char) ((content[start + 2 * index] & 0xff) << 8 | (content[start + 2 * index + 1] & 0xff))
                : (char) (content[start + index] & 0xff);
    }

    // --- the data ------------------------------------------------------------------------------------------------

    /** Returns the data as a slice of {@code content}, or null if the data is null. */
    static @Nullable Bytes data(byte[] content) {
        return isLong(content) && (content[1] & NO_DATA) != 0
                ? null
                : Bytes.wrap(content, dataStart(content), dataLength(content));
    }

    static int nameAndDataBytes(byte[] content) {
        return content.length - nameStart(content);
    }

    static int dataStart(byte[] content) {
        return nameStart(content) + nameBytes(content);
    }

    static int dataLength(byte[] content) {
        return content.length - dataStart(content);
    }

    // --- the header ----------------------------------------------------------------------------------------------

    private static boolean isLong(byte[] content) {
        return content[0] == (byte) MARK;
    }

    static boolean isWide(byte[] content) {
        return isLong(content) && (content[1] & WIDE) != 0;
    }

    private static int nameStart(byte[] content) {
        return isLong(content) ? LONG_HEADER_BYTES : 1;
    }

    private static int nameBytes(byte[] content) {
        return isLong(content) ? ByteBuffer.wrap(content).getInt(LENGTH_AT) : content[0] & 0xff;
    }
}
