package io.matriarch.server.config;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The ZooKeeper keys that have no effect in Matriarch, each with a description of what Matriarch does instead (SURFACE-1). */
final class IgnoredZooKeeperKeys {
    /**
     * Each line lists keys and then their explanation. A key that ends in {@code *} is a prefix, which covers the keys of other releases.
     * The keys of the newest release need their full names, so that a prefix cannot hide a new protective setting.
     */
    private static final String TABLE = """
            client.secure sasl.client sasl.client.* sasl.client.allowReverseDnsLookup sasl.client.canonicalize.hostname \
            sasl.client.username shuffleDnsResponse hostProvider.dnsSrvRefreshIntervalSeconds sasl.clientconfig clientCnxnSocket \
            disableAutoWatchReset request.timeout server.principal server.realm = it is a client setting
            flushDelay maxWriteQueuePollTime maxBatchSize = pending writes are batched and fsynced as soon as the disk is idle
            serializeLastProcessedZxid.enabled = snapshots always include their last zxid
            forceSnapshotSync = a learner receives a snapshot only if it cannot be synchronized from the log
            ssl.sslProvider = Matriarch always uses the JVM's TLS provider
            serverCnxnFactory = one connection implementation serves both TLS and plaintext clients
            netty.server.earlyDropSecureConnectionHandshakes = concurrent TLS handshakes are always limited
            leader.nodelay follower.nodelay = connections between servers always use TCP_NODELAY
            netty.* netty.advancedFlowControl.enabled nio.* nio.directBufferBytes nio.numSelectorThreads nio.numWorkerThreads \
            nio.shutdownTimeout commitProcessor.* commitProcessor.maxCommitBatchSize commitProcessor.maxReadBatchSize \
            commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout intBufferStartingSizeBytes = Matriarch sizes its threads \
            and buffers automatically
            quorum.cnxn.* quorum.cnxn.threads.size learner.* learner.asyncSending learner.closeSocketAsync leader.closeSocketAsync = \
            connections between servers do not use dedicated threads
            leaderServes = a leader serves clients like any other server
            request_throttle_stall_time = a throttled write continues as soon as there is capacity
            request_stale_connection_check = a queued request is always dropped if its connection closes
            request_throttle* request_throttler.shutdownTimeout = Matriarch has no such throttling setting
            maxResponseCacheSize maxGetChildrenResponseCacheSize = Matriarch has no response cache
            clientTcpKeepAlive tcpKeepAlive = Matriarch detects dead connections with its own timeouts
            enableEagerACLCheck = the leader checks the ACLs of writes, with the same result
            jute.maxbuffer.extrasize = the transaction size limit is always twice the request size limit
            closeSessionTxn.enabled = a closeSession transaction always lists the session's ephemeral znodes
            emulate353TTLNodes = the TTL format of ZooKeeper 3.5.3 is not supported
            watchManagerName maxInProcessingDeadWatchers bitHashCacheSize watcherClean* watcherCleanIntervalInSeconds \
            watcherCleanThreadsNum watcherCleanThreshold = Matriarch has only one watch manager
            connectToLearnerMasterLimit = initLimit is also the connection timeout
            leaderConnectDelayDuringRetryMs = a learner reconnects to the leader immediately, then with backoff
            leader.ackLoggingFrequency messageTracker.* messageTracker.BufferSize messageTracker.Enabled pathStats.* pathStats.delay \
            pathStats.enabled pathStats.initialDelay pathStats.maxDepth pathStats.sampleRate pathStats.slotCapacity \
            pathStats.slotDuration pathStats.topPathMax = Matriarch does not collect this data; use -Dmatriarch.log.level=DEBUG for more \
            detail
            multiAddress.* multiAddress.reachabilityCheckEnabled multiAddress.reachabilityCheckTimeoutMs = every address of a server is \
            tried
            metricsProvider.* = metrics are collected without dedicated threads or queues
            jvm.* jvm.pause.monitor jvm.pause.info-threshold.ms jvm.pause.sleep.time.ms jvm.pause.warn-threshold.ms = Matriarch always \
            logs pauses of a second or more
            fastleader.* fastleader.maxNotificationInterval fastleader.minNotificationInterval = Matriarch uses its own intervals for \
            resending votes
            admin.httpVersion = the admin port always uses HTTP/1.1
            jmx.* jmx.log4j.disable jmx.log4j.mbean = log levels are not exposed through JMX
            kerberos.* kerberos.minReLoginTimeMs kerberos.shutdownTimeoutMs kinit requireKerberosConfig = Matriarch uses the keytab from \
            the JAAS file directly and needs no ticket renewal for clients
            kerberos.canonicalizeHostNames = principals contain the host names as the server lines give them
            quorum.auth.* = SASL between servers does not support this setting
            leader.* leader.maxTimeToWaitForEpoch observer.* observerMaster.* = Matriarch has no such leader or observer setting
            follower.* follower.skipLearnerRequestToNextProcessor forward_learner_requests_to_commit_processor_disabled test.* \
            test.allowDiscontinuousProposals testingonly.* testingonly.initialZxid = it is used only by ZooKeeper's tests
            traceFile requestTraceFile = requests are not traced to a file
            controllerPort configuration version = it is internal to ZooKeeper
            """;

