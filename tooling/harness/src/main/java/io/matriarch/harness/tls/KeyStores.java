package io.matriarch.harness.tls;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Key stores, trust stores and TLS contexts for a {@link TestIdentity}. A file whose name ends in {@code .jks} has the type JKS, and any
 * other has the type PKCS12. Files are replaced atomically, because a server may read them at any time.
 */
public final class KeyStores {
    /** The password of every store and key. */
    public static final String PASSWORD = "changeit-1";

    static {
        // By default, each write and read of a PKCS12 store derives three keys with 10,000 iterations each. The
        // password is no secret.
        for (String count : List.of("keyPbeIterationCount", "certPbeIterationCount", "macIterationCount")) {
            System.setProperty("keystore.pkcs12." + count, "100");
        }
    }

    private KeyStores() {}

    /** Writes a store with the key of {@code identity}, and returns {@code file}. The issuers complete its certificate chain. */
    public static Path writeKeyStore(Path file, TestIdentity identity, TestIdentity... issuers) {
        try {
            return write(keyStore(type(file), identity, issuers), file);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot write " + file, e);
        }
    }

    /** Encrypts the key in a PKCS12 store again with keytool's 10,000 iterations, whose cost a benchmark must include. Returns the file. */
    public static Path protectLikeKeytool(Path file) {
        try {
            KeyStore store = read(file);
            String alias = store.aliases().nextElement();
            char[] password = PASSWORD.toCharArray();
            PBEParameterSpec parameters = new PBEParameterSpec(new byte[20], 10_000, new IvParameterSpec(new byte[16]));
            store.setEntry(
                    alias,
                    store.getEntry(alias, new KeyStore.PasswordProtection(password)),
                    new KeyStore.PasswordProtection(password, "PBEWithHmacSHA256AndAES_256", parameters));
            return write(store, file);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot write " + file, e);
        }
    }

    /** Writes a store that trusts these certificates, and returns {@code file}. */
    public static Path writeTrustStore(Path file, X509Certificate... trusted) {
        try {
            return write(trustStore(type(file), trusted), file);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot write " + file, e);
        }
    }

    /** Returns a context that presents {@code identity} and trusts {@code authorities}. */
    public static SSLContext context(TestIdentity identity, TestIdentity... authorities)
            throws GeneralSecurityException, IOException {
        X509Certificate[] trusted =
                Arrays.stream(authorities).map(TestIdentity::certificate).toArray(X509Certificate[]::new);
        return contexts("TLS", keyStore("JKS", identity), trustStore("JKS", trusted))
                .get();
    }

    /** Reads both stores once, and returns a factory of new contexts. A new context has no TLS session to resume. */
    public static Supplier<SSLContext> contexts(String protocol, Path keyStore, Path trustStore) {
        try {
            return contexts(protocol, read(keyStore), read(trustStore));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot use " + keyStore + " and " + trustStore, e);
        }
    }

    /** Reads a store of either type. */
    public static KeyStore read(Path file) throws GeneralSecurityException, IOException {
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static Supplier<SSLContext> contexts(String protocol, KeyStore keyStore, KeyStore trustStore)
            throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(keyStore, PASSWORD.toCharArray());
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(trustStore);
        return () -> {
            try {
                SSLContext context = SSLContext.getInstance(protocol);
                context.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
                return context;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot create a context for " + protocol, e);
            }
        };
    }

    private static KeyStore keyStore(String type, TestIdentity identity, TestIdentity... issuers)
            throws GeneralSecurityException, IOException {
        Certificate[] chain = Stream.concat(Stream.of(identity), Arrays.stream(issuers))
                .map(TestIdentity::certificate)
                .toArray(Certificate[]::new);
        String alias =
                identity.certificate().getSubjectX500Principal().getName().substring("CN=".length());
        KeyStore store = empty(type);
        store.setKeyEntry(alias, identity.keys().getPrivate(), PASSWORD.toCharArray(), chain);
        return store;
    }

    private static KeyStore trustStore(String type, X509Certificate... trusted)
            throws GeneralSecurityException, IOException {
        KeyStore store = empty(type);
        for (X509Certificate certificate : trusted) {
            store.setCertificateEntry("trusted-" + store.size(), certificate);
        }
        return store;
    }

    private static KeyStore empty(String type) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        return store;
    }

    private static String type(Path file) {
        return file.toString().endsWith(".jks") ? "JKS" : "PKCS12";
    }

    private static Path write(KeyStore store, Path file) throws GeneralSecurityException, IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try (OutputStream out = Files.newOutputStream(temporary)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
