package io.matriarch.wire;

import java.nio.charset.StandardCharsets;

/**
 * Encodes strings as jute does. Each UTF-16 unit is encoded separately, so a character above U+FFFF takes six bytes.
 *
 * <pre>
 * unit up to U+007F  1 byte     up to U+07FF  2 bytes     above, surrogates too  3 bytes
 * </pre>
 *
 * <p>Compat: the output is byte-identical to ZooKeeper's. ZooKeeper's decoder supports only standard UTF-8 and turns such a surrogate pair
 * into U+FFFD. Deviation: Matriarch decodes both the pair and the standard four-byte form that other clients write. Otherwise a leader and
 * the servers that read its log would hold different strings.
 */
final class JuteText {
    private static final char REPLACEMENT = '\ufffd';
    /** The first byte of every encoded surrogate. */
    private static final int SURROGATE_LEAD = 0xed;

    private JuteText() {}

    /** Returns the encoded size of {@code text}. */
    static long length(String text) {
        long length = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            length += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
        }
        return length;
    }

    /** Writes {@code text} to {@code target} at index {@code at}, and returns the end index. The caller must ensure that it fits. */
    static int write(String text, byte[] target, int at) {
        int next = at;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                target[next++] = (byte) c;
            } else if (c < 0x800) {
                target[next++] = (byte) (0xc0 | (c >> 6));
                target[next++] = (byte) (0x80 | (c & 0x3f));
            } else {
                target[next++] = (byte) (0xe0 | (c >> 12));
                target[next++] = (byte) (0x80 | ((c >> 6) & 0x3f));
                target[next++] = (byte) (0x80 | (c & 0x3f));
            }
        }
        return next;
    }

    /** Decodes {@code length} bytes at index {@code at}. Invalid sequences become U+FFFD. */
    static String read(byte[] array, int at, int length) {
        // The JDK's decoder has a vectorized path for ASCII, and surrogate pairs are rare.
        String text = new String(array, at, length, StandardCharsets.UTF_8);
        return text.indexOf(REPLACEMENT) < 0 ? text : readPairs(array, at, length, text);
    }

    private static String readPairs(byte[] array, int at, int length, String otherwise) {
        byte[] standard = new byte[length];
        int end = at + length;
        int from = at;
        int to = 0;
        while (from < end) {
            if (from + 6 <= end && isSurrogate(array, from, 0xa0) && isSurrogate(array, from + 3, 0xb0)) {
                int codePoint = Character.toCodePoint(unit(array, from), unit(array, from + 3));
                standard[to++] = (byte) (0xf0 | (codePoint >> 18));
                standard[to++] = (byte) (0x80 | ((codePoint >> 12) & 0x3f));
                standard[to++] = (byte) (0x80 | ((codePoint >> 6) & 0x3f));
                standard[to++] = (byte) (0x80 | (codePoint & 0x3f));
                from += 6;
            } else {
                standard[to++] = array[from++];
            }
        }
        return to == length ? otherwise : new String(standard, 0, to, StandardCharsets.UTF_8);
    }

    /** Whether the next three bytes encode a surrogate whose second byte has the same high four bits as {@code second}. */
    private static boolean isSurrogate(byte[] array, int at, int second) {
        return (array[at] & 0xff) == SURROGATE_LEAD
                && (array[at + 1] & 0xf0) == second
                && (array[at + 2] & 0xc0) == 0x80;
    }

    private static char unit(byte[] array, int at) {
        return (char) (((array[at] & 0xf) << 12) | ((array[at + 1] & 0x3f) << 6) | (array[at + 2] & 0x3f));
    }
}
