package io.matriarch.server.tls;

import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** The TLS contexts built from the key store and the trust store. They can be reloaded when the files change. Thread-safe. */
public final class TlsContext {
    private static final String RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    static {
        // Compat: reject client-initiated renegotiation, which is cheap for the client and expensive for the server.
        if (System.getProperty(RENEGOTIATION) == null) {
            System.setProperty(RENEGOTIATION, "true");
        }
    }

    private final QuorumTls config;
    private volatile Contexts contexts;

    /** The result of loading the stores once. */
    private record Contexts(
            SslContext server, SslContext client, @Nullable RevocationCheck revocation, List<Object> stamps) {}

    /**
     * Loads the keys and certificates.
     *
     * @throws TlsException if the stores contain no usable key or no trusted certificates; the message names the file and the cause
     */
    public TlsContext(QuorumTls config) {
        this.config = config;
        this.contexts = read();
    }

    QuorumTls config() {
        return config;
    }

    SslContext server() {
        return contexts.server;
    }

    SslContext client() {
        return contexts.client;
    }

    /** Returns null if revocation checking is disabled. */
    @Nullable
    RevocationCheck revocation() {
        return contexts.revocation;
    }

    /**
     * Reloads the stores if their modification time or size has changed.
     *
     * @return whether they were reloaded
     * @throws TlsException if the new files are invalid; the previous contexts remain in use
     */
    boolean reloadIfChanged() {
        if (stamps().equals(contexts.stamps)) {
            return false;
        }
        contexts = read();
        return true;
    }

    private Contexts read() {
        List<Object> stamps = stamps();
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            KeyStore keyStore = stored(config.keyStore());
            if (!holdsKey(keyStore)) {
                throw new TlsException("key store " + config.keyStore().location() + " contains no private key", null);
            }
            keys.init(keyStore, config.keyStore().password().toCharArray());
            TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
            KeyStore trustStore = stored(config.trustStore());
            trusted.init(trustStore);
            TrustManager judge =
                    new SubjectReportingTrustManager((X509ExtendedTrustManager) trusted.getTrustManagers()[0]);
            SslContext server = common(SslContextBuilder.forServer(keys), judge)
                    .clientAuth(
                            switch (config.clientAuth()) {
                                case NEED -> ClientAuth.REQUIRE;
                                case WANT -> ClientAuth.OPTIONAL;
                                case NONE -> ClientAuth.NONE;
                            })
                    .build();
            SslContext client = common(SslContextBuilder.forClient().keyManager(keys), judge)
                    // Host names are verified after the handshake, which allows a better error message.
                    .endpointIdentificationAlgorithm(null)
                    .build();
            RevocationCheck revocation = config.revocation() == QuorumTls.Revocation.UNCHECKED
                    ? null
                    : new RevocationCheck(trustStore, config.revocation(), config.use());
            return new Contexts(server, client, revocation, stamps);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new TlsException(config.use() + " cannot be set up: " + e.getMessage(), e);
        }
    }

    private SslContextBuilder common(SslContextBuilder builder, TrustManager judge) {
        SslContextBuilder common =
                builder.sslProvider(SslProvider.JDK).trustManager(judge).protocols(config.protocols());
        return config.cipherSuites().isEmpty() ? common : common.ciphers(config.cipherSuites());
    }

    private static KeyStore stored(KeyStoreFile file) {
        try {
            return KeyStoreLoader.read(file);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new TlsException(
                    file + " cannot be used: " + e.getMessage() + "; check the file, its type and its" + " password",
                    e);
        }
    }

    private static boolean holdsKey(KeyStore store) throws GeneralSecurityException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                return true;
            }
        }
        return false;
    }

    private List<Object> stamps() {
        List<Object> stamps = new ArrayList<>();
        for (KeyStoreFile file : List.of(config.keyStore(), config.trustStore())) {
            try {
                FileTime touched = Files.getLastModifiedTime(file.location());
                stamps.add(touched);
                stamps.add(Files.size(file.location()));
            } catch (IOException e) {
                stamps.add("gone");
            }
        }
        return stamps;
    }
}
