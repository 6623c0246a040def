package io.matriarch.server.config;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.request.AclChecks;
import io.matriarch.storage.SnapshotCompression;
import io.matriarch.wire.election.HostPort;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes the effect of each supported key. The descriptions use the effective values from the parsed configuration, never the text of
 * the file.
 */
final class KeyDescriptions {
    /** JVM options that lack the {@code zookeeper.} prefix. */
    private static final Set<String> OPTIONS = Set.of(
            "jute.maxbuffer",
            "readonlymode.enabled",
            "fsync.warningthresholdms",
            "znode.container.checkIntervalMs",
            "znode.container.maxPerMinute",
            "znode.container.maxNeverUsedIntervalMs");

    /** Key prefixes whose keys all share one description. */
    private static final List<String> FAMILIES = List.of(
            "ssl.quorum.",
            "ssl.",
            "quorum.auth.",
            "group.",
            "weight.",
            "admin.",
            "metricsProvider.",
            "audit.",
            "authProvider.",
            "superUser.",
            "connection_throttle_");

    private static final Map<String, Function<ServerConfig, String>> MEANINGS = new HashMap<>();

    static {
        files();
        clients();
        clientTls();
        znodes();
        AuthKeyDescriptions.putInto(MEANINGS);
        EnsembleKeyDescriptions.putInto(MEANINGS);
        ThrottleKeyDescriptions.putInto(MEANINGS);
    }

    private KeyDescriptions() {}

    private static void put(String key, Function<ServerConfig, String> meaning) {
        MEANINGS.put(key, meaning);
    }

    static boolean isOption(String name) {
        return OPTIONS.contains(name);
    }

    /** Returns whether {@code key} has a specific description. */
    static boolean isKnown(String key) {
        return key.startsWith("server.") || MEANINGS.containsKey(familyOf(key));
    }

    static String of(String key, ServerConfig config) {
        if (key.startsWith("server.")) {
            return member(key.substring("server.".length()), config);
        }
        Function<ServerConfig, String> meaning = MEANINGS.get(familyOf(key));
        return meaning == null ? "is in effect" : meaning.apply(config);
    }

    private static String familyOf(String key) {
        for (String family : FAMILIES) {
            if (key.startsWith(family)) {
                return family;
            }
        }
        return key;
    }

    private static String member(String sid, ServerConfig config) {
        if (config.isStandalone()) {
            return "the only server, so it runs standalone";
        }
        String what = sid.equals(config.self().toString()) ? "this server, according to myid" : "another server";
        boolean isObserver = config.members().stream()
                .anyMatch(member -> member.sid().toString().equals(sid) && !member.isParticipant());
        return what + (isObserver ? ", a non-voting observer" : "");
    }

    private static void files() {
        put(
                "dataDir",
                c -> "snapshots are in "
                        + c.dataDir().toAbsolutePath().normalize().resolve("version-2"));
        put(
                "dataLogDir",
                c -> c.dataLogDir().equals(c.dataDir())
                        ? "transaction logs are stored with the snapshots; a dedicated disk makes writes faster"
                        : "transaction logs are in "
                                + c.dataLogDir().toAbsolutePath().normalize().resolve("version-2"));
        put(
                "snapCount",
                c -> "a snapshot is taken after " + c.snapCount() / 2 + " to " + c.snapCount() + " transactions");
        put("snapSizeLimitInKb", c -> {
            long most = c.storage().maxBytesBetweenSnapshots();
            return most <= 0
                    ? "the size of the transaction log does not trigger snapshots"
                    : "a snapshot is taken after " + bytes(most / 2) + " to " + bytes(most)
                            + " of transaction log at the" + " latest";
        });
        put("txnLogSizeLimitInKb", c -> {
            long most = c.storage().maxLogFileBytes();
            return most <= 0
                    ? "a new log file is started with each snapshot"
                    : "a new log file is started when the current one" + " reaches " + bytes(most) + " or more";
        });
        put("preAllocSize", c -> "a log file grows by " + bytes(c.preAllocBytes()) + " at most");
        put(
                "forceSync",
                c -> c.fsyncsLog()
                        ? "a write is fsynced before it is acknowledged"
                        : "a write is acknowledged without fsync");
        put(
                "snapshot.compression.method",
                c -> c.storage().compression() == SnapshotCompression.NONE
                        ? "snapshots are not compressed"
                        : "snapshots are compressed with "
                                + c.storage().compression().name().toLowerCase(Locale.ROOT));
        put(
                "fsync.warningthresholdms",
                c -> "a warning is logged when an fsync takes longer than "
                        + time(c.storage().slowForceMillis()));
        put("datadir.autocreate", c -> "checked: the directories exist or can be created");
        put(
                "db.autocreate",
                c -> c.storage().createsDatabase()
                        ? "an empty directory becomes an empty database"
                        : "a server with an empty directory does not vote until a leader sends it a snapshot");
        put(
                "snapshot.trust.empty",
                c -> c.storage().trustsLogWithoutSnapshot()
                        ? "a transaction log without a snapshot is treated as the complete history; set this for one"
                                + " start only"
                        : "a transaction log without a snapshot prevents startup");
        put(
                "autopurge.snapRetainCount",
                c -> c.storage().retainedSnapshots()
                        + " snapshots are kept by each purge"
                        + (c.storage().purgeIntervalHours() > 0 ? "" : "; autopurge.purgeInterval is off"));
        put("autopurge.purgeInterval", c -> {
            int hours = c.storage().purgeIntervalHours();
            return hours <= 0
                    ? "old snapshots and logs are never purged: the disk fills up unless you delete them"
                    : "old snapshots and logs are purged every " + (hours == 1 ? "hour" : hours + " hours");
        });
    }

