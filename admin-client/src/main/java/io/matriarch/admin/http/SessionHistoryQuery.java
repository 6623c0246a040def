package io.matriarch.admin.http;

import static io.matriarch.admin.http.SessionRecordQuery.fields;
import static io.matriarch.admin.http.SessionRecordQuery.hex;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Queries the admin port of a running server about one session. Exceptions have a message for the operator. */
public final class SessionHistoryQuery {
    /** The server gives up after this time. */
    private static final int TIMEOUT_MILLIS = 30_000;

    private static final String UNSUPPORTED = "this release cannot search for a session. Use --data-dir on its host";

    private final AdminClient admin;
    private final long session;

    public SessionHistoryQuery(AdminUrl url, ClientAccess access, long session) {
        this.admin = new AdminClient(url, new Network(null, TIMEOUT_MILLIS, access));
        this.session = session;
    }

    /** The facts that a server has in memory. Without a quorum, its log may be behind. */
    public record Recent(boolean hasQuorum, List<SessionEvent> events) {}

    /** Returns the session's events on this server, without a search. */
    public Recent recent() throws IOException {
        JsonNode page = fields(
                () -> admin.getAsCaller("session_history?search=false&id=" + Hex.of(session)), "events", UNSUPPORTED);
        List<SessionEvent> events = new ArrayList<>();
        for (JsonNode each : page.path("events")) {
            for (SessionEvent.Kind kind : SessionEvent.Kind.values()) {
                if (kind.name().equalsIgnoreCase(each.path("kind").asString(""))) {
                    events.add(new SessionEvent(
                            kind,
                            each.path("time").asLong(0),
                            each.path("server").asLong(0),
                            each.path("client").asString(""),
                            each.path("connection").asString("")));
                }
            }
        }
        return new Recent(page.path("has_quorum").asBoolean(false), events);
    }

    /** Has the server search its transaction log. */
    public SessionHistory history() throws IOException {
        JsonNode page = fields(() -> admin.getAsCaller("session_history?id=" + Hex.of(session)), "state", UNSUPPORTED);
        List<SessionHistory.Ephemeral> ephemerals = new ArrayList<>();
        for (JsonNode each : page.path("ephemerals")) {
            ephemerals.add(new SessionHistory.Ephemeral(
                    each.path("path").asString(""), each.path("position").asInt(0), hex(each, "next_session")));
        }
        return new SessionHistory(
                Stream.of(SessionHistory.State.values())
                        .filter(state ->
                                state.name().equalsIgnoreCase(page.path("state").asString("")))
                        .findFirst()
                        .orElse(SessionHistory.State.UNKNOWN),
                mark(page, "opened"),
                mark(page, "last_write"),
                mark(page, "ended"),
                page.path("timeout").asInt(0),
                page.has("ephemerals") ? ephemerals : null,
                page.path("hidden_entries").asInt(0),
                new Zxid(hex(page, "searched_from")),
                new Zxid(hex(page, "searched_to")),
                page.path("limitation").asString(""));
    }

    private static SessionHistory.@Nullable Mark mark(JsonNode page, String name) throws IOException {
        return page.has(name + "_zxid")
                ? new SessionHistory.Mark(
                        new Zxid(hex(page, name + "_zxid")),
                        page.path(name + "_time").asLong(0))
                : null;
    }

    /** Returns the client's address and port if it is connected to this server, and otherwise null. */
    public @Nullable String connection() throws IOException {
        JsonNode page = fields(() -> admin.getAsCaller("connections"), "connections", UNSUPPORTED);
        return page.findParents("session_id").stream()
                .filter(connection -> connection.path("session_id").asLong(0) == session)
                .map(connection -> connection.path("remote_socket_address").asString(""))
                .findFirst()
                .orElse(null);
    }
}
