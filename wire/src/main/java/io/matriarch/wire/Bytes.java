package io.matriarch.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An immutable view of a range of a byte array, so that slicing and decoding need no copies. The caller must not modify an array after
 * wrapping it. A small slice retains the whole array, so call {@link #compact()} before storing one for a long time.
 */
public final class Bytes {
    /** The empty range, which is distinct from a null jute buffer. */
    public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

    private static final int SHOWN = 32;

    private final byte[] array;
    private final int offset;
    private final int length;

    private Bytes(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
    }

    /** Wraps {@code array}, which must not be modified afterward. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array, 0, array.length);
    }

    /** Wraps {@code length} bytes of {@code array} starting at {@code offset}. The array must not be modified afterward. */
    public static Bytes wrap(byte[] array, int offset, int length) {
        if ((offset | length) < 0 || length > array.length - offset) {
            throw new IndexOutOfBoundsException(
                    "range " + offset + "+" + length + " of an array of " + array.length + " bytes");
        }
        return new Bytes(array, offset, length);
    }

    /** Returns a copy of {@code array}. */
    public static Bytes copyOf(byte[] array) {
        return wrap(array.clone());
    }

    /** The UTF-8 form of {@code text}. */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    public int length() {
        return length;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    /** The byte at {@code index}, 0 to length - 1. */
    public byte byteAt(int index) {
        if (index < 0 || index >= length) {
            throw new IndexOutOfBoundsException("byte " + index + " of " + length);
        }
        return array[offset + index];
    }

    /** The bytes {@code from} (inclusive) to {@code to} (exclusive), sharing the array. */
    public Bytes slice(int from, int to) {
        if (from < 0 || to < from || to > length) {
            throw new IndexOutOfBoundsException("slice " + from + " to " + to + " of " + length);
        }
        return new Bytes(array, offset + from, to - from);
    }

    /** Returns the same content backed by an array of exactly this length. Copies only if necessary. */
    public Bytes compact() {
        return length == array.length ? this : wrap(toByteArray());
    }

    /** Returns a copy of the content. */
    public byte[] toByteArray() {
        return Arrays.copyOfRange(array, offset, offset + length);
    }

    /** Returns the backing array, for codecs and channels. It must not be modified. The content starts at {@link #offset()}. */
    public byte[] array() {
        return array;
    }

    /** Returns the index in {@link #array()} at which the content starts. */
    public int offset() {
        return offset;
    }

    /** The content as text; byte sequences that are not UTF-8 become U+FFFD. */
    public String asUtf8() {
        return new String(array, offset, length, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes b
                && Arrays.equals(array, offset, offset + length, b.array, b.offset, b.offset + b.length);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = offset; i < offset + length; i++) {
            hash = 31 * hash + array[i];
        }
        return hash;
    }

    /** Length and the first bytes in hex. */
    @Override
    public String toString() {
        int shown = Math.min(length, SHOWN);
        return length + " bytes " + HexFormat.of().formatHex(array, offset, offset + shown)
                + (shown < length ? "…" : "");
    }
}
