package io.matriarch.server.tls;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;

/** Self-signed keys for one test, as the stores and settings that a server reads. */
public final class Certificates {
    /** Of every store. */
    public static final String PASSWORD = KeyStores.PASSWORD;

    private final Path dir;

    /** Stores are made in {@code dir}. */
    public Certificates(Path dir) {
        this.dir = dir;
    }

    /**
     * A key with a certificate signed by itself.
     *
     * @param alternatives subject alternative names, such as dns:zk1,ip:127.0.0.1
     */
    public KeyStoreFile key(String name, String alternatives) {
        TestIdentity identity = alternatives.isEmpty()
                ? TestIdentity.selfSigned(name)
                : TestIdentity.selfSigned(name, Extension.alternativeNames(alternatives));
        return pkcs12(KeyStores.writeKeyStore(dir.resolve(name + ".p12"), identity));
    }

    /** A store that trusts the certificates of these keys. */
    public KeyStoreFile trusting(String name, KeyStoreFile... keys) throws GeneralSecurityException, IOException {
        X509Certificate[] trusted = new X509Certificate[keys.length];
        for (int i = 0; i < keys.length; i++) {
            trusted[i] = read(keys[i]).certificate();
        }
        return pkcs12(KeyStores.writeTrustStore(dir.resolve(name + ".p12"), trusted));
    }

    /** The same key and certificate in PEM format, after a line of other text. */
    public KeyStoreFile asPem(KeyStoreFile key) throws GeneralSecurityException, IOException {
        return pem("key", "made for a test\n" + read(key).pem());
    }

    /** The certificate alone in PEM format. */
    public KeyStoreFile asTrustedPem(KeyStoreFile key) throws GeneralSecurityException, IOException {
        return pem("trusted", read(key).certificatePem());
    }

    private KeyStoreFile pem(String prefix, String text) throws IOException {
        return new KeyStoreFile(
                Files.writeString(Files.createTempFile(dir, prefix, ".pem"), text), "", KeyStoreFile.Type.PEM);
    }

    static KeyStoreFile pkcs12(Path file) {
        return new KeyStoreFile(file, PASSWORD, KeyStoreFile.Type.PKCS12);
    }

    static TestIdentity read(KeyStoreFile key) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStores.read(key.location());
        String alias = store.aliases().nextElement();
        X509Certificate certificate = (X509Certificate) store.getCertificate(alias);
        PrivateKey privateKey = (PrivateKey) store.getKey(alias, PASSWORD.toCharArray());
        return new TestIdentity(new KeyPair(certificate.getPublicKey(), privateKey), certificate);
    }

    /** Spoken, and nothing else accepted, unless {@code isUnified}. */
    public static QuorumTls tls(KeyStoreFile key, KeyStoreFile trust, boolean isSpoken, boolean isUnified) {
        return tls(key, trust, isSpoken, isUnified, QuorumTls.Revocation.UNCHECKED);
    }

    static QuorumTls tls(
            KeyStoreFile key,
            KeyStoreFile trust,
            boolean isSpoken,
            boolean isUnified,
            QuorumTls.Revocation revocation) {
        return new QuorumTls(
                isSpoken,
                isUnified,
                key,
                trust,
                List.of("TLSv1.3", "TLSv1.2"),
                List.of(),
                QuorumTls.ClientAuth.NEED,
                true,
                true,
                false,
                revocation,
                300,
                false);
    }

    /** For clients, with the defaults of zoo.cfg; read again when the files change. */
    public static QuorumTls forClients(KeyStoreFile key, KeyStoreFile trust, boolean isUnified) {
        return new QuorumTls(
                QuorumTls.Use.CLIENTS,
                true,
                isUnified,
                key,
                trust,
                List.of("TLSv1.3"),
                List.of(),
                QuorumTls.ClientAuth.NEED,
                true,
                false,
                false,
                QuorumTls.Revocation.UNCHECKED,
                300,
                true);
    }

    /** For the sockets of a test that plays the other side. */
    public static SSLContext context(KeyStoreFile key, KeyStoreFile trust) {
        return KeyStores.contexts("TLS", key.location(), trust.location()).get();
    }
}
