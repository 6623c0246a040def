package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;
import static io.matriarch.server.config.Key.OutOfRange.BY_RULE;
import static io.matriarch.server.config.Key.OutOfRange.REJECT_LATER;
import static io.matriarch.server.config.Key.Source.FILE;
import static io.matriarch.server.config.Key.Source.JVM_OPTION;
import static io.matriarch.server.config.Key.Source.MEMBERSHIP;

import io.matriarch.server.internal.Internal;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.request.ThrottleRules;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Key.Source;
import io.matriarch.storage.Purge;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Declares every setting (SURFACE-1.2 and SURFACE-1.3). Parsing, {@code --check}, spelling suggestions, the detection of mistyped
 * protective settings and the tables in docs/configuration.md derive from these declarations. CONTRIBUTING.md describes how to add one.
 *
 * <p>This class is initialized during startup, so declarations are plain data and contain no lambdas.
 */
@Internal
public final class ConfigKeys {
    public static final String ANY_HOST = "0.0.0.0";
    public static final int DEFAULT_JUTE_MAX_BUFFER = 1_048_575;
    public static final int DEFAULT_ADMIN_PORT = 8080;
    public static final int DEFAULT_METRICS_PORT = 7000;
    public static final int MAX_TICK_MILLIS = 3_600_000;
    private static final int MAX_PORT = 65_535;

    private static final Map<String, Key<?>> BY_NAME = new LinkedHashMap<>();
    private static final List<Key<?>> PREFIXES = new ArrayList<>();

    private static final Section SECURITY = new Section("Security", Feature.ALWAYS);

    public static final Key<Boolean> ENFORCE_AUTH = SECURITY.bool("enforce.auth.enabled", false)
            .protectiveIf(true)
            .rejectsClients()
            .conditional()
            .lenient()
            .doc("If true, [clients must authenticate](security.md#clients-that-must-authenticate) with one of the"
                    + " schemes in `enforce.auth.schemes`.");
    public static final Key<String> ENFORCED_SCHEMES = SECURITY.text("enforce.auth.schemes", "")
            .protective()
            .conditional()
            .doc("This lists the schemes, separated by commas, that satisfy `enforce.auth.enabled`.");
    public static final Key<Boolean> REQUIRE_SASL = SECURITY.bool("sessionRequireClientSASLAuth", false)
            .protectiveIf(true)
            .rejectsClients()
            .lenient()
            .doc("If true, clients must authenticate with SASL.");
    public static final Key<Boolean> ALLOW_FAILED_SASL = SECURITY.boolOrFalse("allowSaslFailedClients", false)
            .protectiveIf(false)
            .doc("If true, a client whose SASL authentication fails stays connected as an unauthenticated client.")
            .explain(
                    "a client whose SASL authentication fails is served as an unauthenticated client",
                    "a client whose SASL authentication fails is disconnected");
    // Compat: only the exact value "yes" disables ACL checks.
    public static final Key<Boolean> SKIP_ACL = SECURITY.key("skipACL", Key.Type.YES_NO, false)
            .verbatim()
            .protectiveIf(false)
            .warns(
                    "ACLs are enforced",
                    "ACLs are not enforced: every client can read, change and delete any znode, and can change the"
                            + " membership if reconfigEnabled=true")
            .doc(
                    "With `yes`, the server stores and returns ACLs but does not enforce them. Use the same value on all servers.")
            .explain("ACLs are not enforced", "ACLs are enforced");
    public static final Key<Boolean> DIGEST_SCHEME = SECURITY.bool("DigestAuthenticationProvider.enabled", true)
            .protectiveIf(false)
            .rejectsClients()
            .lenient()
            .doc("If false, the `digest` scheme grants no access.");
    public static final Key<String> DIGEST_ALGORITHM = SECURITY.text("DigestAuthenticationProvider.digestAlg", "SHA1")
            .protective()
            .conditional()
            .doc("The server hashes passwords with this Java digest algorithm. Use the same value on all servers.");
    public static final Key<String> SUPER_DIGEST = SECURITY.text("DigestAuthenticationProvider.superDigest", "")
            .secret()
            .doc("This defines a superuser, who bypasses all ACLs. The value is `super:` followed by the"
                    + " [digest](security.md#acls).")
            .explain("a client with this user's password is a superuser", "no digest superuser is configured");
    public static final Key<String> AUTH_PROVIDER = SECURITY.text("authProvider.", "")
            .protective()
            .doc("Each line adds an [authentication scheme](security.md#authentication-schemes) to the built-in"
                    + " `world`, `digest` and `ip`.")
            .explain("ACLs can use this scheme");
    public static final Key<String> SASL_SECTION = SECURITY.text("sasl.serverconfig", "Server")
            .protective()
            .doc("The server uses this section of the JAAS file to [authenticate"
                    + " clients](security.md#clients-with-passwords).");
    public static final Key<String> JAAS_FILE = SECURITY.text("java.security.auth.login.config", "")
            .from(JVM_OPTION)
            .protective()
            .doc("This is the path of the JAAS file, which configures SASL for clients and between servers.");
    public static final Key<String> SUPER_PASSWORD = SECURITY.text("SASLAuthenticationProvider.superPassword", "")
            .verbatim()
            .secret()
            .conditional()
            .shownDefault("from the JAAS file")
            .doc("This overrides the password of the SASL user `super`.")
            .explain("the password of the SASL user super");
    public static final Key<String> SUPER_USER =
            SECURITY.text("superUser", "").conditional().doc("This SASL user is a superuser.");
    public static final Key<String> MORE_SUPER_USERS =
            SECURITY.text("superUser.", "").doc("Each line makes one more SASL user a superuser.");
    public static final Key<String> ANY_SASL_USER = SECURITY.text("letAnySaslUserDoX", "")
            .verbatim()
            .conditional()
            .doc("An ACL entry with this id matches every SASL user.")
            .explain("an ACL entry with this id matches every SASL user");
    public static final Key<Boolean> REMOVE_HOST = SECURITY.boolOrFalse("kerberos.removeHostFromPrincipal", false)
            .conditional()
            .doc(
                    "If true, the server removes the host from a principal's [id in ACLs](security.md#clients-with-kerberos).");
    public static final Key<Boolean> REMOVE_REALM = SECURITY.boolOrFalse("kerberos.removeRealmFromPrincipal", false)
            .conditional()
            .doc("If true, the server removes the realm from a principal's id in ACLs.");
    public static final Key<String> AUTH_TO_LOCAL = SECURITY.text("security.auth_to_local", "DEFAULT")
            .verbatim()
            .conditional()
            .doc("These rules map Kerberos principals to short names.");
    public static final Key<String> ENSEMBLE_NAMES = SECURITY.text("ensembleAuthName", "")
            .protective()
            .conditional()
            .shownDefault("any name")
            .doc("This lists the names of the ensemble. The server rejects a client that requests a different name.");
    public static final Key<Boolean> AUDIT = SECURITY.boolOrFalse("audit.enable", false)
            .protectiveIf(true)
            .doc("If true, the [audit log](security.md#the-audit-log) records who changed what.")
            .explain("the audit log records who changed what", "the audit log is disabled");
    public static final Key<String> AUDIT_LOGGER = SECURITY.text("audit.impl.class", "")
            .doc("The server accepts only ZooKeeper's two built-in audit loggers as values.");
    public static final Key<Integer> SESSION_RECORD_SIZE = SECURITY.integer(
                    "matriarch.sessionRecordSizeInKb", 16_384, "KiB")
            .atLeast(0)
            .doc(
                    "This limits the [session record](security.md#the-session-record), which names the client behind each session that writes."
                            + " 0 disables it.")
            .explain(
                    "up to {bytes} record the address and the users of each client that writes",
                    "the clients behind sessions are not recorded");
    public static final Key<Boolean> FIPS_MODE = SECURITY.bool("fips-mode", false)
            .protectiveIf(true)
            .conditional()
            .lenient()
            .doc("If true, servers cannot authenticate each other with passwords (DIGEST-MD5).");
    public static final Key<Integer> SECURE_PORT = SECURITY.clientPort("secureClientPort")
            .protective()
            .doc("The server accepts [TLS connections](security.md#tls-for-clients) from clients on this port.");
    public static final Key<String> SECURE_ADDRESS =
            SECURITY.address("secureClientPortAddress").from(FILE).doc("The TLS port listens on this address.");
    public static final Key<Boolean> CLIENT_UNIFICATION = SECURITY.boolOrFalse("client.portUnification", false)
            .protectiveIf(false)
            .doc("If true, `clientPort` accepts both TLS and plaintext, which lets you migrate clients to TLS.");

