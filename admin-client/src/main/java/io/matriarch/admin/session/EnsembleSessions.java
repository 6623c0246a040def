package io.matriarch.admin.session;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sessions of a whole ensemble.
 *
 * @param rows ordered by ephemeral znodes and then by watches, largest first
 * @param gaps everything that could not be read
 */
public record EnsembleSessions(List<SessionRow> rows, List<Gap> gaps) {
    /** Something that a server has not reported. */
    public record Gap(String server, String reason) {
        /** Returns a gap for each member that has no known client address. */
        static List<Gap> ofUnasked(EnsembleReport report) {
            return report.unasked().stream()
                    .map(sid -> new Gap("server " + sid, "no client address of it responded; add one to --servers"))
                    .toList();
        }

        /** Adds the field {@code missing} to JSON output. */
        static void put(ObjectNode root, List<Gap> gaps) {
            ArrayNode missing = root.putArray("missing");
            gaps.forEach(gap -> missing.addObject().put("server", gap.server()).put("reason", gap.reason()));
        }
    }

    /** Queries all servers at the same time. */
    public static EnsembleSessions read(Network network, EnsembleReport report) {
        Map<ServerReport, CompletableFuture<ServerSessions>> queries = new LinkedHashMap<>();
        for (ServerReport server : report.servers()) {
            queries.put(server, CompletableFuture.supplyAsync(() -> read(network, server), Thread::startVirtualThread));
        }
        Map<String, ServerSessions> servers = new LinkedHashMap<>();
        queries.forEach((server, query) -> servers.put(server.address().toString(), query.join()));
        List<Gap> gaps = new ArrayList<>(Gap.ofUnasked(report));
        for (ServerReport server : report.servers()) {
            // Every server has all ephemeral znodes, so one dump is enough.
            if (servers.values().stream().noneMatch(ServerSessions::isComplete)
                    && AdminListing.obstacle(server) == null
                    && AdminListing.isZooKeeper(server)) {
                servers.computeIfPresent(server.address().toString(), (_, read) -> withDump(network, server, read));
            }
        }
        return merge(servers, gaps);
    }

    private static ServerSessions read(Network network, ServerReport server) {
        String obstacle = AdminListing.obstacle(server);
        if (obstacle != null) {
            return ServerSessions.unread("it was not read: " + obstacle);
        }
        try {
            return AdminListing.of(network, server).read(null);
        } catch (IOException noListing) {
            try {
                return new ServerSessions(
                        server.zxid().value(),
                        false,
                        WordListing.connections(network, server.address()),
                        List.of("the identities and watches of its clients are unknown: " + noListing.getMessage()));
            } catch (IOException noWord) {
                return ServerSessions.unread(
                        "its clients are unknown: " + noListing.getMessage() + ", and " + noWord.getMessage());
            }
        }
    }

    private static ServerSessions withDump(Network network, ServerReport server, ServerSessions read) {
        try {
            List<SessionRow> rows = new ArrayList<>(read.rows());
            WordListing.ephemerals(network, server.address())
                    .forEach((id, count) -> rows.add(new SessionRow(id, count, null)));
            return new ServerSessions(server.zxid().value(), true, rows, read.gaps());
        } catch (IOException e) {
            List<String> gaps = new ArrayList<>(read.gaps());
            gaps.add("the ephemeral znodes are unknown: " + e.getMessage());
            return new ServerSessions(read.zxid(), false, read.rows(), gaps);
        }
    }

    /** Takes the sessions and their znodes from the most recent server that has all of them, and each client from its own server. */
    static EnsembleSessions merge(Map<String, ServerSessions> servers, List<Gap> otherGaps) {
        List<Gap> gaps = new ArrayList<>();
        servers.forEach((server, read) -> read.gaps().forEach(reason -> gaps.add(new Gap(server, reason))));
        gaps.addAll(otherGaps);
        ServerSessions newest = servers.values().stream()
                .filter(ServerSessions::isComplete)
                .max(Comparator.comparingLong(ServerSessions::zxid))
                .orElse(null);
        Map<Long, SessionRow> byId = new HashMap<>();
        if (newest != null) {
            newest.rows().forEach(row -> byId.merge(row.id(), row, EnsembleSessions::combine));
        }
        for (ServerSessions read : servers.values()) {
            for (SessionRow row : read.rows()) {
                // Otherwise the session was closed after this server's state.
                if (newest == null || row.client() != null || byId.containsKey(row.id())) {
                    byId.merge(row.id(), row, EnsembleSessions::combine);
                }
            }
        }
        List<SessionRow> rows = byId.values().stream()
                .sorted(Comparator.<SessionRow>comparingLong(row -> -orZero(row.ephemerals()))
                        .thenComparingLong(row -> -orZero(watches(row)))
                        .thenComparingLong(SessionRow::id))
                .toList();
        return new EnsembleSessions(rows, gaps);
    }

    /** A client that moves may have a connection to two servers. The newer one counts. */
    private static SessionRow combine(SessionRow first, SessionRow other) {
        SessionRow.Client one = first.client();
        SessionRow.Client two = other.client();
        return new SessionRow(
                first.id(),
                first.ephemerals() == null ? other.ephemerals() : first.ephemerals(),
                one == null || (two != null && two.establishedMillis() > one.establishedMillis()) ? two : one);
    }

    private static @Nullable Long watches(SessionRow row) {
        SessionRow.Client client = row.client();
        return client == null ? null : client.watches();
    }

    private static long orZero(@Nullable Long count) {
        return count == null ? 0 : count;
    }

    /** Returns the number of paths that a session watches, or null if it is unknown. Watches end with their connection. */
    public @Nullable Long watchesOf(SessionRow row) {
        return row.client() == null && gaps.isEmpty() ? Long.valueOf(0) : watches(row);
    }

    public Outcome outcome() {
        return gaps.isEmpty() ? Outcome.DONE : Outcome.UNKNOWN;
    }

    /** Returns the {@code limit} largest sessions for {@code --json}. An unknown value is null. */
    public ObjectNode json(int limit) {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put(Outcome.FIELD, outcome().id())
                .put("total", rows.size());
        ArrayNode list = root.putArray("sessions");
        rows.stream().limit(limit).forEach(row -> {
            SessionRow.Client client = row.client();
            ObjectNode node = list.addObject()
                    .put("session", Hex.of(row.id()))
                    .put("ephemerals", row.ephemerals())
                    .put("watches", watchesOf(row))
                    .put("client", client == null ? null : client.address())
                    .put("server", client == null ? null : client.server());
            List<String> identities = client == null ? null : client.identities();
            if (identities == null) {
                node.putNull("identities");
            } else {
                identities.forEach(node.putArray("identities")::add);
            }
        });
        Gap.put(root, gaps);
        return root;
    }
}
