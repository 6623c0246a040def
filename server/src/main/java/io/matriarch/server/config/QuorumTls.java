package io.matriarch.server.config;

import java.util.List;

/**
 * The TLS settings for one kind of port (SURFACE-9). They come from sslQuorum, portUnification and ssl.quorum.* for ports between servers,
 * and from ssl.* for client ports ({@link ClientTlsSettings}). If each direction has its own stores, a server's configuration returns
 * those for incoming connections.
 *
 * @param use the kind of port
 * @param isSpoken whether outgoing connections use TLS; incoming ones must then use it too, unless {@code isUnified}
 * @param isUnified whether both TLS and plaintext are accepted, for a rolling migration
 * @param keyStore this server's key and certificate
 * @param trustStore the trusted certificates; the same as the key store if no peer certificates are requested
 * @param protocols the TLS versions; never empty
 * @param cipherSuites the cipher suites in order of preference; empty for the JVM's defaults
 * @param clientAuth whether the connecting side must present a certificate
 * @param verifiesServers whether host names are verified on outgoing connections
 * @param verifiesClients whether host names are verified on incoming connections
 * @param allowsReverseLookup whether verification accepts the reverse DNS name of the connecting side
 * @param revocation how certificate revocation is checked
 * @param detectionTimeoutMillis the time after which a connection that has sent nothing is treated as plaintext
 * @param isReloaded whether changed stores are reloaded while the server runs
 */
public record QuorumTls(
        Use use,
        boolean isSpoken,
        boolean isUnified,
        KeyStoreFile keyStore,
        KeyStoreFile trustStore,
        List<String> protocols,
        List<String> cipherSuites,
        ClientAuth clientAuth,
        boolean verifiesServers,
        boolean verifiesClients,
        boolean allowsReverseLookup,
        Revocation revocation,
        int detectionTimeoutMillis,
        boolean isReloaded) {

    /** The kind of port, which determines the prefix of its TLS keys. */
    public enum Use {
        /** Election, quorum and admin ports. */
        SERVERS("ssl.quorum.", "TLS between servers"),
        /** Client ports. */
        CLIENTS("ssl.", "TLS for clients"),
        /** The Prometheus port. */
        METRICS("metricsProvider.ssl.", "TLS on the metrics port");

        private final String prefix;
        private final String words;

        Use(String prefix, String words) {
            this.prefix = prefix;
            this.words = words;
        }

        /** Returns the full key for {@code suffix}, such as ssl.quorum.crl. */
        public String key(String suffix) {
            return prefix + suffix;
        }

        /** Returns the name used in messages. */
        @Override
        public String toString() {
            return words;
        }
    }

    /** Whether the connecting side must present a certificate. */
    public enum ClientAuth {
        /** A trusted certificate is required. */
        NEED,
        /** A certificate is optional, but must be trusted if presented. */
        WANT,
        /** No certificate is requested. */
        NONE
    }

    /** The settings for certificate revocation checks. */
    public enum Revocation {
        /** Revocation is not checked. */
        UNCHECKED,
        /** With the issuer's certificate revocation list. */
        CRL,
        /** With the issuer's OCSP responder, falling back to its revocation list. */
        OCSP
    }

    /**
     * Returns settings for the admin port: the same stores, without host name verification, because its clients are not servers. As on the
     * client port, changed stores are always reloaded.
     */
    QuorumTls forOperators(boolean mustShowCertificate) {
        return new QuorumTls(
                use,
                isSpoken,
                isUnified,
                keyStore,
                trustStore,
                protocols,
                cipherSuites,
                mustShowCertificate ? ClientAuth.NEED : ClientAuth.NONE,
                false,
                false,
                false,
                Revocation.UNCHECKED,
                detectionTimeoutMillis,
                true);
    }

    /** Creates settings for TLS between servers. */
    public QuorumTls(
            boolean isSpoken,
            boolean isUnified,
            KeyStoreFile keyStore,
            KeyStoreFile trustStore,
            List<String> protocols,
            List<String> cipherSuites,
            ClientAuth clientAuth,
            boolean verifiesServers,
            boolean verifiesClients,
            boolean allowsReverseLookup,
            Revocation revocation,
            int detectionTimeoutMillis,
            boolean isReloaded) {
        this(
                Use.SERVERS,
                isSpoken,
                isUnified,
                keyStore,
                trustStore,
                protocols,
                cipherSuites,
                clientAuth,
                verifiesServers,
                verifiesClients,
                allowsReverseLookup,
                revocation,
                detectionTimeoutMillis,
                isReloaded);
    }

    /** Copies the lists. */
    public QuorumTls {
        protocols = List.copyOf(protocols);
        cipherSuites = List.copyOf(cipherSuites);
    }
}
