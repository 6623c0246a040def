package io.matriarch.server.link;

import io.matriarch.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Holds received bytes until they are decoded. It grows only with data that has arrived, never with a declared length, and shrinks when it
 * is empty.
 */
public final class ReceiveBuffer {
    /** One full read of 64 KB, and the incomplete packet before it. */
    private static final int KEPT_BYTES = 80 * 1024;

    private static final byte[] NONE = new byte[0];

    private int keptBytes = KEPT_BYTES;
    private byte[] array = NONE;
    private int start;
    private int end;

    /** Appends the remaining bytes of {@code source}. */
    public void append(ByteBuffer source) {
        int count = source.remaining();
        reserve(count);
        source.get(array, end, count);
        end += count;
    }

    /** Appends a copy of {@code source}. */
    public void append(Bytes source) {
        reserve(source.length());
        System.arraycopy(source.array(), source.offset(), array, end, source.length());
        end += source.length();
    }

    /** Returns the number of unconsumed bytes. */
    public int length() {
        return end - start;
    }

    /** Returns the size of the array, including unused space. */
    public int capacity() {
        return array.length;
    }

    /** Returns a view of the unconsumed bytes, which is valid until the next append. */
    public Bytes view() {
        return Bytes.wrap(array, start, end - start);
    }

    /** Returns the next four bytes as a big-endian int without consuming them. At least four bytes must be available. */
    public int peekInt() {
        return (array[start] << 24)
                | (array[start + 1] & 0xff) << 16
                | (array[start + 2] & 0xff) << 8
                | (array[start + 3] & 0xff);
    }

    /** Consumes the next {@code count} bytes and returns a copy. */
    public Bytes take(int count) {
        Bytes taken = Bytes.wrap(Arrays.copyOfRange(array, start, start + count));
        skip(count);
        return taken;
    }

    /** Discards the next {@code count} bytes. */
    public void skip(int count) {
        start += count;
        if (start == end) {
            start = 0;
            end = 0;
            if (array.length > keptBytes) {
                array = NONE;
            }
        }
    }

    /** Sets the size up to which an empty buffer keeps its array, so that a stream of large frames need not grow it again each time. */
    public void keepUpTo(int bytes) {
        keptBytes = Math.max(KEPT_BYTES, bytes);
    }

    /** Frees unused space if there is more of it than {@code spareBytes}. */
    public void compact(int spareBytes) {
        if (array.length - length() > spareBytes) {
            array = Arrays.copyOfRange(array, start, end);
            start = 0;
            end = array.length;
        }
    }

    private void reserve(int count) {
        if (array.length - end >= count) {
            return;
        }
        int held = end - start;
        int needed = Math.addExact(held, count);
        byte[] target =
                needed <= array.length ? array : new byte[Math.max(needed, Math.min(2 * held, needed + (1 << 20)))];
        System.arraycopy(array, start, target, 0, held);
        array = target;
        start = 0;
        end = held;
    }
}