    private static final Section CLIENT_SECURITY = new Section("TLS for clients", Feature.CLIENT_TLS);

    public static final Tls SSL = new Tls(CLIENT_SECURITY, "ssl.", false);
    public static final Key<String> SSL_AUTH_PROVIDER = CLIENT_SECURITY
            .text("ssl.authProvider", "x509")
            .verbatim()
            .doc("Only `x509` is accepted: certificates are validated against the trust store.");
    public static final Key<String> CERTIFICATE_RELOAD = CLIENT_SECURITY
            .text("client.certReload", "")
            .conditional()
            .doc("The server accepts any value, and always reloads changed key and trust stores.")
            .explain("changed key and trust stores are always reloaded, regardless of this setting");
    public static final Key<String> X509_SUPER_USER = CLIENT_SECURITY
            .text("X509AuthenticationProvider.superUser", "")
            .doc("A client whose certificate has this subject is a superuser.");
    public static final Key<Integer> HANDSHAKE_LIMIT = CLIENT_SECURITY
            .integer("netty.server.outstandingHandshake.limit", -1, "")
            .lenient()
            .doc("At most this many client TLS handshakes run at a time. The server closes additional connections,"
                    + " and the clients retry. -1 allows one handshake per 512 KB of heap.");

    private static final Section SERVER_SECURITY = new Section("TLS and SASL between servers", ENSEMBLE);

    public static final Key<Boolean> SSL_QUORUM_ENABLED = SERVER_SECURITY
            .bool("sslQuorum", false)
            .protectiveIf(true)
            .doc("If true, servers connect to each other with [TLS](security.md#tls-between-servers).");
    public static final Key<Boolean> QUORUM_UNIFICATION = SERVER_SECURITY
            .bool("portUnification", false)
            .protectiveIf(false)
            .doc(
                    "If true, the quorum and election ports accept both TLS and plaintext, which lets you migrate to TLS.");
    public static final Key<Boolean> QUORUM_RELOAD = SERVER_SECURITY
            .bool("sslQuorumReloadCertFiles", false)
            .doc("If true, the server reloads changed key and trust stores while it runs.");
    public static final Tls SSL_QUORUM =
            new Tls(new Section(SERVER_SECURITY.title, Feature.QUORUM_TLS), "ssl.quorum.", true);
    public static final Key<Boolean> QUORUM_SASL = SERVER_SECURITY
            .bool("quorum.auth.enableSasl", false)
            .protectiveIf(true)
            .doc("If true, the server supports [SASL between servers](security.md#sasl-between-servers).");
    public static final Key<Boolean> LEARNER_SASL = SERVER_SECURITY
            .bool("quorum.auth.learnerRequireSasl", false)
            .protectiveIf(true)
            .doc("If true, the server authenticates itself when it connects to another server.");
    public static final Key<Boolean> SERVER_SASL = SERVER_SECURITY
            .bool("quorum.auth.serverRequireSasl", false)
            .protectiveIf(true)
            .doc("If true, the server rejects servers that do not authenticate.");
    public static final Key<String> LEARNER_SECTION = SERVER_SECURITY
            .text("quorum.auth.learner.saslLoginContext", "QuorumLearner")
            .verbatim()
            .conditional()
            .doc("The server uses this section of the JAAS file for outgoing connections.");
    public static final Key<String> SERVER_SECTION = SERVER_SECURITY
            .text("quorum.auth.server.saslLoginContext", "QuorumServer")
            .verbatim()
            .conditional()
            .doc("The server uses this section of the JAAS file for incoming connections.");
    public static final Key<String> SERVICE_PRINCIPAL = SERVER_SECURITY
            .text("quorum.auth.kerberos.servicePrincipal", "zkquorum/localhost")
            .conditional()
            .doc(
                    "This is the Kerberos principal of the other servers. `_HOST` stands for the host in their server lines.");

    private static final Section MEMBERS = new Section("Ensemble", Feature.ALWAYS);

