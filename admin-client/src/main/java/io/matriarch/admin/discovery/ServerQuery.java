package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.json.Json;
import io.matriarch.server.json.JsonLine;
import io.matriarch.server.metrics.ChildListMonitor;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Queries one server. Tries {@code peer}, which only Matriarch supports, and falls back to {@code srvr}, {@code mntr} and {@code conf}. */
final class ServerQuery {
    private static final String WARNING_PREFIX = "WARNING: ";
    private static final Map<String, PeerState> MODES =
            Map.of("leader", PeerState.LEADING, "follower", PeerState.FOLLOWING, "observer", PeerState.OBSERVING);

    private final Network network;

    /** The parts of the response to {@code peer} that are not in {@link PeerAnswer}. */
    private static final class Details {
        final List<String> warnings = new ArrayList<>();
        final Map<String, String> sizes = new TreeMap<>();
        final List<OverloadCount> overload = new ArrayList<>();
        final List<Long> lagging = new ArrayList<>();
        final List<String> advisories = new ArrayList<>();
        ServerReport.@Nullable Protection protection;
        EnsembleId ensemble = EnsembleId.NONE;
    }

    ServerQuery(Network network) {
        this.network = network;
    }

    /** Queries a server. Does not throw: a failure is recorded in the report. */
    ServerReport report(Address address, @Nullable Long sid) {
        try {
            Details details = new Details();
            ServerReport report = queryPeer(address, details);
            return report != null ? report : querySrvr(address, sid, details);
        } catch (IOException e) {
            return ServerReport.unreachable(address, sid, QueryFailure.of(e));
        }
    }

    /** Returns the warnings of a Matriarch server; none if it does not respond. */
    List<String> warnings(Address address) {
        Details details = new Details();
        try {
            ServerReport _ = queryPeer(address, details);
        } catch (IOException e) {
            // The caller reports an unreachable server.
        }
        return details.warnings;
    }

    /** A server's id and the membership that it knows. */
    record Identity(long sid, Configuration members) {}

    /** Returns the newest membership that {@code servers} know, or null if none provides it, as before ZooKeeper 3.5. */
    static @Nullable Configuration members(List<ServerReport> servers) {
        Configuration newest = newest(servers);
        if (newest != null && servers.stream().anyMatch(server -> server.isServing() && server.standing() != null)) {
            return newest;
        }
        // A server that is not serving may have missed a reconfiguration.
        return servers.stream()
                .filter(ServerReport::isServing)
                .map(server -> server.view().members())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(newest);
    }

