package io.matriarch.server.jmx;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.DataDirectories;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.MetricsCollector;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.Readings;
import io.matriarch.server.metrics.SecurityMeter;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the JMX beans of one server. Constant attributes come from its configuration, and all others from a cached state sample. */
final class BeanFactory {
    private static final String TEXT = Bean.TEXT;
    private static final long MAX_SAMPLE_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int TIMEOUT_MILLIS = 1_000;

    private final MonitoredServer server;
    private final ServerConfig config;

    private final Instant started = Instant.now();
    private @Nullable Sample sample;

    /**
     * The state of the server at {@code takenNanos}.
     *
     * @param status null if the server did not respond in time
     */
    private record Sample(
            long takenNanos,
            @Nullable StatusSnapshot status,
            @Nullable HostPort clientAddress,
            Readings metrics) {}

    BeanFactory(MonitoredServer server) {
        this.server = server;
        this.config = server.config();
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
                .attribute("Name", TEXT, () -> name)
                .attribute(
                        "QuorumSize",
                        "int",
                        () -> status(
                                status -> status.configuration().participants().size()))
                .attribute("InitLimit", "int", config::initLimit)
                .attribute("SyncLimit", "int", config::syncLimit)
                .attribute("SslQuorum", "boolean", () -> config.quorumTls().isPresent())
                .attribute(
                        "PortUnification",
                        "boolean",
                        () -> config.quorumTls().map(QuorumTls::isUnified).orElse(false))
                .attribute("ObserverElectionDelayMS", "long", () ->
                        (long) config.observers().core().electionDelayMillis())
                .attribute(
                        "DigestEnabled", "boolean", () -> config.replication().isDigesting());
    }

    /** Builds the {@code name1=replica.N} bean for this server. */
    Bean own(String name) {
        Bean bean = member(name, config.self().value());
        clients(bean);
        return bean.attribute("State", TEXT, () -> status(status -> stateOf(status.role())))
                .attribute("InitLimit", "int", config::initLimit)
                .attribute("SyncLimit", "int", config::syncLimit)
                .attribute(
                        "ElectionType",
                        "int",
                        () -> config.leadership().algorithm().number())
                .attribute(
                        "ConfigVersion",
                        "long",
                        () -> status(status -> status.configuration().version()))
                .attribute(
                        "QuorumSystemInfo",
                        TEXT,
                        () -> status(status -> status.configuration().text()))
                .attribute(
                        "PartOfEnsemble",
                        "boolean",
                        () -> status(status -> status.configuration().member(config.self()) != null))
                .attribute("StartTime", TEXT, this::started);
    }

    /** Compat: ZooKeeper's names of the states. */
    private static String stateOf(PeerState role) {
        return role == PeerState.LOOKING ? "leaderelection" : role.name().toLowerCase(Locale.ROOT);
    }