    public static final Key<String> SERVER = MEMBERS.text("server.", "")
            .from(MEMBERSHIP)
            .doc("This defines the member with id N (0 to 255) as"
                    + " `host:quorumPort:electionPort[:observer][;[host:]clientPort]`.");
    // One hour at most, so that derived timeouts of up to 20 ticks cannot overflow.
    public static final Key<Integer> TICK_TIME = MEMBERS.integer("tickTime", 3000, "ms")
            .range(1, MAX_TICK_MILLIS, "must be from 1 to 3600000 ms")
            .outOfRange(REJECT_LATER)
            .doc("This sets the length of a tick, the unit of `initLimit` and `syncLimit`.")
            .explain("a tick is {time}");
    public static final Key<Integer> INIT_LIMIT = MEMBERS.integer("initLimit", 10, "ticks")
            .partOf(ENSEMBLE)
            .shownDefault("required in an ensemble")
            .doc("A server must connect to the leader and synchronize within this many ticks.")
            .explain("{time} for a server to connect to the leader and synchronize");
    public static final Key<Integer> SYNC_LIMIT = MEMBERS.integer("syncLimit", 5, "ticks")
            .partOf(ENSEMBLE)
            .shownDefault("required in an ensemble")
            .doc("A member times out when it sends nothing for this many ticks.")
            .explain("a member times out after {time}");
    public static final Key<String> GROUP = MEMBERS.text("group.", "")
            .from(MEMBERSHIP)
            .partOf(ENSEMBLE)
            .doc("This defines a group of servers for hierarchical quorums, for example `group.1=1:2:3`.")
            .explain("quorums are counted by groups");
    public static final Key<String> WEIGHT = MEMBERS.text("weight.", "")
            .from(MEMBERSHIP)
            .partOf(ENSEMBLE)
            .doc("This sets the weight of server N in its group, for example `weight.1=2`.")
            .explain("quorums are counted by groups, with weights");
    public static final Key<String> PEER_TYPE = MEMBERS.text("peerType", "participant")
            .from(FILE)
            .partOf(ENSEMBLE)
            .doc("This should match the role in the server line. If they differ, the server line takes precedence.");
    public static final Key<Boolean> STANDALONE = MEMBERS.bool("standaloneEnabled", true)
            .doc("If false, a single server line starts an ensemble of one instead of a standalone server.")
            .explain(
                    "a single server line starts a standalone server",
                    "a single server line starts an ensemble of one");
    public static final Key<String> DYNAMIC_FILE = MEMBERS.text("dynamicConfigFile", "")
            .from(FILE)
            .doc("The server reads the server lines from this file instead of `zoo.cfg`.")
            .explain("the membership is read from this file");
    public static final Key<Boolean> RECONFIG = MEMBERS.bool("reconfigEnabled", false)
            .doc(
                    "If true, you can [change the membership](operations.md#changing-the-membership) while the servers run.")
            .explain(
                    "dynamic reconfiguration is enabled; a membership change rewrites this file",
                    "changing the membership requires editing this file and restarting");
    public static final Key<Integer> LEADER_PRIORITY = MEMBERS.integer(
                    "matriarch.leader.priority", Standing.DEFAULT.priority(), "")
            .range(
                    0,
                    Standing.MAX_PRIORITY,
                    "must be from 0 to " + Standing.MAX_PRIORITY + "; a higher value is preferred as leader")
            .doc(
                    "The ensemble [prefers as leader](elections.md#choosing-the-leader) the server with the highest value.")
            .explain("among equally up-to-date servers, the one with the highest priority leads; this server has {}");
    public static final Key<Boolean> LEADER_STANDS = MEMBERS.bool("matriarch.leader.stands", Standing.DEFAULT.stands())
            .doc("If false, this server leads only when no other server can.")
            .explain("this server can become the leader", "this server leads only when no other server can");
    public static final Key<String> ORACLE_PATH = MEMBERS.text("oraclePath", "")
            .from(FILE)
            .partOf(ENSEMBLE)
            .doc(
                    "In an ensemble of [two servers](#two-servers-and-an-oracle), this file decides which one can continue alone.")
            .explain("this file decides whether this server can continue alone while the other is unreachable");

    private static final Section CLIENTS = new Section("Clients", Feature.ALWAYS);

    public static final Key<Integer> CLIENT_PORT = CLIENTS.clientPort("clientPort")
            .doc("The server accepts client connections on this port. 0 selects a free port.");
    public static final Key<String> CLIENT_ADDRESS = CLIENTS.address("clientPortAddress")
            .from(FILE)
            .doc("The client port listens on this address. An empty value means localhost only.");
    public static final Key<Integer> LISTEN_BACKLOG = CLIENTS.integer("clientPortListenBacklog", -1, "")
            .shownDefault("system default")
            .doc("This many connections can wait to be accepted.")
            .explain("{} connections can wait in the accept backlog", 0, "the accept backlog is the system default");
    // Compat: a negative connection limit means no limit, like 0.
    public static final Key<Integer> MAX_CLIENT_CONNECTIONS = CLIENTS.integer("maxClientCnxns", 60, "connections")
            .raisedTo(0, "")
            .doc("The server accepts at most this many connections from one IP address. 0 disables the limit.")
            .explain("at most {} connections from one address", "any number of connections from one address");
    public static final Key<Integer> MAX_CONNECTIONS = CLIENTS.integer("maxCnxns", 0, "connections")
            .raisedTo(0, "")
            .lenient()
            .doc("The server accepts at most this many client connections in total. 0 disables the limit.")
            .explain("at most {} connections in total", "any number of connections in total");
    public static final Key<Integer> MIN_SESSION_TIMEOUT = CLIENTS.integer("minSessionTimeout", -1, "ms")
            .shownDefault("2 ticks")
            .doc("The server grants no session timeout shorter than this. Set the value in milliseconds.");
    public static final Key<Integer> MAX_SESSION_TIMEOUT = CLIENTS.integer("maxSessionTimeout", -1, "ms")
            .shownDefault("20 ticks")
            .doc("The server grants no session timeout longer than this. Set the value in milliseconds.");
    public static final Key<Boolean> LOCAL_SESSIONS = CLIENTS.bool("localSessionsEnabled", false)
            .doc("If true, new sessions are [local sessions](#local-sessions), which only their own server knows.")
            .explain("a session is known only to the server that created it", "every session is known to all servers");
    public static final Key<Boolean> SESSION_UPGRADES = CLIENTS.bool("localSessionsUpgradingEnabled", false)
            .doc("If true, a local session becomes global when it creates an ephemeral znode.");
    public static final Key<Boolean> LINEARIZABLE_READS = CLIENTS.bool("matriarch.reads.linearizable", false)
            .doc("If true, all reads are [linearizable](#linearizable-reads) and never return stale data.")
            .explain(
                    "reads are linearizable: each read sees every write committed before it was sent",
                    "reads are served from this server's local data and can be stale");
    public static final Key<String> FOUR_LETTER_WORDS = CLIENTS.text("4lw.commands.whitelist", "srvr, jrnl, peer")
            .verbatim()
            .doc("The server responds to these comma-separated [four-letter"
                    + " words](monitoring.md#four-letter-words). `*` enables all of them.");
    public static final Key<Boolean> READ_ONLY_MODE = CLIENTS.key(
                    "readonlymode.enabled", Key.Type.TRUE_OR_ANYTHING, false)
            .from(JVM_OPTION)
            .verbatim()
            .doc("If true, a server without a leader enters [read-only mode](#read-only-mode).")
            .explain(
                    "read-only clients are served while there is no leader",
                    "no clients are served while there is no leader");

    private static final Section DATA = new Section("Data", Feature.ALWAYS);

