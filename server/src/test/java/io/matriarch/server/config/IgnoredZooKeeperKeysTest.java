package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys of Apache's server are never taken for slips of the pen. */
class IgnoredZooKeeperKeysTest {
    /** Every system property that release 3.9.7 reads, without its prefix. */
    static final String KEYS = """
            4lw.commands.whitelist DigestAuthenticationProvider.digestAlg DigestAuthenticationProvider.enabled
            DigestAuthenticationProvider.superDigest IPAuthenticationProvider.usexforwardedfor
            SASLAuthenticationProvider.superPassword X509AuthenticationProvider.superUser admin.commandURL
            admin.enableServer admin.forceHttps admin.httpVersion admin.idleTimeout admin.needClientAuth
            admin.portUnification admin.rateLimiterIntervalInMS admin.restore.enabled admin.serverAddress
            admin.serverPort admin.snapshot.enabled allowSaslFailedClients audit.enable audit.impl.class
            authProvider.1 authProvider.sasl authProvider.x509 bitHashCacheSize client.certReload
            client.portUnification client.secure clientCnxnSocket clientPortAddress clientTcpKeepAlive
            closeSessionTxn.enabled cnxTimeout commitLogCount commitProcessor.maxCommitBatchSize
            commitProcessor.maxReadBatchSize commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout
            configuration connectToLearnerMasterLimit connection_throttle_decrease_ratio
            connection_throttle_drop_decrease connection_throttle_drop_increase connection_throttle_fill_count
            connection_throttle_fill_time connection_throttle_freeze_time connection_throttle_global_session_weight
            connection_throttle_local_session_weight connection_throttle_renew_session_weight
            connection_throttle_tokens connection_throttle_weight_enabled controllerPort datadir.autocreate
            db.autocreate digest.enabled disableAutoWatchReset electionPortBindRetry emulate353TTLNodes
            enableEagerACLCheck enforce.auth.enabled enforce.auth.schemes enforceQuota ensembleAuthName
            extendedTypesEnabled fastleader.maxNotificationInterval fastleader.minNotificationInterval fips-mode
            flushDelay follower.skipLearnerRequestToNextProcessor forceSnapshotSync forceSync
            forward_learner_requests_to_commit_processor_disabled fsync.warningthresholdms globalOutstandingLimit
            intBufferStartingSizeBytes jaasLoginRenew jmx.log4j.disable jmx.log4j.mbean jute.maxbuffer
            jute.maxbuffer.extrasize jvm.pause.monitor kerberos.canonicalizeHostNames kerberos.minReLoginTimeMs
            kerberos.shutdownTimeoutMs multiRead.maxOps multiRead.maxResponseBytes
            kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal kinit largeRequestMaxBytes
            largeRequestThreshold leader.ackLoggingFrequency leader.closeSocketAsync leader.maxConcurrentDiffSyncs
            leader.maxConcurrentSnapSyncs leader.maxTimeToWaitForEpoch leaderConnectDelayDuringRetryMs leaderServes
            learner.asyncSending learner.closeSocketAsync letAnySaslUserDoX maxBatchSize maxCnxns
            maxGetChildrenResponseCacheSize maxInProcessingDeadWatchers maxResponseCacheSize maxWriteQueuePollTime
            messageTracker.BufferSize messageTracker.Enabled metricsProvider.className metricsProvider.httpPort
            multiAddress.enabled multiAddress.reachabilityCheckEnabled multiAddress.reachabilityCheckTimeoutMs
            netty.advancedFlowControl.enabled netty.server.earlyDropSecureConnectionHandshakes
            netty.server.outstandingHandshake.limit nio.directBufferBytes nio.numSelectorThreads nio.numWorkerThreads
            nio.sessionlessCnxnTimeout nio.shutdownTimeout observer.election.DelayMs observer.reconnectDelayMs
            observer.syncEnabled observerMaster.sizeLimit pathStats.delay pathStats.enabled pathStats.initialDelay
            pathStats.maxDepth pathStats.sampleRate pathStats.slotCapacity pathStats.slotDuration
            pathStats.topPathMax preAllocSize quorum.cnxn.threads.size quorumCnxnTimeoutMs request.timeout
            request_stale_connection_check request_stale_latency_check request_throttle_drop_stale
            request_throttle_max_requests request_throttle_stall_time request_throttler.shutdownTimeout
            requireClientAuthScheme requireKerberosConfig sasl.client sasl.client.canonicalize.hostname
            sasl.client.username sasl.clientconfig sasl.serverconfig secureClientPort secureClientPortAddress
            security.auth_to_local serializeLastProcessedZxid.enabled server.principal server.realm serverCnxnFactory
            sessionRequireClientSASLAuth skipACL snapCount snapSizeLimitInKb snapshot.compression.method
            snapshot.trust.empty snapshotSizeFactor ssl.authProvider ssl.clientAuth ssl.keyStore.location
            ssl.sslProvider ssl.trustStore.password superUser superUser.1 tcpKeepAlive
            test.allowDiscontinuousProposals testingonly.initialZxid throttled_op_wait_time txnLogSizeLimitInKb
            watchManagerName watcherCleanIntervalInSeconds watcherCleanThreadsNum watcherCleanThreshold
            """;

    @TempDir
    Path dir;

    @Test
    void everyKeyOfApacheIsKnown() throws IOException {
        List<String> keys =
                Stream.of(KEYS.split("\\s+")).filter(key -> !key.isEmpty()).toList();
        Path file = dir.resolve("zoo.cfg");
        for (String key : keys) {
            Files.writeString(file, "dataDir=" + dir + "\nclientPort=2181\n" + key + "=x\n");
            assertThat(told(file)).noneMatch(line -> line.contains("unknown") || line.contains("did you mean"));
        }
        assertThat(keys).hasSizeGreaterThan(120);
    }

    private static List<String> told(Path file) {
        try {
            return new ConfigReader(file, property -> null).read().warnings();
        } catch (ConfigException refused) {
            return refused.problems();
        }
    }
}
