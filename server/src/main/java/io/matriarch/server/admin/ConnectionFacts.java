package io.matriarch.server.admin;

import io.matriarch.core.request.ClientStats;
import io.matriarch.server.client.ConnectionLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the client connections for admin commands. */
final class ConnectionFacts {
    private ConnectionFacts() {}

    static Map<String, Object> connections(AskedServer.Now now) {
        return fields(now, false);
    }

    /**
     * Returns the connection lists.
     *
     * @param isBrief whether to include only the first fields of each connection. Compat: the stats command does so
     */
    static Map<String, Object> fields(AskedServer.Now now, boolean isBrief) {
        List<Object> clear = new ArrayList<>();
        List<Object> secure = new ArrayList<>();
        // Deviation: connections are grouped by protocol, not by port, so that operators can find plaintext clients on
        // a unified port.
        now.connections().forEach(line -> (line.isSecure() ? secure : clear).add(fields(line, isBrief)));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("connections", clear);
        fields.put("secure_connections", secure);
        return fields;
    }

    private static Map<String, Object> fields(ConnectionLine line, boolean isBrief) {
        ClientStats.Link core = line.core();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("remote_socket_address", line.address().replaceFirst("^[^/]*/", ""));
        // Compat: SelectionKey.OP_READ.
        fields.put("interest_ops", 1);
        fields.put("outstanding_requests", core == null ? 0 : core.queued());
        fields.put("packets_received", core == null ? line.received() : core.received());
        fields.put("packets_sent", core == null ? line.sent() : core.sent());
        if (!isBrief && core != null) {
            fields.put("session_id", core.sessionId());
            fields.put("last_operation", line.lastOperation());
            fields.put("established", core.upWallMillis());
            fields.put("session_timeout", core.timeoutMillis());
            fields.put("last_cxid", core.lastXid());
            fields.put("last_zxid", core.lastZxid());
            fields.put("last_response_time", core.lastAnswerMillis());
            fields.put("last_latency", core.lastLatencyMillis());
            fields.put("min_latency", (long) core.minLatencyMillis());
            fields.put("avg_latency", (long) core.avgLatencyMillis());
            fields.put("max_latency", (long) core.maxLatencyMillis());
        }
        return fields;
    }
}
