package io.matriarch.harness.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * A key pair and its certificate for {@code CN=name}. Validity is given in days from now, and may be negative. A key that signs must be an
 * EC key.
 */
public record TestIdentity(KeyPair keys, X509Certificate certificate) {
    private static final int DEFAULT_FROM_DAYS = -400;
    private static final int DEFAULT_DAYS = 365;

    /** Creates a root CA that is valid for a year. */
    public static TestIdentity root(String name) {
        return root(name, newKeys("EC"), DEFAULT_DAYS);
    }

    /** Creates a root CA for existing keys. */
    public static TestIdentity root(String name, KeyPair keys, int days) {
        return create(principal(name), keys, name, keys, DEFAULT_FROM_DAYS, days, Extension.CA);
    }

    /** Creates a self-signed certificate that is valid for a year. */
    public static TestIdentity selfSigned(String name, Extension... extensions) {
        KeyPair keys = newKeys("EC");
        return create(principal(name), keys, name, keys, DEFAULT_FROM_DAYS, DEFAULT_DAYS, extensions);
    }

    /** Generates a P-256 key pair for {@code EC}, or a 2048-bit key pair for {@code RSA}. */
    public static KeyPair newKeys(String algorithm) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(algorithm.equals("RSA") ? 2048 : 256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot generate a key of type " + algorithm, e);
        }
    }

    /** Issues a certificate for 127.0.0.1. */
    public TestIdentity issue(String name, int days) {
        return issue(name, days, Extension.LOOPBACK);
    }

    /** Issues a certificate with these extensions for a new EC key. */
    public TestIdentity issue(String name, int days, Extension... extensions) {
        return issue(name, newKeys("EC"), DEFAULT_FROM_DAYS, days, extensions);
    }

    /** Issues a certificate for existing keys. */
    public TestIdentity issue(String name, KeyPair subject, int fromDays, int toDays, Extension... extensions) {
        return create(certificate.getSubjectX500Principal(), keys, name, subject, fromDays, toDays, extensions);
    }

    /** Issues a certificate without a subject, for names such as {@code dns:app,uri:spiffe://example.com/app}. */
    public TestIdentity issueWithoutSubject(String names) {
        return issue("", DEFAULT_DAYS, Extension.alternativeNames(names));
    }

    /** Issues the certificate of an intermediate CA. */
    public TestIdentity intermediate(String name, int days) {
        return issue(name, days, Extension.CA);
    }

    /** Returns a DER-encoded CRL that lists these certificates as revoked a day ago, because their keys were compromised. */
    public byte[] revocationList(List<X509Certificate> revoked) {
        return SignerLoader.SIGNER.revocationList(this, revoked);
    }

    /** Responds to a DER-encoded OCSP request for one certificate (RFC 6960). */
    public byte[] ocspResponse(byte[] request, List<X509Certificate> revoked) {
        return SignerLoader.SIGNER.ocspResponse(this, request, revoked);
    }

    /** Returns the key in PKCS #8 PEM format. */
    public String keyPem() {
        return block("PRIVATE KEY", "", keys.getPrivate().getEncoded());
    }

    /** Returns the certificate in PEM format. */
    public String certificatePem() throws GeneralSecurityException {
        return block("CERTIFICATE", "", certificate.getEncoded());
    }

    /** Returns the key and the certificate in PEM format. */
    public String pem() throws GeneralSecurityException {
        return keyPem() + certificatePem();
    }

    /** Returns a PEM block. {@code headers} precede the Base64 text. */
    public static String block(String label, String headers, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + headers
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    private static TestIdentity create(
            X500Principal issuer,
            KeyPair signer,
            String name,
            KeyPair keys,
            int fromDays,
            int toDays,
            Extension... extensions) {
        return new TestIdentity(
                keys,
                SignerLoader.SIGNER.certificate(
                        issuer,
                        signer.getPrivate(),
                        principal(name),
                        keys.getPublic(),
                        fromDays,
                        toDays,
                        List.of(extensions)));
    }

    private static X500Principal principal(String name) {
        return new X500Principal(name.isEmpty() ? "" : "CN=" + name);
    }
}
