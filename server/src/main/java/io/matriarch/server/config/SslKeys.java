package io.matriarch.server.config;

import io.matriarch.server.config.QuorumTls.ClientAuth;
import io.matriarch.server.config.QuorumTls.Use;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code ssl.*} settings, which exist once for client ports and once for the ports between servers (SURFACE-9). */
final class SslKeys {
    private static final Choice<ClientAuth> CLIENT_AUTH = Choice.ignoringCase(
            Map.of("", ClientAuth.NEED, "need", ClientAuth.NEED, "want", ClientAuth.WANT, "none", ClientAuth.NONE),
            "must be need, want or none");

    final StoreKeys keyStore;
    private final Use use;
    private final StoreKeys trustStore;
    private final Key<ClientAuth> clientAuth;
    private final Key<Boolean> hostnameVerification;
    private final Key<Boolean> crl;
    private final Key<Boolean> ocsp;
    private final Key<String> protocol;
    private final Key<List<String>> enabledProtocols;
    private final Key<List<String>> cipherSuites;
    private final Key<Boolean> clientHostnameVerification;
    private final Key<Boolean> reverseLookup;
    private final Key<Integer> detectionTimeout;
    private final Key<String> contextSupplier;
    private final Key<String> outgoingKeyStore;
    private final Key<String> incomingTrustStore;

    /** Compat: host name verification is on by default for servers, whose hosts are known, and off for clients. */
    SslKeys(Section section, Use use) {
        this.use = use;
        String prefix = use.key("");
        boolean areHostsKnown = use == Use.SERVERS;
        keyStore = new StoreKeys(section, prefix + "keyStore.", "this server's key and certificate");
        trustStore = new StoreKeys(section, prefix + "trustStore.", "the trusted certificates");
        clientAuth = section.key(prefix + "clientAuth", CLIENT_AUTH, ClientAuth.NEED)
                .shownDefault("need")
                .protectiveIf(true)
                .doc("A certificate of the connecting side is required (`need`), optional (`want`) or not requested"
                        + " (`none`).");
        hostnameVerification = section.bool(prefix + "hostnameVerification", true)
                .protectiveIf(true)
                .lenient()
                .doc(
                        "If false, host names in certificates are not verified, regardless of `clientHostnameVerification`.");
        crl = section.bool(prefix + "crl", false)
                .protectiveIf(true)
                .lenient()
                .doc("If true, certificates are checked against their issuer's revocation list.");
        ocsp = section.bool(prefix + "ocsp", false)
                .protectiveIf(true)
                .lenient()
                .doc("If true, certificates are checked with OCSP, or with the revocation list if that fails.");
        protocol = section.text(prefix + "protocol", "")
                .protective()
                .conditional()
                .doc("This is the only enabled TLS version, unless `enabledProtocols` is set.");
        enabledProtocols = section.key(prefix + "enabledProtocols", Syntax.LIST, List.of())
                .protective()
                .shownDefault("TLSv1.3, TLSv1.2")
                .doc("This lists the enabled TLS versions, separated by commas.");
        cipherSuites = section.key(prefix + "ciphersuites", Syntax.LIST, List.of())
                .protective()
                .shownDefault("the JVM's")
                .doc("This lists the enabled cipher suites, separated by commas.");
        clientHostnameVerification = section.bool(prefix + "clientHostnameVerification", areHostsKnown)
                .protectiveIf(true)
                .lenient()
                .doc("If true, the certificate of the connecting side must match its host.");
        reverseLookup = section.bool(prefix + "allowReverseDnsLookup", areHostsKnown)
                .protectiveIf(false)
                .lenient()
                .doc("If true, host name verification also accepts the name from a reverse DNS lookup.");
        detectionTimeout = section.integer(prefix + "handshakeDetectionTimeoutMillis", 5000, "ms")
                .atLeast(1)
                .lenient()
                .doc(
                        "If a port accepts TLS and plaintext, a connection that is silent for this long is treated as plaintext.");
        contextSupplier = section.text(prefix + "context.supplier.class", "")
                .doc("Custom TLS contexts are not supported, so any value is an error.");
        outgoingKeyStore = section.text(prefix + "client.keyStore.location", "")
                .doc("ZooKeeper 3.10's separate key store is not supported, so any value is an error.");
        incomingTrustStore = section.text(prefix + "server.trustStore.location", "")
                .doc("ZooKeeper 3.10's separate trust store is not supported, so any value is an error.");
    }

    /** Combines the stores and options for this kind of port. Returns null if a store is invalid. */
    @Nullable
    QuorumTls tls(Settings settings, boolean isSpoken, boolean isUnified, boolean isReloaded) {
        if (!settings.get(contextSupplier).isEmpty()) {
            settings.refuse(Restriction.PLUGIN, contextSupplier, "is not supported; remove this key");
        }
        refuseSeparateStore(settings, outgoingKeyStore, keyStore);
        refuseSeparateStore(settings, incomingTrustStore, trustStore);
        ClientAuth auth = settings.get(clientAuth);
        KeyStoreFile keys = keyStore.file(settings, use, "");
        boolean isTrustNeeded = auth != ClientAuth.NONE || use == Use.SERVERS;
        KeyStoreFile trusted = isTrustNeeded
                ? trustStore.file(settings, use, use == Use.CLIENTS ? ", or ssl.clientAuth=none" : "")
                : keys;
        int detectionTimeoutMillis = settings.get(detectionTimeout);
        boolean verifiesServers = settings.get(hostnameVerification);
        boolean verifiesClients = settings.get(clientHostnameVerification) && verifiesServers;
        boolean allowsReverseLookup = settings.get(reverseLookup);
        if (keys == null || trusted == null) {
            return null;
        }
        return new QuorumTls(
                use,
                isSpoken,
                isUnified,
                keys,
                trusted,
                protocols(settings),
                settings.get(cipherSuites),
                auth,
                verifiesServers,
                verifiesClients,
                allowsReverseLookup,
                revocation(settings),
                detectionTimeoutMillis,
                isReloaded);
    }

    /** Ignoring a separate store would present or trust other certificates than the operator intended. */
    private static void refuseSeparateStore(Settings settings, Key<String> separate, StoreKeys shared) {
        if (!settings.get(separate).isEmpty()) {
            settings.add(separate, "is not supported; use " + shared.location.name() + " for both directions");
        }
    }

    /** Compat: OCSP falls back to CRLs if the responder is unreachable, whether or not crl is set. */
    private QuorumTls.Revocation revocation(Settings settings) {
        boolean usesCrl = settings.get(crl);
        boolean usesOcsp = settings.get(ocsp);
        if (usesOcsp) {
            return QuorumTls.Revocation.OCSP;
        }
        return usesCrl ? QuorumTls.Revocation.CRL : QuorumTls.Revocation.UNCHECKED;
    }

    /**
     * Compat: if only {@code protocol} is set, it is the only enabled version, except for Java's generic name "TLS". The default includes
     * TLSv1.2, the only version that ZooKeeper's Java clients up to 3.9.1 enable.
     */
    private List<String> protocols(Settings settings) {
        List<String> enabled = settings.get(enabledProtocols);
        if (!enabled.isEmpty()) {
            return enabled;
        }
        String only = settings.get(protocol);
        return only.isEmpty() || only.equalsIgnoreCase("TLS") ? List.of("TLSv1.3", "TLSv1.2") : List.of(only);
    }
}
