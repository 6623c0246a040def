package io.matriarch.console;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.journal.ElectionHistory;
import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.load.EnsembleLoad;
import io.matriarch.admin.report.Outcome;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.access.VisiblePaths;
import io.matriarch.console.candidates.CandidateJson;
import io.matriarch.console.candidates.Candidates;
import io.matriarch.console.candidates.LeaderRequests;
import io.matriarch.console.ensemble.Clients;
import io.matriarch.console.ensemble.EnsembleMonitor;
import io.matriarch.console.playground.PlaygroundRunner;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.CredentialsHeader;
import io.matriarch.console.request.RequestParameters;
import io.matriarch.console.request.WriteLimit;
import io.matriarch.console.stream.Streams;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.console.znode.PasswordCheck;
import io.matriarch.console.znode.Writes;
import io.matriarch.console.znode.ZnodeHistory;
import io.matriarch.console.znode.Znodes;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.http.BodyTooLargeException;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.load.Usage;
import io.matriarch.server.json.Json;
import io.matriarch.sim.world.Playground;
import io.matriarch.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Routes requests under {@code /api/v1/}. Handlers run on worker threads and may block on the servers. */
final class Api {
    static final String PREFIX = "/api/v1/";

    /** The header with the caller's ZooKeeper credentials, such as {@code digest:ann:password}. */
    static final String CREDENTIALS = CredentialsHeader.NAME;

    private static final String ELECTION = "elections/";

    /** The memory for each byte of a body: the body, its copy, and the request to the server in a growing buffer. */
    private static final int RAW_EXPANSION = 4;

    /** The parser also holds each string in UTF-16. */
    private static final int JSON_EXPANSION = 6;

    private final EnsembleMonitor monitor;
    private final SessionPool callers;
    private final Clients clients;
    private final Candidates candidates;
    private final Streams streams;
    private final ZnodeHistory history;
    private final @Nullable PageServer server;
    private final boolean mayWrite;
    private final @Nullable PlaygroundRunner playground;
    private final Znodes znodes = new Znodes();
    private final WriteLimit limit;
    private final Writes writes;
    private final LeaderRequests leaderRequests;

    /**
     * Creates the API.
     *
     * @param mayWrite whether callers may modify znodes, with their own credentials
     * @param server the server that hosts the console; null for a standalone console
     * @param playground null if the playground is not available
     */
    Api(
            EnsembleMonitor monitor,
            SessionPool callers,
            Clients clients,
            Candidates candidates,
            Streams streams,
            ZnodeHistory history,
            boolean mayWrite,
            WriteLimit limit,
            @Nullable PageServer server,
            @Nullable PlaygroundRunner playground) {
        this.server = server;
        this.playground = playground;
        this.monitor = monitor;
        this.callers = callers;
        this.clients = clients;
        this.candidates = candidates;
        this.streams = streams;
        this.history = history;
        this.mayWrite = mayWrite;
        this.limit = limit;
        this.writes = new Writes(limit);
        this.leaderRequests = new LeaderRequests(callers);
    }

    /** Reads the body of a write. Fails without reading it if the request cannot succeed. Does not block. */
    CompletableFuture<Bytes> body(String what, HttpRequest request) {
        if (!isRead(request) && !mayWrite) {
            return CompletableFuture.failedFuture(new ApiException(
                    403,
                    "READ_ONLY",
                    "this console is read-only; enable writes with --allow-writes,"
                            + " or with console.allowWrites=true on a server"));
        } else if (!request.method().equals("PUT") && !request.method().equals("POST")) {
            return CompletableFuture.completedFuture(Bytes.EMPTY);
        }
        boolean isJson = !what.equals("znode");
        return request.readBody(limit.maxBodyBytes(isJson), isJson ? JSON_EXPANSION : RAW_EXPANSION);
    }

    static boolean isRead(HttpRequest request) {
        return request.method().equals("GET") || request.method().equals("HEAD");
    }

