package io.matriarch.server.tls;

import io.matriarch.server.config.KeyStoreFile;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Loads keys and certificates from JKS, PKCS #12 and PEM files into an in-memory key store. */
final class KeyStoreLoader {
    private KeyStoreLoader() {}

    /**
     * Loads {@code file}.
     *
     * @throws GeneralSecurityException if the content is invalid or the password is wrong
     * @throws IOException if the file cannot be read
     */
    static KeyStore read(KeyStoreFile file) throws GeneralSecurityException, IOException {
        return parse(file.type(), Files.readAllBytes(file.location()), file.password(), false);
    }

    /**
     * Loads the content of a file.
     *
     * @param isTrustStore whether private keys in a PEM file are ignored. Compat: all its certificates are then trusted.
     */
    static KeyStore parse(KeyStoreFile.Type type, byte[] content, String password, boolean isTrustStore)
            throws GeneralSecurityException, IOException {
        if (type == KeyStoreFile.Type.PEM) {
            return fromPem(PemFile.parse(content), password, isTrustStore);
        }
        KeyStore store = KeyStore.getInstance(type.name());
        try {
            store.load(new ByteArrayInputStream(content), password.toCharArray());
        } catch (EOFException e) {
            throw new IOException("the file is incomplete", e);
        }
        return store;
    }

    private static KeyStore fromPem(PemFile pem, String password, boolean isTrustStore)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> certificates = pem.certificates();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (isTrustStore || pem.keys().isEmpty()) {
            if (!isTrustStore && pem.damage() != null) {
                throw new KeyException(pem.damage());
            }
            for (X509Certificate certificate : certificates) {
                store.setCertificateEntry("trusted-" + store.size(), certificate);
            }
            return store;
        }
        // If no key has a certificate, the first of each is used, and the self-test reports the mismatch.
        Instant now = Instant.now();
        List<PrivateKey> keys = new ArrayList<>();
        for (PemFile.Block block : pem.keys()) {
            keys.add(PemKeyDecoder.decode(block, password));
        }
        X509Certificate leaf = certificates.stream()
                .filter(certificate -> keys.stream().anyMatch(key -> CertificateChains.matches(key, certificate)))
                .max(Comparator.comparing((X509Certificate certificate) -> certificate.getBasicConstraints() < 0)
                        .thenComparing(CertificateChains.byUsefulness(now)))
                .orElse(certificates.get(0));
        PrivateKey key = keys.stream()
                .filter(each -> CertificateChains.matches(each, leaf))
                .findFirst()
                .orElse(keys.get(0));
        List<X509Certificate> chain = CertificateChains.chainOf(leaf, certificates, now);
        store.setKeyEntry("key", key, password.toCharArray(), chain.toArray(new X509Certificate[0]));
        return store;
    }
}
