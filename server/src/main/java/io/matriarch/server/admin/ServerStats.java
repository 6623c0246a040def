package io.matriarch.server.admin;

import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.client.ServerVersion;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The server_stats and stats commands. They use the same metrics as the monitor command, and omit those that this server lacks. */
final class ServerStats {
    /** Maps ZooKeeper's field names in these commands to the metric names in monitor. */
    private static final Map<String, String> MEASURED = Map.of(
            "uptime", "uptime",
            "auth_failed_count", "auth_failed_count",
            "non_mtlsremote_conn_count", "non_mtls_remote_conn_count",
            "non_mtlslocal_conn_count", "non_mtls_local_conn_count");

    private final Map<String, Object> measured;

    private ServerStats(Map<String, Object> measured) {
        this.measured = measured;
    }

    /** The values that are read together on the event loop. */
    private record Sample(ServerFigures figures, int connections, Map<String, Object> eachConnection) {}

    /**
     * Returns the response fields.
     *
     * @param withConnections whether to list each client, as stats does
     */
    static CompletableFuture<Map<String, Object>> of(AskedServer server, boolean withConnections) {
        CompletableFuture<Sample> look = Command.ask(
                server,
                now -> new Sample(
                        now.figures(),
                        now.connections().size(),
                        withConnections ? ConnectionFacts.fields(now, ConnectionFacts.Detail.BRIEF) : Map.of()));
        return server.measured()
                .readings()
                .thenCombine(look, (readings, seen) -> new ServerStats(readings.monitorFields()).page(seen))
                .thenCombine(DirectoryFacts.sizes(server.config()), ServerStats::withSizes);
    }

    private Map<String, Object> page(Sample look) {
        ServerFigures figures = look.figures();
        Map<String, Object> page = new LinkedHashMap<>();
        page.put("version", ServerVersion.text());
        page.put("read_only", figures.isReadOnly());
        Map<String, Object> stats = new LinkedHashMap<>();
        page.put("server_stats", stats);
        ServerFigures.Traffic traffic = figures.traffic();
        stats.put("packets_sent", traffic.sent());
        stats.put("packets_received", traffic.received());
        stats.put("fsync_threshold_exceed_count", figures.slowForces());
        stats.put("provider_null", false);
        stats.put("server_state", figures.mode());
        stats.put("outstanding_requests", traffic.outstanding());
        stats.put("min_latency", traffic.minLatency());
        stats.put("avg_latency", Math.round(traffic.averageLatency() * 1e4) / 1e4);
        stats.put("max_latency", traffic.maxLatency());
        stats.put("last_processed_zxid", figures.lastApplied().value());
        stats.put("num_alive_client_connections", look.connections());
        MEASURED.forEach((name, key) -> putKnown(stats, name, key));
        Map<String, Object> responses = sizes("client_response_size");
        if (!responses.isEmpty()) {
            stats.put("client_response_stats", responses);
            page.put("client_response", responses);
        }
        Map<String, Object> proposals = sizes("proposal_size");
        if (figures.leader() != null && !proposals.isEmpty()) {
            page.put("proposal_stats", proposals);
        }
        page.put("node_count", figures.nodeCount());
        page.putAll(look.eachConnection());
        return page;
    }

    private void putKnown(Map<String, Object> fields, String name, String key) {
        Object value = measured.get(key);
        if (value != null) {
            fields.put(name, value instanceof Double decimal ? (Object) decimal.longValue() : value);
        }
    }

    private Map<String, Object> sizes(String of) {
        Map<String, Object> sizes = new LinkedHashMap<>();
        putKnown(sizes, "last_buffer_size", "last_" + of);
        putKnown(sizes, "min_buffer_size", "min_" + of);
        putKnown(sizes, "max_buffer_size", "max_" + of);
        return sizes;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> withSizes(Map<String, Object> page, Map<String, Object> sizes) {
        Map<String, Object> stats = (Map<String, Object>) page.get("server_stats");
        stats.put("data_dir_size", sizes.get("datadir_size"));
        stats.put("log_dir_size", sizes.get("logdir_size"));
        return page;
    }
}