    private static void clients() {
        put("clientPort", c -> c.clientAddress()
                .map(KeyDescriptions::clientPort)
                .orElse("there is no plaintext client" + " port"));
        put("clientPortAddress", c -> c.clientAddress()
                .map(at -> "clients connect to " + at)
                .orElse("there is no plaintext client" + " port"));
        put(
                "clientPortListenBacklog",
                c -> c.clientPortListenBacklog() < 0
                        ? "the accept backlog is the system default"
                        : c.clientPortListenBacklog() + " connections can wait in the accept backlog");
        put("maxClientCnxns", c -> atMost(c.maxClientConnections()) + " from one address");
        put("maxCnxns", c -> atMost(c.maxConnections()) + " in total");
        put(
                "minSessionTimeout",
                c -> "clients get a session timeout of " + time(c.minSessionTimeoutMillis()) + " at least");
        put(
                "maxSessionTimeout",
                c -> "clients get a session timeout of " + time(c.maxSessionTimeoutMillis()) + " at most");
        put("4lw.commands.whitelist", c -> {
            Set<String> words = c.fourLetterWords();
            return words.contains("*")
                    ? "all four-letter words are enabled"
                    : "enabled four-letter words: srvr"
                            + words.stream()
                                    .filter(word -> !word.equals("srvr"))
                                    .map(word -> ", " + word)
                                    .collect(Collectors.joining());
        });
        put(
                "localSessionsEnabled",
                c -> c.sessionRules().hasLocal()
                        ? "a session is known only to the server that created it"
                        : "every session is known to all servers");
        put("localSessionsUpgradingEnabled", c -> {
            if (!c.sessionRules().hasLocal()) {
                return "has no effect without localSessionsEnabled=true";
            }
            return c.sessionRules().mayUpgrade()
                    ? "a local session becomes global when it creates an ephemeral znode"
                    : "a local session cannot create ephemeral znodes";
        });
        put(
                ClientReader.FRESH_READS,
                c -> c.sessionRules().hasLinearizableReads()
                        ? "reads are linearizable: each read sees every write committed before it was sent"
                        : "reads are served from this server's local data and can be stale");
        put("audit.", c -> c.isAudited() ? "the audit log records who changed what" : "the audit log is disabled");
        put("admin.", KeyDescriptions::adminPort);
        put(
                "IPAuthenticationProvider.usexforwardedfor",
                c -> c.admin().isForwardedTrusted()
                        ? "the admin port takes the client address from X-Forwarded-For"
                        : "the admin port takes the client address from the connection");
        put(
                "metricsProvider.",
                c -> c.metrics().isPrometheus()
                        ? "Prometheus can scrape "
                                + new HostPort(c.metrics().host(), c.metrics().port()) + "/metrics"
                        : "there is no dedicated Prometheus port");
        put(
                "jute.maxbuffer",
                c -> "the request size limit is " + c.juteMaxBuffer() + " bytes; use the same -Djute.maxbuffer on all"
                        + " servers and clients");
        put(
                "readonlymode.enabled",
                c -> c.sessionRules().hasReadOnly()
                        ? "read-only clients are served while there is no leader"
                        : "no clients are served while there is no leader");
    }

