package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.server.history.SessionSearch;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@code session_history} command, which {@code matriarch explain --session} uses. Like {@code dump}, it filters paths by ACL. */
final class SessionHistoryCommand {
    static final Command COMMAND = new Command(
            List.of("session_history"),
            false,
            SessionHistoryCommand::answer,
            (caller, tree) ->
                    caller.isIsolated() || caller.isExempt(tree) ? caller.whyNotMonitor() : caller.whyNotAdmitted());

    /** A search that has waited longer is dropped, so that requests cannot pile up work. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private SessionHistoryCommand() {}

    private static CompletableFuture<Map<String, Object>> answer(AskedServer server, HttpRequest request) {
        String id = Objects.requireNonNullElse(request.parameter("id"), "");
        if (!id.matches("0x\\p{XDigit}{1,16}")) {
            return CompletableFuture.completedFuture(
                    Map.of(Command.ERROR, "Invalid id '" + id + "': expected a session id, such as 0x1000a."));
        }
        long session = Long.parseUnsignedLong(id.substring(2), 16);
        if ("false".equals(request.parameter("search"))) {
            return Command.ask(server, now -> remembered(now, request, session));
        }
        return Command.ask(server, now -> prepare(now, request, session))
                .thenApplyAsync(Supplier::get, BlockingWork.SEARCHER);
    }

    /** Runs on the event loop, and returns the fields that need no search. */
    private static Map<String, Object> remembered(AskedServer.Now now, HttpRequest request, long session) {
        PeerStatus status = now.status();
        if (status == null) {
            return Map.of(Command.ERROR, Command.NOT_SERVING);
        }
        AdminCaller caller = AdminCaller.asClient(now.config(), now, request);
        boolean showsUsers =
                SessionRecordCommand.whyNot(caller, now.inspection().tree()) == null;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("has_quorum", status.isServing() && !status.isReadOnly());
        fields.put(
                "events",
                now.sessionEvents(session).stream()
                        .map(event -> eventFields(event, showsUsers))
                        .toList());
        return fields;
    }

    static Map<String, Object> eventFields(SessionEvent event, boolean showsUsers) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", event.kind().name().toLowerCase(Locale.ROOT));
        fields.put("time", event.timeMillis());
        fields.put("server", event.server());
        fields.put("client", showsUsers ? event.client() : event.client().split(" ", 2)[0]);
        fields.put("connection", event.connection());
        return fields;
    }

    /** Runs on the event loop, and returns the search. */
    private static Supplier<Map<String, Object>> prepare(AskedServer.Now now, HttpRequest request, long session) {
        Map<String, Object> remembered = remembered(now, request, session);
        if (remembered.containsKey(Command.ERROR)) {
            return () -> remembered;
        }
        DataTree tree = now.inspection().tree();
        ServerConfig config = now.config();
        AdminCaller caller = AdminCaller.asClient(config, now, request);
        BiPredicate<String, List<Acl>> mayRead = caller.bypassesAcls() ? null : caller.role()::mayRead;
        Zxid upTo = tree.lastApplied();
        boolean isAlive = tree.hasSession(session);
        long queuedNanos = System.nanoTime();
        return () -> {
            if (System.nanoTime() - queuedNanos > MAX_WAIT_NANOS) {
                return Map.of(Command.ERROR, "Other searches of the log are in progress. Retry later.");
            }
            try {
                Map<String, Object> fields = fields(new SessionSearch(config.dataDir(), config.dataLogDir(), session)
                        .onServer(upTo, isAlive, mayRead));
                fields.putAll(remembered);
                return fields;
            } catch (IOException e) {
                return Map.of(Command.ERROR, "Cannot read the transaction log: " + e);
            }
        };
    }

    private static Map<String, Object> fields(SessionHistory history) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", history.state().name().toLowerCase(Locale.ROOT));
        putMark(fields, "opened", history.opened());
        putMark(fields, "last_write", history.lastWrite());
        putMark(fields, "ended", history.ended());
        fields.put("timeout", history.timeoutMillis());
        List<SessionHistory.Ephemeral> ephemerals = history.ephemerals();
        if (ephemerals != null) {
            fields.put(
                    "ephemerals",
                    ephemerals.stream()
                            .map(each -> new TreeMap<String, Object>(Map.of(
                                    "path",
                                    each.path(),
                                    "position",
                                    each.position(),
                                    "next_session",
                                    Hex.of(each.nextSession()))))
                            .toList());
        }
        fields.put("hidden_entries", history.omitted());
        fields.put("searched_from", Hex.of(history.searchedFrom().value()));
        fields.put("searched_to", Hex.of(history.searchedTo().value()));
        fields.put("limitation", history.limitation());
        return fields;
    }

    private static void putMark(Map<String, Object> fields, String name, SessionHistory.@Nullable Mark mark) {
        if (mark != null) {
            fields.put(name + "_zxid", Hex.of(mark.zxid().value()));
            fields.put(name + "_time", mark.timeMillis());
        }
    }
}