    public static final Key<String> DATA_DIR = DATA.text("dataDir", "")
            .from(FILE)
            .shownDefault("required")
            .doc("This directory contains `myid` and, in its `version-2` subdirectory, the snapshots and epoch"
                    + " files. The server reports [misplaced data files](operations.md#misplaced-data-files).");
    public static final Key<String> DATA_LOG_DIR = DATA.text("dataLogDir", "")
            .from(FILE)
            .shownDefault("`dataDir`")
            .doc("This directory contains the transaction logs. A dedicated disk is the most effective way to make"
                    + " writes faster.");
    public static final Key<Boolean> CREATE_DIRECTORIES = DATA.boolOrFalse("datadir.autocreate", true)
            .doc("If false, the server refuses to start when `version-2` is missing, for example because its disk"
                    + " is not mounted.")
            .explain("checked: the directories exist or can be created");
    public static final Key<Boolean> CREATE_DATABASE = DATA.boolOrFalse("db.autocreate", true)
            .doc(
                    "If false, a member with an empty data directory does not vote ([lost disk](disaster-recovery.md#lost-disk)).")
            .explain(
                    "an empty directory becomes an empty database",
                    "a server with an empty directory does not vote until a leader sends it a snapshot");
    // Compat: ZooKeeper also raises snapCount and autopurge.snapRetainCount to their minimums.
    public static final Key<Integer> SNAP_COUNT = DATA.integer("snapCount", 100_000, "transactions")
            .raisedTo(2, "is treated as 2, the minimum")
            .lenient()
            .doc(
                    "The server takes a snapshot after a random number of transactions between half of this value and this value.")
            .explain("a snapshot is taken after {half} to {} transactions");
    public static final Key<Integer> SNAP_SIZE_LIMIT = DATA.integer("snapSizeLimitInKb", 4 << 20, "KiB")
            .lenient()
            .doc("The server also takes a snapshot after it has logged this much data, randomized in the same way."
                    + " 0 disables the limit.")
            .explain(
                    "a snapshot is taken after {half bytes} to {bytes} of transaction log at the latest",
                    "the size of the transaction log does not trigger snapshots");
    public static final Key<String> COMPRESSION = DATA.text("snapshot.compression.method", "")
            .verbatim()
            .doc("The server compresses snapshots with `gz` or `snappy`. ZooKeeper 3.6 and later read both formats.");
    public static final Key<Boolean> TRUST_EMPTY = DATA.boolOrFalse("snapshot.trust.empty", false)
            .doc("If true, the server accepts a transaction log without a snapshot, as ZooKeeper 3.4 can leave"
                    + " behind. Set it for one start only.")
            .explain(
                    "a transaction log without a snapshot is treated as the complete history; set this for one start only",
                    "a transaction log without a snapshot prevents startup");
    public static final Key<Integer> LOG_SIZE_LIMIT = DATA.integer("txnLogSizeLimitInKb", 0, "KiB")
            .lenient()
            .doc("The server starts a new log file when the current one reaches this size. With 0, it starts one"
                    + " only at each snapshot.")
            .explain(
                    "a new log file is started when the current one reaches {bytes} or more",
                    "a new log file is started with each snapshot");
    public static final Key<Integer> PRE_ALLOC_SIZE = DATA.integer("preAllocSize", 65_536, "KiB")
            .lenient()
            .doc("The server extends a log file in steps of this size. A smaller file starts at 1 MiB and doubles.")
            .explain("a log file grows by {bytes} at most");
    // Deviation: ZooKeeper treats any value other than "yes" as no, so a typo disables fsync.
    public static final Key<Boolean> FORCE_SYNC = DATA.key("forceSync", Key.Type.YES_NO, true)
            .warns("the log is fsynced", "fsync is disabled, so a power failure can lose acknowledged writes")
            .doc("With `yes`, the server fsyncs each write before it acknowledges it. With `no`, a power failure"
                    + " can lose acknowledged writes.")
            .explain("a write is fsynced before it is acknowledged", "a write is acknowledged without fsync");
    public static final Key<Integer> FSYNC_WARNING = DATA.integer("fsync.warningthresholdms", 1000, "ms")
            .from(Source.ANY)
            .lenient()
            .doc("The server logs a warning when an fsync of the transaction log takes longer than this.")
            .explain("a warning is logged when an fsync takes longer than {time}");
    public static final Key<Integer> PURGE_INTERVAL = DATA.integer("autopurge.purgeInterval", 0, "hours")
            .doc("The server deletes old snapshots and logs at this interval. 0 disables purging.");
    public static final Key<Integer> RETAINED_SNAPSHOTS = DATA.integer(
                    "autopurge.snapRetainCount", Purge.MIN_RETAINED, "snapshots")
            .raisedTo(Purge.MIN_RETAINED, "at least " + Purge.MIN_RETAINED + " snapshots are always kept")
            .doc("A purge keeps this many snapshots.");
    public static final Key<Boolean> TREE_DIGESTS = DATA.boolOrFalse("digest.enabled", true)
            .doc("If true, each transaction carries a digest of the tree, which every server verifies.")
            .explain(
                    "servers compare digests of their trees",
                    "differences between the servers' trees are not detected");

    private static final Section NETWORK = new Section("Network between servers", ENSEMBLE);

    public static final Key<Boolean> LISTEN_ON_ALL = NETWORK.bool("quorumListenOnAllIPs", false)
            .doc("If true, the quorum and election ports listen on all addresses. A server behind NAT needs this.")
            .explain(
                    "the quorum and election ports listen on all addresses of this machine",
                    "the quorum and election ports listen on the address in the server line");
    public static final Key<Boolean> MULTI_ADDRESS = NETWORK.bool("multiAddress.enabled", false)
            .conditional()
            .doc("If true, a server line can have multiple addresses, separated by `|`.")
            .explain("if true, a server line can have multiple addresses");
    public static final Key<Integer> BIND_RETRIES = NETWORK.integer("electionPortBindRetry", 3, "attempts")
            .atLeast(0)
            .lenient()
            .doc("The server tries this many times to bind the election port. With 0, it retries indefinitely.")
            .explain(
                    "binding the election port is attempted {} times",
                    "binding the election port is retried indefinitely");
    public static final Key<Integer> CONNECT_TIMEOUT = NETWORK.integer("cnxTimeout", 5000, "ms")
            .atLeast(1)
            .lenient()
            .doc("An attempt to connect to another server times out after this time.")
            .explain("{time} to connect to another server");
    public static final Key<Integer> OPENING_TIMEOUT = NETWORK.integer("quorumCnxnTimeoutMs", -1, "ms")
            .shownDefault("`initLimit` or `syncLimit` ticks, whichever is longer")
            .lenient()
            .doc("A new connection between servers times out if the other server does not identify itself, or"
                    + " complete a TLS or SASL handshake, within this many milliseconds.");
    public static final Key<String> ELECTION_ALGORITHM = NETWORK.text("electionAlg", "3")
            .from(FILE)
            .doc("3 selects FastLeaderElection. 0 to 2 select the [legacy"
                    + " algorithms](elections.md#legacy-election-algorithms).");
    public static final Key<Integer> HEARTBEAT_MIN = NETWORK.integer(
                    "matriarch.heartbeat.minMillis", HeartbeatConfig.DEFAULT.minMillis(), "ms")
            .doc("A follower [considers the leader failed](elections.md#failure-detection) after a heartbeat"
                    + " timeout of at least this length.");
    public static final Key<Integer> HEARTBEAT_MAX = NETWORK.integer(
                    "matriarch.heartbeat.maxMillis", HeartbeatConfig.DEFAULT.maxMillis(), "ms")
            .doc("This is the longest heartbeat timeout. With 0, the timeout is `syncLimit` ticks.");

