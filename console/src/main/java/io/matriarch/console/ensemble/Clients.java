package io.matriarch.console.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.session.WordListing;
import io.matriarch.admin.status.EnsembleOverview;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.access.VisiblePaths;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.console.znode.Writes;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.json.Json;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists connected clients, busiest first and the console itself last. The data comes from {@code cons} and {@code dump}. */
public final class Clients {
    /** Names the words of all views, so that one rolling restart is enough. */
    public static final String WHITELIST_ADVICE = "Append cons,dump,busy,wchc to the value of 4lw.commands.whitelist.";

    private static final int MAX_LISTED = 1000;
    public static final int MAX_EPHEMERALS = 100;

    /** Watches are reported for at most this many sessions, because listing them is expensive for a server. */
    private static final int MAX_WATCHING = 10;

    private static final int MAX_WATCHES = 1000;

    private final EnsembleMonitor monitor;
    private final SessionPool ownSessions;
    private final @Nullable PageServer server;
    private final CachedValue<Listing> listing = new CachedValue<>(2_000, this::read);
    private Map<String, Client> before = Map.of();

    /**
     * The result of one poll, before any ACL is applied.
     *
     * @param untold the servers that rejected {@code cons}
     */
    private record Listing(
            List<Client> clients,
            SessionPaths ephemerals,
            Map<String, Integer> positions,
            List<String> untold,
            List<String> omissions) {}

    /**
     * A request for the list.
     *
     * @param find a substring of the address, the session id or a visible ephemeral path
     * @param maxEphemerals the number of paths to list for each session
     * @param isWatching whether to include the watches of the first few matches
     */
    public record Query(String find, int maxEphemerals, boolean isWatching) {}

    /** One connection. {@code requests} is the rate per second since the previous poll, or -1 on the first poll. */
    private record Client(WordListing.Connection connection, Address server, long atNanos, double requests) {
        long field(String name) {
            return connection.number(name);
        }

        String address() {
            return connection.address();
        }

        long id() {
            return connection.sessionId();
        }

        String session() {
            return Hex.of(id());
        }
    }

    /** Creates the list. {@code server} is the server that hosts the console, or null for a standalone console. */
    public Clients(EnsembleMonitor monitor, SessionPool ownSessions, @Nullable PageServer server) {
        this.monitor = monitor;
        this.ownSessions = ownSessions;
        this.server = server;
    }

    private Listing read() throws ApiException {
        EnsembleOverview overview = monitor.overview();
        List<Client> found = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        String dump = null;
        for (Address server : overview.answering()) {
            String answer = monitor.sendWord(server, "cons");
            if (answer == null) {
                silent.add(server.toString());
                continue;
            }
            WordListing.parseConnections(answer).forEach(connection -> found.add(client(connection, server)));
            dump = dump == null ? monitor.sendWord(server, "dump") : dump;
        }
        found.sort(Comparator.comparingDouble(Client::requests).reversed().thenComparing(Client::address));
        Map<String, Client> now = new HashMap<>();
        found.forEach(client -> now.put(client.session(), client));
        before = now;
        List<String> omissions = new ArrayList<>(overview.omissions());
        if (!silent.isEmpty()) {
            omissions.add("No client list from " + String.join(", ", silent) + ". "
                    + (server != null && (server.isolates() || server.isTlsOnly()) && !found.isEmpty()
                            ? "The built-in console cannot query these admin ports as a member; run 'matriarch console'."
                            : WHITELIST_ADVICE));
        }
        if (server == null && overview.isIsolated()) {
            omissions.add("The servers list other applications' clients only if the console has the certificate"
                    + " of an administrator or a monitor.");
        }
        if (dump == null && silent.size() < overview.answering().size()) {
            omissions.add("No server lists its ephemeral znodes. " + WHITELIST_ADVICE);
        }
        SessionPaths ephemerals = new SessionPaths(dump == null ? "" : dump);
        return new Listing(found, ephemerals, ephemerals.positions(), silent, omissions);
    }