    private static void clientTls() {
        put("secureClientPort", KeyDescriptions::securePort);
        put("secureClientPortAddress", KeyDescriptions::securePort);
        put(
                "client.portUnification",
                c -> c.clientTls().map(ClientTlsSettings::isUnified).orElse(false)
                        ? "the client port accepts TLS and plaintext; plaintext clients are logged"
                        : "the client port accepts only plaintext");
        put("client.certReload", c -> "changed key and trust stores are always reloaded, regardless of this setting");
        put("ssl.", c -> c.clientTls()
                .map(tls -> switch (tls.keys().clientAuth()) {
                    case NEED -> "TLS clients must present a certificate";
                    case WANT -> "TLS clients may present a certificate";
                    case NONE -> "TLS clients do not need a certificate";
                })
                .orElse("has no effect without secureClientPort or client.portUnification"));
        put("netty.server.outstandingHandshake.limit", c -> {
            int most = c.clientTls().map(ClientTlsSettings::handshakes).orElse(0);
            return (most < 1 ? "as many clients as the heap allows" : "at most " + most + " clients")
                    + " can be in a TLS handshake at a time";
        });
        put(
                "X509AuthenticationProvider.superUser",
                c -> c.clientTls().map(ClientTlsSettings::superUser).isPresent()
                        ? "a client whose certificate has this subject is a superuser"
                        : "no certificate grants superuser access");
    }

    private static String securePort(ServerConfig config) {
        return config.clientTls()
                .map(ClientTlsSettings::address)
                .map(at -> clientPort(at) + " with TLS")
                .orElse("there is no TLS-only port");
    }

    private static void znodes() {
        put(
                "skipACL",
                c -> c.znodes().aclChecks() == AclChecks.SKIPPED ? "ACLs are not enforced" : "ACLs are enforced");
        put(
                "extendedTypesEnabled",
                c -> c.znodes().grantsTtl()
                        ? "TTL znodes are enabled; use the same value on all servers"
                        : "TTL znodes are disabled");
        put(
                "enforceQuota",
                c -> c.znodes().enforcesQuotas()
                        ? "a write that exceeds a hard quota is rejected"
                        : "a write that exceeds a quota only logs a warning");
        put(
                "treeHeapPercent",
                c -> c.memory().treeLimitBytes() == MemoryBudget.NO_LIMIT
                        ? "the tree may grow until this server runs out of memory"
                        : "writes that grow the tree beyond this share of the heap are rejected");
        put(
                "znode.container.checkIntervalMs",
                c -> "the leader checks for expired znodes every "
                        + time(c.znodes().removal().checkMillis()));
        put(
                "znode.container.maxPerMinute",
                c -> c.znodes().removal().perMinute() + " expired znodes are deleted per minute at most");
        put("znode.container.maxNeverUsedIntervalMs", c -> {
            long millis = c.znodes().removal().neverUsedMillis();
            return millis == 0
                    ? "containers that never had children are kept"
                    : "containers that never had children are deleted after " + time(millis);
        });
    }

    private static String adminPort(ServerConfig config) {
        AdminSettings admin = config.admin();
        return admin.isEnabled()
                ? "admin commands are served over HTTP at " + new HostPort(admin.host(), admin.port())
                        + admin.commandUrl()
                : "the admin port is disabled";
    }

    private static String clientPort(HostPort at) {
        String where = at.host().equals(ClientReader.ANY_HOST) ? " on all addresses" : " on " + at.host();
        return "clients connect to " + (at.port() == 0 ? "any free port" : "port " + at.port()) + where;
    }

    private static String atMost(int connections) {
        return connections == 0 ? "any number of connections" : "at most " + connections + " connections";
    }

    static String time(long millis) {
        return millis % 1000 == 0 && millis > 0 ? millis / 1000 + " s" : millis + " ms";
    }

    static String bytes(long count) {
        for (int shift : new int[] {30, 20, 10}) {
            if (count >= 1L << shift && count % (1L << shift) == 0) {
                return (count >> shift) + " " + "KMG".charAt(shift / 10 - 1) + "iB";
            }
        }
        return count + " bytes";
    }
}
