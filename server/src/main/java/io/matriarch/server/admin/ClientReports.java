package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.WatchList;
import io.matriarch.core.session.Expiry;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.EphemeralList;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.server.internal.inspection.VisibleEntries;
import io.matriarch.server.link.PeerCertificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Builds the fields of the admin commands that list connections, sessions, ephemeral znodes and watches. */
final class ClientReports {
    /** The fields to report for each connection. */
    enum ConnectionDetail {
        /** Compat: only the first fields, for the stats command. */
        BRIEF,
        WITHOUT_SESSION_ID,
        FULL,
        /** For administrators and monitors: the client port reveals no identity of another client. */
        WITH_CERTIFICATE
    }

    private ClientReports() {}

    /** A multimap that counts hidden entries, and entries beyond {@link ReportLimit#MAX_ENTRIES}, instead of storing them. */
    private static final class Lists<K, V> {
        private final Map<K, List<V>> byKey = new LinkedHashMap<>();
        private int entries;
        private long leftOut;
        private long hidden;

        void addIf(boolean isVisible, K key, V value) {
            if (isVisible) {
                add(key, value);
            } else {
                hidden++;
            }
        }

        void add(K key, V value) {
            if (entries < ReportLimit.MAX_ENTRIES) {
                entries++;
                byKey.computeIfAbsent(key, added -> new ArrayList<>()).add(value);
            } else {
                leftOut++;
            }
        }

        Map<String, Object> as(String field) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put(field, byKey);
            if (hidden > 0) {
                fields.put("hidden_entries", hidden);
            }
            if (leftOut > 0) {
                fields.put(ServerReports.ERROR, leftOut + " more entries omitted");
            }
            return fields;
        }
    }

    /** Copies the state on the event loop. Like those of the other listings, the result builds the fields on any thread. */
    static Supplier<Map<String, Object>> dump(MonitoredServer.View state, VisibleEntries visible) {
        PeerInspection inspection = state.inspection();
        List<Expiry> local = inspection.clients().localExpiries();
        List<Expiry> global = inspection.expiries();
        ReportLimit limit = ReportLimit.of(inspection);
        EphemeralList ephemerals = new EphemeralList(inspection.tree(), limit.entries(), limit.chars());
        ephemerals.copyPaths(ReportLimit.MAX_ENTRIES);
        Lists<Long, String> owned = new Lists<>();
        owned.hidden = ephemerals.retain(visible);
        owned.leftOut = ephemerals.omitted();
        return () -> {
            Lists<Long, Long> expiring = new Lists<>();
            addTo(expiring, Objects.requireNonNullElse(visible.expiries(local), List.of()));
            addTo(expiring, Objects.requireNonNullElse(visible.expiries(global), List.of()));
            ephemerals.paths().forEach((owner, paths) -> paths.forEach(path -> owned.add(owner, path)));
            Map<String, Object> fields = expiring.as("expiry_time_to_session_ids");
            fields.putAll(owned.as("session_id_to_ephemeral_paths"));
            return fields;
        };
    }

    /** Compat: expiry times are in milliseconds on the monotonic clock. */
    private static void addTo(Lists<Long, Long> expiring, List<Expiry> expiries) {
        for (Expiry expiry : expiries) {
            long atMillis = TimeUnit.NANOSECONDS.toMillis(expiry.atNanos());
            expiry.sessions().forEach(id -> expiring.add(atMillis, id));
        }
    }

    static Map<String, Object> watchSummary(MonitoredServer.View state) {
        WatchTable.Totals totals = state.inspection().clients().watchTotals();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("num_connections", totals.links());
        fields.put("num_paths", totals.paths());
        fields.put("num_total_watches", totals.watches());
        return fields;
    }

    static Supplier<Map<String, Object>> watches(MonitoredServer.View state, VisibleEntries visible) {
        ReportLimit limit = ReportLimit.of(state.inspection());
        WatchList list = state.inspection().clients().watchesByConnection(limit.entries());
        return grouped("session_id_to_watched_paths", list, limit, visible, list::sessionId, list::path);
    }

    static Supplier<Map<String, Object>> watchesByPath(MonitoredServer.View state, VisibleEntries visible) {
        ReportLimit limit = ReportLimit.of(state.inspection());
        WatchList list = state.inspection().clients().watchesByPath(limit.entries(), false);
        return grouped("path_to_session_ids", list, limit, visible, list::path, list::sessionId);
    }

    private static <K, V> Supplier<Map<String, Object>> grouped(
            String field,
            WatchList list,
            ReportLimit limit,
            VisibleEntries visible,
            IntFunction<K> keys,
            IntFunction<V> values) {
        int count = 0;
        long chars = 0;
        while (count < list.size() && chars < limit.chars()) {
            chars += list.path(count++).length();
        }
        int listed = count;
        BitSet shown = visible.watches(list, listed);
        return () -> {
            Lists<K, V> lists = new Lists<>();
            for (int i = 0; i < listed; i++) {
                lists.addIf(shown.get(i), keys.apply(i), values.apply(i));
            }
            lists.leftOut += list.totals().watches() - listed;
            return lists.as(field);
        };
    }

    /** Returns the connection lists, without identities. */
    static Map<String, Object> connections(List<ConnectionStatus> connections, ConnectionDetail detail) {
        return connections(connections, detail, session -> List.of());
    }

    /** Returns the connection lists. {@code users} names the identities of a session. */
    static Map<String, Object> connections(
            List<ConnectionStatus> connections, ConnectionDetail detail, LongFunction<List<String>> users) {
        List<Object> clear = new ArrayList<>();
        List<Object> secure = new ArrayList<>();
        // Deviation: connections are grouped by protocol, not by port, so that operators can find plaintext clients on
        // a unified port.
        connections.forEach(line -> (line.isSecure() ? secure : clear).add(fields(line, detail, users)));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("connections", clear);
        fields.put("secure_connections", secure);
        return fields;
    }

    private static Map<String, Object> fields(
            ConnectionStatus line, ConnectionDetail detail, LongFunction<List<String>> users) {
        ClientStats.Link core = line.core();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("remote_socket_address", line.address().replaceFirst("^[^/]*/", ""));
        // Compat: SelectionKey.OP_READ.
        fields.put("interest_ops", 1);
        fields.put("outstanding_requests", core == null ? 0 : core.queued());
        fields.put("packets_received", core == null ? line.received() : core.received());
        fields.put("packets_sent", core == null ? line.sent() : core.sent());
        if (detail != ConnectionDetail.BRIEF && core != null) {
            if (detail != ConnectionDetail.WITHOUT_SESSION_ID) {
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
        if (detail == ConnectionDetail.WITH_CERTIFICATE) {
            fields.put("identities", users.apply(line.sessionId()));
        }
        X509Certificate certificate = line.certificate();
        if (detail == ConnectionDetail.WITH_CERTIFICATE && certificate != null) {
            fields.put("certificate_subject", PeerCertificate.identity(certificate));
            fields.put("certificate_sha256", PeerCertificate.fingerprint(certificate));
        }
        return fields;
    }
}
