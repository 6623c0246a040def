package io.matriarch.server.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Classifies ZooKeeper's configuration keys by how Matriarch handles them (SURFACE-1.2 and SURFACE-1.3). */
final class ConfigKeys {
    private ConfigKeys() {}

    /** The supported keys, grouped by topic. */
    private static final Set<String> SUPPORTED = words(
            // storage
            "dataDir dataLogDir snapCount preAllocSize forceSync snapSizeLimitInKb txnLogSizeLimitInKb",
            "snapshot.compression.method fsync.warningthresholdms datadir.autocreate db.autocreate",
            "snapshot.trust.empty autopurge.snapRetainCount autopurge.purgeInterval",
            // clients and sessions
            "clientPort clientPortAddress clientPortListenBacklog maxClientCnxns maxCnxns minSessionTimeout",
            "maxSessionTimeout 4lw.commands.whitelist localSessionsEnabled localSessionsUpgradingEnabled",
            // TLS for clients
            "secureClientPort secureClientPortAddress client.portUnification client.certReload ssl.keyStore.location",
            "ssl.keyStore.password ssl.keyStore.passwordPath ssl.keyStore.type ssl.trustStore.location",
            "ssl.trustStore.password ssl.trustStore.passwordPath ssl.trustStore.type ssl.protocol ssl.enabledProtocols",
            "ssl.ciphersuites ssl.clientAuth ssl.hostnameVerification ssl.clientHostnameVerification ssl.crl ssl.ocsp",
            "ssl.allowReverseDnsLookup ssl.context.supplier.class ssl.handshakeDetectionTimeoutMillis ssl.authProvider",
            "X509AuthenticationProvider.superUser netty.server.outstandingHandshake.limit",
            // throttling
            "globalOutstandingLimit request_throttle_max_requests request_throttle_drop_stale",
            "request_stale_latency_check throttled_op_wait_time largeRequestThreshold largeRequestMaxBytes",
            "connection_throttle_tokens connection_throttle_fill_time connection_throttle_fill_count",
            "connection_throttle_freeze_time connection_throttle_drop_increase connection_throttle_drop_decrease",
            "connection_throttle_decrease_ratio connection_throttle_weight_enabled",
            "connection_throttle_global_session_weight connection_throttle_local_session_weight",
            "connection_throttle_renew_session_weight nio.sessionlessCnxnTimeout",
            // the tree
            "skipACL extendedTypesEnabled enforceQuota treeHeapPercent",
            // observers
            "observerMasterPort observerMaster.sizeLimit observer.reconnectDelayMs observer.election.DelayMs",
            "leader.maxConcurrentSnapSyncs leader.maxConcurrentDiffSyncs syncEnabled observer.syncEnabled",
            // connections between servers
            "tickTime electionPortBindRetry electionAlg quorumListenOnAllIPs cnxTimeout quorumCnxnTimeoutMs",
            "multiAddress.enabled",
            // TLS and SASL between servers
            "sslQuorum portUnification sslQuorumReloadCertFiles fips-mode ssl.quorum.keyStore.location",
            "ssl.quorum.keyStore.password ssl.quorum.keyStore.passwordPath ssl.quorum.keyStore.type",
            "ssl.quorum.trustStore.location ssl.quorum.trustStore.password ssl.quorum.trustStore.passwordPath",
            "ssl.quorum.trustStore.type ssl.quorum.protocol ssl.quorum.enabledProtocols ssl.quorum.ciphersuites",
            "ssl.quorum.clientAuth ssl.quorum.hostnameVerification ssl.quorum.clientHostnameVerification",
            "ssl.quorum.allowReverseDnsLookup ssl.quorum.crl ssl.quorum.ocsp ssl.quorum.context.supplier.class",
            "ssl.quorum.handshakeDetectionTimeoutMillis quorum.auth.enableSasl quorum.auth.learnerRequireSasl",
            "quorum.auth.serverRequireSasl quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext",
            "quorum.auth.kerberos.servicePrincipal",
            // replication
            "digest.enabled commitLogCount snapshotSizeFactor testingonly.lastCounter",
            // the ensemble
            "initLimit syncLimit peerType standaloneEnabled dynamicConfigFile reconfigEnabled oraclePath",
            "DigestAuthenticationProvider.superDigest audit.enable audit.impl.class",
            // client authentication
            "DigestAuthenticationProvider.enabled DigestAuthenticationProvider.digestAlg ensembleAuthName",
            "sasl.serverconfig SASLAuthenticationProvider.superPassword superUser allowSaslFailedClients",
            "letAnySaslUserDoX kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal",
            "security.auth_to_local enforce.auth.enabled enforce.auth.schemes sessionRequireClientSASLAuth",
            // the Prometheus port
            "metricsProvider.className metricsProvider.httpHost metricsProvider.httpPort metricsProvider.exportJvmInfo",
            // the admin port
            "admin.enableServer admin.serverAddress admin.serverPort admin.commandURL admin.idleTimeout",
            "admin.forceHttps admin.portUnification admin.needClientAuth admin.snapshot.enabled",
            "admin.restore.enabled admin.rateLimiterIntervalInMS IPAuthenticationProvider.usexforwardedfor",
            // Matriarch only
            ClientReader.FRESH_READS,
            "admin.enforceClientAccess console.enabled console.allowWrites console.passwordPath",
            LeadershipSettings.MIN_KEY,
            LeadershipSettings.MAX_KEY,
            LeadershipSettings.PRIORITY_KEY,
            LeadershipSettings.STANDS_KEY);