    private Client client(WordListing.Connection connection, Address server) {
        Client now = new Client(connection, server, System.nanoTime(), -1);
        Client last = before.get(now.session());
        if (last == null || last.field("recved") > now.field("recved")) {
            return now;
        }
        double seconds = Math.max(1, now.atNanos() - last.atNanos()) / 1e9;
        return new Client(connection, server, now.atNanos(), (now.field("recved") - last.field("recved")) / seconds);
    }

    /** Returns the clients that match the query, with the paths that the caller may see. */
    public ObjectNode json(Query query, VisiblePaths visible) throws ApiException, InterruptedException {
        Listing now = listing.get();
        // The search must not confirm a hidden name, so it sees only visible paths.
        Set<String> hits = query.find().isEmpty()
                ? Set.of()
                : Set.copyOf(visible.ofRecent(now.clients().stream()
                        .flatMap(client -> now.ephemerals().of(client.id()).stream())
                        .filter(path -> path.contains(query.find()))
                        .toList()));
        Set<String> own = ownSessions.sessionIds();
        Client owner = owner(now, hits, query.find());
        List<Client> matching = now.clients().stream()
                .filter(client -> client.address().contains(query.find())
                        || client.session().contains(query.find())
                        || now.ephemerals().of(client.id()).stream().anyMatch(hits::contains))
                .sorted(Comparator.comparing((Client client) -> !client.equals(owner))
                        .thenComparing(client -> own.contains(client.session())))
                .toList();
        List<Client> listed = first(matching, MAX_LISTED);
        visible.check(listed.stream()
                .flatMap(client -> first(now.ephemerals().of(client.id()), query.maxEphemerals()).stream())
                .toList());
        ObjectNode root =
                Json.MAPPER.createObjectNode().put("total", now.clients().size());
        root.put(
                "consoleSessions",
                now.clients().stream()
                        .filter(client -> own.contains(client.session()))
                        .count());
        ArrayNode list = root.putArray("sessions");
        for (Client client : listed) {
            ObjectNode node = list.addObject().put("console", own.contains(client.session()));
            one(node, client);
            List<String> owned = now.ephemerals().of(client.id());
            List<String> checked = first(owned, query.maxEphemerals());
            List<String> readable = visible.ofRecent(checked);
            List<String> shown = Stream.concat(
                            owned.stream()
                                    .filter(hits::contains)
                                    .sorted(Comparator.comparing(path -> !isAt(now, path, query.find()))),
                            readable.stream())
                    .distinct()
                    .limit(query.maxEphemerals())
                    .toList();
            shown.forEach(node.putArray("ephemerals")::add);
            ArrayNode positions = node.putArray("positions");
            shown.forEach(path -> positions.add(now.positions().get(path)));
            node.put("ephemeralCount", owned.size()).put("hiddenEphemerals", checked.size() - readable.size());
            if (query.isWatching() && list.size() <= MAX_WATCHING) {
                watches(node, client, visible);
            }
        }
        root.put("matching", matching.size());
        if (owner != null) {
            root.putObject("owner")
                    .put("session", owner.session())
                    .put("client", owner.address())
                    .put(
                            "waiting",
                            hits.contains(query.find()) ? null : (Long) waiting(now, hits, query.find(), owner));
        }
        now.untold().forEach(root.putArray("notTold")::add);
        now.omissions().forEach(root.putArray("omissions")::add);
        return root;
    }

    /** Returns the client that owns the znode {@code wanted}, or the first sequential child of it. */
    private static @Nullable Client owner(Listing now, Set<String> visible, String wanted) {
        return now.clients().stream()
                .filter(client -> now.ephemerals().of(client.id()).stream()
                        .filter(path -> visible.contains(path) && isAt(now, path, wanted))
                        .anyMatch(path -> path.equals(wanted) || now.positions().getOrDefault(path, -1) == 0))
                .findFirst()
                .orElse(null);
    }

    private static long waiting(Listing now, Set<String> visible, String wanted, Client owner) {
        return now.clients().stream()
                .filter(client -> !client.equals(owner))
                .filter(client -> now.ephemerals().of(client.id()).stream()
                        .anyMatch(path -> visible.contains(path) && isAt(now, path, wanted)))
                .count();
    }

    /** Returns whether {@code path} is {@code wanted}, or an entry in its queue. */
    private static boolean isAt(Listing now, String path, String wanted) {
        return path.equals(wanted)
                || (now.positions().containsKey(path)
                        && ZnodePath.parentOrRoot(path).equals(wanted));
    }