    private static final Section ZNODES = new Section("Znodes", Feature.ALWAYS);

    public static final Key<Boolean> TTL_ZNODES = ZNODES.boolOrFalse("extendedTypesEnabled", false)
            .doc(
                    "If true, clients can create [TTL znodes](#container-and-ttl-znodes). Use the same value on all servers.")
            .explain("TTL znodes are enabled; use the same value on all servers", "TTL znodes are disabled");
    public static final Key<Boolean> KEEPER = ZNODES.bool("matriarch.keeper.enabled", false)
            .doc(
                    "If true, the server offers [ClickHouse Keeper's operations](protocol/keeper.md) once all voters have this setting.")
            .explain(
                    "ClickHouse Keeper's operations are offered once all voters have this setting",
                    "ClickHouse Keeper's operations are not offered");
    public static final Key<Boolean> ENFORCE_QUOTA = ZNODES.boolOrFalse("enforceQuota", false)
            .doc("If true, the server rejects a write that exceeds a hard [quota](#quotas).")
            .explain(
                    "a write that exceeds a hard quota is rejected",
                    "a write that exceeds a quota only logs a warning");
    public static final Key<Integer> TREE_HEAP_PERCENT = ZNODES.integer(
                    "treeHeapPercent", MemoryBudget.DEFAULT_TREE_PERCENT, "percent")
            .range(0, 90, "must be from 1 to 90, or 0 for no limit")
            .doc("When the tree uses more than this share of the heap, [writes that grow it are"
                    + " rejected](memory.md#the-tree-limit). 0 disables the limit.")
            .explain(
                    "writes that grow the tree beyond this share of the heap are rejected",
                    "the tree may grow until this server runs out of memory");
    // The minimum is the size of a connect request.
    public static final Key<Integer> JUTE_MAX_BUFFER = ZNODES.integer(
                    "jute.maxbuffer", DEFAULT_JUTE_MAX_BUFFER, "bytes")
            .from(JVM_OPTION)
            .atLeast(45)
            .outOfRange(REJECT_LATER)
            .lenient()
            .doc("This limits the size of a request. Use the same value on every server and client. A transaction"
                    + " can be twice as large, up to 64 MiB.")
            .explain("the request size limit is {} bytes; use the same -Djute.maxbuffer on all servers and clients");

    private static final Section EXPIRY = new Section("Container and TTL znodes", Feature.ALWAYS);

    public static final Key<Integer> EXPIRY_INTERVAL = EXPIRY.integer(
                    "znode.container.checkIntervalMs",
                    ZnodeConfig.DEFAULT.removal().checkMillis(),
                    "ms")
            .from(JVM_OPTION)
            .atLeast(1)
            .lenient()
            .doc("The leader checks for expired znodes at this interval.")
            .explain("the leader checks for expired znodes every {time}");
    public static final Key<Integer> EXPIRY_RATE = EXPIRY.integer(
                    "znode.container.maxPerMinute",
                    ZnodeConfig.DEFAULT.removal().perMinute(),
                    "znodes")
            .from(JVM_OPTION)
            .atLeast(1)
            .lenient()
            .doc("The leader deletes at most this many znodes per minute.")
            .explain("{} expired znodes are deleted per minute at most");
    public static final Key<Integer> EXPIRY_NEVER_USED = EXPIRY.integer(
                    "znode.container.maxNeverUsedIntervalMs", 0, "ms")
            .from(JVM_OPTION)
            .atLeast(0)
            .lenient()
            .doc(
                    "The leader deletes a container that never had children after this time. With 0, it keeps such containers.")
            .explain(
                    "containers that never had children are deleted after {time}",
                    "containers that never had children are kept");

    private static final Section THROTTLING = new Section("Throttling", Feature.ALWAYS);

    public static final Key<Integer> OUTSTANDING_LIMIT = THROTTLING
            .integer("globalOutstandingLimit", 1000, "requests")
            .raisedTo(1, "")
            .lenient()
            .doc("This limits the outstanding requests of the whole ensemble. A server that reaches its share"
                    + " stops reading from clients that are waiting for a response.");
    public static final Key<Integer> MAX_WRITES = THROTTLING
            .integer("request_throttle_max_requests", 0, "writes")
            .raisedTo(0, "")
            .lenient()
            .doc("At most this many writes are in flight through this server. Additional writes wait, and their"
                    + " clients take turns. 0 disables the limit.")
            .explain("at most {} writes are in flight at a time", "the number of writes in flight is not limited");
    public static final Key<Integer> MAX_QUEUE_TIME = THROTTLING
            .integer("throttled_op_wait_time", 0, "ms")
            .raisedTo(0, "")
            .lenient()
            .doc(
                    "The server rejects a request with ThrottledOp if it was queued longer than this. 0 disables the limit.")
            .explain(
                    "a request that is queued longer than {time} is rejected with ThrottledOp",
                    "requests are not rejected for waiting too long");
    public static final Key<Boolean> STALE_CHECK = THROTTLING
            .boolOrFalse("request_stale_latency_check", false)
            .doc("If true and `request_throttle_max_requests` is set, the server closes a connection whose request"
                    + " was queued longer than its session timeout.");
    public static final Key<Boolean> DROP_STALE = THROTTLING
            .boolOrFalse("request_throttle_drop_stale", true)
            .doc("If false, `request_stale_latency_check` has no effect.");
    public static final Key<Integer> LARGE_THRESHOLD = THROTTLING
            .integer("largeRequestThreshold", -1, "")
            .lenient()
            .doc("A request of more than this many bytes counts as large. With -1, no request counts as large.");
    public static final Key<Integer> LARGE_TOTAL = THROTTLING
            .integer("largeRequestMaxBytes", ThrottleRules.DEFAULT.largeBytesInAll(), "bytes")
            .lenient()
            .doc("This limits the total size of outstanding large requests. The server closes a connection whose"
                    + " request exceeds the limit.");
    public static final Key<Integer> SESSIONLESS_TIMEOUT = THROTTLING
            .integer("nio.sessionlessCnxnTimeout", 10_000, "ms")
            .atLeast(1)
            .lenient()
            .doc("The server closes a new connection that sends no complete request within this time, checked once"
                    + " per second. It also limits TLS handshakes.")
            .explain("a new connection is closed if it sends no request within {time}");
    public static final Key<Integer> TOKENS = THROTTLING
            .integer("connection_throttle_tokens", 0, "connections")
            .atLeast(0)
            .lenient()
            .doc("This many connections can establish a session in one burst (the size of a token bucket). The"
                    + " server closes additional connections, and the clients retry. 0 disables the limit.");
    public static final Key<Integer> FILL_TIME = THROTTLING
            .integer("connection_throttle_fill_time", 1, "ms")
            .atLeast(1)
            .lenient()
            .doc("The bucket is refilled at this interval.");
    public static final Key<Integer> FILL_COUNT = THROTTLING
            .integer("connection_throttle_fill_count", 1, "connection")
            .atLeast(0)
            .lenient()
            .doc("Each refill adds tokens for this many connections.");
    public static final Key<Integer> FREEZE_TIME = THROTTLING
            .integer("connection_throttle_freeze_time", -1, "")
            .atLeast(-1)
            .lenient()
            .doc("Under overload, the server drops connections at random and adjusts the drop probability at this"
                    + " interval, in milliseconds. With -1, it drops only the connections that find the bucket empty.");
    public static final Key<Double> DROP_INCREASE = THROTTLING
            .decimal("connection_throttle_drop_increase", 0.02)
            .doc("An adjustment raises the drop probability by this amount.");
    public static final Key<Double> DROP_DECREASE = THROTTLING
            .decimal("connection_throttle_drop_decrease", 0.002)
            .doc("An adjustment lowers the drop probability by this amount.");
    public static final Key<Double> DECREASE_RATIO = THROTTLING
            .decimal("connection_throttle_decrease_ratio", 0)
            .doc("The drop probability decreases only while at most this fraction of the tokens is in use.");
    public static final Key<Boolean> WEIGHTED_TOKENS = THROTTLING
            .boolOrFalse("connection_throttle_weight_enabled", false)
            .doc("If true, the number of tokens that a connection takes depends on its kind of session.");
    public static final Key<Integer> GLOBAL_WEIGHT = THROTTLING
            .integer("connection_throttle_global_session_weight", 3, "tokens")
            .atLeast(1)
            .conditional()
            .lenient()
            .doc("A new global session takes this many tokens.");
    public static final Key<Integer> RENEW_WEIGHT = THROTTLING
            .integer("connection_throttle_renew_session_weight", 2, "tokens")
            .atLeast(1)
            .conditional()
            .lenient()
            .doc("A resumed session takes this many tokens.");
    public static final Key<Integer> LOCAL_WEIGHT = THROTTLING
            .integer("connection_throttle_local_session_weight", 1, "token")
            .atLeast(1)
            .conditional()
            .lenient()
            .doc("A new local session takes this many tokens.");

