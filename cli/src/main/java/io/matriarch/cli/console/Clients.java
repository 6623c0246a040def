package io.matriarch.cli.console;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.Credentials;
import io.matriarch.cli.ensemble.status.EnsembleOverview;
import io.matriarch.server.admin.PageServer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists connected clients, busiest first and the console itself last. The data comes from {@code cons} and {@code dump}. */
final class Clients {
    /** Matches a line of {@code cons}: {@code /10.0.0.7:4122[1](queued=0,recved=12,sent=12,sid=0x1000a,…,to=30000,…)}. */
    private static final Pattern LINE = Pattern.compile("^ *\\S*?/(\\S+)\\[\\d+]\\((.*)\\)$");

    private static final int MAX_LISTED = 1000;

    /** Watches are reported for at most this many sessions, because listing them is expensive for a server. */
    private static final int MAX_WATCHING = 10;

    private static final int MAX_WATCHES = 1000;

    private final EnsembleMonitor observation;
    private final SessionPool ownSessions;
    private final @Nullable PageServer server;
    private final JsonMapper mapper = new JsonMapper();
    private final CachedValue<List<Client>> clients = new CachedValue<>(2_000, this::read);
    private Map<String, Client> before = Map.of();
    private List<String> untold = List.of();
    private Map<String, List<String>> ephemerals = Map.of();

    /** One connection. {@code requests} is the rate per second since the previous poll, or -1 on the first poll. */
    private record Client(String address, String server, Map<String, String> fields, long atNanos, double requests) {
        long field(String name) {
            String text = fields.getOrDefault(name, "");
            return text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
        }

        String session() {
            return fields.getOrDefault("sid", "");
        }
    }

    /** Creates the list. {@code server} is the server that hosts the console, or null for a standalone console. */
    Clients(EnsembleMonitor observation, SessionPool ownSessions, @Nullable PageServer server) {
        this.observation = observation;
        this.ownSessions = ownSessions;
        this.server = server;
    }

    private List<Client> read() throws ApiException {
        EnsembleOverview outlook = observation.outlook();
        List<Client> found = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        Map<String, List<String>> owned = null;
        for (Address server : outlook.answering()) {
            String answer = observation.ask(server, "cons");
            if (answer == null) {
                silent.add(server.toString());
                continue;
            }
            answer.lines().forEach(line -> {
                Matcher parts = LINE.matcher(line);
                if (parts.matches()) {
                    found.add(client(parts.group(1), server.toString(), parts.group(2)));
                }
            });
            String dump = owned == null ? observation.ask(server, "dump") : null;
            owned = dump == null ? owned : owners(dump);
        }
        found.removeIf(client -> client.session().isEmpty());
        found.sort(Comparator.comparingDouble(Client::requests).reversed().thenComparing(Client::address));
        Map<String, Client> now = new HashMap<>();
        found.forEach(client -> now.put(client.session(), client));
        before = now;
        untold = silent;
        ephemerals = owned == null ? Map.of() : owned;
        return found;
    }

