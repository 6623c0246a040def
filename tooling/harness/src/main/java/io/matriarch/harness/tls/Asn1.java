package io.matriarch.harness.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/** Encodes ASN.1 values in DER. The JDK has no public API for this format. */
public final class Asn1 {
    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int OBJECT_IDENTIFIER = 0x06;
    public static final int SEQUENCE = 0x30;

    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int LONG_LENGTH = 0x80;
    private static final Instant UTC_TIME_END = Instant.parse("2050-01-01T00:00:00Z");

    private Asn1() {}

    /** Encodes a value whose content is the concatenation of {@code parts}. */
    public static byte[] encode(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_LENGTH) {
            out.write(length);
        } else {
            int count = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            out.write(LONG_LENGTH | count);
            for (int i = count - 1; i >= 0; i--) {
                out.write(length >>> (i * Byte.SIZE));
            }
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    /** Returns the bytes of a hexadecimal constant. */
    public static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    /** Encodes a time as OCSP requires. */
    public static byte[] generalizedTime(Instant time) {
        return encode(GENERALIZED_TIME, format("yyyyMMddHHmmss'Z'", time));
    }

    /** Encodes a time as certificates and revocation lists require (RFC 5280, 4.1.2.5). */
    static byte[] time(Instant time) {
        return time.isBefore(UTC_TIME_END) ? encode(UTC_TIME, format("yyMMddHHmmss'Z'", time)) : generalizedTime(time);
    }

    private static byte[] format(String pattern, Instant time) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                .format(time.atOffset(ZoneOffset.UTC))
                .getBytes(StandardCharsets.US_ASCII);
    }
}
