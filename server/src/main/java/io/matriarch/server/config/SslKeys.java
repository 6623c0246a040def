package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
import io.matriarch.server.config.QuorumTls.ClientAuth;
import io.matriarch.server.config.QuorumTls.Use;
import java.security.Security;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code ssl.*} settings, which exist once for client ports and once for the ports between servers (SURFACE-9). */
final class SslKeys {
    private static final Choice<ClientAuth> CLIENT_AUTH = Choice.ignoringCase(
            Map.of("", ClientAuth.NEED, "need", ClientAuth.NEED, "want", ClientAuth.WANT, "none", ClientAuth.NONE),
            "must be need, want or none");

    /** Includes TLSv1.2, the only version that ZooKeeper enables in FIPS mode and in its clients up to 3.9.1. */
    static final List<String> DEFAULT_PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    static final int DEFAULT_DETECTION_MILLIS = 5000;

    private static final String JVM_CRL = "com.sun.net.ssl.checkRevocation";
    private static final String JVM_OCSP = "ocsp.enable";

    /** The connections that a pair of stores is for. */
    enum Direction {
        INCOMING,
        OUTGOING,
        /** Compat: ZooKeeper's admin port accepts connections with the shared stores, even if there are separate ones. */
        ADMIN
    }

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
    private final StoreKeys outgoingKeyStore;
    private final StoreKeys incomingTrustStore;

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
                .shownDefault("`-D" + JVM_CRL + "`, or false")
                .doc("If true, certificates are checked against their issuer's revocation list.");
        ocsp = section.bool(prefix + "ocsp", false)
                .protectiveIf(true)
                .lenient()
                .doc(
                        "If true, certificates are checked with OCSP, or with the revocation list if that fails. With `crl`, the default is"
                                + " the JVM's security property `" + JVM_OCSP + "`.");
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
        reverseLookup = section.bool(prefix + "allowReverseDnsLookup", false)
                .protectiveIf(false)
                .lenient()
                .doc("If true, host name verification also accepts the name from a reverse DNS lookup.");
        detectionTimeout = section.integer(prefix + "handshakeDetectionTimeoutMillis", DEFAULT_DETECTION_MILLIS, "ms")
                .atLeast(1)
                .lenient()
                .doc(
                        "If a port accepts TLS and plaintext, a connection that is silent for this long is treated as plaintext.");
        contextSupplier = section.text(prefix + "context.supplier.class", "")
                .doc("Custom TLS contexts are not supported, so any value is an error.");
        outgoingKeyStore = outgoingKeyStore(section, use);
        incomingTrustStore = new StoreKeys(
                section, prefix + "server.trustStore.", "the certificates that are trusted on incoming connections");
        incomingTrustStore
                .location
                .protective()
                .sinceZooKeeper3(10)
                .doc("This [separate store](security.md#separate-stores-for-each-direction)"
                        + " replaces `trustStore` on incoming connections.");
    }

    private static StoreKeys outgoingKeyStore(Section section, Use use) {
        StoreKeys store = new StoreKeys(
                section, use.key("client.keyStore."), "this server's key and certificate for outgoing connections");
        if (use == Use.SERVERS) {
            store.location
                    .sinceZooKeeper3(10)
                    .doc("This [separate store](security.md#separate-stores-for-each-direction)"
                            + " replaces `keyStore` on outgoing connections.");
        } else {
            String effect = "only clients use this store; a server ignores it, as in ZooKeeper";
            store.keys().forEach(key -> key.explain(effect));
            store.location.doc("Only clients use this store. A server ignores it, as in ZooKeeper.");
        }
        return store;
    }

    /** Returns whether the two directions use different stores. */
    boolean hasSeparateStores(Settings settings) {
        return settings.isGiven(outgoingKeyStore.location) || settings.isGiven(incomingTrustStore.location);
    }

    /** Combines the options for this kind of port with the stores for one direction. Returns null if one of those stores is invalid. */
    @Nullable
    QuorumTls tls(Settings settings, Direction direction, boolean isSpoken, boolean isUnified, boolean isReloaded) {
        if (!settings.get(contextSupplier).isEmpty()) {
            settings.refuse(Kind.PLUGIN, contextSupplier, "is not supported; remove this key");
        }
        ClientAuth auth = settings.get(clientAuth);

        StoreKeys own = direction == Direction.OUTGOING ? outgoingKeyStore.or(keyStore, settings) : keyStore;
        StoreKeys trust = direction == Direction.INCOMING ? incomingTrustStore.or(trustStore, settings) : trustStore;
        KeyStoreFile keys = own.file(settings, use, "");
        boolean isTrustNeeded = auth != ClientAuth.NONE || use == Use.SERVERS;
        KeyStoreFile trusted =
                isTrustNeeded ? trust.file(settings, use, use == Use.CLIENTS ? ", or ssl.clientAuth=none" : "") : keys;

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

    /**
     * Compat: OCSP falls back to CRLs if the responder is unreachable. The JVM's properties are the defaults, and its OCSP property needs
     * crl. Deviation: an explicit ocsp=true enables the check without crl, where ZooKeeper checks nothing.
     */
    private QuorumTls.Revocation revocation(Settings settings) {
        boolean usesCrl = settings.get(crl, Boolean.parseBoolean(settings.systemProperty(JVM_CRL)));
        boolean usesOcsp = settings.get(ocsp, usesCrl && Boolean.parseBoolean(Security.getProperty(JVM_OCSP)));
        if (usesOcsp) {
            return QuorumTls.Revocation.OCSP;
        }
        return usesCrl ? QuorumTls.Revocation.CRL : QuorumTls.Revocation.UNCHECKED;
    }

    /** Compat: if only {@code protocol} is set, it is the only enabled version, except for Java's generic name "TLS". */
    private List<String> protocols(Settings settings) {
        List<String> enabled = settings.get(enabledProtocols);
        if (!enabled.isEmpty()) {
            return enabled;
        }
        String only = settings.get(protocol);
        return only.isEmpty() || only.equalsIgnoreCase("TLS") ? DEFAULT_PROTOCOLS : List.of(only);
    }
}
