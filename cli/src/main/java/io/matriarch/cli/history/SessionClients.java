package io.matriarch.cli.history;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.matriarch.cli.contact.ClientAccess;
import io.matriarch.cli.contact.Credentials;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.SessionRecordFiles;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The merged session records of several servers. Only the server that a client connected to knows its address. */
final class SessionClients {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String COMMAND = "/session_record";

    private final Map<Long, List<SessionClient>> sessions = new HashMap<>();

    /** Shares equal addresses and user lists, which most entries have. */
    private final Map<String, String> addresses = new HashMap<>();

    private final Map<List<String>, List<String>> userLists = new HashMap<>();

    /** Returns the client behind a transaction; null if no record has it. */
    @Nullable
    SessionClient of(TxnHeader header) {
        List<SessionClient> entries = sessions.get(header.clientId());
        return entries == null ? null : SessionClient.of(entries, header.zxid(), header.cxid());
    }

    private void add(SessionClient entry) {
        sessions.computeIfAbsent(entry.sessionId(), id -> new ArrayList<>(1))
                .add(new SessionClient(
                        entry.sessionId(),
                        entry.after(),
                        entry.xid(),
                        entry.timeMillis(),
                        addresses.computeIfAbsent(entry.address(), same -> same),
                        userLists.computeIfAbsent(entry.users(), same -> same)));
    }

    /** Adds the record in a data directory, if it has one. */
    void read(Path dataDir) throws IOException {
        new SessionRecordFiles(dataDir).read(this::add);
    }

    /**
     * Adds the record of a running server.
     *
     * @param admin the admin port's URL, with a path only if {@code admin.commandURL} is not the default
     */
    void fetch(URI admin, ClientAccess access) throws IOException, InterruptedException {
        String path = admin.getRawPath().replaceFirst("/$", "").replaceFirst(COMMAND + "$", "");
        Credentials credentials = access.adminCredentials();
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .sslContext(access.httpsContext())
                .build();
        for (long from = 0; ; ) {
            URI uri = admin.resolve(
                    (path.isEmpty() ? "/commands" : path) + COMMAND + "?from=0x" + Long.toHexString(from));
            HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(TIMEOUT);
            if (credentials != null) {
                authorize(request, credentials);
            }
            JsonNode page = page(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
            for (JsonNode entry : page.path("entries")) {
                List<String> users = new ArrayList<>();
                entry.path("users").forEach(user -> users.add(user.asText()));
                add(new SessionClient(
                        hex(entry, "session_id"),
                        new Zxid(hex(entry, "after_zxid")),
                        entry.path("cxid").asInt(),
                        entry.path("time").asLong(),
                        entry.path("address").asText(),
                        users));
            }
            if (!page.has("next") || Long.compareUnsigned(hex(page, "next"), from) <= 0) {
                return;
            }
            from = hex(page, "next");
        }
    }

    private static void authorize(HttpRequest.Builder request, Credentials credentials) throws IOException {
        try {
            request.header(
                    "Authorization",
                    credentials.scheme() + " " + credentials.secret().asUtf8());
        } catch (IllegalArgumentException e) {
            // Not chained, because the cause's message contains the password.
            throw new IOException("the credentials of --auth contain a character that an HTTP header cannot carry");
        }
    }

    private static JsonNode page(HttpResponse<String> response) throws IOException {
        int status = response.statusCode();
        if (status == 401 || status == 403) {
            throw new IOException("not authorized (HTTP " + status
                    + "). Pass an administrator's credentials with --auth digest:FILE");
        }
        String notAdmin = "HTTP " + status + " is not a response of an admin port. Check the port and admin.commandURL";
        try {
            JsonNode page = new ObjectMapper().readTree(response.body());
            if (page.hasNonNull("error")) {
                String error = page.path("error").asText();
                throw new IOException(
                        error.startsWith("Unknown command") ? "this server keeps no session record" : error);
            } else if (!page.path("entries").isArray()) {
                throw new IOException(notAdmin);
            }
            return page;
        } catch (JacksonException e) {
            throw new IOException(notAdmin, e);
        }
    }

    private static long hex(JsonNode node, String field) throws IOException {
        String text = node.path(field).asText();
        if (!text.matches("0x[0-9a-f]{1,16}")) {
            throw new IOException("the response has an invalid " + field + " '" + text + "'");
        }
        return Long.parseUnsignedLong(text.substring(2), 16);
    }
}
