package io.matriarch.admin.session;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the sessions from the admin port of one Matriarch server. */
final class AdminListing {
    static final String RESTRICTED = "applications are isolated, so it lists only the caller's own sessions;"
            + " use the context of an administrator or a monitor";

    private final ServerReport server;
    private final AdminClient client;

    /** The server has responded that it cannot or will not do this for the caller. A retry does not help. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedException(String reason) {
            super(reason);
        }
    }

    private AdminListing(ServerReport server, AdminClient client) {
        this.server = server;
        this.client = client;
    }

    /** Finds the admin port of a server. */
    static AdminListing of(Network network, ServerReport server) throws IOException {
        if (isZooKeeper(server)) {
            throw new RefusedException("it runs ZooKeeper");
        }
        AdminUrl url = AdminPorts.ofServer(network, server.address());
        if (url == null) {
            throw new RefusedException("it reports no admin port; check admin.enableServer and admin.serverPort");
        }
        return new AdminListing(server, new AdminClient(url, network));
    }

    static boolean isZooKeeper(ServerReport server) {
        return server.standing() == null && !server.version().contains("-matriarch");
    }

    /** Returns why a server's sessions cannot be read at all, or null. */
    static @Nullable String obstacle(ServerReport server) {
        return server.failure() != null || server.isServing() ? server.failure() : "it is not serving clients";
    }

    AdminClient client() {
        return client;
    }

    /** Lists all sessions, or {@code only} one. */
    ServerSessions read(@Nullable Long only) throws IOException {
        JsonNode page = page(only);
        List<SessionRow> rows = new ArrayList<>();
        for (JsonNode row : page.path("sessions")) {
            rows.add(new SessionRow(hex(row, "session_id"), number(row, "ephemerals"), client(row)));
        }
        List<String> gaps = new ArrayList<>();
        if (page.path("restricted").asBoolean(false)) {
            gaps.add(RESTRICTED);
        }
        if (page.path("omitted").asLong(0) > 0) {
            gaps.add("it has omitted the " + page.path("omitted").asLong(0) + " smallest sessions to save memory");
        }
        boolean isComplete = gaps.isEmpty();
        if (isComplete
                && rows.stream().map(SessionRow::client).anyMatch(one -> one != null && one.identities() == null)) {
            gaps.add("it shows the identities of clients only to an administrator");
        }
        return new ServerSessions(hex(page, "last_zxid"), isComplete, rows, gaps);
    }

    private JsonNode page(@Nullable Long only) throws IOException {
        AdminClient.Reply reply;
        try {
            reply = client.sessions(only);
        } catch (ConnectException e) {
            throw new IOException(
                    "cannot connect to its admin port " + client + "; check admin.serverAddress and the firewall", e);
        } catch (IOException e) {
            throw new IOException("its admin port " + client + " did not respond: " + e.getMessage(), e);
        }
        JsonNode page = reply.fields();
        if (reply.isDenied()) {
            throw new RefusedException(denial(reply));
        } else if (page.path("error").asString("").startsWith("Unknown command")) {
            throw new RefusedException("it runs an older release of Matriarch");
        } else if (!reply.isSuccess() || !page.path("sessions").isArray()) {
            throw new IOException("its admin port " + client + " did not list the sessions (" + reply + ")");
        }
        Long sid = server.sid();
        // A forwarded client port can lead to the admin port of another server.
        if (sid != null && !server.isStandalone() && sid != number(page, "server_id")) {
            throw new IOException(client + " is the admin port of server " + number(page, "server_id"));
        }
        return page;
    }

    /** After the reason, the server explains its HTTP headers, which users of a command do not write. */
    static String denial(AdminClient.Reply reply) {
        return "its admin port denies the request (" + reply.toString().split("\\. ", 2)[0]
                + "); use an administrator's context";
    }

    private SessionRow.@Nullable Client client(JsonNode row) throws IOException {
        if (!row.has("remote_socket_address")) {
            return null;
        }
        JsonNode identities = row.path("identities");
        return new SessionRow.Client(
                row.path("remote_socket_address").asString(""),
                server.address().toString(),
                number(row, "established"),
                identities.isArray()
                        ? identities.valueStream().map(id -> id.asString("")).toList()
                        : null,
                number(row, "watches"));
    }

    private static long number(JsonNode node, String field) throws IOException {
        if (!node.path(field).canConvertToLong()) {
            throw new IOException("its list of sessions has an invalid " + field);
        }
        return node.path(field).asLong();
    }

    private static long hex(JsonNode node, String field) throws IOException {
        String text = node.path(field).asString("");
        if (!text.matches("0x[0-9a-f]{1,16}")) {
            throw new IOException("its list of sessions has an invalid " + field);
        }
        return Long.parseUnsignedLong(text.substring(2), 16);
    }
}
