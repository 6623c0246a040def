package io.matriarch.server.tls;

import static io.matriarch.server.tls.Der.OCTET_STRING;
import static io.matriarch.server.tls.Der.SEQUENCE;
import static io.matriarch.server.tls.Der.encode;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** A key and its certificate, created in memory because keytool takes a JVM start for each. A CA's key must be an EC key. */
public record TestIdentity(KeyPair keys, X509Certificate certificate) {
    /** The extension of a CA. */
    static final String CA = "300f0603551d130101ff040530030101ff";
    /** An extended key usage of serverAuth only. */
    static final String SERVER_AUTH = "30130603551d25040c300a06082b06010505070301";
    /** An extended key usage of clientAuth only. */
    static final String CLIENT_AUTH = "30130603551d25040c300a06082b06010505070302";
    /** The subject alternative name 127.0.0.1. */
    static final String LOOPBACK = "300f0603551d110408300687047f000001";

    private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");
    private static final AtomicLong SERIAL = new AtomicLong();

    /** Creates a root CA that is valid for a year. */
    public static TestIdentity root(String name) throws GeneralSecurityException {
        return root(name, newKeys("EC"), 365);
    }

    static TestIdentity root(String name, KeyPair keys, int days) throws GeneralSecurityException {
        return sign(new X500Principal("CN=" + name), keys, name, keys, -400, days, CA);
    }

    static KeyPair newKeys(String algorithm) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("RSA")) {
            generator.initialize(2048);
        }
        return generator.generateKeyPair();
    }

    /** Issues a certificate for 127.0.0.1 that expires in {@code days}. */
    public TestIdentity issue(String name, int days) throws GeneralSecurityException {
        return issue(name, newKeys("EC"), -400, days, LOOPBACK);
    }

    TestIdentity issue(String name, KeyPair subject, int fromDays, int toDays, String extension)
            throws GeneralSecurityException {
        return sign(certificate.getSubjectX500Principal(), keys, name, subject, fromDays, toDays, extension);
    }

    TestIdentity intermediate(String name, int days) throws GeneralSecurityException {
        return issue(name, newKeys("EC"), -400, days, CA);
    }

    private static TestIdentity sign(
            X500Principal issuer, KeyPair signer, String name, KeyPair keys, int fromDays, int toDays, String extension)
            throws GeneralSecurityException {
        byte[] signed = encode(
                SEQUENCE,
                HexFormat.of().parseHex("a003020102"),
                encode(Der.INTEGER, BigInteger.valueOf(SERIAL.incrementAndGet()).toByteArray()),
                ECDSA_WITH_SHA256,
                issuer.getEncoded(),
                encode(SEQUENCE, time(fromDays), time(toDays)),
                new X500Principal("CN=" + name).getEncoded(),
                keys.getPublic().getEncoded(),
                encode(0xA3, encode(SEQUENCE, HexFormat.of().parseHex(extension))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signer.getPrivate());
        signature.update(signed);
        byte[] der = encode(SEQUENCE, signed, ECDSA_WITH_SHA256, encode(0x03, new byte[1], signature.sign()));
        return new TestIdentity(keys, (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
    }

    private static byte[] time(int days) {
        String text = DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT)
                .format(Instant.now().plus(Duration.ofDays(days)).atOffset(ZoneOffset.UTC));
        return encode(0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the key in PKCS #8 format. */
    public String keyPem() {
        return block("PRIVATE KEY", "", keys.getPrivate().getEncoded());
    }

    /** Returns the certificate. */
    public String certificatePem() throws GeneralSecurityException {
        return block("CERTIFICATE", "", certificate.getEncoded());
    }

    /** Returns the key and the certificate. */
    public String pem() throws GeneralSecurityException {
        return keyPem() + certificatePem();
    }

    /** Returns the key in PKCS #1 format for RSA, or in SEC 1 format for P-256. */
    byte[] traditionalKey() throws GeneralSecurityException {
        byte[] inner = Der.elementsOf(keys.getPrivate().getEncoded()).get(2).content();
        if (keys.getPrivate().getAlgorithm().equals("RSA")) {
            return inner;
        }
        return encode(
                SEQUENCE,
                encode(Der.INTEGER, new byte[] {1}),
                encode(OCTET_STRING, Der.elementsOf(inner).get(1).content()),
                HexFormat.of().parseHex("a00a06082a8648ce3d030107"));
    }

    static String block(String label, String headers, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + headers
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    /** Returns a context that presents this identity and trusts {@code authorities}. */
    public SSLContext trusting(TestIdentity... authorities) throws GeneralSecurityException, IOException {
        KeyStore own = KeyStore.getInstance("JKS");
        own.load(null, null);
        own.setKeyEntry("key", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("PKIX");
        keyManagers.init(own, new char[0]);
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        for (TestIdentity authority : authorities) {
            trusted.setCertificateEntry("ca-" + trusted.size(), authority.certificate);
        }
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
        trustManagers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return context;
    }
}
