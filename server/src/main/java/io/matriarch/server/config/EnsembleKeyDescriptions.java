package io.matriarch.server.config;

import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.server.config.QuorumTls.ClientAuth;
import java.util.Map;
import java.util.function.Function;

/** Describes the effect of the keys for membership, connections between servers and synchronization, for {@link KeyDescriptions}. */
final class EnsembleKeyDescriptions {
    private final Map<String, Function<ServerConfig, String>> meanings;

    private EnsembleKeyDescriptions(Map<String, Function<ServerConfig, String>> meanings) {
        this.meanings = meanings;
    }

    static void putInto(Map<String, Function<ServerConfig, String>> meanings) {
        EnsembleKeyDescriptions members = new EnsembleKeyDescriptions(meanings);
        members.ensemble();
        members.links();
        members.replication();
    }

    private void put(String key, Function<ServerConfig, String> meaning) {
        meanings.put(key, meaning);
    }

    /** Registers a key that has no effect on a standalone server. */
    private void putForMember(String key, Function<ServerConfig, String> meaning) {
        put(key, config -> config.isStandalone() ? "has no effect on a standalone server" : meaning.apply(config));
    }

    private void ensemble() {
        putForMember("group.", c -> "quorums are counted by groups");
        putForMember("weight.", c -> "quorums are counted by groups, with weights");
        put("tickTime", c -> "a tick is " + KeyDescriptions.time(c.tickMillis()));
        putForMember(
                "initLimit",
                c -> KeyDescriptions.time((long) c.initLimit() * c.tickMillis())
                        + " for a server to connect to the leader and synchronize");
        putForMember(
                "syncLimit",
                c -> "a member times out after " + KeyDescriptions.time((long) c.syncLimit() * c.tickMillis()));
        putForMember(
                "peerType",
                c -> c.ownEntry().map(MemberConfig::isParticipant).orElse(true)
                        ? "this server is a participant, as its server line specifies"
                        : "this server is an observer, as its server line specifies");
        put(
                "standaloneEnabled",
                c -> c.isStandaloneEnabled()
                        ? "a single server line starts a standalone server"
                        : "a single server line starts an ensemble of one");
        put("dynamicConfigFile", c -> "the membership is read from this file");
        put(
                "reconfigEnabled",
                c -> c.isReconfigEnabled()
                        ? "dynamic reconfiguration is enabled; a membership change rewrites this file"
                        : "changing the membership requires editing this file and restarting");
        putForMember(
                "oraclePath",
                c -> "this file decides whether this server can continue alone while the other is" + " unreachable");
        put(
                LeadershipSettings.PRIORITY_KEY,
                c -> "among equally up-to-date servers, the one with the highest priority leads; this server has "
                        + c.leadership().standing().priority());
        put(
                LeadershipSettings.STANDS_KEY,
                c -> c.leadership().standing().stands()
                        ? "this server can become the leader"
                        : "this server leads only when no other server can");
        for (String key : new String[] {LeadershipSettings.MIN_KEY, LeadershipSettings.MAX_KEY}) {
            putForMember(
                    key,
                    c -> c.leadership().heartbeat().isEnabled()
                            ? "the leader is replaced after "
                                    + c.leadership().heartbeat().minMillis() + " to "
                                    + KeyDescriptions.time(
                                            c.leadership().heartbeat().maxMillis()) + " without a heartbeat"
                            : "an unresponsive leader is replaced after syncLimit ticks");
        }
    }

