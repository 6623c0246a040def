package io.matriarch.server.tls;

import io.matriarch.keys.internal.CertificateChains;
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
        WRONG_KEY_USAGE,
        /** A server with the same stores would reject this one. */
        REJECTED_BY_PEERS
    }

    private final QuorumTls config;
    private final TlsMaterial material;
    private final boolean connectsToPeers;
    private final Map<Problem, String> problems = new EnumMap<>(Problem.class);

    private TlsSelfTest(QuorumTls config, TlsMaterial material, boolean connectsToPeers) {
        this.config = config;
        this.material = material;
        this.connectsToPeers = connectsToPeers;
    }

    /**
     * Returns the problems, each with its cause and fix.
     *
     * @param connectsToPeers whether the same stores are also used for outgoing connections
     */
    static Map<Problem, String> run(QuorumTls config, TlsMaterial material, boolean connectsToPeers) {
        TlsSelfTest test = new TlsSelfTest(config, material, connectsToPeers);
        try {
            test.run();
        } catch (GeneralSecurityException | IOException e) {
            throw new TlsException(config.use() + " cannot be set up: " + e.getMessage(), e);
        }
        return test.problems;
    }

    private void run() throws GeneralSecurityException, IOException {
        add(Problem.UNUSABLE, handshakeFailure());
        add(Problem.DAMAGED_KEY_STORE, material.source().keys().damage());
        if (!config.trustStore().equals(config.keyStore())) {
            add(Problem.DAMAGED_TRUST_STORE, material.source().trust().damage());
        }
        boolean needsTrust = connectsToPeers || config.clientAuth() == QuorumTls.ClientAuth.NEED;
        if (material.trusted().isEmpty() && (needsTrust || config.clientAuth() == QuorumTls.ClientAuth.WANT)) {
            add(
                    needsTrust ? Problem.UNUSABLE : Problem.NOTHING_TRUSTED,
                    "trust store " + config.trustStore().location() + " contains no certificate that Java trusts,"
                            + " which is usual for a file from 'openssl pkcs12'; use a PEM file, or add the CA with"
                            + " 'keytool -importcert'");
        }
        Instant now = Instant.now();
        for (List<X509Certificate> chain : material.presentedChains(now)) {
            checkUsage(chain.get(0), SERVER_AUTH, "serverAuth");
            if (connectsToPeers && config.clientAuth() != QuorumTls.ClientAuth.NONE) {
                checkUsage(chain.get(0), CLIENT_AUTH, "clientAuth");
            }
        }
        // The causes above, and expiry, would also fail this handshake.
        if (connectsToPeers
                && !problems.containsKey(Problem.UNUSABLE)
                && !problems.containsKey(Problem.WRONG_KEY_USAGE)
                && material.isValid(now)) {
            add(Problem.REJECTED_BY_PEERS, peerHandshakeFailure());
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
        for (Map.Entry<String, List<X509Certificate>> entry : material.chains().entrySet()) {
            String cause = keyProblem(entry.getKey(), entry.getValue().get(0));
            if (cause != null) {
                return cause;
            }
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

    private @Nullable String keyProblem(String alias, X509Certificate certificate) throws GeneralSecurityException {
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

    private void checkUsage(X509Certificate certificate, String usage, String name) throws GeneralSecurityException {
        List<String> usages = certificate.getExtendedKeyUsage();
        if (usages != null && !usages.contains(usage) && !usages.contains(ANY_USAGE)) {
            add(
                    Problem.WRONG_KEY_USAGE,
                    CertificateNames.describe(certificate) + " in "
                            + config.keyStore().location()
                            + " lacks the extended key usage " + name + ", so the other side is likely to reject it;"
                            + " issue a certificate with " + name);
        }
    }

    private @Nullable String peerHandshakeFailure() {
        try {
            MemoryHandshake.run(
                    material.client().newEngine(UnpooledByteBufAllocator.DEFAULT),
                    material.server().newEngine(UnpooledByteBufAllocator.DEFAULT));
            return null;
        } catch (SSLException e) {
            return "a server with the trust store " + config.trustStore().location() + " would reject the certificate"
                    + " in " + config.keyStore().location() + " (" + e.getMessage() + "); add its CA to the trust"
                    + " stores of all servers, and its intermediate certificates to the key store";
        }
    }

    private String key(String suffix) {
        return config.use().key(suffix);
    }
}
