package io.matriarch.harness.tls;

import static io.matriarch.harness.tls.Asn1.OBJECT_IDENTIFIER;
import static io.matriarch.harness.tls.Asn1.OCTET_STRING;
import static io.matriarch.harness.tls.Asn1.SEQUENCE;
import static io.matriarch.harness.tls.Asn1.encode;
import static io.matriarch.harness.tls.Asn1.hex;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An X.509 certificate extension (RFC 5280, 4.2). */
public final class Extension {
    /** The basic constraints of a CA. */
    public static final Extension CA = new Extension(hex("300f0603551d130101ff040530030101ff"));

    /** An extended key usage of serverAuth only. */
    public static final Extension SERVER_AUTH = of("551d25", hex("06082b06010505070301"));

    /** An extended key usage of clientAuth only. */
    public static final Extension CLIENT_AUTH = of("551d25", hex("06082b06010505070302"));

    /** The subject alternative name 127.0.0.1. */
    public static final Extension LOOPBACK = alternativeNames("ip:127.0.0.1");

    private static final int DNS_NAME = 0x82;
    private static final int URI = 0x86;
    private static final int IP_ADDRESS = 0x87;
    private static final int FIRST_FIELD = 0xA0;

    private final byte[] der;

    private Extension(byte[] der) {
        this.der = der;
    }

    /** Returns subject alternative names from a list such as {@code dns:zk1,ip:127.0.0.1}. */
    public static Extension alternativeNames(String names) {
        return of("551d11", generalNames(names));
    }

    /** The names must be critical if the subject is empty. */
    static Extension criticalAlternativeNames(String names) {
        return new Extension(
                encode(SEQUENCE, hex("0603551d110101ff"), encode(OCTET_STRING, encode(SEQUENCE, generalNames(names)))));
    }

    private static byte[][] generalNames(String names) {
        return Arrays.stream(names.split(",")).map(Extension::generalName).toArray(byte[][]::new);
    }

    /** Returns the location of the issuer's certificate revocation list. */
    public static Extension crlDistributionPoint(String url) {
        return of("551d1f", encode(SEQUENCE, encode(FIRST_FIELD, encode(FIRST_FIELD, encode(URI, ascii(url))))));
    }

    /** Returns the location of the issuer's OCSP responder. */
    public static Extension ocspResponder(String url) {
        return of("2b06010505070101", encode(SEQUENCE, hex("06082b06010505073001"), encode(URI, ascii(url))));
    }

    byte[] der() {
        return der;
    }

    /** Returns a non-critical extension whose value is a sequence of {@code elements}. */
    private static Extension of(String oid, byte[]... elements) {
        return new Extension(encode(
                SEQUENCE, encode(OBJECT_IDENTIFIER, hex(oid)), encode(OCTET_STRING, encode(SEQUENCE, elements))));
    }

    private static byte[] generalName(String name) {
        if (name.startsWith("dns:")) {
            return encode(DNS_NAME, ascii(name.substring("dns:".length())));
        }
        if (name.startsWith("uri:")) {
            return encode(URI, ascii(name.substring("uri:".length())));
        }
        if (!name.startsWith("ip:")) {
            throw new IllegalArgumentException(
                    "Invalid alternative name '" + name + "': expected dns:NAME, uri:URI or ip:ADDRESS");
        }
        try {
            return encode(
                    IP_ADDRESS,
                    InetAddress.getByName(name.substring("ip:".length())).getAddress());
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("Invalid IP address in alternative name '" + name + "'", e);
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
