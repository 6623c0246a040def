package io.matriarch.harness.tls;

import static io.matriarch.harness.tls.Asn1.BIT_STRING;
import static io.matriarch.harness.tls.Asn1.INTEGER;
import static io.matriarch.harness.tls.Asn1.SEQUENCE;
import static io.matriarch.harness.tls.Asn1.encode;
import static io.matriarch.harness.tls.Asn1.hex;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;

/**
 * A key pair and its certificate for {@code CN=name}. Validity is given in days from now, and may be negative. A key that signs must be an
 * EC key.
 */
public record TestIdentity(KeyPair keys, X509Certificate certificate) {
    private static final int DEFAULT_FROM_DAYS = -400;
    private static final int DEFAULT_DAYS = 365;
    private static final int EXTENSIONS = 0xA3;
    private static final byte[] CERTIFICATE_V3 = hex("a003020102");
    private static final byte[] CRL_V2 = hex("020101");
    private static final byte[] REASON_KEY_COMPROMISE = hex("300c300a0603551d1504030a0101");
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final AtomicLong SERIAL = new AtomicLong();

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
        return issue("", DEFAULT_DAYS, Extension.criticalAlternativeNames(names));
    }

    /** Issues the certificate of an intermediate CA. */
    public TestIdentity intermediate(String name, int days) {
        return issue(name, days, Extension.CA);
    }

    /** Returns a DER-encoded CRL that lists these certificates as revoked a day ago, because their keys were compromised. */
    public byte[] revocationList(List<X509Certificate> revoked) {
        byte[][] entries = revoked.stream()
                .map(each -> encode(
                        SEQUENCE,
                        encode(INTEGER, each.getSerialNumber().toByteArray()),
                        time(-1),
                        REASON_KEY_COMPROMISE))
                .toArray(byte[][]::new);
        return sign(encode(
                SEQUENCE,
                CRL_V2,
                ECDSA_WITH_SHA256,
                certificate.getSubjectX500Principal().getEncoded(),
                time(-1),
                time(DEFAULT_DAYS),
                optional(SEQUENCE, entries)));
    }

    /** Returns the sequence of {@code content}, algorithm and signature, which is the form of CRLs and OCSP responses. */
    public byte[] sign(byte[] content) {
        return sign(keys, content);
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
        byte[] content = encode(
                SEQUENCE,
                CERTIFICATE_V3,
                encode(INTEGER, BigInteger.valueOf(SERIAL.incrementAndGet()).toByteArray()),
                ECDSA_WITH_SHA256,
                issuer.getEncoded(),
                encode(SEQUENCE, time(fromDays), time(toDays)),
                principal(name).getEncoded(),
                keys.getPublic().getEncoded(),
                optional(
                        EXTENSIONS,
                        optional(
                                SEQUENCE,
                                Arrays.stream(extensions).map(Extension::der).toArray(byte[][]::new))));
        try {
            return new TestIdentity(keys, (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(sign(signer, content))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a certificate for " + name, e);
        }
    }

    private static byte[] sign(KeyPair signer, byte[] content) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(signer.getPrivate());
            signature.update(content);
            return encode(SEQUENCE, content, ECDSA_WITH_SHA256, encode(BIT_STRING, new byte[1], signature.sign()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "cannot sign with a key of type " + signer.getPrivate().getAlgorithm() + ": use EC", e);
        }
    }

    /** Encodes a field that must be omitted when it is empty. */
    private static byte[] optional(int tag, byte[]... parts) {
        return Arrays.stream(parts).allMatch(part -> part.length == 0) ? new byte[0] : encode(tag, parts);
    }

    private static X500Principal principal(String name) {
        return new X500Principal(name.isEmpty() ? "" : "CN=" + name);
    }

    private static byte[] time(int days) {
        return Asn1.time(Instant.now().plus(Duration.ofDays(days)));
    }
}
