package io.matriarch.server.internal.host;

import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.MultiReadLimits;
import io.matriarch.core.session.LocalSessions;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.Limits;
import io.matriarch.server.config.AuditKeys;
import io.matriarch.server.config.IsolationKeys;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.SyncKeys;
import io.matriarch.server.config.ZnodeKeys;
import io.matriarch.wire.quorum.EnsembleSecret;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** Derives the core's configuration from the server's configuration. */
public final class CoreSetup {
    /** The maximum delay between a session's timeout and its expiry. It is small because elections among clients wait for expiry. */
    private static final int SESSION_GRAIN_MILLIS = 10;

    private CoreSetup() {}

    /** Returns the membership in {@code config}. */
    public static Configuration configuration(ServerConfig config) {
        if (config.isStandalone()) {
            return Configuration.standalone(config.self());
        }
        Configuration configuration = Configuration.parse(config.configText());
        // Without reconfiguration, the version is 0 on all servers, regardless of the file name (ELECTION-3.11).
        return config.isReconfigEnabled() ? configuration : configuration.withVersion(0);
    }

    /**
     * Returns the core's configuration at startup.
     *
     * @param configuration the last committed membership that this server knows
     * @param next a proposed membership that is not known to be committed, or null
     */
    public static PeerConfig peerConfig(
            ServerConfig config, Configuration configuration, @Nullable Configuration next) {
        int minVoters = config.isStandaloneEnabled() ? 2 : 1;
        Limits limits = Limits.ofTicks(config.tickMillis(), config.initLimit(), config.syncLimit())
                .withHeartbeat(config.leadership().heartbeat())
                .withSessionGrain(SESSION_GRAIN_MILLIS);
        ClientServiceConfig clients = ClientServiceConfig.of(
                        config.self(),
                        config.tickMillis(),
                        config.minSessionTimeoutMillis(),
                        config.maxSessionTimeoutMillis())
                .withRules(config.clientAccess().rules(), config.znodes())
                .withHandshakeMillis(config.floods().sessionlessTimeoutMillis())
                .withPasswords(config.get(IsolationKeys.SESSION_SECRETS).orElseGet(CoreSetup::generatedPasswords))
                .withAudit(config.isAudited())
                .withWriterReports(config.get(AuditKeys.SESSION_RECORD_SIZE) > 0)
                .withBounds(ClientQueueLimits.DEFAULT
                        .withThrottle(
                                config.floods()
                                        .outstandingRequests(
                                                configuration.participants().size()),
                                config.floods().requests())
                        .withMultiRead(MultiReadLimits.of(
                                config.get(ZnodeKeys.MULTI_READ_OPS), config.get(ZnodeKeys.MULTI_READ_BYTES))))
                // Compat: a standalone ZooKeeper server has no local or read-only sessions either.
                .withSessions(
                        config.isStandalone() ? SessionRules.DEFAULT : config.sessionRules(),
                        LocalSessions.MAX_SESSIONS);
        return new PeerConfig(config.self(), configuration, next == null ? configuration : next, limits)
                .clients(clients)
                .memory(config.memory())
                .reconfig(new ReconfigRules(config.isReconfigEnabled(), config.isStandalone(), minVoters))
                .snapshots(config.snapCount(), config.storage().maxBytesBetweenSnapshots())
                .hasOracle(config.oracleFile().isPresent())
                .observers(config.observers().core())
                .replication(config.replication().withMaxTxnBytes(config.maxTxnBytes()))
                .conditionalCommits(config.get(SyncKeys.CONDITIONAL_COMMITS))
                .standing(config.leadership().standing())
                .electionAlgorithm(config.leadership().algorithm());
    }

    private static SessionPasswords generatedPasswords() {
        byte[] random = new byte[EnsembleSecret.VALUE_BYTES];
        new SecureRandom().nextBytes(random);
        return SessionPasswords.generated(random);
    }
}
