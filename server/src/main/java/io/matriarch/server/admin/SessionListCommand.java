package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.wire.Id;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@code sessions} command: the sessions of the ensemble with their numbers of ephemeral znodes, and the clients and watches of those
 * that are connected to this server. Its cost grows with the sessions, not with their znodes or watches.
 */
final class SessionListCommand {
    static final Command COMMAND =
            new Command(List.of("sessions"), true, SessionListCommand::answer, SessionListCommand::whyNot);

    private SessionListCommand() {}

    private record Session(
            long id, int ephemerals, int watches, @Nullable ConnectionStatus connection, List<Id> identities) {}

    /** The response has the addresses of {@code connections} and the session ids of {@code dump}. */
    private static @Nullable String whyNot(AdminCaller caller, DataTree tree) {
        String reason = caller.whyNotListConnections(tree);
        return reason == null ? caller.whyNotList(tree, "dump") : reason;
    }

    /** Returns the session id in {@code text}, or null if it is not one. */
    static @Nullable Long parseId(@Nullable String text) {
        return text != null && text.matches("0x\\p{XDigit}{1,16}")
                ? Long.parseUnsignedLong(text.substring(2), 16)
                : null;
    }

    static String invalidId(@Nullable String text) {
        return "Invalid id '" + (text == null ? "" : text) + "': expected a session id, such as 0x1000a.";
    }

    /** Whether a client's session is open, or still owns znodes. A local session is known only to its own server. */
    static boolean exists(PeerInspection core, long id) {
        // The wait after a restore is stored as a session, but only "restore --end-wait" may end it.
        return id != LeaseWait.SESSION_ID
                && id != 0
                && (core.tree().hasSession(id)
                        || core.tree().ephemeralCount(id) > 0
                        || core.clients().watchesOf(id, 0) != null);
    }

    private static CompletableFuture<Map<String, Object>> answer(AskedServer server, HttpRequest request) {
        String text = request.parameter("id");
        Long only = parseId(text);
        return text != null && only == null
                ? CompletableFuture.completedFuture(Map.of(Command.ERROR, invalidId(text)))
                : Command.list(server, now -> copy(now, AdminCaller.asClient(now.config(), now, request), only));
    }

    private static Supplier<Map<String, Object>> copy(AskedServer.Now now, AdminCaller caller, @Nullable Long only) {
        if (!now.statusSnapshot().isServing()) {
            // A server in read-only mode does not know which sessions are open.
            return () -> Map.of(Command.ERROR, Command.NOT_SERVING);
        }
        PeerInspection core = now.inspection();
        List<Session> sessions = sessions(now, caller.role().entries(core).sessions(), only);
        int limit = Math.max(1, ReportLimit.of(core).entries());
        boolean showsIdentities = caller.maySeeIdentities(core.tree());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "server_id",
                now.config().isStandalone() ? 0 : now.config().self().value());
        fields.put("last_zxid", Hex.of(core.tree().lastApplied().value()));
        fields.put("restricted", !caller.role().mayMonitor());
        fields.put("omitted", Math.max(0, sessions.size() - limit));
        return () -> {
            fields.put(
                    "sessions",
                    sessions.stream()
                            .sorted(Comparator.comparingInt(Session::ephemerals)
                                    .thenComparingInt(Session::watches)
                                    .thenComparing(session -> session.connection() != null)
                                    .reversed()
                                    .thenComparingLong(Session::id))
                            .limit(limit)
                            .map(session -> fields(session, caller.names(session.identities()), showsIdentities))
                            .toList());
            return fields;
        };
    }

    private static List<Session> sessions(AskedServer.Now now, LongPredicate visible, @Nullable Long only) {
        PeerInspection core = now.inspection();
        Map<Long, ConnectionStatus> connected = new HashMap<>();
        now.clientConnections().forEach(line -> connected.put(line.sessionId(), line));
        Set<Long> ids = new HashSet<>();
        if (only == null) {
            ids.addAll(core.tree().sessions().keySet());
            ids.addAll(core.tree().ephemeralOwners());
            ids.addAll(connected.keySet());
        } else {
            ids.add(only);
        }
        List<Session> sessions = new ArrayList<>();
        for (long id : ids) {
            if (visible.test(id) && exists(core, id)) {
                ConnectionStatus line = connected.get(id);
                ClientStats.Link link = line == null ? null : line.core();
                sessions.add(new Session(
                        id,
                        core.tree().ephemeralCount(id),
                        link == null ? 0 : core.clients().watchedPaths(link.id()),
                        line,
                        List.copyOf(core.clients().identitiesOf(id))));
            }
        }
        return sessions;
    }

    private static Map<String, Object> fields(Session session, List<String> identities, boolean showsIdentities) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session_id", Hex.of(session.id()));
        fields.put("ephemerals", session.ephemerals());
        ConnectionStatus line = session.connection();
        ClientStats.Link link = line == null ? null : line.core();
        if (line != null && link != null) {
            fields.put("remote_socket_address", line.address().replaceFirst("^[^/]*/", ""));
            fields.put("established", link.upWallMillis());
            fields.put("watches", session.watches());
            if (showsIdentities || identities.isEmpty()) {
                fields.put("identities", identities);
            }
        }
        return fields;
    }
}
