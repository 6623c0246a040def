package io.matriarch.cli.explain;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.history.SessionExplanation;
import io.matriarch.backup.history.SessionLookup;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.server.history.SessionHistory.Ephemeral;
import io.matriarch.server.history.SessionHistory.Mark;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats the facts about a session as one JSON object. An unknown value is null. */
final class SessionJson {
    private SessionJson() {}

    static String of(SessionLookup.Result result, Outcome outcome) {
        SessionExplanation explanation = new SessionExplanation(result);
        SessionHistory history = result.history();
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("kind", "session")
                .put("session", Hex.of(result.session()))
                .put("state", explanation.state().name().toLowerCase(Locale.ROOT))
                .put("title", explanation.answer())
                .put("timeoutMillis", history.timeoutMillis() == 0 ? null : Integer.valueOf(history.timeoutMillis()))
                .put("connection", result.connection());
        putMark(root, "opened", history.opened());
        putMark(root, "lastWrite", history.lastWrite());
        putMark(root, "ended", history.ended());
        ArrayNode clients = root.putArray("clients");
        for (SessionClient client : result.clients()) {
            ObjectNode node =
                    clients.addObject().put("time", time(client.timeMillis())).put("address", client.address());
            client.users().forEach(node.putArray("users")::add);
        }
        ArrayNode events = root.putArray("events");
        result.events()
                .forEach(event -> events.addObject()
                        .put("kind", event.kind().name().toLowerCase(Locale.ROOT))
                        .put("time", time(event.timeMillis()))
                        .put("server", event.server())
                        .put("client", event.client().isEmpty() ? null : event.client())
                        .put("connection", event.connection().isEmpty() ? null : event.connection()));
        explanation.processes().forEach(root.putArray("processes")::add);
        List<Ephemeral> ephemerals = history.ephemerals();
        if (ephemerals == null) {
            root.putNull("ephemerals").putNull("leaderships");
        } else {
            ArrayNode znodes = root.putArray("ephemerals");
            ephemerals.forEach(each -> znodes.addObject()
                    .put("path", each.path())
                    .put("position", each.position() == 0 ? null : Integer.valueOf(each.position())));
            ArrayNode leaderships = root.putArray("leaderships");
            explanation
                    .leaderships()
                    .forEach(each -> leaderships
                            .addObject()
                            .put("path", ZnodePath.parentOrRoot(each.path()))
                            .put("role", SessionExplanation.role(each))
                            .put("nextSession", each.nextSession() == 0 ? null : Hex.of(each.nextSession())));
        }
        root.put("omittedEphemerals", history.omitted())
                .put("searchedFromZxid", history.searchedFrom().toString())
                .put("searchedToZxid", history.searchedTo().toString());
        explanation.unknown().forEach(root.putArray("unknown")::add);
        return root.put(Outcome.FIELD, outcome.id()).toString();
    }

    private static void putMark(ObjectNode root, String name, @Nullable Mark mark) {
        if (mark == null) {
            root.putNull(name);
        } else {
            root.putObject(name)
                    .put("time", time(mark.timeMillis()))
                    .put("zxid", mark.zxid().toString());
        }
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
