package io.matriarch.server.jmx;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.admin.AskedServer;
import io.matriarch.server.admin.DirectoryFacts;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.client.ServerVersion;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the JMX beans of one server. Constant attributes come from its configuration, and all others from a cached state sample. */
final class RoleBeans {
    private static final String TEXT = Bean.TEXT;

    private final AskedServer server;
    private final ServerConfig config;
    private final Sight sight;
    private final Instant started = Instant.now();

    RoleBeans(AskedServer server) {
        this.server = server;
        this.config = server.config();
        this.sight = new Sight(server);
    }

    /** Compat: the format of {@code java.util.Date.toString()}. */
    private String started() {
        return started.atZone(ZoneId.systemDefault())
                .format(DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US));
    }

    // --- the ensemble ------------------------------------------------------------------------------------------------

    /** Builds {@code name0=ReplicatedServer_id1}. */
    Bean replicated(String name) {
        return new Bean()
                .tells("Name", TEXT, () -> name)
                .tells("QuorumSize", "int", () -> asInt("quorum_size"))
                .tells("InitLimit", "int", config::initLimit)
                .tells("SyncLimit", "int", config::syncLimit)
                .tells("SslQuorum", "boolean", () -> config.quorumTls().isPresent())
                .tells("PortUnification", "boolean", () -> config.quorumTls()
                        .map(QuorumTls::isUnified)
                        .orElse(false))
                .tells("ObserverElectionDelayMS", "long", () ->
                        (long) config.observers().core().electionDelayMillis())
                .tells("DigestEnabled", "boolean", () -> config.replication().isDigesting());
    }

    /** Builds the {@code name1=replica.N} bean for this server. */
    Bean own(String name) {
        Bean bean = member(name, config.self().value());
        clients(bean);
        return bean.tells(
                        "State",
                        TEXT,
                        () -> status(status -> status.role().name().toLowerCase(Locale.ROOT)))
                .tells("InitLimit", "int", config::initLimit)
                .tells("SyncLimit", "int", config::syncLimit)
                .tells("ElectionType", "int", () -> 3)
                .tells(
                        "ConfigVersion",
                        "long",
                        () -> status(status -> status.configuration().version()))
                .tells(
                        "QuorumSystemInfo",
                        TEXT,
                        () -> status(status -> status.configuration().text()))
                .tells(
                        "PartOfEnsemble",
                        "boolean",
                        () -> status(status -> status.configuration().member(config.self()) != null))
                .tells("StartTime", TEXT, this::started);
    }

    /** Builds the {@code name1=replica.N} bean for any member. */
    Bean member(String name, long sid) {
        return new Bean()
                .tells("Name", TEXT, () -> name)
                .tells("QuorumAddress", TEXT, () -> of(sid, member -> address(member, MemberAddress::quorumPort)))
                .tells("ElectionAddress", TEXT, () -> of(sid, member -> address(member, MemberAddress::electionPort)))
                .tells("ClientAddress", TEXT, () -> of(sid, member -> textOf(member.client())))
                .tells("LearnerType", TEXT, () -> of(sid, each -> each.isParticipant() ? "PARTICIPANT" : "OBSERVER"))
                .tells(
                        "Leader",
                        "boolean",
                        () -> status(status ->
                                status.leader() != null && status.leader().value() == sid));
    }

    private static String address(Member member, Function<MemberAddress, Integer> port) {
        return member.addresses().isEmpty()
                ? ""
                : new HostPort(
                                member.addresses().get(0).host(),
                                port.apply(member.addresses().get(0)))
                        .toString();
    }

    private static String textOf(@Nullable HostPort address) {
        return address == null ? "" : address.toString();
    }

    private @Nullable String of(long sid, Function<Member, String> value) {
        return status(status -> status.configuration().members().values().stream()
                .filter(member -> member.sid().value() == sid)
                .map(value)
                .findFirst()
                .orElse(null));
    }

    // --- beans of a serving server -----------------------------------------------------------------------------------

    /** Builds {@code name0=StandaloneServer_port2181}, or the common part of role beans such as {@code name2=Leader}. */
    Bean serving() {
        Bean bean = new Bean()
                .tells("Version", TEXT, ServerVersion::text)
                .tells("StartTime", TEXT, this::started)
                .tells("ClientPort", TEXT, this::clientPort)
                .tells("AvgRequestLatency", "double", () -> asDouble("avg_latency"))
                .tells("MaxRequestLatency", "long", () -> asLong("max_latency"))
                .tells("MinRequestLatency", "long", () -> asLong("min_latency"))
                .tells("PacketsReceived", "long", () -> asLong("packets_received"))
                .tells("PacketsSent", "long", () -> asLong("packets_sent"))
                .tells("OutstandingRequests", "long", () -> asLong("outstanding_requests"))
                .tells("NumAliveConnections", "long", () -> asLong("num_alive_connections"))
                .tells("FsyncThresholdExceedCount", "long", () -> asLong("fsync_threshold_exceed_count"))
                .tells("LastClientResponseSize", "int", () -> asInt("last_client_response_size"))
                .tells("MinClientResponseSize", "int", () -> asInt("min_client_response_size"))
                .tells("MaxClientResponseSize", "int", () -> asInt("max_client_response_size"))
                .tells("DataDirSize", "long", () -> DirectoryFacts.sizeOf(config.dataDir()))
                .tells("LogDirSize", "long", () -> DirectoryFacts.sizeOf(config.dataLogDir()))
                .tells("JuteMaxBufferSize", "int", config::juteMaxBuffer)
                .does("resetLatency", "void", this::reset)
                .does("resetStatistics", "void", this::reset);
        return clients(bean);
    }

    private Bean clients(Bean bean) {
        return bean.tells("TickTime", "int", config::tickMillis)
                .tells("MinSessionTimeout", "int", config::minSessionTimeoutMillis)
                .tells("MaxSessionTimeout", "int", config::maxSessionTimeoutMillis)
                .tells("MaxClientCnxnsPerHost", "int", config::maxClientConnections)
                .tells("MaxCnxns", "int", config::maxConnections);
    }

    /** Builds {@code name2=Leader}. */
    Bean leader() {
        return syncing()
                .tells("CurrentZxid", TEXT, this::lastZxid)
                .tells("LastProposalSize", "int", () -> asInt("last_proposal_size"))
                .tells("MinProposalSize", "int", () -> asInt("min_proposal_size"))
                .tells("MaxProposalSize", "int", () -> asInt("max_proposal_size"));
    }

    /** Builds the common part for leaders and followers, which both synchronize other servers. */
    private Bean syncing() {
        return serving()
                .tells("MaxConcurrentSnapSyncs", "int", () -> config.observers()
                        .core()
                        .maxSnapSyncs())
                .tells("MaxConcurrentDiffSyncs", "int", () -> config.observers()
                        .core()
                        .maxDiffSyncs());
    }

    /** Builds {@code name2=Follower} or {@code name2=Observer}. */
    Bean learner(boolean isFollower) {
        return (isFollower ? syncing() : serving())
                .tells(
                        "QuorumAddress",
                        TEXT,
                        () -> of(config.self().value(), member -> address(member, MemberAddress::quorumPort)));
    }

    /** Builds {@code name2=LeaderElection}, which exists while there is no leader. */
    Bean election() {
        return new Bean().tells("Name", TEXT, () -> "LeaderElection").tells("StartTime", TEXT, this::started);
    }

    /** Builds {@code InMemoryDataTree}. */
    Bean tree() {
        return new Bean()
                .tells("NodeCount", "int", () -> asInt("znode_count"))
                .tells("WatchCount", "int", () -> asInt("watch_count"))
                .tells("LastZxid", TEXT, this::lastZxid)
                .does("countEphemerals", "int", () -> asInt("ephemerals_count"))
                .does("approximateDataSize", "long", () -> asLong("approximate_data_size"));
    }

    private @Nullable Object reset() {
        server.ask(now -> {
            if (now.status() != null) {
                now.inspection().clients().reset(false);
            }
        });
        return null;
    }

    private @Nullable String clientPort() {
        HostPort address = sight.now().clientAddress();
        return address == null ? null : Integer.toString(address.port());
    }

    private @Nullable String lastZxid() {
        ServerFigures figures = sight.now().figures();
        Zxid last = figures == null ? null : figures.lastApplied();
        return last == null ? null : "0x" + Long.toHexString(last.value());
    }

    private <T> @Nullable T status(Function<PeerStatus, @Nullable T> value) {
        PeerStatus status = sight.now().status();
        return status == null ? null : value.apply(status);
    }

    private @Nullable Integer asInt(String figure) {
        Number amount = sight.now().amount(figure);
        return amount == null ? null : amount.intValue();
    }

    private @Nullable Long asLong(String figure) {
        Number amount = sight.now().amount(figure);
        return amount == null ? null : amount.longValue();
    }

    private @Nullable Double asDouble(String figure) {
        Number amount = sight.now().amount(figure);
        return amount == null ? null : amount.doubleValue();
    }
}