    /** Returns the visible znodes that have sequential ephemeral children. The list is empty unless a server allows {@code dump}. */
    public List<String> queues(VisiblePaths visible) throws ApiException, InterruptedException {
        List<String> heads = listing.get().positions().entrySet().stream()
                .filter(entry -> entry.getValue() == 0)
                .map(Map.Entry::getKey)
                .sorted()
                .limit(MAX_LISTED)
                .toList();
        return visible.ofRecent(heads).stream().map(ZnodePath::parentOrRoot).toList();
    }

    private static <T> List<T> first(List<T> all, int limit) {
        return all.subList(0, Math.min(limit, all.size()));
    }

    private static void one(ObjectNode node, Client client) {
        node.put("client", client.address())
                .put("session", client.session())
                .put("server", client.server().toString())
                .put("timeoutMillis", client.field("to"))
                .put("establishedMillis", client.field("est"))
                .put("lastAnswerMillis", client.field("lresp"))
                .put("requestsPerSecond", client.requests() < 0 ? null : (Double) rounded(client.requests()))
                .put("latencyMillis", client.field("avglat"))
                .put("maxLatencyMillis", client.field("maxlat"))
                .put("queued", client.field("queued"));
    }

    /** Adds the client's watches to {@code node}, or null if its server does not report them. */
    private void watches(ObjectNode node, Client client, VisiblePaths visible) throws InterruptedException {
        List<String> paths = null;
        if (server != null) {
            paths = ChangeLog.await(server.watchesOf(client.id()), null);
        }
        String answer = paths == null ? monitor.sendWord(client.server(), "wchc") : null;
        if (answer != null && !answer.contains("not in the whitelist")) {
            paths = new SessionPaths(answer).of(client.id());
        }
        if (paths == null) {
            node.putNull("watches");
        } else {
            List<String> checked = first(paths, MAX_WATCHES);
            List<String> shown = visible.ofWatched(checked);
            shown.forEach(node.putArray("watches")::add);
            node.put("hiddenWatches", checked.size() - shown.size());
        }
    }

    /** Returns whether this console can close sessions. That requires a server, because the client API cannot do it. */
    public boolean mayEnd() {
        return server != null;
    }

    /** Closes a session, which deletes its ephemeral znodes. */
    public ObjectNode end(List<Credentials> caller, String session) throws ApiException, InterruptedException {
        if (server == null) {
            throw new ApiException(
                    501, "NOT_HERE", "only the console on a Matriarch server's admin port can close sessions");
        } else if (!session.matches("0x[0-9a-f]{1,16}")) {
            throw ApiException.badRequest("session must be a hexadecimal id, such as 0x100001234560000");
        }
        boolean wasServing = isSynced(caller);
        PageServer.End end =
                ChangeLog.await(server.endSession(ChangeLog.proofs(caller), ChangeLog.parseSessionId(session)), null);
        if (end == null) {
            throw new ApiException(503, "NO_SERVER", "the server did not respond in time", Outcome.UNKNOWN);
        }
        return switch (end) {
            // The sync follows the close through the same server, so it returns after the close is committed.
            case BEGUN ->
                Json.MAPPER
                        .createObjectNode()
                        .put("session", session)
                        .put(Outcome.FIELD, (wasServing && isSynced(caller) ? Outcome.DONE : Outcome.UNKNOWN).id());
            case UNKNOWN -> throw new ApiException(404, "NO_SESSION", "session " + session + " does not exist");
            case REFUSED ->
                throw new ApiException(
                        403,
                        "NOAUTH",
                        server.isolates()
                                ? "applications are isolated, so only an administrator can close a session"
                                : "closing a session requires all permissions on the root znode;"
                                        + " if ACLs or required authentication restrict clients,"
                                        + " it requires the super user or a user that the root's ACL names");
        };
    }

    private boolean isSynced(List<Credentials> caller) throws InterruptedException {
        try (SessionPool.Session session = ownSessions.session(caller)) {
            Writes.sync(session.client());
            return true;
        } catch (ApiException | KeeperException e) {
            return false;
        }
    }

    private static double rounded(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