    private static final Section ADMIN = new Section("Admin port", Feature.ADMIN_PORT);

    public static final Key<Boolean> ADMIN_ENABLED = ADMIN.boolOrDefault("admin.enableServer", true)
            .protectiveIf(false)
            .doc("If false, the server does not open the admin port.");
    public static final Key<Integer> ADMIN_PORT = ADMIN.integerOrDefault(
                    "admin.serverPort", DEFAULT_ADMIN_PORT, "", MAX_PORT)
            .doc("The admin server listens on this port. 0 selects a free port.");
    public static final Key<String> ADMIN_ADDRESS = ADMIN.address("admin.serverAddress")
            .doc("The admin server listens on this address. See [restricting access](security.md#the-admin-port).");
    public static final Key<String> ADMIN_URL =
            ADMIN.text("admin.commandURL", "/commands").doc("The admin commands are served under this path.");
    public static final Key<Integer> ADMIN_IDLE_TIMEOUT = ADMIN.integerOrDefault(
                    "admin.idleTimeout", 30_000, "ms", Integer.MAX_VALUE)
            .doc("The server closes a connection that is idle for this long.");
    public static final Key<Boolean> ADMIN_HTTPS = ADMIN.boolOrDefault("admin.forceHttps", false)
            .protectiveIf(true)
            .doc("If true, the port accepts only [TLS](security.md#the-admin-port).");
    public static final Key<Boolean> ADMIN_UNIFICATION = ADMIN.boolOrDefault("admin.portUnification", false)
            .conditional()
            .doc("If true, the port accepts both TLS and plaintext.");
    public static final Key<Boolean> ADMIN_CLIENT_AUTH = ADMIN.boolOrDefault("admin.needClientAuth", false)
            .protectiveIf(true)
            .conditional()
            .doc("If true, TLS clients must present a trusted certificate.");
    public static final Key<Boolean> ADMIN_CLIENT_ACCESS = ADMIN.boolOrDefault("admin.enforceClientAccess", true)
            .doc("If true, callers get [no more than the client port would give"
                    + " them](security.md#who-may-run-which-command). `false` restores ZooKeeper's behavior.");
    public static final Key<Boolean> ADMIN_SNAPSHOT = ADMIN.boolOrDefault("admin.snapshot.enabled", true)
            .protectiveIf(false)
            .doc("This enables the [snapshot](operations.md#backup-and-restore) command.");
    public static final Key<Boolean> ADMIN_RESTORE = ADMIN.boolOrDefault("admin.restore.enabled", true)
            .protectiveIf(false)
            .doc("This enables the restore command.");
    public static final Key<Integer> ADMIN_RATE_LIMIT = ADMIN.integerOrDefault(
                    "admin.rateLimiterIntervalInMS", 300_000, "ms", Integer.MAX_VALUE)
            .doc("This is the minimum time between two restores; a failed restore does not count. As in ZooKeeper,"
                    + " the minimum time between two snapshots is one thousandth of it.");
    public static final Key<Boolean> CONSOLE = ADMIN.boolOrDefault("console.enabled", false)
            .doc("If true, the server serves the [web console](console.md#on-the-admin-port) at `/console`.");
    public static final Key<String> CONSOLE_PASSWORD_PATH = ADMIN.text("console.passwordPath", "")
            .protective()
            .conditional()
            .doc("The console requires the password in this file from every user.");
    public static final Key<Boolean> CONSOLE_WRITES = ADMIN.boolOrDefault("console.allowWrites", false)
            .protectiveIf(false)
            .conditional()
            .doc("If true, console users can change znodes with their own credentials.")
            .explain("console users can change znodes with their own credentials", "the web console is read-only");
    public static final Key<Boolean> FORWARDED_FOR = ADMIN.boolOrDefault(
                    "IPAuthenticationProvider.usexforwardedfor", false)
            .doc("If true, the `ip` scheme takes the client address from the `X-Forwarded-For` header. Enable it"
                    + " only behind a proxy that sets this header.")
            .explain(
                    "the admin port takes the client address from X-Forwarded-For",
                    "the admin port takes the client address from the connection");

    private static final Section PROMETHEUS = new Section("Prometheus", Feature.ALWAYS);

