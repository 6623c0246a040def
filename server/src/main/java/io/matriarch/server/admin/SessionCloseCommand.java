package io.matriarch.server.admin;

import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.GuardedServer;
import io.matriarch.wire.text.Hex;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Closes a client's session for an operator, through the command {@code close_session} or the console. The caller authenticates as for
 * {@link DatabaseCommands}. The response does not wait for the commit, which {@link SessionListCommand} confirms.
 */
final class SessionCloseCommand {
    private static final String NAME = "close_session";
    static final List<String> NAMES = List.of(NAME);

    private SessionCloseCommand() {}

    static CompletableFuture<HttpAnswer> answer(HttpRequest request, AskedServer server) {
        String text = request.parameter("id");
        Long id = SessionListCommand.parseId(text);
        return Command.ask(server, now -> {
            HttpAnswer refusal = refusal(request, now);
            if (id == null) {
                return refusal != null
                        ? refusal
                        : DatabaseCommands.error(400, NAME, SessionListCommand.invalidId(text));
            }
            boolean isBegun = refusal == null && begin(now, id);
            audit(server, Commands.roleOf(server, request), id, isBegun);
            if (isBegun) {
                return AdminPort.json(200, Command.page(NAME, Map.of("session_id", Hex.of(id))));
            }
            return refusal != null
                    ? refusal
                    : DatabaseCommands.error(404, NAME, "session " + Hex.of(id) + " does not exist");
        });
    }

    private static @Nullable HttpAnswer refusal(HttpRequest request, AskedServer.Now now) {
        if (!now.statusSnapshot().isServing()) {
            return DatabaseCommands.error(200, NAME, Command.NOT_SERVING);
        }
        AdminCaller caller = AdminCaller.at(now.config(), now, request);
        HttpAnswer denial = DatabaseCommands.refusal(NAME, request, caller, now, caller::whyNotCloseSession);
        return denial != null || request.method().equals("POST")
                ? denial
                : DatabaseCommands.error(405, NAME, "this command requires the method POST")
                        .with("Allow", "POST");
    }

    /** Starts to close a session for an authorized caller. Returns false if it does not exist. Event loop only. */
    static boolean begin(AskedServer.Now now, long sessionId) {
        boolean exists = SessionListCommand.exists(now.inspection(), sessionId);
        if (exists) {
            now.endSession(sessionId);
        }
        return exists;
    }

    static void audit(GuardedServer server, CallerAccess caller, long sessionId, boolean isBegun) {
        server.audit(caller, NAME + " " + Hex.of(sessionId), isBegun);
    }
}
