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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The mutable values of a configuration while it is being read, initialized to the zoo.cfg defaults. It holds the value of each {@link
 * Key}, and the objects that are built from several keys.
 */
final class ConfigValues {
    private final Map<Key<?>, Object> byKey;

    ServerId self = new ServerId(1);
    List<MemberConfig> members = new ArrayList<>();

    @Nullable
    QuorumGroups groups;

    long configVersion;

    @Nullable
    Path configFile;

    @Nullable
    String superDigest;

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

    SessionRules sessionRules = SessionRules.DEFAULT;
    long preAllocBytes = 1024L * ConfigKeys.PRE_ALLOC_SIZE.defaultValue();
    StorageConfig storage = StorageConfig.DEFAULT;
    ReplicationConfig replication = ReplicationConfig.DEFAULT;
    Set<String> fourLetterWords =
            Set.of(ConfigKeys.FOUR_LETTER_WORDS.defaultValue().split(", "));
    LeadershipSettings leadership = LeadershipSettings.DEFAULT;
    /** Whether dataDir is set but invalid, and that error has already been reported. */
    boolean isDataDirRefused;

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

    ConfigValues() {
        this(new HashMap<>());
    }

    /** Creates values that share {@code byKey} with its owner, who adds to it while parsing. */
    ConfigValues(Map<Key<?>, Object> byKey) {
        this.byKey = byKey;
    }

    @SuppressWarnings("unchecked") // each value has the type of its key
    <T> T get(Key<T> key) {
        return (T) byKey.getOrDefault(key, key.defaultValue());
    }

    <T> void set(Key<T> key, T value) {
        byKey.put(key, value);
    }

    boolean uses(Key.Feature feature) {
        return switch (feature) {
            case ALWAYS -> true;
            case ADMIN_PORT -> admin.isEnabled();
            case ENSEMBLE -> !members.isEmpty();
            case CLIENT_TLS -> clientTls != null;
            case QUORUM_TLS -> quorumTls != null || admin.tls() != null;
        };
    }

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
        return millis >= 0 ? millis : ticks * get(ConfigKeys.TICK_TIME);
    }

    /** Returns the timeout for a peer to identify itself on a new connection. */
    int openingMillis() {
        // Deviation: ZooKeeper uses syncLimit here, but initLimit for the handshakes on the quorum port. This value
        // covers both ports.
        long ticks = Math.max(get(ConfigKeys.INIT_LIMIT), get(ConfigKeys.SYNC_LIMIT));
        return get(ConfigKeys.OPENING_TIMEOUT) > 0
                ? get(ConfigKeys.OPENING_TIMEOUT)
                : Math.max(1, (int) Math.min(Integer.MAX_VALUE, get(ConfigKeys.TICK_TIME) * ticks));
    }

    /**
     * Returns the maximum transaction size: the most that a Matriarch or ZooKeeper server with the same jute.maxbuffer can read (ZAB-1),
     * capped at the log's record size limit.
     */
    int maxTxnBytes() {
        long most = (long) get(ConfigKeys.JUTE_MAX_BUFFER) + Math.max(1024, get(ConfigKeys.JUTE_MAX_BUFFER));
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
