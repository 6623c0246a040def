package io.matriarch.server.tls;

import io.matriarch.keys.internal.CertificateChains;
import io.matriarch.keys.internal.DecryptedKeyStore;
import io.matriarch.server.config.QuorumTls;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The result of loading a key store and a trust store once.
 *
 * @param chains the certificate chain of each private key, by alias
 * @param trust checks no revocation, which is left to {@code revocation}
 * @param httpTrust also applies the JVM's revocation properties, as ZooKeeper's HTTP ports do
 * @param trusted the certificates in the trust store
 * @param revocation null if revocation checking is disabled
 */
record TlsMaterial(
        QuorumTls config,
        Source source,
        KeyStore keyStore,
        Map<String, List<X509Certificate>> chains,
        KeyManagerFactory keys,
        X509ExtendedTrustManager trust,
        X509ExtendedTrustManager httpTrust,
        List<X509Certificate> trusted,
        SslContext server,
        SslContext client,
        @Nullable RevocationCheck revocation) {

    /** The content of both stores. */
    record Source(StoreContent keys, StoreContent trust) {
        static Source read(QuorumTls config) {
            StoreContent keys = StoreContent.read(config.keyStore(), false);
            return new Source(
                    keys,
                    config.trustStore().equals(config.keyStore())
                            ? keys
                            : StoreContent.read(config.trustStore(), true));
        }
    }

    /** Throws a {@link TlsException} if a store is invalid or the key store contains no key. */
    static TlsMaterial load(QuorumTls config, Source source) {
        try {
            KeyStore keyStore = source.keys().parse(false);
            Map<String, List<X509Certificate>> chains = chainsOf(keyStore);
            if (chains.isEmpty()) {
                throw new TlsException(
                        "key store " + config.keyStore().location() + " contains no private key with a certificate;"
                                + " put both in this file, or in NAME.key and NAME.crt",
                        null);
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
            char[] password = source.keys().password().toCharArray();
            keys.init(DecryptedKeyStore.of(keyStore, chains.keySet(), password), password);
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            KeyStore trustStore = source.trust().parse(true);
            factory.init(trustStore);
            X509ExtendedTrustManager httpTrust = managerOf(factory);
            X509ExtendedTrustManager trust = withoutRevocation(httpTrust, null);

            SslContext server = serverContext(config, keys, trust, clientAuthOf(config));
            SslContext client = SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .keyManager(keys)
                    .trustManager(trust)
                    .protocols(config.protocols())
                    .ciphers(ciphersOf(config))
                    // Host names are verified after the handshake, which allows a better error message.
                    .endpointIdentificationAlgorithm(null)
                    .build();
            RevocationCheck revocation = config.revocation() == QuorumTls.Revocation.UNCHECKED
                    ? null
                    : new RevocationCheck(trustStore, config.revocation(), config.use());
            return new TlsMaterial(
                    config,
                    source,
                    keyStore,
                    chains,
                    keys,
                    trust,
                    httpTrust,
                    List.of(trust.getAcceptedIssuers()),
                    server,
                    client,
                    revocation);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new TlsException(config.use() + " cannot be set up: " + e.getMessage(), e);
        }
    }

    static ClientAuth clientAuthOf(QuorumTls config) {
        return switch (config.clientAuth()) {
            case NEED -> ClientAuth.REQUIRE;
            case WANT -> ClientAuth.OPTIONAL;
            case NONE -> ClientAuth.NONE;
        };
    }

    private static X509ExtendedTrustManager managerOf(TrustManagerFactory factory) {
        return new SubjectReportingTrustManager((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
    }

    /** The JDK's own check would override crl=false, and would block the event loop while it fetches a revocation list. */
    private static X509ExtendedTrustManager withoutRevocation(X509ExtendedTrustManager trust, @Nullable Instant at)
            throws GeneralSecurityException {
        Set<TrustAnchor> anchors = Stream.of(trust.getAcceptedIssuers())
                .map(certificate -> new TrustAnchor(certificate, null))
                .collect(Collectors.toSet());
        if (anchors.isEmpty()) {
            return trust;
        }

        PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
        parameters.setRevocationEnabled(false);
        parameters.setDate(at == null ? null : Date.from(at));
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return managerOf(factory);
    }

    /** Whether a handshake at the Unix time {@code atMillis} would have accepted the chain of a server or a client. Ignores revocation. */
    boolean trusts(List<X509Certificate> chain, boolean isServer, long atMillis) {
        if (trusted.isEmpty()) {
            return false;
        }
        X509Certificate[] presented = chain.toArray(X509Certificate[]::new);
        try {
            X509ExtendedTrustManager then = withoutRevocation(trust, Instant.ofEpochMilli(atMillis));
            if (isServer) {
                // TLS 1.3 has this name for every key exchange.
                then.checkServerTrusted(presented, "UNKNOWN");
            } else {
                then.checkClientTrusted(presented, presented[0].getPublicKey().getAlgorithm());
            }
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the best chain for each key algorithm. The JDK does not present an expired certificate if it has a valid one. */
    List<List<X509Certificate>> presentedChains(Instant now) {
        Map<String, List<X509Certificate>> byAlgorithm = new LinkedHashMap<>();
        chains.values().stream()
                .sorted(Comparator.comparing(chain -> chain.get(0), CertificateChains.byUsefulness(now)))
                .forEach(chain -> byAlgorithm.put(chain.get(0).getPublicKey().getAlgorithm(), chain));
        return List.copyOf(byAlgorithm.values());
    }

    /** Returns whether the key store has a certificate that is valid at {@code now}. */
    boolean isValid(Instant now) {
        return chains.values().stream().anyMatch(chain -> CertificateChains.isValid(chain.get(0), now));
    }

    /** Returns a server context with these keys, another trust manager, and its own session cache. */
    SslContext serverTrusting(X509ExtendedTrustManager other, ClientAuth clientAuth) {
        try {
            return serverContext(config, keys, other, clientAuth);
        } catch (GeneralSecurityException e) {
            throw new TlsException(config.use() + " cannot be set up: " + e.getMessage(), e);
        }
    }

    private static SslContext serverContext(
            QuorumTls config, KeyManagerFactory keys, X509ExtendedTrustManager trust, ClientAuth clientAuth)
            throws GeneralSecurityException {
        // On its first use for a server, SslContextBuilder encrypts and decrypts a sample key with PBKDF2.
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {trust}, null);
        return new JdkSslContext(
                context,
                /* isClient= */ false,
                ciphersOf(config),
                IdentityCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                clientAuth,
                config.protocols().toArray(String[]::new),
                /* startTls= */ false);
    }

    /** Returns null for Netty's default cipher suites. */
    private static @Nullable List<String> ciphersOf(QuorumTls config) {
        return config.cipherSuites().isEmpty() ? null : config.cipherSuites();
    }

    private static Map<String, List<X509Certificate>> chainsOf(KeyStore store) throws GeneralSecurityException {
        Map<String, List<X509Certificate>> chains = new LinkedHashMap<>();
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            if (chain != null && chain.length > 0) {
                chains.put(
                        alias,
                        Arrays.stream(chain).map(X509Certificate.class::cast).toList());
            }
        }
        return chains;
    }
}
