package io.matriarch.server.config;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The validated configuration of a server. Read it from a zoo.cfg with {@link #load}, or build it in code with {@link #builder}. Names and
 * units follow zoo.cfg (SURFACE-1.2).
 */
public final class ServerConfig {
    /** Compat: the default of jute.maxbuffer, in bytes. A larger request is rejected (CLIENT-2). */
    public static final int DEFAULT_JUTE_MAX_BUFFER = ConfigKeys.DEFAULT_JUTE_MAX_BUFFER;

    private final ConfigValues values;

    /** Takes ownership of {@code values}, which must already be validated. */
    ServerConfig(ConfigValues values) {
        values.freeze();
        this.values = values;
    }

    /**
     * Reads a zoo.cfg, its optional dynamic configuration file, and myid. As in ZooKeeper, a key that is missing from the file is looked up
     * as the system property {@code zookeeper.<key>}.
     *
     * @throws ConfigException if the configuration is invalid; it lists every error
     */
    public static ServerConfig load(Path zooCfg) {
        return ConfigReader.ofThisProcess(zooCfg).read();
    }

    /** Returns a builder. At least {@link Builder#dataDir} must be set. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns the value of a setting that has no accessor of its own. It is the default if the setting's feature is off, or if the
     * configuration was built in code. This method is for Matriarch itself and is not part of the supported API.
     */
    public <T> T get(Key<T> key) {
        return values.get(key);
    }

    /** Returns this server's id: the content of myid in an ensemble, or 1 for a standalone server. */
    public ServerId self() {
        return values.self;
    }

    /** Returns all members, sorted by id; empty for a standalone server. */
    public List<MemberConfig> members() {
        return values.members;
    }

    /** Returns the groups and weights of hierarchical quorums; empty for majority quorums. */
    public Optional<QuorumGroups> groups() {
        return Optional.ofNullable(values.groups);
    }

    /** Returns whether this server is standalone, with no peers and no election or quorum port. */
    public boolean isStandalone() {
        return values.members.isEmpty();
    }

    /** Returns this server's entry in {@link #members()}; empty for a standalone server. */
    public Optional<MemberConfig> ownEntry() {
        return values.ownEntry();
    }

    /** Returns the directory that contains myid and, under version-2, the snapshots. */
    public Path dataDir() {
        return Objects.requireNonNull(values.dataDir);
    }

    /** Returns the directory that contains the transaction logs, under version-2. */
    public Path dataLogDir() {
        return values.dataLogDir != null ? values.dataLogDir : dataDir();
    }

    /** Unlike a comparison with {@link #dataDir}, this also works for an invalid configuration that has no dataDir. */
    boolean isLogWithSnapshots() {
        return values.dataLogDir == null || values.dataLogDir.equals(values.dataDir);
    }

    /** Returns the client address, where port 0 selects a free port; empty if there is no regular client port. */
    public Optional<HostPort> clientAddress() {
        return Optional.ofNullable(values.clientAddress);
    }

    /** Returns the client TLS settings; empty if clients can use only plaintext. */
    public Optional<ClientTlsSettings> clientTls() {
        return Optional.ofNullable(values.clientTls);
    }

    /** Returns the accept backlog of the client port; -1 for the system default. */
    public int clientPortListenBacklog() {
        return values.get(ConfigKeys.LISTEN_BACKLOG);
    }

    /** Returns the maximum number of connections per client address; 0 for no limit. */
    public int maxClientConnections() {
        return values.get(ConfigKeys.MAX_CLIENT_CONNECTIONS);
    }

    /** Returns the maximum total number of client connections; 0 for no limit. */
    public int maxConnections() {
        return values.get(ConfigKeys.MAX_CONNECTIONS);
    }

    /** Returns the length of a tick, the base unit of timeouts, in milliseconds. */
    public int tickMillis() {
        return values.get(ConfigKeys.TICK_TIME);
    }

    /** Returns the timeout, in ticks, for a learner to connect and synchronize. */
    public int initLimit() {
        return values.get(ConfigKeys.INIT_LIMIT);
    }

    /** Returns the timeout, in ticks, after which an unresponsive learner is disconnected. */
    public int syncLimit() {
        return values.get(ConfigKeys.SYNC_LIMIT);
    }

    /** Returns the minimum session timeout, in milliseconds. */
    public int minSessionTimeoutMillis() {
        return values.grantedMillis(values.get(ConfigKeys.MIN_SESSION_TIMEOUT), 2);
    }

    /** Returns the maximum session timeout, in milliseconds. */
    public int maxSessionTimeoutMillis() {
        return values.grantedMillis(values.get(ConfigKeys.MAX_SESSION_TIMEOUT), 20);
    }

    /** Returns the maximum number of transactions between two snapshots. */
    public int snapCount() {
        return values.get(ConfigKeys.SNAP_COUNT);
    }

    /** Returns the step, in bytes, by which a log file is preallocated once it has reached that size. */
    public long preAllocBytes() {
        return values.preAllocBytes;
    }

    /** Returns whether writes are fsynced before they are acknowledged. Without fsync, a power failure can lose data. */
    public boolean fsyncsLog() {
        return values.get(ConfigKeys.FORCE_SYNC);
    }

    /**
     * The former name of {@link #fsyncsLog()}.
     *
     * @deprecated use {@link #fsyncsLog()}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // its annotation is not a dependency
    public boolean forcesLog() {
        return fsyncsLog();
    }

    /** Returns the settings for local sessions, session upgrades and read-only sessions. */
    public SessionRules sessionRules() {
        return values.sessionRules;
    }

    /** Returns the advanced storage settings. */
    public StorageConfig storage() {
        return values.storage;
    }

    /** Returns the replication settings. */
    public ReplicationConfig replication() {
        return values.replication;
    }

    /** Returns the settings for leader election and failure detection. */
    public LeadershipSettings leadership() {
        return values.leadership;
    }

    /** Returns the four-letter words that are enabled in addition to srvr. {@code *} enables all. */
    public Set<String> fourLetterWords() {
        return values.fourLetterWords;
    }

    /** Returns the maximum size of a client frame, in bytes. */
    public int juteMaxBuffer() {
        return values.get(ConfigKeys.JUTE_MAX_BUFFER);
    }

    /** Returns the maximum size of a transaction, in bytes. */
    public int maxTxnBytes() {
        return values.maxTxnBytes();
    }

    /** Returns the number of attempts to bind the election port at startup; 0 for no limit. */
    public int electionPortBindRetry() {
        return values.get(ConfigKeys.BIND_RETRIES);
    }

    /** Returns the timeout for connecting to another server, in milliseconds. */
    public int connectTimeoutMillis() {
        return values.get(ConfigKeys.CONNECT_TIMEOUT);
    }

    /**
     * Returns the timeout for a peer to identify itself on a new connection, in milliseconds. The default is initLimit or syncLimit ticks,
     * whichever is longer.
     */
    public int openingTimeoutMillis() {
        return values.openingMillis();
    }

    /** Returns the settings for TLS between servers; empty if they use plaintext. */
    public Optional<QuorumTls> quorumTls() {
        return Optional.ofNullable(values.quorumTls);
    }

    /** Returns the settings for SASL between servers; empty if it is disabled. */
    public Optional<QuorumSasl> quorumSasl() {
        return Optional.ofNullable(values.quorumSasl);
    }

    /** Returns whether the quorum and election ports listen on all addresses instead of only the configured one. */
    public boolean listensOnAllAddresses() {
        return values.get(ConfigKeys.LISTEN_ON_ALL);
    }

    /** Returns whether dynamic reconfiguration is enabled. If it is, {@link #configFile} is present. */
    public boolean isReconfigEnabled() {
        return values.get(ConfigKeys.RECONFIG);
    }

    /** Returns whether a single server runs standalone. If so, a reconfiguration must leave more than one voter. */
    public boolean isStandaloneEnabled() {
        return values.get(ConfigKeys.STANDALONE);
    }

    /** Returns the absolute path of the zoo.cfg; empty if the configuration was built in code. */
    public Optional<Path> configFile() {
        return Optional.ofNullable(values.configFile);
    }

    /** Returns the superuser's digest as {@code user:hash}; empty if there is none. */
    public Optional<String> superDigest() {
        return Optional.ofNullable(values.superDigest);
    }

    /** Returns whether the audit log is enabled. */
    public boolean isAudited() {
        return values.get(ConfigKeys.AUDIT);
    }

    /** Returns the client authentication settings. */
    public ClientAccess clientAccess() {
        return values.clientAccess();
    }

    /** Returns the request and connection throttling settings. */
    public FloodSettings floods() {
        return values.floods;
    }

    /** Returns the settings for ACL checks, TTLs, quotas and the removal of expired znodes. */
    public ZnodeConfig znodes() {
        return values.znodes;
    }

    /** The limits that follow from the heap size and {@code treeHeapPercent}. */
    public MemoryBudget memory() {
        return values.memory;
    }

    /** Returns the oracle file, which decides which of two participants can continue alone; empty if there is no oracle. */
    public Optional<Path> oracleFile() {
        return Optional.ofNullable(values.oracleFile);
    }

    /** Returns the observer settings. */
    public ObserverSettings observers() {
        return values.observers;
    }

    /** Returns the settings of the admin HTTP port. */
    public AdminSettings admin() {
        return values.admin;
    }

    /** Returns the Prometheus settings. */
    public MetricsSettings metrics() {
        return values.metrics;
    }

    /** Returns the configuration warnings to show to the operator, one line each. */
    public List<String> warnings() {
        return values.warnings;
    }

    /** Returns the membership and its version as text (ELECTION-5.2), for notifications and /zookeeper/config; "" if standalone. */
    public String configText() {
        return values.configText();
    }

    /** Builds the configuration of an embedded server. The defaults are those of zoo.cfg. Do not use a builder after {@link #build}. */
    public static final class Builder {
        private final ConfigValues values = new ConfigValues();

        Builder() {}

        /** Makes the server a member of an ensemble. {@code all} must include {@code self}. */
        public Builder ensemble(ServerId self, Collection<MemberConfig> all) {
            values.self = self;
            values.members = new ArrayList<>(all);
            return this;
        }

        /** Sets the directory for snapshots, and for transaction logs unless {@link #dataLogDir} is set. */
        public Builder dataDir(Path dir) {
            values.dataDir = dir;
            return this;
        }

        /** Sets the directory for transaction logs. */
        public Builder dataLogDir(Path dir) {
            values.dataLogDir = dir;
            return this;
        }

        /** Sets the client address. Port 0 selects a free port. */
        public Builder clientAddress(String host, int port) {
            values.clientAddress = new HostPort(host, port);
            return this;
        }

        /** Enables TLS for clients. */
        public Builder clientTls(ClientTlsSettings settings) {
            values.clientTls = settings;
            return this;
        }

        /** Sets the length of a tick, the base unit of timeouts, in milliseconds. It must be at least 1. */
        public Builder tickMillis(int millis) {
            values.set(ConfigKeys.TICK_TIME, millis);
            return this;
        }

        /** Sets initLimit and syncLimit, in ticks. Each must be at least 1. */
        public Builder limits(int initTicks, int syncTicks) {
            values.set(ConfigKeys.INIT_LIMIT, initTicks);
            values.set(ConfigKeys.SYNC_LIMIT, syncTicks);
            return this;
        }

        /** Sets the minimum and maximum session timeout, in milliseconds. -1 selects the defaults of 2 and 20 ticks. */
        public Builder sessionTimeouts(int minMillis, int maxMillis) {
            values.set(ConfigKeys.MIN_SESSION_TIMEOUT, minMillis);
            values.set(ConfigKeys.MAX_SESSION_TIMEOUT, maxMillis);
            return this;
        }

        /** Sets the connection limits per client address and in total. 0 means no limit. */
        public Builder maxConnections(int perAddress, int together) {
            values.set(ConfigKeys.MAX_CLIENT_CONNECTIONS, perAddress);
            values.set(ConfigKeys.MAX_CONNECTIONS, together);
            return this;
        }

        /** Sets the maximum number of transactions between two snapshots. It must be at least 2. */
        public Builder snapCount(int count) {
            values.set(ConfigKeys.SNAP_COUNT, count);
            return this;
        }

        /** Sets the step, in bytes, by which a log file is preallocated once it has reached that size. */
        public Builder preAllocBytes(long bytes) {
            values.preAllocBytes = bytes;
            return this;
        }

        /** Sets the digest, {@code user:hash}, of a superuser, who bypasses ACLs and can change the membership. */
        public Builder superDigest(String digest) {
            values.superDigest = digest;
            return this;
        }

        /** Enables or disables the audit log. */
        public Builder audited(boolean isWanted) {
            values.set(ConfigKeys.AUDIT, isWanted);
            return this;
        }

        /** Sets the options for ACL checks, TTLs, quotas and the removal of expired znodes. */
        public Builder znodes(ZnodeConfig config) {
            values.znodes = config;
            return this;
        }

        /** Sets the memory limits. By default they follow from the maximum heap size of this JVM. */
        public Builder memory(MemoryBudget budget) {
            values.memory = budget;
            return this;
        }

        /** Sets whether the transaction log is fsynced. False is faster, but a power failure can then lose acknowledged writes. */
        public Builder fsyncsLog(boolean isEnabled) {
            values.set(ConfigKeys.FORCE_SYNC, isEnabled);
            return this;
        }

        /**
         * The former name of {@link #fsyncsLog(boolean)}.
         *
         * @deprecated use {@link #fsyncsLog(boolean)}
         */
        @Deprecated
        @SuppressWarnings("InlineMeSuggester") // its annotation is not a dependency
        public Builder forcesLog(boolean isEnabled) {
            return fsyncsLog(isEnabled);
        }

        /** Sets the options for local and read-only sessions. They have no effect on a standalone server. */
        public Builder sessionRules(SessionRules rules) {
            values.sessionRules = rules;
            return this;
        }

        /** Sets the advanced storage options. */
        public Builder storage(StorageConfig storage) {
            values.storage = storage;
            return this;
        }

        /** Sets the replication options. */
        public Builder replication(ReplicationConfig replication) {
            values.replication = replication;
            return this;
        }

        /** Sets the options for leader election and failure detection. */
        public Builder leadership(LeadershipSettings settings) {
            values.leadership = settings;
            return this;
        }

        /** Sets the four-letter words to enable in addition to srvr. */
        public Builder fourLetterWords(Collection<String> words) {
            values.fourLetterWords = new TreeSet<>(words);
            return this;
        }

        /** Sets the maximum size of a client frame, in bytes. */
        public Builder juteMaxBuffer(int bytes) {
            values.set(ConfigKeys.JUTE_MAX_BUFFER, bytes);
            return this;
        }

        /** Sets the number of attempts to bind the election port at startup. 0 means no limit. */
        public Builder electionPortBindRetry(int tries) {
            values.set(ConfigKeys.BIND_RETRIES, tries);
            return this;
        }

        /** Enables TLS between servers. */
        public Builder quorumTls(QuorumTls tls) {
            values.quorumTls = tls;
            return this;
        }

        /** Enables SASL between servers. */
        public Builder quorumSasl(QuorumSasl sasl) {
            values.quorumSasl = sasl;
            return this;
        }

        /** Sets the timeout for connecting to another server, in milliseconds. */
        public Builder connectTimeoutMillis(int millis) {
            values.set(ConfigKeys.CONNECT_TIMEOUT, millis);
            return this;
        }

        /** Sets the oracle file, which decides which of two participants can continue alone. */
        public Builder oracleFile(Path file) {
            values.oracleFile = file;
            return this;
        }

        /** Configures the admin HTTP port, which is disabled by default. */
        public Builder admin(AdminSettings settings) {
            values.admin = settings;
            return this;
        }

        /** Sets the observer options. */
        public Builder observers(ObserverSettings settings) {
            values.observers = settings;
            return this;
        }

        /**
         * Validates and returns the configuration.
         *
         * @throws ConfigException listing every invalid value
         */
        public ServerConfig build() {
            ConfigRules.require(values);
            return new ServerConfig(values);
        }
    }
}