    /**
     * Handles a request and returns its result or an error response.
     *
     * @param what the path after {@link #PREFIX}
     * @param body the result of {@link #body}
     */
    HttpAnswer answer(String what, HttpRequest request, Bytes body) throws InterruptedException {
        String path = RequestParameters.parameter(request, "path", "/");
        try {
            if (LeaderRequests.ENDPOINTS.contains(what)) {
                LeaderRequests.Response response = leaderRequests.answer(what, request, credentials(request));
                return json(response.status(), response.body());
            }
            return isRead(request) ? read(what, path, request) : json(200, write(what, path, request, body));
        } catch (ApiException e) {
            return refusal(request, e);
        } catch (KeeperException e) {
            return refusal(request, ApiException.of(e, path));
        }
    }

    private JsonNode write(String what, String path, HttpRequest request, Bytes body)
            throws ApiException, KeeperException, InterruptedException {
        RequestParameters.requirePath(path);
        if (what.equals("sessions") && request.method().equals("DELETE")) {
            return clients.end(credentials(request), RequestParameters.parameter(request, "session", ""));
        }
        try (SessionPool.Session session = callers.session(credentials(request))) {
            return writes.answer(session.client(), what, path, request, body).put(Outcome.FIELD, Outcome.DONE.id());
        }
    }

    private HttpAnswer read(String what, String path, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        JsonNode reported = ofServers(what, request);
        if (reported != null) {
            return json(request, reported);
        }
        RequestParameters.requirePath(path);
        if (what.equals("events")) {
            return events(path, request);
        } else if (what.equals("identity")) {
            return json(request, identity(path, request));
        }
        try (SessionPool.Session session = callers.session(reader(request))) {
            return look(what, path, request, session.client());
        }
    }

    private JsonNode identity(String path, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        List<Credentials> all = credentials(request);
        if (request.header(CREDENTIALS) == null || !all.getLast().scheme().equals("digest")) {
            throw ApiException.badRequest(CREDENTIALS + " must have the digest credentials to check");
        }
        String secret = all.getLast().secret().asUtf8();
        try (SessionPool.Session signedIn = callers.session(all)) {
            Writes.sync(signedIn.client());
            try (SessionPool.Session anonymous = callers.session(List.copyOf(all.subList(0, all.size() - 1)))) {
                return PasswordCheck.run(
                        signedIn.client(), anonymous.client(), secret.substring(0, secret.indexOf(':')), path);
            } catch (ApiException | KeeperException e) {
                return PasswordCheck.withoutComparison();
            }
        }
    }

    private HttpAnswer events(String path, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        String election = request.parameter("leader");
        if (election != null) {
            RequestParameters.requirePath(election);
            return streams.leadership(reader(request), election);
        } else if (request.parameter("path") == null) {
            return streams.elections();
        }
        // A browser reconnects with the original URL and adds this header, so the header takes precedence over "from".
        String lastId = request.header("Last-Event-ID");
        return lastId == null
                ? streams.changes(reader(request), path, request.parameter("from"), true)
                : streams.changes(reader(request), path, lastId, false);
    }

    /** Handles the endpoints that work without a ZooKeeper session; returns null for all others. */
    private @Nullable JsonNode ofServers(String what, HttpRequest request) throws ApiException, InterruptedException {
        return switch (what) {
            case "openapi.json" -> description();
            case "overview" ->
                monitor.overviewJson()
                        .put("writable", mayWrite)
                        .put("playground", playground != null)
                        .put("history", history.isAvailable());
            case "playground" -> play(request);
            case "load" -> load(request);
            case "members" -> monitor.overview().members();
            case "elections" -> monitor.elections();
            case "sessions" -> sessions(request);
            default -> what.startsWith(ELECTION) ? election(what.substring(ELECTION.length())) : null;
        };
    }