    /** Returns the newest membership in the responses to {@code peer}, or null. */
    static @Nullable Configuration newest(List<ServerReport> servers) {
        return servers.stream()
                .filter(server -> server.standing() != null)
                .map(server -> server.view().members())
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(Configuration::version))
                .orElse(null);
    }

    private static @Nullable Configuration parseMembers(String text) {
        try {
            return Configuration.parse(text);
        } catch (MalformedException e) {
            return null; // the server runs another release
        }
    }

    /** Returns the identity of a server, or null if its view does not have it. */
    static @Nullable Identity identity(ServerReport server) {
        Configuration members = server.view().members();
        if (members == null) {
            return null;
        } else if (server.standing() != null) {
            return new Identity(Objects.requireNonNull(server.sid()), members);
        }
        // Compat: the highest byte of a session id is the lowest byte of the id of the server that created it.
        long lowByte = server.view().sessionId() >>> 56;
        List<Long> matches = members.members().keySet().stream()
                .map(ServerId::value)
                .filter(sid -> (sid & 0xff) == lowByte)
                .toList();
        return new Identity(matches.size() == 1 ? matches.get(0) : lowByte, members);
    }

    /** Reads the view of a serving member that does not support {@code peer}, through a session. */
    OwnView readView(Address address) {
        long sessionId = 0;
        Configuration members = null;
        try (ReadingSession session = ReadingSession.open(address, network)) {
            sessionId = session.id();
            Reply reply = session.call(new Request.GetData(DataTree.CONFIG, false));
            if (reply.body() instanceof Response.Data data && data.data() != null) {
                members = parseMembers(data.data().asUtf8());
            }
        } catch (CannotVerifyException e) {
            // The membership stays unknown.
        }
        return new OwnView(EnsembleId.NONE, members, sessionId);
    }

    /**
     * Returns whether two addresses lead to one standalone server. Such a server has no id, and separate servers can have equal zxids. So
     * this method opens a session at one address, and checks that the transaction appears at the other.
     */
    boolean isOneStandaloneServer(Address one, Address other) throws IOException, CannotVerifyException {
        long first = lastZxid(one);
        long before = lastZxid(other);
        if (before < first || lastZxid(one) < before) {
            return false;
        }
        ReadingSession.open(one, network).close();
        long after = lastZxid(other);
        return before < after && after <= lastZxid(one);
    }

    private long lastZxid(Address address) throws IOException {
        return zxid(lines(FourLetterWord.send(network, address, "srvr"), ": ").getOrDefault("Zxid", ""))
                .value();
    }

    private static EnsembleId ensembleId(String hex) {
        return hex.matches("\\p{XDigit}{1,16}") ? new EnsembleId(Long.parseUnsignedLong(hex, 16)) : EnsembleId.NONE;
    }

    /** Returns null if the server does not support {@code peer}. Fills {@code details} in either case. */
    private @Nullable ServerReport queryPeer(Address address, Details details) throws IOException {
        long beganNanos = System.nanoTime();
        String answer;
        try {
            answer = FourLetterWord.send(network, address, "peer");
        } catch (TlsMismatchException | SocketTimeoutException | UnknownHostException e) {
            throw e; // another word would fail in the same way, and double the wait
        } catch (IOException e) {
            // Compat: ZooKeeper resets the connection on an unknown command. The next command shows whether the server
            // is up.
            return null;
        }
        long tookMicros = (System.nanoTime() - beganNanos) / 1000;
        long hereMicros = System.currentTimeMillis() * 1000 - tookMicros / 2;
        try {
            JsonNode fields = Json.MAPPER.readTree(answer);
            fields.path("warnings").forEach(warning -> details.warnings.add(warning.asString("")));
            fields.path("overload").forEach(count -> addOverload(count.toString(), details));
            fields.path("lagging").forEach(sid -> details.lagging.add(sid.asLong(0)));
            fields.path("advisories").forEach(text -> details.advisories.add(text.asString("")));
            List<String> secrets = new ArrayList<>();
            fields.path("sessionSecrets").forEach(secret -> secrets.add(secret.asString("")));
            details.protection = secrets.isEmpty()
                    ? null
                    : new ServerReport.Protection(fields.path("isolation").asBoolean(false), secrets);
            details.ensemble = ensembleId(fields.path("ensembleId").asString(""));
            PeerAnswer standing = JsonLine.read(fields, PeerAnswer.class);
            for (String name : List.of("znodes", "treeHeapBytes", "treeLimitBytes")) {
                details.sizes.put(name, fields.path(name).asString(""));
            }
            return toReport(
                    address,
                    standing,
                    fields.path("atMicros").asLong(0) - hereMicros,
                    tookMicros / 2 + 1000,
                    details,
                    keeper(fields),
                    tree(details.sizes));
        } catch (JacksonException e) {
            answer.lines()
                    .filter(line -> line.startsWith(WARNING_PREFIX))
                    .forEach(line -> details.warnings.add(line.substring(WARNING_PREFIX.length())));
            answer.lines()
                    .filter(line -> line.startsWith(OverloadCount.LINE_PREFIX))
                    .forEach(line -> addOverload(line.substring(OverloadCount.LINE_PREFIX.length()), details));
            Map<String, String> lines = lines(answer, ": ");
            details.sizes.putAll(lines);
            String secrets = lines.get("sessionSecrets");
            if (secrets != null) {
                details.protection =
                        new ServerReport.Protection("true".equals(lines.get("isolation")), List.of(secrets.split(",")));
            }
            return null; // standalone, still starting, or another release
        }
    }

    private static void addOverload(String json, Details details) {
        try {
            details.overload.add(JsonLine.read(Json.MAPPER.readTree(json), OverloadCount.class));
        } catch (JacksonException e) {
            // The server runs another release. The rest of its response is still valid.
        }
    }

    private static ServerReport.@Nullable Keeper keeper(JsonNode fields) {
        List<String> flags = new ArrayList<>();
        fields.path("keeperFlags").forEach(flag -> flags.add(flag.asString("")));
        return fields.has("keeperEnabled")
                ? new ServerReport.Keeper(
                        fields.path("keeperEnabled").asBoolean(false),
                        flags,
                        fields.path("keeperReason").asString(""))
                : null;
    }

    private static ServerReport toReport(
            Address address,
            PeerAnswer standing,
            long aheadMicros,
            long errorMicros,
            Details details,
            ServerReport.@Nullable Keeper keeper,
            @Nullable TreeUsage tree) {
        ServerReport.FsyncLatency fsync = standing.forces() == 0
                ? null
                : new ServerReport.FsyncLatency(standing.forceMedianMicros(), standing.forceMaxMicros());
        return new ServerReport(
                address,
                standing.sid().value(),
                null,
                standing.version(),
                standing.state(),
                standing.isServing(),
                standing.currentEpoch(),
                standing.lastLogged(),
                standing.clients(),
                fsync,
                standing,
                aheadMicros,
                errorMicros,
                List.copyOf(details.warnings),
                keeper,
                tree,
                List.copyOf(details.overload),
                List.copyOf(details.lagging),
                List.copyOf(details.advisories),
                details.protection,
                new OwnView(details.ensemble, parseMembers(standing.config()), 0));
    }

    private ServerReport querySrvr(Address address, @Nullable Long sid, Details details) throws IOException {
        String response = FourLetterWord.send(network, address, "srvr");
        if (!response.toLowerCase(Locale.ROOT).contains("zookeeper")) {
            throw new IOException(
                    "the response to 'srvr' is not that of a Matriarch or ZooKeeper server: check the port");
        }
        Map<String, String> srvrFields = lines(response, ": ");
        Map<String, String> more = queryFields(address, "mntr", "\t");
        Map<String, String> conf = sid == null ? queryFields(address, "conf", "=") : Map.of();
        if (details.warnings.isEmpty()) {
            // The whitelist of a migrated server often lacks peer.
            details.warnings.addAll(ChildListMonitor.warningsFor(
                    orZero(number(more.get("zk_matriarch_child_list_max_bytes"))),
                    orZero(number(more.get("zk_matriarch_child_list_limit_bytes")))));
        }
        String mode = srvrFields.getOrDefault("Mode", "");
        boolean isStandalone = mode.equals("standalone");
        PeerState role = MODES.get(mode);
        Zxid zxid = zxid(srvrFields.getOrDefault("Zxid", ""));
        return new ServerReport(
                address,
                sid != null ? sid : number(conf.get("serverId")),
                null,
                srvrFields.getOrDefault("Zookeeper version", "?"),
                role == null && !isStandalone ? PeerState.LOOKING : role,
                role != null || isStandalone,
                zxid.epoch(),
                zxid,
                (int) Math.max(0, orZero(number(srvrFields.get("Connections"))) - 1),
                fsync(more),
                null,
                0,
                0,
                List.copyOf(details.warnings),
                null,
                details.sizes.containsKey("znodes") ? tree(details.sizes) : tree(srvrFields, more),
                List.copyOf(details.overload),
                List.copyOf(details.lagging),
                List.copyOf(details.advisories),
                details.protection,
                OwnView.UNKNOWN);
    }

    private static @Nullable TreeUsage tree(Map<String, String> sizes) {
        Long znodes = number(sizes.get("znodes"));
        return znodes == null
                ? null
                : new TreeUsage(znodes, number(sizes.get("treeHeapBytes")), number(sizes.get("treeLimitBytes")));
    }

    /** Compat: srvr counts the root twice. */
    private static @Nullable TreeUsage tree(Map<String, String> srvr, Map<String, String> mntr) {
        Long count = number(srvr.get("Node count"));
        return count == null
                ? null
                : new TreeUsage(
                        count - 1,
                        number(mntr.get("zk_matriarch_tree_heap_bytes")),
                        number(mntr.get("zk_matriarch_tree_heap_limit_bytes")));
    }

    private Map<String, String> queryFields(Address address, String word, String separator) {
        try {
            return lines(FourLetterWord.send(network, address, word), separator);
        } catch (IOException e) {
            return Map.of(); // not on the whitelist by default
        }
    }

    /** Compat: ZooKeeper reports fsync latency since 3.6, in whole milliseconds. */
    private static ServerReport.@Nullable FsyncLatency fsync(Map<String, String> metrics) {
        String average = metrics.get("zk_avg_fsynctime");
        Long max = number(metrics.get("zk_max_fsynctime"));
        try {
            return average == null || max == null
                    ? null
                    : new ServerReport.FsyncLatency(Math.round(Double.parseDouble(average) * 1000), max * 1000);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static Map<String, String> lines(String answer, String separator) {
        Map<String, String> lines = new TreeMap<>();
        answer.lines().forEach(line -> {
            int at = line.indexOf(separator);
            if (at > 0) {
                lines.putIfAbsent(
                        line.substring(0, at),
                        line.substring(at + separator.length()).strip());
            }
        });
        return lines;
    }

    private static Zxid zxid(String text) {
        try {
            return text.startsWith("0x") ? new Zxid(Long.parseUnsignedLong(text.substring(2), 16)) : Zxid.NONE;
        } catch (NumberFormatException e) {
            return Zxid.NONE;
        }
    }

    private static @Nullable Long number(@Nullable String text) {
        try {
            return text == null ? null : Long.valueOf(text.strip());
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static long orZero(@Nullable Long number) {
        return number == null ? 0 : number;
    }
}