    public static final Key<String> METRICS_PROVIDER = PROMETHEUS
            .text("metricsProvider.className", "")
            .doc("As in ZooKeeper, `org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider` opens a"
                    + " dedicated Prometheus port and makes `mntr` use that provider's metric names.");
    public static final Key<Integer> METRICS_PORT = PROMETHEUS
            .integer("metricsProvider.httpPort", DEFAULT_METRICS_PORT, "")
            .range(0, MAX_PORT, "must be a port from 0 to 65535")
            .outOfRange(BY_RULE)
            .conditional()
            .doc("The Prometheus endpoint listens on this port.");
    public static final Key<String> METRICS_ADDRESS =
            PROMETHEUS.address("metricsProvider.httpHost").doc("The Prometheus endpoint listens on this address.");
    public static final Key<Boolean> JVM_METRICS = PROMETHEUS
            .key("metricsProvider.exportJvmInfo", Key.Type.TRUE_OR_ANYTHING, true)
            .doc("If false, the server omits the JVM metrics.");

    private static final Section SYNC = new Section("Synchronization", ENSEMBLE);

    public static final Key<Integer> COMMIT_LOG_COUNT = SYNC.integer(
                    "commitLogCount", ReplicationConfig.DEFAULT.windowEntries(), "transactions")
            .raisedTo(1, "")
            .lenient()
            .doc("The server keeps this many recent transactions in memory to synchronize lagging servers. It"
                    + " reads older ones from the log.")
            .explain("{} transactions are kept in memory to synchronize lagging servers");
    public static final Key<Double> SNAPSHOT_SIZE_FACTOR = SYNC.decimal(
                    "snapshotSizeFactor", ReplicationConfig.DEFAULT.snapshotSizeFactor())
            .lenient()
            .doc("A lagging server is synchronized from the log if it missed at most this fraction of the snapshot"
                    + " size. Otherwise it receives a snapshot.")
            .explain(
                    "a lagging server is synchronized from the log if it missed at most {} times the snapshot size,"
                            + " otherwise from a snapshot",
                    0,
                    "a server that lags by more than the transactions in memory receives a snapshot");
    public static final Key<Integer> MAX_SNAP_SYNCS = SYNC.integer(
                    "leader.maxConcurrentSnapSyncs", ObserverConfig.DEFAULT.maxSnapSyncs(), "servers")
            .atLeast(1)
            .lenient()
            .doc("Observers are rejected while this many servers are receiving a snapshot.")
            .explain("observers wait while {} servers are receiving a snapshot");
    public static final Key<Integer> MAX_DIFF_SYNCS = SYNC.integer(
                    "leader.maxConcurrentDiffSyncs", ObserverConfig.DEFAULT.maxDiffSyncs(), "servers")
            .atLeast(1)
            .lenient()
            .doc("Observers are rejected while this many servers are receiving a diff.")
            .explain("observers wait while {} servers are receiving a diff");
    public static final Key<Integer> LAST_COUNTER = SYNC.integer("testingonly.lastCounter", 0, "")
            .from(FILE)
            .partOf(Feature.ALWAYS)
            .atLeast(100)
            .shownDefault("none")
            .doc("An epoch ends after this many transactions. Use it only in tests.")
            .explain("for tests: an epoch ends after {} transactions");

    private static final Section OBSERVERS = new Section("Observers", ENSEMBLE);

    public static final Key<Integer> OBSERVER_MASTER_PORT = OBSERVERS
            .integer("observerMasterPort", 0, "")
            .range(1, MAX_PORT, "must be a port from 1 to 65535, the same on every server")
            .outOfRange(BY_RULE)
            .shownDefault("none")
            .doc("Followers serve observers on this port.")
            .explain("followers serve observers on port {}");
    public static final Key<Integer> OBSERVER_SIZE_LIMIT = OBSERVERS
            .integer("observerMaster.sizeLimit", ObserverConfig.DEFAULT.heldBackBytes(), "bytes")
            .atLeast(0)
            .lenient()
            .doc("If more data than this is committed while an observer synchronizes, the synchronization restarts.")
            .explain("an observer's synchronization restarts if more than {bytes} of writes are committed during it");
    public static final Key<Integer> OBSERVER_RECONNECT_DELAY = OBSERVERS
            .integer("observer.reconnectDelayMs", 0, "ms")
            .atLeast(0)
            .lenient()
            .doc("An observer waits up to this long before it connects.")
            .explain("an observer waits up to {time} before it connects");
    public static final Key<Integer> OBSERVER_ELECTION_DELAY = OBSERVERS
            .integer("observer.election.DelayMs", 200, "ms")
            .atLeast(0)
            .shownDefault("200 ms with `observerMasterPort`, otherwise 0")
            .lenient()
            .doc("An observer that loses its connection waits up to this long before it looks for a leader.")
            .explain("an observer waits up to {time} before it looks for a leader again");
    public static final Key<Boolean> SYNC_ENABLED = OBSERVERS
            .bool("syncEnabled", true)
            .doc("If false, an up-to-date observer writes nothing to disk and fetches the missing data after a"
                    + " restart. The key has no effect with `reconfigEnabled`.");
    public static final Key<Boolean> OBSERVER_SYNC_ENABLED = OBSERVERS
            .boolOrFalse("observer.syncEnabled", true)
            .shownDefault("`syncEnabled`")
            .doc("This is another name for `syncEnabled`, and takes precedence over it.");

    private static final List<Key<?>> ALL = List.copyOf(BY_NAME.values());
    private static final List<Key<?>> PROTECTIVE = protectiveByFeature();

    private ConfigKeys() {}

    /** Returns all keys in the order of their declaration. */
    public static List<Key<?>> all() {
        return ALL;
    }

    /** Returns the protective keys. If a misspelling resembles two of them equally, the earlier one is meant. */
    public static List<Key<?>> protective() {
        return PROTECTIVE;
    }

    /** Returns the key that has this name or is a prefix of it, or null if there is none. */
    public static @Nullable Key<?> find(String name) {
        for (Key<?> prefix : PREFIXES) {
            if (name.startsWith(prefix.name())) {
                return prefix;
            }
        }
        return BY_NAME.get(name);
    }

    /** Returns whether the name has an effect in zoo.cfg and is not a membership key. */
    public static boolean isSupported(String name) {
        Key<?> key = find(name);
        return key != null && key.source() != JVM_OPTION && key.source() != MEMBERSHIP;
    }

    /** Returns the sorted names that are {@linkplain #isSupported supported}, without the prefixes. */
    public static SortedSet<String> supported() {
        SortedSet<String> names = new TreeSet<>();
        for (Key<?> key : ALL) {
            if (!key.isPrefix() && isSupported(key.name())) {
                names.add(key.name());
            }
        }
        return names;
    }

    /** Returns whether the name is allowed in a dynamic configuration file. Compat: group and weight match without the dot. */
    public static boolean isMembership(String name) {
        return name.startsWith("server.") || name.startsWith("group") || name.startsWith("weight");
    }

    /** Returns whether the name works only as a JVM option, {@code -Dname=value}, and not in the file. */
    public static boolean isJvmOption(String name) {
        Key<?> key = find(name);
        return (key != null && key.source() == JVM_OPTION)
                || name.startsWith("znode.container.")
                || name.startsWith("java.");
    }

