package io.matriarch.keys.internal;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.spec.InvalidKeySpecException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One ASN.1 value in DER encoding. The JDK has no public API for this format. Supports only single-byte tags. */
public final class Der {
    public static final int INTEGER = 0x02;
    public static final int OCTET_STRING = 0x04;
    public static final int SEQUENCE = 0x30;

    private static final int LONG_LENGTH = 0x80;
    private static final int MAX_LENGTH_BYTES = 3;

    private final int tag;
    private final byte[] content;

    private Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    int tag() {
        return tag;
    }

    public byte[] content() {
        return content.clone();
    }

    /** Encodes a value whose content is the concatenation of {@code parts}. */
    public static byte[] encode(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_LENGTH) {
            out.write(length);
        } else {
            int count = (BigInteger.valueOf(length).bitLength() + 7) / 8;
            out.write(LONG_LENGTH | count);
            for (int i = count - 1; i >= 0; i--) {
                out.write(length >>> (8 * i));
            }
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    /** Returns the elements of an encoded sequence. */
    public static List<Der> elementsOf(byte[] sequence) throws InvalidKeySpecException {
        List<Der> outer = split(sequence);
        if (outer.size() != 1 || outer.get(0).tag != SEQUENCE) {
            throw malformed();
        }
        return split(outer.get(0).content);
    }

    private static List<Der> split(byte[] bytes) throws InvalidKeySpecException {
        List<Der> values = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            if (bytes.length - at < 2) {
                throw malformed();
            }
            int tag = bytes[at++] & 0xFF;
            int length = bytes[at++] & 0xFF;
            if (length >= LONG_LENGTH) {
                int count = length - LONG_LENGTH;
                if (count > MAX_LENGTH_BYTES || count > bytes.length - at) {
                    throw malformed();
                }
                length = new BigInteger(1, bytes, at, count).intValue();
                at += count;
            }
            if (length > bytes.length - at) {
                throw malformed();
            }
            values.add(new Der(tag, Arrays.copyOfRange(bytes, at, at + length)));
            at += length;
        }
        return values;
    }

    private static InvalidKeySpecException malformed() {
        return new InvalidKeySpecException("invalid DER encoding");
    }
}
