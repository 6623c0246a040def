package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.session.Expiry;
import io.matriarch.core.tree.DataTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reports sessions, ephemeral znodes and watches for admin commands. */
final class SessionFacts {
    /** Deviation: listings are truncated, because building them blocks clients. The error field gives the number of omitted entries. */
    static final int MAX_ENTRIES = 100_000;

    private SessionFacts() {}

    /** A multimap that counts entries beyond {@link #MAX_ENTRIES} instead of storing them. */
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
            if (entries < MAX_ENTRIES) {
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
                fields.put(Command.ERROR, leftOut + " more entries omitted");
            }
            return fields;
        }
    }

    static Map<String, Object> dump(AskedServer.Now now, Predicate<String> isVisible) {
        PeerInspection inspection = now.inspection();
        Lists<Long, Long> expiring = new Lists<>();
        List<Expiry> local = inspection.clients().localExpiries();
        List<Expiry> global = inspection.expiries();
        if (local != null) {
            addTo(expiring, local);
        }
        if (global != null) {
            addTo(expiring, global);
        }
        DataTree tree = inspection.tree();
        Lists<Long, String> owned = new Lists<>();
        for (long owner : tree.ephemeralOwners()) {
            tree.ephemerals(owner).forEach(path -> owned.addIf(isVisible.test(path), owner, path));
        }
        Map<String, Object> fields = expiring.as("expiry_time_to_session_ids");
        fields.putAll(owned.as("session_id_to_ephemeral_paths"));
        return fields;
    }

    /** Compat: expiry times are in milliseconds on the monotonic clock. */
    private static void addTo(Lists<Long, Long> expiring, List<Expiry> expiries) {
        for (Expiry expiry : expiries) {
            long atMillis = TimeUnit.NANOSECONDS.toMillis(expiry.atNanos());
            expiry.sessions().forEach(id -> expiring.add(atMillis, id));
        }
    }

    static Map<String, Object> watchSummary(AskedServer.Now now) {
        ClientServiceMetrics clients = now.inspection().clients();
        Set<Long> sessions = new HashSet<>();
        Set<String> paths = new HashSet<>();
        int[] watches = {0};
        clients.visitWatches((sessionId, path) -> {
            sessions.add(sessionId);
            paths.add(path);
            watches[0]++;
        });
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("num_connections", sessions.size());
        fields.put("num_paths", paths.size());
        fields.put("num_total_watches", watches[0]);
        return fields;
    }

    static Map<String, Object> watches(AskedServer.Now now, Predicate<String> isVisible) {
        Lists<Long, String> watched = new Lists<>();
        now.inspection()
                .clients()
                .visitWatches((sessionId, path) -> watched.addIf(isVisible.test(path), sessionId, path));
        return watched.as("session_id_to_watched_paths");
    }

    static Map<String, Object> watchesByPath(AskedServer.Now now, Predicate<String> isVisible) {
        Lists<String, Long> watching = new Lists<>();
        now.inspection()
                .clients()
                .visitWatchesByPath((sessionId, path) -> watching.addIf(isVisible.test(path), path, sessionId));
        return watching.as("path_to_session_ids");
    }
}