    private Client client(String address, String server, String text) {
        Map<String, String> fields = new HashMap<>();
        for (String field : text.split(",")) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(field.substring(0, equals), field.substring(equals + 1));
            }
        }
        Client now = new Client(address, server, fields, System.nanoTime(), -1);
        Client last = before.get(now.session());
        if (last == null || last.field("recved") > now.field("recved")) {
            return now;
        }
        double seconds = Math.max(1, now.atNanos() - last.atNanos()) / 1e9;
        return new Client(
                address, server, fields, now.atNanos(), (now.field("recved") - last.field("recved")) / seconds);
    }

    /** Parses the output of {@code dump} into paths by session id. */
    private static Map<String, List<String>> owners(String dump) {
        Map<String, List<String>> owners = new TreeMap<>();
        String owner = "";
        for (String line : dump.lines().toList()) {
            if (line.startsWith("0x") && line.endsWith(":")) {
                owner = line.substring(0, line.length() - 1);
            } else if (line.startsWith("\t/") && !owner.isEmpty()) {
                owners.computeIfAbsent(owner, none -> new ArrayList<>()).add(line.substring(1));
            } else {
                owner = "";
            }
        }
        return owners;
    }

    /**
     * Returns the clients whose address, session id or ephemeral paths contain {@code find}.
     *
     * @param isWatching whether to include the watches of the first few matches
     */
    ObjectNode json(String find, boolean isWatching) throws ApiException {
        List<Client> all = new ArrayList<>(clients.get());
        Set<String> own = ownSessions.sessionIds();
        all.sort(Comparator.comparing(client -> own.contains(client.session())));
        Map<String, List<String>> owned = ephemerals;
        ObjectNode root = mapper.createObjectNode();
        root.put("total", all.size());
        root.put(
                "consoleSessions",
                all.stream().filter(client -> own.contains(client.session())).count());
        ArrayNode list = root.putArray("sessions");
        int matching = 0;
        for (Client client : all) {
            List<String> paths = owned.getOrDefault(client.session(), List.of());
            boolean isWanted = client.address().contains(find)
                    || client.session().contains(find)
                    || paths.stream().anyMatch(path -> path.contains(find));
            matching += isWanted ? 1 : 0;
            if (isWanted && matching <= MAX_LISTED) {
                one(list.addObject().put("console", own.contains(client.session())), client, paths);
                if (isWatching && matching <= MAX_WATCHING) {
                    watches((ObjectNode) list.get(matching - 1), client);
                }
            }
        }
        root.put("matching", matching);
        ArrayNode silent = root.putArray("notTold");
        untold.forEach(silent::add);
        return root;
    }

    private static void one(ObjectNode node, Client client, List<String> paths) {
        node.put("client", client.address())
                .put("session", client.session())
                .put("server", client.server())
                .put("timeoutMillis", client.field("to"))
                .put("establishedMillis", client.field("est"))
                .put("lastAnswerMillis", client.field("lresp"))
                .put("requestsPerSecond", client.requests() < 0 ? null : (Double) rounded(client.requests()))
                .put("latencyMillis", client.field("avglat"))
                .put("maxLatencyMillis", client.field("maxlat"))
                .put("queued", client.field("queued"));
        ArrayNode owned = node.putArray("ephemerals");
        paths.stream().limit(100).forEach(owned::add);
        node.put("ephemeralCount", paths.size());
    }

    /** Adds the client's watches to {@code node}, or null if its server does not report them. */
    private void watches(ObjectNode node, Client client) {
        List<String> paths = null;
        if (server != null) {
            paths = ChangeLog.await(server.watchesOf(ChangeLog.parseSessionId(client.session())), null);
        }
        String answer = paths == null ? observation.ask(Address.parse(client.server()), "wchc") : null;
        if (answer != null && !answer.contains("not in the whitelist")) {
            paths = owners(answer.replaceAll("(?m)^(0x\\w+)$", "$1:")).getOrDefault(client.session(), List.of());
        }
        if (paths == null) {
            node.putNull("watches");
        } else {
            ArrayNode watched = node.putArray("watches");
            paths.stream().limit(MAX_WATCHES).forEach(watched::add);
        }
    }

    /** Returns whether this console can close sessions. That requires a server, because the client API cannot do it. */
    boolean mayEnd() {
        return server != null;
    }

    /** Closes a session, which deletes its ephemeral znodes. */
    ObjectNode end(List<Credentials> caller, String session) throws ApiException {
        if (server == null) {
            throw new ApiException(
                    501, "NOT_HERE", "only the console on a Matriarch server's admin port can close sessions");
        } else if (!session.matches("0x[0-9a-f]{1,16}")) {
            throw ApiException.badRequest("session must be a hexadecimal id, such as 0x100001234560000");
        }
        PageServer.End end =
                ChangeLog.await(server.endSession(ChangeLog.proofs(caller), ChangeLog.parseSessionId(session)), null);
        if (end == null) {
            throw new ApiException(503, "NO_SERVER", "the server did not respond in time");
        }
        return switch (end) {
            case BEGUN -> mapper.createObjectNode().put("session", session);
            case UNKNOWN -> throw new ApiException(404, "NO_SESSION", "session " + session + " does not exist");
            case REFUSED ->
                throw new ApiException(
                        403,
                        "NOAUTH",
                        "closing a session requires all permissions on the root znode; if ACLs or required authentication restrict clients,"
                                + " it requires the super user or a user that the root's ACL names");
        };
    }

    private static double rounded(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