    private JsonNode sessions(HttpRequest request) throws ApiException, InterruptedException {
        requireMonitor(request);
        if (server != null
                && ServerWords.areNeeded(server)
                && !server.mayListSessions(ChangeLog.proofs(credentials(request)))) {
            throw new ApiException(
                    403,
                    "NOAUTH",
                    "only the superuser can see the clients. To show them to everyone: " + Clients.WHITELIST_ADVICE);
        }
        Clients.Query query = new Clients.Query(
                RequestParameters.parameter(request, "find", ""),
                RequestParameters.count(request, "ephemerals", Clients.MAX_EPHEMERALS, Clients.MAX_EPHEMERALS),
                "true".equals(request.parameter("watches")));
        VisiblePaths visible = new VisiblePaths(callers, reader(request));
        return withOmission(clients.json(query, visible).put("mayEnd", mayWrite && clients.mayEnd()), visible);
    }

    /** The hosting server gives the console its complete lists of clients. A standalone console gets only what its own identity may see. */
    private void requireMonitor(HttpRequest request) throws ApiException {
        if (server != null && !server.mayMonitor(ChangeLog.proofs(credentials(request)))) {
            throw new ApiException(
                    403,
                    "NOAUTH",
                    "applications are isolated, so only an administrator or a monitor can see the clients; log in as one");
        }
    }

    private static JsonNode withOmission(ObjectNode response, VisiblePaths visible) {
        String omission = visible.omission();
        if (omission != null) {
            response.withArrayProperty("omissions").add(omission);
        }
        return response;
    }

    private JsonNode load(HttpRequest request) throws ApiException, InterruptedException {
        requireMonitor(request);
        int limit = RequestParameters.count(request, "limit", 10, EnsembleLoad.MAX_ROWS);
        Usage.Measure measure;
        try {
            measure = EnsembleLoad.measure(RequestParameters.parameter(request, "sort", "requests"));
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("sort: " + e.getMessage());
        }
        VisiblePaths visible = new VisiblePaths(callers, reader(request));
        return withOmission(monitor.load(measure, limit, visible), visible);
    }

    private JsonNode play(HttpRequest request) throws ApiException {
        PlaygroundRunner place = playground;
        if (place == null) {
            throw new ApiException(
                    403,
                    "NO_PLAYGROUND",
                    "the playground is not available on a server's admin port;" + " run 'matriarch console'");
        }
        return place.run(
                new Playground.Ensemble(
                        RequestParameters.number(request, "seed", 1),
                        RequestParameters.number(request, "servers", 5),
                        RequestParameters.number(request, "clients", 0)),
                RequestParameters.parameter(request, "happenings", ""),
                request.parameter("election"));
    }