    /** Builds the {@code name1=replica.N} bean for any member. */
    Bean member(String name, long sid) {
        return new Bean()
                .attribute("Name", TEXT, () -> name)
                .attribute("QuorumAddress", TEXT, () -> of(sid, member -> address(member, MemberAddress::quorumPort)))
                .attribute(
                        "ElectionAddress", TEXT, () -> of(sid, member -> address(member, MemberAddress::electionPort)))
                .attribute("ClientAddress", TEXT, () -> of(sid, member -> textOf(member.client())))
                .attribute(
                        "LearnerType", TEXT, () -> of(sid, each -> each.isParticipant() ? "PARTICIPANT" : "OBSERVER"))
                .attribute(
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

    /** Returns a property of a member, or an empty string for a server outside the configuration. */
    private @Nullable String of(long sid, Function<Member, String> value) {
        return status(status -> status.configuration().members().values().stream()
                .filter(member -> member.sid().value() == sid)
                .map(value)
                .findFirst()
                .orElse(""));
    }

    // --- beans of a serving server -----------------------------------------------------------------------------------

    /** Builds {@code name0=StandaloneServer_port2181}, or the common part of role beans such as {@code name2=Leader}. */
    Bean serving() {
        Bean bean = new Bean()
                .attribute("Version", TEXT, ProcessInfo::version)
                .attribute("StartTime", TEXT, this::started)
                .attribute("ClientPort", TEXT, this::clientPort)
                .attribute("AvgRequestLatency", "double", () -> asDouble("avg_latency"))
                .attribute("MaxRequestLatency", "long", () -> asLong("max_latency"))
                .attribute("MinRequestLatency", "long", () -> asLong("min_latency"))
                .attribute("PacketsReceived", "long", () -> asLong("packets_received"))
                .attribute("PacketsSent", "long", () -> asLong("packets_sent"))
                .attribute("OutstandingRequests", "long", () -> asLong("outstanding_requests"))
                .attribute("NumAliveConnections", "long", () -> asLong("num_alive_connections"))
                .attribute("FsyncThresholdExceedCount", "long", () -> asLong("fsync_threshold_exceed_count"))
                .attribute("LastClientResponseSize", "int", () -> asInt("last_client_response_size"))
                .attribute("MinClientResponseSize", "int", () -> asInt("min_client_response_size"))
                .attribute("MaxClientResponseSize", "int", () -> asInt("max_client_response_size"))
                .attribute("DataDirSize", "long", () -> DataDirectories.sizeOf(config.dataDir()))
                .attribute("LogDirSize", "long", () -> DataDirectories.sizeOf(config.dataLogDir()))
                .attribute("JuteMaxBufferSize", "int", config::juteMaxBuffer)
                .attribute("AuthFailedCount", "long", () -> asLong("auth_failed_count"))
                .attribute("NonMTLSLocalConnCount", "long", () -> asLong("non_mtls_local_conn_count"))
                .attribute("NonMTLSRemoteConnCount", "long", () -> asLong("non_mtls_remote_conn_count"))
                .operation("resetAuthFailedCount", "void", () -> resetMetrics(SecurityMeter::resetFailures))
                .operation(
                        "resetNonMTLSConnCount", "void", () -> resetMetrics(SecurityMeter::resetPlaintextConnections))
                .operation("resetLatency", "void", this::reset)
                .operation("resetStatistics", "void", this::reset);
        return clients(bean);
    }

    private Bean clients(Bean bean) {
        return bean.attribute("TickTime", "int", config::tickMillis)
                .attribute("MinSessionTimeout", "int", config::minSessionTimeoutMillis)
                .attribute("MaxSessionTimeout", "int", config::maxSessionTimeoutMillis)
                .attribute("MaxClientCnxnsPerHost", "int", config::maxClientConnections)
                .attribute("MaxCnxns", "int", config::maxConnections);
    }

    /** Builds {@code name2=Leader}. */
    Bean leader() {
        return syncing()
                .attribute("CurrentZxid", TEXT, this::lastZxid)
                .attribute("LastProposalSize", "int", () -> asInt("last_proposal_size"))
                .attribute("MinProposalSize", "int", () -> asInt("min_proposal_size"))
                .attribute("MaxProposalSize", "int", () -> asInt("max_proposal_size"));
    }

    /** Builds the common part for leaders and followers, which both synchronize other servers. */
    private Bean syncing() {
        return serving()
                .attribute(
                        "MaxConcurrentSnapSyncs",
                        "int",
                        () -> config.observers().core().maxSnapSyncs())
                .attribute(
                        "MaxConcurrentDiffSyncs",
                        "int",
                        () -> config.observers().core().maxDiffSyncs());
    }

    /** Builds {@code name2=Follower} or {@code name2=Observer}. */
    Bean learner(boolean isFollower) {
        return (isFollower ? syncing() : serving())
                .attribute(
                        "QuorumAddress",
                        TEXT,
                        () -> of(config.self().value(), member -> address(member, MemberAddress::quorumPort)));
    }

    /** Builds {@code name2=LeaderElection}, which exists while there is no leader. */
    Bean election() {
        return new Bean().attribute("Name", TEXT, () -> "LeaderElection").attribute("StartTime", TEXT, this::started);
    }

    /** Builds {@code InMemoryDataTree}. */
    Bean tree() {
        return new Bean()
                .attribute("NodeCount", "int", () -> asInt("znode_count"))
                .attribute("WatchCount", "int", () -> asInt("watch_count"))
                .attribute("LastZxid", TEXT, this::lastZxid)
                .operation("countEphemerals", "int", () -> asInt("ephemerals_count"))
                .operation("approximateDataSize", "long", () -> asLong("approximate_data_size"));
    }

    private @Nullable Object resetMetrics(Consumer<Metrics> reset) {
        reset.accept(server.measured().metrics());
        return null;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the operation has no result
    private @Nullable Object reset() {
        server.query(now -> {
            if (now.statusSnapshot().core() != null) {
                now.inspection().clients().reset(false);
            }
            return null;
        });
        return null;
    }

    private @Nullable String clientPort() {
        HostPort address = sample().clientAddress();
        return address == null ? null : Integer.toString(address.port());
    }

    private @Nullable String lastZxid() {
        StatusSnapshot status = sample().status();
        return status == null ? null : Hex.of(status.lastApplied().value());
    }

    private <T> @Nullable T status(Function<PeerStatus, @Nullable T> value) {
        StatusSnapshot snapshot = sample().status();
        PeerStatus status = snapshot == null ? null : snapshot.core();
        return status == null ? null : value.apply(status);
    }

    private @Nullable Integer asInt(String metric) {
        Number amount = sample().metrics().amount(metric);
        return amount == null ? null : amount.intValue();
    }

    private @Nullable Long asLong(String metric) {
        Number amount = sample().metrics().amount(metric);
        return amount == null ? null : amount.longValue();
    }

    private @Nullable Double asDouble(String metric) {
        Number amount = sample().metrics().amount(metric);
        return amount == null ? null : amount.doubleValue();
    }

    /** Samples the server and caches the result briefly, so that attributes that are read together are consistent. */
    private synchronized Sample sample() {
        long nowNanos = System.nanoTime();
        Sample current = sample;
        if (current == null || nowNanos - current.takenNanos > MAX_SAMPLE_AGE_NANOS) {
            record State(
                    @Nullable StatusSnapshot status,
                    @Nullable HostPort clientAddress) {}
            State state = server.query(now -> new State(now.statusSnapshot(), now.clientAddress()))
                    .completeOnTimeout(new State(null, null), TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            current = new Sample(
                    nowNanos,
                    state.status,
                    state.clientAddress,
                    MetricsCollector.readingsOf(state.status, server.measured().metrics()));
            // A server that is busy or starting is queried again for the next attribute.
            sample = state.status == null || state.status.core() == null ? null : current;
        }
        return current;
    }
}
