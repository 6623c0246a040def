package io.matriarch.server.admin;

import io.matriarch.core.tree.DataTree;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.SessionRecordFiles;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The {@code session_record} command. Returns the record in pages, ordered by session id, so that a rotation cannot shift a page. */
final class SessionRecordCommand {
    static final Command COMMAND =
            new Command(List.of("session_record"), false, SessionRecordCommand::answer, SessionRecordCommand::whyNot);

    /** The number of entries in a page, unless one session has more. */
    private static final int PAGE = 10_000;

    private final long from;
    private final int limit;
    private final TreeMap<Long, List<SessionClient>> sessions = new TreeMap<>(Long::compareUnsigned);
    private int size;

    /** The smallest session id that does not fit into the page. */
    private @Nullable Long next;

    SessionRecordCommand(long from, int limit) {
        this.from = from;
        this.limit = limit;
    }

    /** The client port reveals no other client's user name, so the record is guarded like a snapshot. */
    static @Nullable String whyNot(AdminCaller caller, DataTree tree) {
        if (caller.isIsolated()) {
            return caller.whyNotMonitor();
        }
        String reason = caller.isExempt(tree) ? null : caller.whyNotOperate(tree);
        return reason == null ? caller.whyNotReadAll(tree) : reason;
    }

    private static CompletableFuture<Map<String, Object>> answer(AskedServer server, HttpRequest request) {
        String from = request.parameter("from");
        if (from != null && !from.matches("0x\\p{XDigit}{1,16}")) {
            return CompletableFuture.completedFuture(
                    Map.of(Command.ERROR, "Invalid from '" + from + "': expected a session id, such as 0x1000a."));
        }
        SessionRecordCommand page =
                new SessionRecordCommand(from == null ? 0 : Long.parseUnsignedLong(from.substring(2), 16), PAGE);
        return CompletableFuture.supplyAsync(
                () -> page.read(new SessionRecordFiles(server.config().dataDir())), BlockingWork.READER);
    }

    Map<String, Object> read(SessionRecordFiles files) {
        try {
            files.read(this::add);
        } catch (IOException e) {
            return Map.of(Command.ERROR, "Cannot read the session record: " + e);
        }
        Map<String, Object> page = new LinkedHashMap<>();
        page.put(
                "entries",
                sessions.values().stream()
                        .flatMap(List::stream)
                        .map(SessionRecordCommand::fields)
                        .toList());
        if (next != null) {
            page.put("next", Hex.of(next));
        }
        return page;
    }

    private void add(SessionClient entry) {
        long id = entry.sessionId();
        if (Long.compareUnsigned(id, from) < 0 || (next != null && Long.compareUnsigned(id, next) >= 0)) {
            return;
        }
        sessions.computeIfAbsent(id, session -> new ArrayList<>()).add(entry);
        if (++size > limit && sessions.size() > 1) {
            Map.Entry<Long, List<SessionClient>> last = sessions.pollLastEntry();
            next = last.getKey();
            size -= last.getValue().size();
        }
    }

    private static Map<String, Object> fields(SessionClient entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session_id", Hex.of(entry.sessionId()));
        fields.put("after_zxid", Hex.of(entry.after().value()));
        fields.put("cxid", entry.xid());
        fields.put("time", entry.timeMillis());
        fields.put("address", entry.address());
        fields.put("users", entry.users());
        return fields;
    }
}
