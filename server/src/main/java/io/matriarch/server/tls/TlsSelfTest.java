package io.matriarch.server.tls;

import io.matriarch.keys.internal.CertificateChains;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Tests loaded keys with handshakes in memory, and names the cause of a failure. It opens no connection. */
final class TlsSelfTest {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    /** A kind of problem. All but the first leave some connections possible, depending on the other side. */
    enum Problem {
        /** No handshake can succeed. */
        UNUSABLE,
        DAMAGED_KEY_STORE,
        DAMAGED_TRUST_STORE,
        /** Certificates are optional, but none would be accepted. */
        NOTHING_TRUSTED,
        NO_SERVER_USAGE,
        NO_CLIENT_USAGE,
        /** A server with the same stores would reject this one. */
        REJECTED_BY_PEERS
    }

    private final QuorumTls config;
    private final TlsMaterial material;
    private final @Nullable TlsMaterial outgoing;
    private final Map<Problem, String> problems = new EnumMap<>(Problem.class);

    private TlsSelfTest(TlsMaterial material, @Nullable TlsMaterial outgoing) {
        this.config = material.config();
        this.material = material;
        this.outgoing = outgoing;
    }

    /**
     * Returns the problems, each with its cause and fix.
     *
     * @param outgoing the stores for connections to other servers, which can be {@code incoming}; null if there are no such connections
     */
    static Map<Problem, String> run(TlsMaterial incoming, @Nullable TlsMaterial outgoing) {
        TlsSelfTest test = new TlsSelfTest(incoming, outgoing);
        try {
            test.run();
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsException(incoming.config().use() + " cannot be set up: " + e.getMessage(), e);
        }
        return test.problems;
    }

    private void run() throws GeneralSecurityException, IOException {
        Instant now = Instant.now();
        add(Problem.UNUSABLE, handshakeFailure());
        checkStores(
                material,
                switch (config.clientAuth()) {
                    case NEED -> Problem.UNUSABLE;
                    case WANT -> Problem.NOTHING_TRUSTED;
                    case NONE -> null;
                });
        add(Problem.NO_SERVER_USAGE, missingUsage(material, SERVER_AUTH, "serverAuth", now));
        if (outgoing == null) {
            return;
        }

        checkStores(outgoing, Problem.UNUSABLE);
        if (config.clientAuth() != QuorumTls.ClientAuth.NONE) {
            add(Problem.NO_CLIENT_USAGE, missingUsage(outgoing, CLIENT_AUTH, "clientAuth", now));
        }

        // The causes above, and expiry, would also fail this handshake.
        if (Stream.of(Problem.UNUSABLE, Problem.NO_SERVER_USAGE, Problem.NO_CLIENT_USAGE)
                        .noneMatch(problems::containsKey)
                && material.isValid(now)
                && outgoing.isValid(now)) {
            checkPeerHandshake(outgoing);
        }
    }

    /** {@code ifNothingIsTrusted} is null if the trust store is not used. */
    private void checkStores(TlsMaterial stores, @Nullable Problem ifNothingIsTrusted) {
        KeyStoreFile trustStore = stores.config().trustStore();
        add(Problem.DAMAGED_KEY_STORE, stores.source().keys().damage());
        if (!trustStore.equals(stores.config().keyStore())) {
            add(Problem.DAMAGED_TRUST_STORE, stores.source().trust().damage());
        }
        if (ifNothingIsTrusted != null && stores.trusted().isEmpty()) {
            add(
                    ifNothingIsTrusted,
                    "trust store " + trustStore.location() + " contains no certificate that Java trusts,"
                            + " which is usual for a file from 'openssl pkcs12'; use a PEM file, or add the CA with"
                            + " 'keytool -importcert'");
        }
    }

    private void add(Problem problem, @Nullable String text) {
        if (text != null) {
            problems.putIfAbsent(problem, text);
        }
    }

    /** Connects with the most permissive client, so a failure means that no client can connect. */
    private @Nullable String handshakeFailure() throws GeneralSecurityException, IOException {
        SSLEngine client = permissiveClient();
        try {
            SSLEngine server = material.server().newEngine(UnpooledByteBufAllocator.DEFAULT);
            server.setNeedClientAuth(false);
            MemoryHandshake.run(client, server);
            return null;
        } catch (SSLException | RuntimeException e) {
            // The JDK reports unknown names and some invalid keys with unchecked exceptions.
            return causeOf(e, client);
        }
    }