    private void links() {
        putForMember(
                "quorumListenOnAllIPs",
                c -> c.listensOnAllAddresses()
                        ? "the quorum and election ports listen on all addresses of this machine"
                        : "the quorum and election ports listen on the address in the server line");
        putForMember("multiAddress.enabled", c -> "if true, a server line can have multiple addresses");
        putForMember(
                "electionPortBindRetry",
                c -> c.electionPortBindRetry() == 0
                        ? "binding the election port is retried indefinitely"
                        : "binding the election port is attempted " + c.electionPortBindRetry() + " times");
        putForMember(ElectionRules.KEY, c -> switch (c.leadership().algorithm()) {
            case POLLS -> "each server polls the others for their votes, over UDP on the quorum port";
            case DATAGRAMS -> "votes are sent over UDP on the election port";
            case CHALLENGED_DATAGRAMS -> "votes are sent over UDP on the election port and must echo a challenge";
            case FAST -> "fast leader election, over TCP on the election port";
        });
        putForMember(
                "cnxTimeout", c -> KeyDescriptions.time(c.connectTimeoutMillis()) + " to connect to another server");
        putForMember(
                "quorumCnxnTimeoutMs",
                c -> KeyDescriptions.time(c.openingTimeoutMillis()) + " for another server to identify itself");
        putForMember("sslQuorum", EnsembleKeyDescriptions::tls);
        putForMember("portUnification", EnsembleKeyDescriptions::tls);
        putForMember(
                "sslQuorumReloadCertFiles",
                c -> c.quorumTls().map(QuorumTls::isReloaded).orElse(false)
                        ? "changed certificates are reloaded while the server runs"
                        : "certificates are read only at startup");
        putForMember("fips-mode", c -> "accepted: host names in certificates are verified regardless of this setting");
        putForMember("ssl.quorum.", EnsembleKeyDescriptions::tls);
        putForMember("quorum.auth.", c -> c.quorumSasl()
                .map(sasl -> sasl.requires()
                        ? "connecting servers must authenticate with SASL"
                        : "SASL between servers is enabled but not required")
                .orElse("SASL between servers is disabled: quorum.auth.enableSasl is not true"));
    }

    private static String tls(ServerConfig config) {
        QuorumTls tls = config.quorumTls().orElse(null);
        if (tls == null) {
            return "connections between servers use plaintext";
        }
        String certificates = tls.clientAuth() == ClientAuth.NEED ? ", with mutual certificate authentication" : "";
        return (tls.isSpoken()
                        ? "connections between servers are encrypted"
                        : "outgoing connections to other servers use" + " plaintext")
                + (tls.isUnified() ? "; both TLS and plaintext are accepted" : "")
                + certificates;
    }

    private void replication() {
        ReplicationConfig none = ReplicationConfig.DEFAULT;
        put(
                "digest.enabled",
                c -> c.replication().isDigesting()
                        ? "servers compare digests of their trees"
                        : "differences between the servers' trees are not detected");
        putForMember(
                "commitLogCount",
                c -> c.replication().windowEntries() + " transactions are kept in memory to synchronize lagging"
                        + " servers");
        putForMember(
                "snapshotSizeFactor",
                c -> c.replication().snapshotSizeFactor() < 0
                        ? "a server that lags by more than the transactions in memory receives a snapshot"
                        : "a lagging server is synchronized from the log if it missed at most "
                                + c.replication().snapshotSizeFactor() + " times the snapshot size, otherwise from a"
                                + " snapshot");
        put(
                "testingonly.lastCounter",
                c -> "for tests: an epoch ends after "
                        + (c.replication().lastCounter() == none.lastCounter()
                                ? "all"
                                : c.replication().lastCounter())
                        + " transactions");
        putForMember(
                "observerMasterPort",
                c -> "followers serve observers on port " + c.observers().masterPort());
        putForMember(
                "observerMaster.sizeLimit",
                c -> "an observer's synchronization restarts if more than "
                        + KeyDescriptions.bytes(c.observers().core().heldBackBytes())
                        + " of writes are committed during"
                        + " it");
        putForMember(
                "observer.reconnectDelayMs",
                c -> "an observer waits up to "
                        + KeyDescriptions.time(c.observers().core().reconnectDelayMillis()) + " before it connects");
        putForMember(
                "observer.election.DelayMs",
                c -> "an observer waits up to "
                        + KeyDescriptions.time(c.observers().core().electionDelayMillis())
                        + " before it looks for a leader again");
        putForMember(
                "leader.maxConcurrentSnapSyncs",
                c -> "observers wait while " + c.observers().core().maxSnapSyncs() + " servers are receiving a"
                        + " snapshot");
        putForMember(
                "leader.maxConcurrentDiffSyncs",
                c -> "observers wait while " + c.observers().core().maxDiffSyncs() + " servers are receiving a diff");
        for (String key : new String[] {"syncEnabled", "observer.syncEnabled"}) {
            putForMember(
                    key,
                    c -> c.observers().core().isLogging()
                            ? "an observer writes transactions to its disk"
                            : "an observer that is up to date writes nothing to its disk");
        }
    }
}
