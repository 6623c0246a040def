package io.matriarch.server.admin;

import io.matriarch.core.tree.DigestLog;
import io.matriarch.server.config.Secrets;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.BuildInfo;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.DataDirectories;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.server.metrics.MetricsCollector;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.Readings;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds the fields of the admin commands that describe this server: its statistics, configuration, files and process. */
final class ServerReports {
    /** The response field that holds the error message. */
    static final String ERROR = "error";

    /** Compat: the version of ZooKeeper's digest algorithm. */
    private static final int DIGEST_VERSION = 2;

    private ServerReports() {}

    static Map<String, Object> configuration(MonitoredServer.View state) {
        ServerConfig config = state.config();
        HostPort client = state.clientAddress();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("client_port", client == null ? -1 : client.port());
        fields.put("data_dir", DataDirectories.versioned(config.dataDir()).toString());
        fields.put(
                "data_log_dir", DataDirectories.versioned(config.dataLogDir()).toString());
        fields.put("tick_time", config.tickMillis());
        fields.put("max_client_cnxns", config.maxClientConnections());
        fields.put("min_session_timeout", config.minSessionTimeoutMillis());
        fields.put("max_session_timeout", config.maxSessionTimeoutMillis());
        fields.put("server_id", config.isStandalone() ? 0 : config.self().value());
        fields.put("client_port_listen_backlog", config.clientPortListenBacklog());
        return fields;
    }

    static Map<String, Object> version() {
        BuildInfo build = BuildInfo.CURRENT;
        Instant date = build.commitDate();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", build.version());
        fields.put("commit", build.commit());
        fields.put("commit_date", date == null ? null : date.toString());
        fields.put("modified", build.isModified());
        return fields;
    }

    static Map<String, Object> digests(MonitoredServer.View state) {
        List<Object> digests = new ArrayList<>();
        for (DigestLog.Entry entry : state.inspection().tree().digestLog().entries()) {
            Map<String, Object> digest = new LinkedHashMap<>();
            digest.put("zxid", entry.zxid().value());
            digest.put("digest", entry.digest());
            digest.put("digest_version", DIGEST_VERSION);
            digests.add(digest);
        }
        return Map.of("digests", digests);
    }

    /**
     * Returns the fields of {@code server_stats}, and omits the metrics that this server lacks.
     *
     * @param listedFor the caller whose visible clients are listed, as in {@code stats}; null to list none
     */
    static CompletableFuture<Map<String, Object>> statistics(MonitoredServer server, @Nullable CallerAccess listedFor) {
        record Sample(StatusSnapshot status, int connectionCount, Map<String, Object> connections) {}
        return server.query(view -> {
                    List<ConnectionStatus> all = view.clientConnections();
                    return new Sample(
                            view.statusSnapshot(),
                            all.size(),
                            listedFor == null
                                    ? Map.of()
                                    : ClientReports.connections(
                                            listedFor.mayMonitor()
                                                    ? all
                                                    : listedFor
                                                            .entries(view.inspection())
                                                            .connections(all),
                                            ClientReports.ConnectionDetail.BRIEF));
                })
                .thenApplyAsync(
                        sample -> {
                            Map<String, Object> fields = statistics(server, sample.status, sample.connectionCount);
                            fields.putAll(sample.connections);
                            return fields;
                        },
                        BlockingWork.THREADS);
    }

    private static Map<String, Object> statistics(MonitoredServer server, StatusSnapshot status, int connectionCount) {
        Readings metrics = MetricsCollector.readingsOf(status, server.measured().metrics());
        Map<String, Object> stats = new LinkedHashMap<>();
        stats.put("packets_sent", status.clients().sent());
        stats.put("packets_received", status.clients().received());
        stats.put("fsync_threshold_exceed_count", status.slowFsyncs());
        stats.put("provider_null", false);
        stats.put("server_state", status.mode());
        stats.put("outstanding_requests", status.clients().outstanding());
        stats.put("min_latency", status.minLatencyMillis());
        stats.put("avg_latency", status.avgLatencyMillis());
        stats.put("max_latency", status.maxLatencyMillis());
        stats.put("last_processed_zxid", status.lastApplied().value());
        stats.put("num_alive_client_connections", connectionCount);
        putIfKnown(stats, "uptime", metrics.amount("uptime"));
        putIfKnown(stats, "auth_failed_count", metrics.amount("auth_failed_count"));
        putIfKnown(stats, "non_mtlsremote_conn_count", metrics.amount("non_mtls_remote_conn_count"));
        putIfKnown(stats, "non_mtlslocal_conn_count", metrics.amount("non_mtls_local_conn_count"));
        Map<String, Object> responses = bufferSizes(metrics, "client_response_size");
        putIfKnown(stats, "client_response_stats", responses);
        stats.put("data_dir_size", DataDirectories.sizeOf(server.config().dataDir()));
        stats.put("log_dir_size", DataDirectories.sizeOf(server.config().dataLogDir()));

        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", ProcessInfo.version());
        fields.put("read_only", status.isReadOnly());
        fields.put("server_stats", stats);
        putIfKnown(fields, "client_response", responses);
        putIfKnown(fields, "proposal_stats", bufferSizes(metrics, "proposal_size"));
        fields.put("node_count", status.nodeCount());
        return fields;
    }

    private static @Nullable Map<String, Object> bufferSizes(Readings metrics, String name) {
        Map<String, Object> sizes = new LinkedHashMap<>();
        putIfKnown(sizes, "last_buffer_size", metrics.amount("last_" + name));
        putIfKnown(sizes, "min_buffer_size", metrics.amount("min_" + name));
        putIfKnown(sizes, "max_buffer_size", metrics.amount("max_" + name));
        return sizes.isEmpty() ? null : sizes;
    }

    private static void putIfKnown(Map<String, Object> fields, String name, @Nullable Object value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    /** May block on the disk. */
    static Map<String, Object> directorySizes(ServerConfig config) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("datadir_size", DataDirectories.sizeOf(config.dataDir()));
        fields.put("logdir_size", DataDirectories.sizeOf(config.dataLogDir()));
        return fields;
    }

    /** May block on the disk. */
    static Map<String, Object> lastSnapshot(ServerConfig config) {
        Optional<Path> newest = DataDirectories.newestSnapshot(config.dataDir());
        Map<String, Object> fields = new LinkedHashMap<>();
        // Compat: no 0x prefix, and ffffffffffffffff if there is no snapshot.
        fields.put("zxid", Long.toHexString(newest.map(DataDirectories::zxidOf).orElse(-1L)));
        fields.put(
                "timestamp",
                newest.map(file -> TimeUnit.MILLISECONDS.toSeconds(file.toFile().lastModified()))
                        .orElse(-1L));
        return fields;
    }

    /** May block on a DNS lookup. */
    static Map<String, Object> environment() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("zookeeper.version", ProcessInfo.version());
        fields.put("host.name", hostName());
        fields.putAll(ProcessInfo.environment());
        return fields;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "<NA>";
        }
    }

    /** Deviation: passwords are masked. */
    static Map<String, Object> systemProperties() {
        Map<String, Object> fields = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            fields.put(name, Secrets.shownProperty(name, System.getProperty(name, "")));
        }
        return fields;
    }
}
