package io.matriarch.server.admin;

import io.matriarch.core.request.ClientStats;
import io.matriarch.server.client.ConnectionLine;
import io.matriarch.server.http.HttpRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists the client connections for admin commands. */
final class ConnectionFacts {
    /** The fields to report for each connection. */
    enum Detail {
        /** Compat: only the first fields, for the stats command. */
        BRIEF,
        WITHOUT_SESSION_ID,
        FULL
    }

    private ConnectionFacts() {}

    /** Omits the session ids for a caller that could not open a session, because an id is enough to take over a session. */
    static Map<String, Object> connections(AskedServer.Now now, HttpRequest request) {
        AdminCaller caller = AdminCaller.asClient(now.config(), request);
        boolean showsIds = caller.whyNotAdmitted() == null
                || caller.isExempt(now.inspection().tree(), "cons");
        return fields(now, showsIds ? Detail.FULL : Detail.WITHOUT_SESSION_ID);
    }

    /** Returns the connection lists. */
    static Map<String, Object> fields(AskedServer.Now now, Detail detail) {
        List<Object> clear = new ArrayList<>();
        List<Object> secure = new ArrayList<>();
        // Deviation: connections are grouped by protocol, not by port, so that operators can find plaintext clients on
        // a unified port.
        now.connections().forEach(line -> (line.isSecure() ? secure : clear).add(fields(line, detail)));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("connections", clear);
        fields.put("secure_connections", secure);
        return fields;
    }

    private static Map<String, Object> fields(ConnectionLine line, Detail detail) {
        ClientStats.Link core = line.core();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("remote_socket_address", line.address().replaceFirst("^[^/]*/", ""));
        // Compat: SelectionKey.OP_READ.
        fields.put("interest_ops", 1);
        fields.put("outstanding_requests", core == null ? 0 : core.queued());
        fields.put("packets_received", core == null ? line.received() : core.received());
        fields.put("packets_sent", core == null ? line.sent() : core.sent());
        if (detail != Detail.BRIEF && core != null) {
            if (detail == Detail.FULL) {
                fields.put("session_id", core.sessionId());
            }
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