    /** Prefixes of keys that take any suffix and can be repeated. */
    private static final List<String> NUMBERED = List.of(AuthenticationReader.PROVIDER, "superUser.");

    /** Settings that match Matriarch's built-in behavior and therefore need no warning. */
    private static final Set<String> HARMLESS = words(
            "admin.httpVersion=11 serializeLastProcessedZxid.enabled=true",
            "flushDelay=0 forceSnapshotSync=false",
            "leaderServes=yes clientTcpKeepAlive=false tcpKeepAlive=false enableEagerACLCheck=false",
            "request_stale_connection_check=true",
            "digest.enabled=true closeSessionTxn.enabled=true emulate353TTLNodes=false",
            "multiAddress.enabled=false connectToLearnerMasterLimit=0",
            "tcpKeepAlive=true ssl.sslProvider=JDK jmx.log4j.disable=true",
            "jvm.pause.monitor=false pathStats.enabled=false messageTracker.Enabled=false",
            "learner.asyncSending=false learner.closeSocketAsync=false leader.closeSocketAsync=false",
            "readonlymode.enabled=false serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory",
            "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
            "authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider");

    /** Keys that are common in old files but have no effect in any ZooKeeper release (SURFACE-8.2). */
    private static final Set<String> OBSOLETE = words("requireClientAuthScheme jaasLoginRenew");

    /** JVM options that cannot be set in the file (SURFACE-1.1). */
    private static final Set<String> JVM_ONLY = words("jute.maxbuffer readonlymode.enabled");

    /** Returns all supported keys. */
    static Set<String> supported() {
        return SUPPORTED;
    }

    /** Returns whether the key has an effect in Matriarch. */
    static boolean isSupported(String key) {
        return SUPPORTED.contains(key) || NUMBERED.stream().anyMatch(key::startsWith);
    }

    /** Returns whether the setting is obsolete or matches the built-in behavior. */
    static boolean isHarmless(String key, String value) {
        return OBSOLETE.contains(key)
                || HARMLESS.contains(key + "=" + value.toLowerCase(Locale.ROOT))
                || HARMLESS.contains(key + "=" + value);
    }

    /** Returns whether the key has no effect in any ZooKeeper release either. */
    static boolean isObsolete(String key) {
        return OBSOLETE.contains(key);
    }

    /** Returns whether the key works only as a JVM option, {@code -Dkey=value}, and not in the file. */
    static boolean isJvmOption(String key) {
        return JVM_ONLY.contains(key) || key.startsWith("znode.container.") || key.startsWith("java.");
    }

    /** Returns the known key that is most similar to {@code key}, or null if none is similar. */
    static @Nullable String nearest(String key) {
        int dot = key.indexOf('.');
        if (dot > 0 && key.substring(dot + 1).matches("\\d+")) {
            String kind = key.substring(0, dot).toLowerCase(Locale.ROOT);
            for (String known : List.of("server", "group", "weight")) {
                if (KeySpelling.distance(kind, known) <= 1) {
                    return known + key.substring(dot);
                }
            }
        }
        String nearest = null;
        int least = Math.max(1, key.length() / 4) + 1;
        for (Set<String> known : List.of(SUPPORTED, IgnoredZooKeeperKeys.names())) {
            for (String candidate : known) {
                if (candidate.endsWith("." + key)) {
                    return candidate;
                }
                int distance = KeySpelling.distance(key.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
                if (distance < least) {
                    least = distance;
                    nearest = candidate;
                }
            }
        }
        return nearest;
    }

    /** Returns whether the key describes the membership and is therefore allowed in a dynamic configuration file. */
    static boolean isMembership(String key) {
        return key.startsWith("server.") || key.startsWith("group") || key.startsWith("weight");
    }

    private static Set<String> words(String... lines) {
        return new TreeSet<>(Arrays.asList(String.join(" ", lines).split(" ")));
    }
}