    /** Settings that match Matriarch's built-in behavior and therefore need no warning. */
    private static final Set<String> HARMLESS = Set.of("""
            admin.httpVersion=11 serializeLastProcessedZxid.enabled=true flushDelay=0 forceSnapshotSync=false
            leaderServes=yes clientTcpKeepAlive=false tcpKeepAlive=false enableEagerACLCheck=false
            request_stale_connection_check=true closeSessionTxn.enabled=true emulate353TTLNodes=false
            connectToLearnerMasterLimit=0 tcpKeepAlive=true ssl.sslProvider=JDK jmx.log4j.disable=true
            jvm.pause.monitor=false pathStats.enabled=false messageTracker.Enabled=false learner.asyncSending=false
            learner.closeSocketAsync=false leader.closeSocketAsync=false readonlymode.enabled=false
            serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory
            serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
            """.replace('\n', ' ').split(" "));

    /** Keys that are common in old files but have no effect in any ZooKeeper release (SURFACE-8.2). */
    private static final Set<String> OBSOLETE = Set.of("requireClientAuthScheme", "jaasLoginRenew");

    private static final Set<String> FOR_CLIENTS_TOO = Set.of(
            "client",
            "disableAutoWatchReset",
            "hostProvider.",
            "shuffleDnsResponse",
            "kerberos.",
            "kinit",
            "request.timeout",
            "sasl.",
            "server.",
            "ssl.");

    private static final Map<String, String> EXACT = new LinkedHashMap<>();
    private static final Map<String, String> BY_PREFIX = new LinkedHashMap<>();

    static {
        for (String line : TABLE.split("\n")) {
            int end = line.indexOf(" = ");
            String meaning = line.substring(end + " = ".length());
            for (String key : line.substring(0, end).split(" +")) {
                if (key.endsWith("*")) {
                    BY_PREFIX.put(key.substring(0, key.length() - 1), meaning);
                } else {
                    EXACT.put(key, meaning);
                }
            }
        }
    }

    private IgnoredZooKeeperKeys() {}

    /** Returns what Matriarch does regardless of {@code key}, or null if ZooKeeper does not know the key either. */
    static @Nullable String meaningOf(String key) {
        String exact = EXACT.get(key);
        if (exact != null) {
            return exact;
        }
        for (Map.Entry<String, String> family : BY_PREFIX.entrySet()) {
            if (key.startsWith(family.getKey())) {
                return family.getValue();
            }
        }
        return null;
    }

    /** Returns whether {@code -Dzookeeper.key} could be intended for a client in the same process. */
    static boolean isForClientsToo(String key) {
        return FOR_CLIENTS_TOO.stream().anyMatch(key::startsWith);
    }

    /** Returns the keys that are listed by full name, not by prefix. */
    static Set<String> names() {
        return EXACT.keySet();
    }

    /** Returns whether the key is listed by its full name, or is obsolete. */
    static boolean isListed(String key) {
        return EXACT.containsKey(key) || OBSOLETE.contains(key);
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
}