    /** Returns a client that supports everything and trusts the server's own certificates, whatever their issuer and validity. */
    private SSLEngine permissiveClient() throws GeneralSecurityException, IOException {
        KeyStore pinned = KeyStore.getInstance("PKCS12");
        pinned.load(null, null);
        for (List<X509Certificate> chain : material.chains().values()) {
            pinned.setCertificateEntry("own-" + pinned.size(), chain.get(0));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(pinned);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        client.setEnabledCipherSuites(client.getSupportedCipherSuites());
        client.setEnabledProtocols(Arrays.stream(client.getSupportedProtocols())
                .filter(protocol -> protocol.startsWith("TLS"))
                .toArray(String[]::new));
        return client;
    }

    private String causeOf(Exception failure, SSLEngine client) throws GeneralSecurityException {
        for (String protocol : config.protocols()) {
            if (!List.of(client.getSupportedProtocols()).contains(protocol)) {
                return "'" + protocol + "' is not a TLS version; set " + key("enabledProtocols") + "=TLSv1.3,TLSv1.2";
            }
        }
        if (failure instanceof IllegalArgumentException
                && !config.cipherSuites().isEmpty()) {
            return key("ciphersuites") + " is invalid (" + failure.getMessage()
                    + "); use Java's names, such as TLS_AES_128_GCM_SHA256, or remove the key";
        }
        String keyProblem = keyProblem(material);
        if (keyProblem != null) {
            return keyProblem;
        }

        List<String> algorithms = material.chains().values().stream()
                .map(chain -> chain.get(0).getPublicKey().getAlgorithm())
                .distinct()
                .toList();
        return "a test handshake with the " + String.join(" or ", algorithms) + " key in "
                + config.keyStore().location() + ", protocols " + config.protocols() + " and cipher suites "
                + (config.cipherSuites().isEmpty() ? "of the JVM" : config.cipherSuites()) + " failed ("
                + failure.getMessage() + "); check that " + key("enabledProtocols") + " and " + key("ciphersuites")
                + " suit each other and the key, and that jdk.tls.disabledAlgorithms allows them";
    }

    private static @Nullable String keyProblem(TlsMaterial stores) throws GeneralSecurityException {
        for (Map.Entry<String, List<X509Certificate>> entry : stores.chains().entrySet()) {
            String cause = keyProblem(stores, entry.getKey(), entry.getValue().get(0));
            if (cause != null) {
                return cause;
            }
        }
        return null;
    }

    private static @Nullable String keyProblem(TlsMaterial material, String alias, X509Certificate certificate)
            throws GeneralSecurityException {
        QuorumTls config = material.config();
        try {
            char[] password = material.source().keys().password().toCharArray();
            if (!(material.keyStore().getKey(alias, password) instanceof PrivateKey key)) {
                return null;
            }
            if (!CertificateChains.canSign(key)) {
                return "Java cannot sign with the " + key.getAlgorithm() + " key in "
                        + config.keyStore().location()
                        + "; use an RSA key, or an EC key on the curve P-256, P-384 or P-521";
            }
            if (!CertificateChains.matches(key, certificate)) {
                return "the private key in " + config.keyStore().location() + " does not match "
                        + CertificateNames.describe(certificate)
                        + "; install the key and the certificate that were issued together";
            }
            return null;
        } catch (UnrecoverableKeyException e) {
            return "the password of key '" + alias + "' in " + config.keyStore().location()
                    + " differs from the password of the store; change it with 'keytool -keypasswd'";
        }
    }

    private static @Nullable String missingUsage(TlsMaterial stores, String usage, String name, Instant now)
            throws GeneralSecurityException {
        for (List<X509Certificate> chain : stores.presentedChains(now)) {
            List<String> usages = chain.get(0).getExtendedKeyUsage();
            if (usages != null && !usages.contains(usage) && !usages.contains(ANY_USAGE)) {
                boolean isShared = usage.equals(CLIENT_AUTH) && usages.contains(SERVER_AUTH);
                return CertificateNames.describe(chain.get(0)) + " in "
                        + stores.config().keyStore().location()
                        + " lacks the extended key usage " + name + ", so the other side is likely to reject it;"
                        + " issue a certificate with " + name
                        + (isShared
                                ? ", which can be a separate one in "
                                        + stores.config().use().key("client.keyStore.location")
                                : "");
            }
        }
        return null;
    }

    /** Connects this server to itself. */
    private void checkPeerHandshake(TlsMaterial connecting) throws GeneralSecurityException {
        SSLEngine client = connecting.client().newEngine(UnpooledByteBufAllocator.DEFAULT);
        try {
            MemoryHandshake.run(client, material.server().newEngine(UnpooledByteBufAllocator.DEFAULT));
        } catch (SSLException | RuntimeException e) {
            // The first handshake has not used a separate key for outgoing connections.
            String keyProblem =
                    connecting.config().keyStore().equals(config.keyStore()) ? null : keyProblem(connecting);
            if (keyProblem != null) {
                add(Problem.UNUSABLE, keyProblem);
                return;
            }

            boolean isServerAccepted = isAcceptedBy(connecting);
            QuorumTls rejecting = isServerAccepted ? config : connecting.config();
            QuorumTls rejected = isServerAccepted ? connecting.config() : config;
            add(
                    Problem.REJECTED_BY_PEERS,
                    "a server with the trust store " + rejecting.trustStore().location()
                            + " would reject the certificate"
                            + " in " + rejected.keyStore().location() + " (" + e.getMessage()
                            + "); add its CA to the trust"
                            + " stores of all servers, and its intermediate certificates to the key store");
        }
    }

    /** Returns whether a handshake succeeds if only the accepting side presents a certificate. */
    private boolean isAcceptedBy(TlsMaterial connecting) {
        SSLEngine server = material.server().newEngine(UnpooledByteBufAllocator.DEFAULT);
        server.setNeedClientAuth(false);
        try {
            MemoryHandshake.run(connecting.client().newEngine(UnpooledByteBufAllocator.DEFAULT), server);
            return true;
        } catch (SSLException e) {
            return false;
        }
    }

    private String key(String suffix) {
        return config.use().key(suffix);
    }
}
