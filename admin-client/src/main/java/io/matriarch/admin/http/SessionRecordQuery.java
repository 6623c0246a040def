package io.matriarch.admin.http;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.server.history.SessionClient;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Reads the session record of a running server through its admin port. */
public final class SessionRecordQuery {
    private static final int TIMEOUT_MILLIS = 15_000;

    private SessionRecordQuery() {}

    /**
     * Passes each entry of the record to {@code entries}.
     *
     * @param server the admin port's URL, with a path only if {@code admin.commandURL} is not the default
     * @throws IOException with a message for the operator
     */
    public static void read(AdminUrl server, ClientAccess access, Consumer<SessionClient> entries) throws IOException {
        URI url = server.url();
        String path = url.getRawPath().replaceFirst("(/session_record)?/?$", "/");
        AdminClient admin = new AdminClient(
                new AdminUrl(url.resolve(path), server.selected()), new Network(null, TIMEOUT_MILLIS, access));
        for (long next = 0; ; ) {
            long from = next;
            JsonNode page = fields(() -> admin.sessionRecord(from), "entries", "this server keeps no session record");
            for (JsonNode entry : page.path("entries")) {
                List<String> users = new ArrayList<>();
                entry.path("users").forEach(user -> users.add(user.asString("")));
                entries.accept(new SessionClient(
                        hex(entry, "session_id"),
                        new Zxid(hex(entry, "after_zxid")),
                        entry.path("cxid").asInt(0),
                        entry.path("time").asLong(0),
                        entry.path("address").asString(""),
                        users));
            }
            if (!page.has("next") || Long.compareUnsigned(hex(page, "next"), from) <= 0) {
                return;
            }
            next = hex(page, "next");
        }
    }

    /** One request to an admin port. */
    interface Request {
        AdminClient.Reply send() throws IOException;
    }

    /** Returns the response if it has the {@code expected} field. {@code unsupported} is the error for an unknown command. */
    static JsonNode fields(Request request, String expected, String unsupported) throws IOException {
        AdminClient.Reply reply;
        try {
            reply = request.send();
        } catch (ConnectException | NoRouteToHostException | UnknownHostException e) {
            throw new IOException("cannot connect. Check the host and the admin port", e);
        } catch (SocketTimeoutException e) {
            throw new IOException("request timed out", e);
        }
        int status = reply.status();
        JsonNode page = reply.fields();
        if (status == 401 || status == 403) {
            throw new IOException("not authorized (HTTP " + status
                    + "). Pass an administrator's credentials with --auth digest:FILE. " + AdminClient.IDENTITIES);
        } else if (page.hasNonNull("error")) {
            String error = page.path("error").asString("");
            throw new IOException(error.startsWith("Unknown command") ? unsupported : error);
        } else if (!page.hasNonNull(expected)) {
            throw new IOException(
                    "HTTP " + status + " is not a response of an admin port. Check the port and admin.commandURL");
        }
        return page;
    }

    static long hex(JsonNode node, String field) throws IOException {
        String text = node.path(field).asString("");
        if (!text.matches("0x[0-9a-f]{1,16}")) {
            throw new IOException("the response has an invalid " + field + " '" + text + "'");
        }
        return Long.parseUnsignedLong(text.substring(2), 16);
    }
}
