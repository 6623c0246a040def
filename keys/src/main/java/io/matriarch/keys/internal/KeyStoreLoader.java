package io.matriarch.keys.internal;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Loads keys and certificates from JKS, PKCS #12 and PEM files into an in-memory key store.
 *
 * <p>A PEM key and its certificates can be two files in one directory, with the same name and the extensions .key and .crt. The store's
 * password decrypts an encrypted key. Every certificate in a PEM trust store is trusted.
 */
public final class KeyStoreLoader {
    public static final String PEM = "PEM";

    private static final int JKS_MAGIC = 0xFEEDFEED;

    private KeyStoreLoader() {}

    /** Returns JKS, PKCS12, PEM or BCFKS, as the extension or else the content indicates; null if neither does. */
    public static @Nullable String typeOf(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return switch (name.substring(Math.max(0, name.lastIndexOf('.')))) {
            case ".jks" -> "JKS";
            case ".p12", ".pfx" -> "PKCS12";
            case ".pem" -> PEM;
            case ".bcfks" -> "BCFKS";
            default -> typeOfContent(file);
        };
    }

    private static @Nullable String typeOfContent(Path file) {
        byte[] content;
        try {
            content = FileLimit.KEY_STORE.read(file);
        } catch (IOException e) {
            return null; // loading the file reports the cause
        }
        PemFile pem = PemFile.parse(content);
        if (!pem.blocks().isEmpty() || pem.damage() != null) {
            return PEM;
        } else if (content.length < Integer.BYTES) {
            return null;
        } else if (ByteBuffer.wrap(content).getInt() == JKS_MAGIC) {
            return "JKS";
        }
        return content[0] == Der.SEQUENCE ? "PKCS12" : null;
    }

    /**
     * Reads the content of a store. A PEM key store with only a key is completed by the {@code .crt} file of the same name, and one with
     * only certificates by the {@code .key} file. The result is the same for both files of a pair.
     */
    public static byte[] read(Path file, boolean isTrustStore) throws IOException {
        byte[] content = FileLimit.KEY_STORE.read(file);
        if (isTrustStore) {
            return content;
        }
        PemFile pem = PemFile.parse(content);
        boolean hasKey = !pem.keys().isEmpty();
        String stem = String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", "");
        Path sibling = file.resolveSibling(stem + (hasKey ? ".crt" : ".key"));
        if (hasKey == pem.hasCertificate() || pem.damage() != null || !Files.isRegularFile(sibling)) {
            return content;
        }
        if (!Files.isReadable(sibling)) {
            throw new IOException("permission denied for " + sibling);
        }
        byte[] rest = FileLimit.KEY_STORE.read(sibling);
        return ByteBuffer.allocate(content.length + rest.length)
                .put(hasKey ? content : rest)
                .put(hasKey ? rest : content)
                .array();
    }

    /** Describes the first PEM block that {@link #parse} skips, or returns null if there is none. */
    public static @Nullable String damageIn(byte[] pem) {
        return PemFile.parse(pem).damage();
    }

    /**
     * Loads the content of a file.
     *
     * @param isTrustStore whether private keys in a PEM file are ignored. Compat: all its certificates are then trusted.
     */
    public static KeyStore parse(String type, byte[] content, String password, boolean isTrustStore)
            throws GeneralSecurityException, IOException {
        if (type.equals(PEM)) {
            return fromPem(PemFile.parse(content), password, isTrustStore);
        }
        KeyStore store = KeyStore.getInstance(type);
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
        if (isTrustStore || pem.keys().isEmpty()) {
            if (!isTrustStore && pem.damage() != null) {
                throw new KeyException(pem.damage());
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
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
        if (keys.size() == 1 && certificates.size() == 1) {
            // There is no choice, and each match costs a signature and its verification.
            return DecryptedKeyStore.of(keys.get(0), certificates);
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
        return DecryptedKeyStore.of(key, CertificateChains.chainOf(leaf, certificates, now));
    }
}