    private static List<Key<?>> protectiveByFeature() {
        List<Key<?>> keys = new ArrayList<>();
        for (Feature feature : Feature.values()) {
            for (Key<?> key : ALL) {
                if (key.isProtective() && key.feature() == feature) {
                    keys.add(key);
                }
            }
        }
        return List.copyOf(keys);
    }

    /** The TLS keys, which exist once for client ports and once for the ports between servers (SURFACE-9). */
    public static final class Tls {
        public final Store keyStore;
        public final Store trustStore;
        public final Key<String> clientAuth;
        public final Key<Boolean> hostnameVerification;
        public final Key<Boolean> crl;
        public final Key<Boolean> ocsp;
        public final Key<String> protocol;
        public final Key<String> enabledProtocols;
        public final Key<String> cipherSuites;
        public final Key<Boolean> clientHostnameVerification;
        public final Key<Boolean> reverseLookup;
        public final Key<Integer> detectionTimeout;
        public final Key<String> contextSupplier;
        public final Key<String> outgoingKeyStore;
        public final Key<String> incomingTrustStore;

        /** Compat: host name verification is on by default for servers, whose hosts are known, and off for clients. */
        private Tls(Section tls, String prefix, boolean areHostsKnown) {
            keyStore = new Store(tls, prefix + "keyStore.", "this server's key and certificate");
            trustStore = new Store(tls, prefix + "trustStore.", "the trusted certificates");
            clientAuth = tls.text(prefix + "clientAuth", "need")
                    .protectiveIf(true)
                    .doc("A certificate of the connecting side is required (`need`), optional (`want`) or not requested"
                            + " (`none`).");
            hostnameVerification = tls.bool(prefix + "hostnameVerification", true)
                    .protectiveIf(true)
                    .lenient()
                    .doc(
                            "If false, host names in certificates are not verified, regardless of `clientHostnameVerification`.");
            crl = tls.bool(prefix + "crl", false)
                    .protectiveIf(true)
                    .lenient()
                    .doc("If true, certificates are checked against their issuer's revocation list.");
            ocsp = tls.bool(prefix + "ocsp", false)
                    .protectiveIf(true)
                    .lenient()
                    .doc("If true, certificates are checked with OCSP, or with the revocation list if that fails.");
            protocol = tls.text(prefix + "protocol", "")
                    .protective()
                    .conditional()
                    .doc("This is the only enabled TLS version, unless `enabledProtocols` is set.");
            enabledProtocols = tls.text(prefix + "enabledProtocols", "")
                    .protective()
                    .shownDefault("TLSv1.3, TLSv1.2")
                    .doc("This lists the enabled TLS versions, separated by commas.");
            cipherSuites = tls.text(prefix + "ciphersuites", "")
                    .protective()
                    .shownDefault("the JVM's")
                    .doc("This lists the enabled cipher suites, separated by commas.");
            clientHostnameVerification = tls.bool(prefix + "clientHostnameVerification", areHostsKnown)
                    .protectiveIf(true)
                    .lenient()
                    .doc("If true, the certificate of the connecting side must match its host.");
            reverseLookup = tls.bool(prefix + "allowReverseDnsLookup", areHostsKnown)
                    .protectiveIf(false)
                    .lenient()
                    .doc("If true, host name verification also accepts the name from a reverse DNS lookup.");
            detectionTimeout = tls.integer(prefix + "handshakeDetectionTimeoutMillis", 5000, "ms")
                    .atLeast(1)
                    .lenient()
                    .doc(
                            "If a port accepts TLS and plaintext, a connection that is silent for this long is treated as plaintext.");
            contextSupplier = tls.text(prefix + "context.supplier.class", "")
                    .doc("Custom TLS contexts are not supported, so any value is an error.");
            outgoingKeyStore = tls.text(prefix + "client.keyStore.location", "")
                    .doc("ZooKeeper 3.10's separate key store is not supported, so any value is an error.");
            incomingTrustStore = tls.text(prefix + "server.trustStore.location", "")
                    .doc("ZooKeeper 3.10's separate trust store is not supported, so any value is an error.");
        }
    }

    /** The keys of a key store or trust store. They are not protective, because a port that needs them does not open without them. */
    public static final class Store {
        public final Key<String> location;
        public final Key<String> type;
        public final Key<String> password;
        public final Key<String> passwordPath;

        private Store(Section tls, String prefix, String content) {
            location = tls.text(prefix + "location", "")
                    .conditional()
                    .doc("The store at this path contains " + content + ".");
            type = tls.text(prefix + "type", "")
                    .conditional()
                    .shownDefault("from the file name")
                    .doc("The format is `JKS`, `PKCS12` or `PEM`.");
            password = tls.text(prefix + "password", "")
                    .verbatim()
                    .secret()
                    .conditional()
                    .doc("This is the password of the store.");
            passwordPath = tls.text(prefix + "passwordPath", "")
                    .conditional()
                    .doc("This file contains the password, and takes precedence over `password`.");
        }
    }

    /** Declares the keys that are listed under one heading of docs/configuration.md. {@link Key.Type} describes the types. */
    private record Section(String title, Feature feature) {
        <T> Key<T> key(String name, Key.Type type, T defaultValue) {
            Key<T> key = new Key<>(name, type, defaultValue, title, feature);
            if (BY_NAME.put(name, key) != null) {
                throw new IllegalStateException("The key " + name + " is declared twice.");
            }
            if (key.isPrefix()) {
                PREFIXES.add(key);
            }
            return key;
        }

        Key<String> text(String name, String defaultValue) {
            return key(name, Key.Type.TEXT, defaultValue);
        }

        Key<String> address(String name) {
            return text(name, ANY_HOST).protective().shownDefault("all addresses");
        }

        Key<Boolean> bool(String name, boolean defaultValue) {
            return key(name, Key.Type.BOOLEAN, defaultValue);
        }

        Key<Boolean> boolOrFalse(String name, boolean defaultValue) {
            return key(name, Key.Type.BOOLEAN_OR_FALSE, defaultValue);
        }

        Key<Boolean> boolOrDefault(String name, boolean defaultValue) {
            return key(name, Key.Type.BOOLEAN_OR_DEFAULT, defaultValue);
        }

        Key<Double> decimal(String name, double defaultValue) {
            return key(name, Key.Type.DECIMAL, defaultValue);
        }

        Key<Integer> integer(String name, long defaultValue, String unit) {
            return key(name, Key.Type.INTEGER, Math.toIntExact(defaultValue)).unit(unit);
        }

        Key<Integer> integerOrDefault(String name, int defaultValue, String unit, int most) {
            return key(name, Key.Type.INTEGER_OR_DEFAULT, defaultValue)
                    .unit(unit)
                    .range(0, most, "");
        }

        Key<Integer> clientPort(String name) {
            return integer(name, -1, "")
                    .from(FILE)
                    .range(0, MAX_PORT, "must be from 0 to 65535; 0 selects any free port")
                    .outOfRange(BY_RULE)
                    .shownDefault("none");
        }
    }
}
