package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.server.internal.Internal;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of a server. Read it from a zoo.cfg with {@link #load}, or build it in code with {@link #builder}. Names and
 * units follow zoo.cfg (SURFACE-1.2).
 */
public final class ServerConfig {
    /** Compat: the default of jute.maxbuffer, in bytes. A larger request is rejected (CLIENT-2). */
    public static final int DEFAULT_JUTE_MAX_BUFFER = 1_048_575;

    static final ServerId STANDALONE_ID = new ServerId(1);

    private final Map<Key<?>, Object> values;
    private final List<String> warnings;
    private final Map<ServerId, HostPort> secureParts;
    private final List<MemberConfig> membersAsListed;
    private final ServerId self;
    private final List<MemberConfig> members;
    private final @Nullable QuorumGroups groups;
    private final long configVersion;
    private final @Nullable Path configFile;
    private final @Nullable HostPort clientAddress;
    private final @Nullable ClientTlsSettings clientTls;
    private final ClientAccess access;
    private final @Nullable String superDigest;
    private final SessionRules sessionRules;
    private final FloodSettings floods;
    private final ZnodeConfig znodes;
    private final MemoryBudget memory;
    private final long preAllocBytes;
    private final StorageConfig storage;
    private final ReplicationConfig replication;
    private final LeadershipSettings leadership;
    private final ObserverSettings observers;
    private final @Nullable QuorumTls quorumTls;
    private final @Nullable QuorumTls outgoingQuorumTls;
    private final @Nullable QuorumSasl quorumSasl;
    private final AdminSettings admin;
    private final MetricsSettings metrics;
    private final List<MetricsPort> metricsPorts;

    /** Copies the values of the builder, without validating them. */
    ServerConfig(Builder builder, List<String> warnings) {
        this.warnings = List.copyOf(warnings);
        values = new HashMap<>(builder.values);
        secureParts = builder.secureParts;
        membersAsListed = List.copyOf(builder.members);
        List<MemberConfig> sorted = new ArrayList<>(builder.members);
        sorted.sort((a, b) -> a.sid().compareTo(b.sid()));
        members = List.copyOf(sorted);
        self = builder.self;
        groups = builder.groups;
        configVersion = builder.configVersion;
        configFile = builder.configFile;
        clientAddress = builder.clientAddress;
        clientTls = builder.clientTls;
        access = builder.access;
        superDigest = builder.superDigest;
        sessionRules = builder.sessionRules;
        floods = builder.floods;
        memory = builder.memory;
        preAllocBytes = builder.preAllocBytes;
        storage = builder.storage;
        replication = builder.replication;
        leadership = builder.leadership;
        observers = builder.observers;
        quorumTls = builder.quorumTls;
        outgoingQuorumTls = builder.outgoingQuorumTls == null ? quorumTls : builder.outgoingQuorumTls;
        quorumSasl = builder.quorumSasl;
        admin = builder.admin;
        metrics = builder.metrics;
        metricsPorts = builder.metricsPorts;
        znodes = clientTls == null
                ? builder.znodes
                : builder.znodes.withSchemes(builder.znodes.schemes().with("x509", CertificateScheme.SUBJECT));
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
        return new Builder(new HashMap<>());
    }

    /**
     * Returns the value of a setting that has no accessor of its own. It is the default if the setting's feature is off, or if the
     * configuration was built in code. This method is for Matriarch itself and is not part of the supported API.
     */
    public <T> T get(Key<T> key) {
        return key.valueIn(values);
    }

    /** Returns this server's id: the content of myid in an ensemble, or 1 for a standalone server. */
    public ServerId self() {
        return self;
    }

    /** Returns all members, sorted by id; empty for a standalone server. */
    public List<MemberConfig> members() {
        return members;
    }

    /** Returns the groups and weights of hierarchical quorums; empty for majority quorums. */
    public Optional<QuorumGroups> groups() {
        return Optional.ofNullable(groups);
    }

    /** Returns whether this server is standalone, with no peers and no election or quorum port. */
    public boolean isStandalone() {
        return members.isEmpty();
    }

    /** Returns this server's entry in {@link #members()}; empty for a standalone server. */
    public Optional<MemberConfig> ownEntry() {
        return members.stream().filter(member -> member.sid().equals(self)).findFirst();
    }

    /** Returns the directory that contains myid and, under version-2, the snapshots. */
    public Path dataDir() {
        return Objects.requireNonNull(get(DataKeys.DATA_DIR).orElse(null));
    }

    /** Returns the directory that contains the transaction logs, under version-2. */
    public Path dataLogDir() {
        return get(DataKeys.DATA_LOG_DIR).orElseGet(this::dataDir);
    }

    /** Unlike a comparison with {@link #dataDir}, this also works for an invalid configuration that has no dataDir. */
    boolean isLogWithSnapshots() {
        return get(DataKeys.DATA_LOG_DIR).isEmpty()
                || get(DataKeys.DATA_LOG_DIR).equals(get(DataKeys.DATA_DIR));
    }

    /** Returns the client address, where port 0 selects a free port; empty if there is no regular client port. */
    public Optional<HostPort> clientAddress() {
        return Optional.ofNullable(clientAddress);
    }

    /** Returns the client TLS settings; empty if clients can use only plaintext. */
    public Optional<ClientTlsSettings> clientTls() {
        return Optional.ofNullable(clientTls);
    }

    /** Returns the accept backlog of the client port; -1 for the system default. */
    public int clientPortListenBacklog() {
        return get(ClientKeys.LISTEN_BACKLOG);
    }

    /** Returns the maximum number of connections per client address; 0 for no limit. */
    public int maxClientConnections() {
        return get(ClientKeys.MAX_CLIENT_CONNECTIONS);
    }

    /** Returns the maximum total number of client connections; 0 for no limit. */
    public int maxConnections() {
        return get(ClientKeys.MAX_CONNECTIONS);
    }

    /** Returns the length of a tick, the base unit of timeouts, in milliseconds. */
    public int tickMillis() {
        return get(EnsembleKeys.TICK_TIME);
    }

    /** Returns the timeout, in ticks, for a learner to connect and synchronize. */
    public int initLimit() {
        return get(EnsembleKeys.INIT_LIMIT);
    }

    /** Returns the timeout, in ticks, after which an unresponsive learner is disconnected. */
    public int syncLimit() {
        return get(EnsembleKeys.SYNC_LIMIT);
    }

    /** Returns the minimum session timeout, in milliseconds. */
    public int minSessionTimeoutMillis() {
        return grantedMillis(get(ClientKeys.MIN_SESSION_TIMEOUT), 2);
    }

    /** Returns the maximum session timeout, in milliseconds. */
    public int maxSessionTimeoutMillis() {
        return grantedMillis(get(ClientKeys.MAX_SESSION_TIMEOUT), 20);
    }

    /** Returns the maximum number of transactions between two snapshots. */
    public int snapCount() {
        return get(DataKeys.SNAP_COUNT);
    }

    /** Returns the step, in bytes, by which a log file is preallocated once it has reached that size. */
    public long preAllocBytes() {
        return preAllocBytes;
    }

    /** Returns whether writes are fsynced before they are acknowledged. Without fsync, a power failure can lose data. */
    public boolean fsyncsLog() {
        return get(DataKeys.FORCE_SYNC);
    }

    /** Returns the settings for local sessions, session upgrades and read-only sessions. */
    public SessionRules sessionRules() {
        return sessionRules;
    }

    /** Returns the advanced storage settings. */
    public StorageConfig storage() {
        return storage;
    }

    /** Returns the replication settings. */
    public ReplicationConfig replication() {
        return replication;
    }

    /** Returns the settings for leader election and failure detection. */
    public LeadershipSettings leadership() {
        return leadership;
    }

    /** Returns the four-letter words that are enabled in addition to srvr. {@code *} enables all. */
    public Set<String> fourLetterWords() {
        return get(ClientKeys.FOUR_LETTER_WORDS);
    }

    /** Returns the maximum size of a client frame, in bytes. */
    public int juteMaxBuffer() {
        return get(ZnodeKeys.JUTE_MAX_BUFFER);
    }

    /** Returns the maximum size of a transaction, in bytes. */
    public int maxTxnBytes() {
        // The most that a Matriarch or ZooKeeper server with the same jute.maxbuffer can read (ZAB-1).
        long most = (long) get(ZnodeKeys.JUTE_MAX_BUFFER) + Math.max(1024, get(ZnodeKeys.JUTE_MAX_BUFFER));
        return (int) Math.min(LogFormat.MAX_PAYLOAD_BYTES, most);
    }

    /** Returns the number of attempts to bind the election port at startup; 0 for no limit. */
    public int electionPortBindRetry() {
        return get(NetworkKeys.BIND_RETRIES);
    }

    /** Returns the timeout for connecting to another server, in milliseconds. */
    public int connectTimeoutMillis() {
        return get(NetworkKeys.CONNECT_TIMEOUT);
    }

    /**
     * Returns the timeout for a peer to identify itself on a new connection, in milliseconds. The default is initLimit or syncLimit ticks,
     * whichever is longer.
     */
    public int openingTimeoutMillis() {
        // Deviation: ZooKeeper uses syncLimit here, but initLimit for the handshakes on the quorum port. This value
        // covers both ports.
        long ticks = Math.max(get(EnsembleKeys.INIT_LIMIT), get(EnsembleKeys.SYNC_LIMIT));
        return get(NetworkKeys.OPENING_TIMEOUT) > 0
                ? get(NetworkKeys.OPENING_TIMEOUT)
                : Math.max(1, (int) Math.min(Integer.MAX_VALUE, get(EnsembleKeys.TICK_TIME) * ticks));
    }

    /** Returns the settings for TLS between servers; empty if they use plaintext. */
    public Optional<QuorumTls> quorumTls() {
        return Optional.ofNullable(quorumTls);
    }

    /**
     * Returns {@link #quorumTls} with the stores for outgoing connections.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to methods
    public Optional<QuorumTls> outgoingQuorumTls() {
        return Optional.ofNullable(outgoingQuorumTls);
    }

    /** Returns the settings for SASL between servers; empty if it is disabled. */
    public Optional<QuorumSasl> quorumSasl() {
        return Optional.ofNullable(quorumSasl);
    }

    /** Returns whether the quorum and election ports listen on all addresses instead of only the configured one. */
    public boolean listensOnAllAddresses() {
        return get(NetworkKeys.LISTEN_ON_ALL);
    }

    /** Returns whether dynamic reconfiguration is enabled. If it is, {@link #configFile} is present. */
    public boolean isReconfigEnabled() {
        return get(EnsembleKeys.RECONFIG);
    }

    /** Returns whether a single server runs standalone. If so, a reconfiguration must leave more than one voter. */
    public boolean isStandaloneEnabled() {
        return get(EnsembleKeys.STANDALONE);
    }

    /** Returns the absolute path of the zoo.cfg; empty if the configuration was built in code. */
    public Optional<Path> configFile() {
        return Optional.ofNullable(configFile);
    }

    /** Returns the superuser's digest as {@code user:hash}; empty if there is none. */
    public Optional<String> superDigest() {
        return Optional.ofNullable(superDigest);
    }

    /** Returns whether the audit log is enabled. */
    public boolean isAudited() {
        return get(AuditKeys.AUDIT);
    }

    /** Returns the client authentication settings. */
    public ClientAccess clientAccess() {
        Set<String> verifiedByHost = new HashSet<>();
        access.ownSchemes().forEach(scheme -> verifiedByHost.add(scheme.name()));
        if (access.sasl() != null) {
            verifiedByHost.add(AuthenticationRules.SASL);
        }
        AuthenticationRules rules = access.rules().withSuperDigest(superDigest).withVerifiedByHost(verifiedByHost);
        return new ClientAccess(rules, access.sasl(), access.ownSchemes());
    }

    /** Returns the request and connection throttling settings. */
    public FloodSettings floods() {
        return floods;
    }

    /** Returns the settings for ACL checks, TTLs, quotas and the removal of expired znodes. */
    public ZnodeConfig znodes() {
        return znodes;
    }

    /** The limits that follow from the heap size and {@code treeHeapPercent}. */
    public MemoryBudget memory() {
        return memory;
    }

    /** Returns the oracle file, which decides which of two participants can continue alone; empty if there is no oracle. */
    public Optional<Path> oracleFile() {
        return get(EnsembleKeys.ORACLE_PATH);
    }

    /** Returns the observer settings. */
    public ObserverSettings observers() {
        return observers;
    }

    /** Returns the settings of the admin HTTP port. */
    public AdminSettings admin() {
        return admin;
    }

    /** Returns the Prometheus settings. */
    public MetricsSettings metrics() {
        return metrics;
    }

    /**
     * Returns whether clients would log in with SASL passwords, but {@code fips-mode} forbids them.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to methods
    public boolean refusesSaslPasswords() {
        ClientSasl sasl = clientAccess().sasl();
        return sasl != null && sasl.acceptor() instanceof QuorumSasl.Passwords && get(QuorumSaslKeys.FIPS_MODE);
    }

    /**
     * Returns the dedicated Prometheus ports. At most one of them uses TLS.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to methods
    public List<MetricsPort> metricsPorts() {
        return metricsPorts;
    }

    /** Returns the configuration warnings to show to the operator, one line each. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the membership and its version as text (ELECTION-5.2), for notifications and /zookeeper/config; "" if standalone. */
    public String configText() {
        if (members.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (MemberConfig member : members) {
            text.append(member.configLine(secureParts.get(member.sid()))).append('\n');
        }
        if (groups != null) {
            text.append(groups.configText());
        }
        return text.append("version=").append(Long.toHexString(configVersion)).toString();
    }

    /**
     * Returns the address for TLS clients in the line of {@code sid}, or null if the line has none.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to methods
    public @Nullable HostPort securePartOf(ServerId sid) {
        return secureParts.get(sid);
    }

    /** Returns the members in the order of their lines, in which errors are reported. */
    List<MemberConfig> membersAsListed() {
        return membersAsListed;
    }

    boolean uses(Key.Feature feature) {
        return switch (feature) {
            case ALWAYS -> true;
            case ADMIN_PORT -> admin.isEnabled();
            case ENSEMBLE -> !members.isEmpty();
            case CLIENT_TLS -> clientTls != null;
            case QUORUM_TLS -> quorumTls != null || admin.tls() != null;
            case PROMETHEUS -> metrics.isPrometheus();
        };
    }

    /** Returns the TLS-only client address, or null if there is none. */
    @Nullable
    HostPort secureClientAddress() {
        return clientTls == null ? null : clientTls.address();
    }

    /** Returns a session timeout bound: {@code millis}, or {@code ticks} ticks if {@code millis} is negative. */
    private int grantedMillis(int millis, int ticks) {
        return millis >= 0 ? millis : ticks * get(EnsembleKeys.TICK_TIME);
    }

    /** Builds the configuration of an embedded server. The defaults are those of zoo.cfg. Do not use a builder after {@link #build}. */
    public static final class Builder {
        private final Map<Key<?>, Object> values;
        private ServerId self = STANDALONE_ID;
        private List<MemberConfig> members = List.of();
        private Map<ServerId, HostPort> secureParts = Map.of();
        private @Nullable QuorumGroups groups;
        private long configVersion;
        private @Nullable Path configFile;
        private @Nullable HostPort clientAddress;
        private @Nullable ClientTlsSettings clientTls;
        private ClientAccess access = new ClientAccess(AuthenticationRules.DEFAULT, null, List.of());
        private @Nullable String superDigest;
        private SessionRules sessionRules = SessionRules.DEFAULT;
        private FloodSettings floods = FloodSettings.DEFAULT;
        private ZnodeConfig znodes = ZnodeConfig.DEFAULT;
        private MemoryBudget memory = ZnodeKeys.memory(Settings.unset());
        private long preAllocBytes = 1024L * DataKeys.PRE_ALLOC_SIZE.defaultValue();
        private StorageConfig storage = StorageConfig.DEFAULT;
        private ReplicationConfig replication = ReplicationConfig.DEFAULT;
        private LeadershipSettings leadership = LeadershipSettings.DEFAULT;
        private ObserverSettings observers = ObserverSettings.DEFAULT;
        private @Nullable QuorumTls quorumTls;
        private @Nullable QuorumTls outgoingQuorumTls;
        private @Nullable QuorumSasl quorumSasl;
        private AdminSettings admin = AdminSettings.NONE;
        private MetricsSettings metrics = MetricsSettings.DEFAULT;
        private List<MetricsPort> metricsPorts = List.of();

        /** Shares {@code values} with the caller, which can add to it until the configuration is built. */
        Builder(Map<Key<?>, Object> values) {
            this.values = values;
        }

        /** Makes the server a member of an ensemble. {@code all} must include {@code self}. */
        public Builder ensemble(ServerId self, Collection<MemberConfig> all) {
            this.self = self;
            this.members = new ArrayList<>(all);
            return this;
        }

        /** Sets the directory for snapshots, and for transaction logs unless {@link #dataLogDir} is set. */
        public Builder dataDir(Path dir) {
            set(DataKeys.DATA_DIR, Optional.ofNullable(dir));
            return this;
        }

        /** Sets the directory for transaction logs. */
        public Builder dataLogDir(Path dir) {
            set(DataKeys.DATA_LOG_DIR, Optional.ofNullable(dir));
            return this;
        }

        /** Sets the client address. Port 0 selects a free port. */
        public Builder clientAddress(String host, int port) {
            this.clientAddress = new HostPort(host, port);
            return this;
        }

        /** Enables TLS for clients. */
        public Builder clientTls(@Nullable ClientTlsSettings settings) {
            this.clientTls = settings;
            return this;
        }

        /** Sets the length of a tick, the base unit of timeouts, in milliseconds. It must be at least 1. */
        public Builder tickMillis(int millis) {
            set(EnsembleKeys.TICK_TIME, millis);
            return this;
        }

        /** Sets initLimit and syncLimit, in ticks. Each must be at least 1. */
        public Builder limits(int initTicks, int syncTicks) {
            set(EnsembleKeys.INIT_LIMIT, initTicks);
            set(EnsembleKeys.SYNC_LIMIT, syncTicks);
            return this;
        }

        /** Sets the minimum and maximum session timeout, in milliseconds. -1 selects the defaults of 2 and 20 ticks. */
        public Builder sessionTimeouts(int minMillis, int maxMillis) {
            set(ClientKeys.MIN_SESSION_TIMEOUT, minMillis);
            set(ClientKeys.MAX_SESSION_TIMEOUT, maxMillis);
            return this;
        }

        /** Sets the connection limits per client address and in total. 0 means no limit. */
        public Builder maxConnections(int perAddress, int together) {
            set(ClientKeys.MAX_CLIENT_CONNECTIONS, perAddress);
            set(ClientKeys.MAX_CONNECTIONS, together);
            return this;
        }

        /** Sets the maximum number of transactions between two snapshots. It must be at least 2. */
        public Builder snapCount(int count) {
            set(DataKeys.SNAP_COUNT, count);
            return this;
        }

        /** Sets the step, in bytes, by which a log file is preallocated once it has reached that size. */
        public Builder preAllocBytes(long bytes) {
            this.preAllocBytes = bytes;
            return this;
        }

        /** Sets the digest, {@code user:hash}, of a superuser, who bypasses ACLs and can change the membership. */
        public Builder superDigest(@Nullable String digest) {
            this.superDigest = digest;
            return this;
        }

        /** Enables or disables the audit log. */
        public Builder audited(boolean isWanted) {
            set(AuditKeys.AUDIT, isWanted);
            return this;
        }

        /** Sets the options for ACL checks, TTLs, quotas and the removal of expired znodes. */
        public Builder znodes(ZnodeConfig config) {
            this.znodes = config;
            return this;
        }

        /** Sets the memory limits. By default they follow from the maximum heap size of this JVM. */
        public Builder memory(MemoryBudget budget) {
            this.memory = budget;
            return this;
        }

        /** Sets whether the transaction log is fsynced. False is faster, but a power failure can then lose acknowledged writes. */
        public Builder fsyncsLog(boolean isEnabled) {
            set(DataKeys.FORCE_SYNC, isEnabled);
            return this;
        }

        /** Sets the options for local and read-only sessions. They have no effect on a standalone server. */
        public Builder sessionRules(SessionRules rules) {
            this.sessionRules = rules;
            return this;
        }

        /** Sets the advanced storage options. */
        public Builder storage(StorageConfig storage) {
            this.storage = storage;
            return this;
        }

        /** Sets the replication options. */
        public Builder replication(ReplicationConfig replication) {
            this.replication = replication;
            return this;
        }

        /** Sets the options for leader election and failure detection. */
        public Builder leadership(LeadershipSettings settings) {
            this.leadership = settings;
            return this;
        }

        /** Sets the four-letter words to enable in addition to srvr. */
        public Builder fourLetterWords(Collection<String> words) {
            set(ClientKeys.FOUR_LETTER_WORDS, new TreeSet<>(words));
            return this;
        }

        /** Sets the maximum size of a client frame, in bytes. */
        public Builder juteMaxBuffer(int bytes) {
            set(ZnodeKeys.JUTE_MAX_BUFFER, bytes);
            return this;
        }

        /** Sets the number of attempts to bind the election port at startup. 0 means no limit. */
        public Builder electionPortBindRetry(int tries) {
            set(NetworkKeys.BIND_RETRIES, tries);
            return this;
        }

        /** Enables TLS between servers. */
        public Builder quorumTls(@Nullable QuorumTls tls) {
            this.quorumTls = tls;
            return this;
        }

        /** Enables SASL between servers. */
        public Builder quorumSasl(@Nullable QuorumSasl sasl) {
            this.quorumSasl = sasl;
            return this;
        }

        /** Sets the timeout for connecting to another server, in milliseconds. */
        public Builder connectTimeoutMillis(int millis) {
            set(NetworkKeys.CONNECT_TIMEOUT, millis);
            return this;
        }

        /** Sets the oracle file, which decides which of two participants can continue alone. */
        public Builder oracleFile(Path file) {
            set(EnsembleKeys.ORACLE_PATH, Optional.ofNullable(file));
            return this;
        }

        /** Configures the admin HTTP port, which is disabled by default. */
        public Builder admin(AdminSettings settings) {
            this.admin = settings;
            return this;
        }

        /** Sets the observer options. */
        public Builder observers(ObserverSettings settings) {
            this.observers = settings;
            return this;
        }

        /**
         * Validates and returns the configuration.
         *
         * @throws ConfigException listing every invalid value
         */
        public ServerConfig build() {
            ServerConfig config = new ServerConfig(this, List.of());
            ConfigRules.require(config);
            return config;
        }

        void source(Path file, long version) {
            configFile = file;
            configVersion = version;
        }

        void membership(Membership membership, LocalMember own) {
            ensemble(own.id(), membership.members());
            secureParts = membership.secureParts();
            groups = membership.groups();
            clientAddress = own.clientAddress();
        }

        void access(ClientAccess access) {
            this.access = access;
        }

        void floods(FloodSettings floods) {
            this.floods = floods;
        }

        void outgoingQuorumTls(@Nullable QuorumTls separate) {
            outgoingQuorumTls = separate;
        }

        void metrics(MetricsSettings metrics, List<MetricsPort> ports) {
            this.metrics = metrics;
            this.metricsPorts = List.copyOf(ports);
        }

        private <T> void set(Key<T> key, T value) {
            values.put(key, value);
        }
    }
}
