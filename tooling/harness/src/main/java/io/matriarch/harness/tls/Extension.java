package io.matriarch.harness.tls;

/**
 * An X.509 certificate extension (RFC 5280, 4.2).
 * @param value the names or the URL, if the kind has any
 */
public record Extension(Kind kind, String value) {
    /** The basic constraints of a CA. */
    public static final Extension CA = new Extension(Kind.CA, "");

    /** An extended key usage of serverAuth only. */
    public static final Extension SERVER_AUTH = new Extension(Kind.SERVER_AUTH, "");

    /** An extended key usage of clientAuth only. */
    public static final Extension CLIENT_AUTH = new Extension(Kind.CLIENT_AUTH, "");

    /** The subject alternative name 127.0.0.1. */
    public static final Extension LOOPBACK = alternativeNames("ip:127.0.0.1");

    /** The supported extensions. */
    public enum Kind {
        CA,
        SERVER_AUTH,
        CLIENT_AUTH,
        ALTERNATIVE_NAMES,
        CRL_DISTRIBUTION_POINT,
        OCSP_RESPONDER
    }

    /** Returns subject alternative names from a list such as {@code dns:zk1,ip:127.0.0.1,uri:spiffe://example.com/app}. */
    public static Extension alternativeNames(String names) {
        return new Extension(Kind.ALTERNATIVE_NAMES, names);
    }

    /** Returns the location of the issuer's certificate revocation list. */
    public static Extension crlDistributionPoint(String url) {
        return new Extension(Kind.CRL_DISTRIBUTION_POINT, url);
    }

    /** Returns the location of the issuer's OCSP responder. */
    public static Extension ocspResponder(String url) {
        return new Extension(Kind.OCSP_RESPONDER, url);
    }
}