    private JsonNode description() {
        try (InputStream file = Api.class.getResourceAsStream("openapi.json")) {
            return Json.MAPPER.readTree(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read openapi.json from the jar", e);
        }
    }

    private HttpAnswer look(String what, String path, HttpRequest request, BatchClient client)
            throws ApiException, KeeperException, InterruptedException {
        boolean isRaw = RequestParameters.parameter(request, "raw", "false").equals("true");
        return switch (what) {
            case "znode" -> isRaw ? raw(client.getData(path, false, null)) : json(request, znodes.one(client, path));
            case "znodes" ->
                json(
                        request,
                        znodes.children(
                                client,
                                request::reserveMemory,
                                path,
                                new Znodes.Page(
                                        RequestParameters.number(request, "limit", 100),
                                        request.parameter("after"),
                                        RequestParameters.parameter(request, "find", ""),
                                        RequestParameters.parameter(request, "data", "false")
                                                .equals("true"))));
            case "history" ->
                json(
                        request,
                        history.page(
                                client, reader(request), path, request.parameter("until"), request::reserveMemory));
            case "history/data" ->
                json(
                        request,
                        history.data(client, reader(request), path, RequestParameters.parameter(request, "zxid", "")));
            case "candidates" ->
                json(
                        request,
                        request.parameter("path") == null
                                ? candidates.list(
                                        client, () -> clients.queues(new VisiblePaths(callers, reader(request))))
                                : candidates.at(client, path));
            case "leader" -> leader(request, ElectionQueue.readLeader(client, path), isRaw);
            default -> throw new ApiException(404, "NOTHING_HERE", "unknown endpoint " + PREFIX + what);
        };
    }

    private JsonNode election(String id) throws ApiException {
        ElectionHistory electionHistory = monitor.electionHistory();
        ObjectNode election = electionHistory.election(id);
        if (election == null) {
            throw new ApiException(404, "NO_ELECTION", "election " + id + " was not found in any server's journal");
        }
        return election;
    }

    private HttpAnswer leader(HttpRequest request, ElectionQueue line, boolean isRaw) throws ApiException {
        CandidateZnode leader = line.leader();
        if (leader == null) {
            throw new ApiException(404, "NO_LEADER", "there are no candidates under " + line.path());
        } else if (isRaw) {
            return raw(leader.data().toByteArray());
        }
        ObjectNode node = Json.MAPPER.createObjectNode();
        CandidateJson.into(node, leader);
        return json(request, node);
    }

    // --- credentials and parameters ---

    private List<Credentials> reader(HttpRequest request) throws ApiException {
        List<Credentials> own = credentials(request);
        return own.isEmpty() ? callers.defaultCredentials() : own;
    }

    private static List<Credentials> credentials(HttpRequest request) throws ApiException {
        List<Credentials> all = new ArrayList<>();
        if (!request.identities().isEmpty()) {
            Stream.concat(
                            request.identities().stream().map(PageServer.Proof::of),
                            Stream.of(PageServer.Proof.issuedAt(request.issuedSeconds())))
                    .forEach(proof -> all.add(Credentials.of(proof.scheme(), proof.secret())));
        }
        String text = request.header(CREDENTIALS);
        if (text != null) {
            all.add(CredentialsHeader.parse(text));
        }
        return all;
    }

    // --- responses ---

    HttpAnswer refusal(HttpRequest request, BodyTooLargeException why) {
        return refusal(request, limit.tooLarge("The request is too large: " + why.getMessage()));
    }

    /** Limits each of the caches. */
    void limitCaches(long bytes) {
        znodes.limitCache(bytes);
        streams.limitCache(bytes);
    }

    HttpAnswer refusal(HttpRequest request, ApiException why) {
        ObjectNode body =
                Json.MAPPER.createObjectNode().put("error", why.code()).put("message", why.getMessage());
        return json(
                why.status(),
                isRead(request) ? body : body.put(Outcome.FIELD, why.outcome().id()));
    }

    /** Responds to a read. Escaping can make JSON six times larger than the data, so the memory is reserved first. */
    private HttpAnswer json(HttpRequest request, JsonNode node) {
        DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream());
        writeJson(counter, node);
        request.reserveMemory(counter.size());
        return json(200, node, counter.size());
    }

    private HttpAnswer json(int status, JsonNode node) {
        return json(status, node, 0);
    }

    private HttpAnswer json(int status, JsonNode node, int expectedBytes) {
        ResponseBuffer buffer = new ResponseBuffer(expectedBytes);
        writeJson(buffer, node);
        return new HttpAnswer(
                status, Map.of("Content-Type", "application/json", "Cache-Control", "no-store"), buffer.bytes());
    }

    private void writeJson(OutputStream out, JsonNode node) {
        Json.MAPPER.writeValue(out, node);
    }

    /** Exposes what was written without a copy. */
    private static final class ResponseBuffer extends ByteArrayOutputStream {
        ResponseBuffer(int capacity) {
            super(capacity);
        }

        Bytes bytes() {
            return Bytes.wrap(buf, 0, count);
        }
    }

    /** Returns data unchanged, as an attachment so that a browser never renders untrusted content. */
    private static HttpAnswer raw(byte @Nullable [] data) {
        return new HttpAnswer(
                200,
                Map.of(
                        "Content-Type",
                        "application/octet-stream",
                        "Content-Disposition",
                        "attachment",
                        "Cache-Control",
                        "no-store"),
                Bytes.wrap(data == null ? new byte[0] : data));
    }
}
