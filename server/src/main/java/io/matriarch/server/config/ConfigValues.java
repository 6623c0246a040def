package io.matriarch.server.config;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.server.auth.AuthenticationScheme;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The mutable values of a configuration while it is being read, initialized to the zoo.cfg defaults. A group of keys that has its own
 * reader can be a single record here.
 */
final class ConfigValues {
    ServerId self = new ServerId(1);
    List<MemberConfig> members = new ArrayList<>();

    @Nullable
    QuorumGroups groups;

    long configVersion;
    boolean isReconfigEnabled;
    boolean isStandaloneEnabled = true;

    @Nullable
    Path configFile;

    @Nullable
    String superDigest;

    boolean isAudited;
    FloodSettings floods = FloodSettings.DEFAULT;

    AuthenticationRules authentication = AuthenticationRules.DEFAULT;

    @Nullable
    ClientSasl clientSasl;

    /** Custom schemes, in addition to the built-in ones. */
    List<AuthenticationScheme> ownSchemes = new ArrayList<>();

    ZnodeConfig znodes = ZnodeConfig.DEFAULT;
    MemoryBudget memory = MemoryBudget.of(Runtime.getRuntime().maxMemory(), MemoryBudget.DEFAULT_TREE_PERCENT);

    @Nullable
    Path dataDir;

    @Nullable
    Path dataLogDir;

    @Nullable
    HostPort clientAddress;

    @Nullable
    ClientTlsSettings clientTls;

    int clientPortListenBacklog = -1;
    int maxClientConnections = 60;
    int maxConnections;
    int tickMillis = 3000;
    int initLimit = 10;
    int syncLimit = 5;
    int minSessionTimeoutMillis = -1;
    int maxSessionTimeoutMillis = -1;
    SessionRules sessionRules = SessionRules.DEFAULT;
    int snapCount = 100_000;
    long preAllocBytes = 65_536L * 1024;
    boolean fsyncsLog = true;
    StorageConfig storage = StorageConfig.DEFAULT;
    ReplicationConfig replication = ReplicationConfig.DEFAULT;
    Set<String> fourLetterWords = Set.of("srvr", "jrnl", "peer");
    LeadershipSettings leadership = LeadershipSettings.DEFAULT;
    int juteMaxBuffer = ServerConfig.DEFAULT_JUTE_MAX_BUFFER;
    int electionPortBindRetry = 3;
    int connectTimeoutMillis = 5000;
    int openingTimeoutMillis = -1;
    /** Whether dataDir is set but invalid, and that error has already been reported. */
    boolean isDataDirRefused;

    boolean listensOnAllAddresses;

    @Nullable
    Path oracleFile;

    ObserverSettings observers = ObserverSettings.DEFAULT;

    AdminSettings admin = AdminSettings.NONE;
    MetricsSettings metrics = MetricsSettings.DEFAULT;

    @Nullable
    QuorumTls quorumTls;

    @Nullable
    QuorumSasl quorumSasl;

    List<String> warnings = new ArrayList<>();

    /** Returns the TLS-only client address, or null if there is none. */
    @Nullable
    HostPort secureClientAddress() {
        return clientTls == null ? null : clientTls.address();
    }

    Optional<MemberConfig> ownEntry() {
        return members.stream().filter(member -> member.sid().equals(self)).findFirst();
    }

    /** Makes the lists immutable, sorts the members by id, and adds the x509 ACL scheme if client TLS is enabled. */
    void freeze() {
        if (clientTls != null) {
            znodes = znodes.withSchemes(znodes.schemes().with("x509", CertificateScheme.SUBJECT));
        }
        members.sort((a, b) -> a.sid().compareTo(b.sid()));
        members = List.copyOf(members);
        warnings = List.copyOf(warnings);
        ownSchemes = List.copyOf(ownSchemes);
    }

    /** Combines the authentication rules with the superuser and with the schemes that the server verifies outside the core. */
    ClientAccess clientAccess() {
        Set<String> judged = new HashSet<>();
        ownSchemes.forEach(scheme -> judged.add(scheme.name()));
        if (clientSasl != null) {
            judged.add(AuthenticationRules.SASL);
        }
        AuthenticationRules rules = authentication.withSuperDigest(superDigest).withVerifiedByHost(judged);
        return new ClientAccess(rules, clientSasl, ownSchemes);
    }

    /** Returns a session timeout bound: {@code millis}, or {@code ticks} ticks if {@code millis} is negative. */
    int grantedMillis(int millis, int ticks) {
        return millis >= 0 ? millis : ticks * tickMillis;
    }

    /** Returns the timeout for a peer to identify itself on a new connection. */
    int openingMillis() {
        return openingTimeoutMillis > 0
                ? openingTimeoutMillis
                : Math.max(1, (int) Math.min(Integer.MAX_VALUE, (long) tickMillis * syncLimit));
    }

    /**
     * Returns the maximum transaction size: the most that a Matriarch or ZooKeeper server with the same jute.maxbuffer can read (ZAB-1),
     * capped at the log's record size limit.
     */
    int maxTxnBytes() {
        long most = (long) juteMaxBuffer + Math.max(1024, juteMaxBuffer);
        return (int) Math.min(LogFormat.MAX_PAYLOAD_BYTES, most);
    }

    /** Returns the membership and its version as text (ELECTION-5.2), or "" for a standalone server. */
    String configText() {
        if (members.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (MemberConfig member : members) {
            text.append(member.configLine()).append('\n');
        }
        if (groups != null) {
            text.append(groups.configText());
        }
        return text.append("version=").append(Long.toHexString(configVersion)).toString();
    }
}
