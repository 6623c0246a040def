package io.matriarch.console.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.journal.ElectionHistory;
import io.matriarch.admin.journal.ServerPeriod;
import io.matriarch.admin.journal.ServerPeriod.State;
import io.matriarch.server.client.PeerAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;

/** Keeps a {@link ServerTimeline} for each server, for the chart in the overview. */
final class EnsembleTimeline {
    private final Map<Address, ServerTimeline> timelines = new HashMap<>();
    private List<ServerPeriod> recorded = List.of();
    private ElectionHistory history = ElectionHistory.of(List.of());

    synchronized void addPoll(List<ServerReport> servers, long atMicros) {
        timelines.keySet().retainAll(servers.stream().map(ServerReport::address).toList());
        for (ServerReport server : servers) {
            PeerAnswer standing = server.standing();
            long started = standing == null ? 0 : standing.startedMicros();
            State state = server.failure() != null
                    ? State.UNREACHABLE
                    : server.isLeading() && server.isServing() ? State.LEADING : State.RUNNING;
            of(server).addPoll(new ServerTimeline.Poll(state, server.epoch(), started), atMicros);
            if (started > 0) {
                long from = started - aheadMicros(server);
                of(server).addRecorded(List.of(ServerPeriod.of(0, State.RUNNING, from, atMicros)), atMicros);
            }
        }
    }

    /** Adds journals that were current at {@code atMicros}. */
    synchronized void addJournals(List<ServerReport> servers, ElectionHistory current, long atMicros) {
        if (!current.equals(history)) {
            Map<Long, Long> ahead = new HashMap<>();
            for (ServerReport server : servers) {
                Long sid = server.sid();
                if (sid != null) {
                    ahead.put(sid, aheadMicros(server));
                }
            }
            history = current;
            recorded = current.periods(ahead);
        }
        for (ServerReport server : servers) {
            List<ServerPeriod> own = recorded.stream()
                    .filter(period -> Long.valueOf(period.sid()).equals(server.sid()))
                    .toList();
            of(server).addRecorded(own, atMicros);
        }
    }

    /** A slow response must not move a server's history, so an offset within the error of its measurement is ignored. */
    private static long aheadMicros(ServerReport server) {
        return Math.abs(server.aheadMicros()) > server.errorMicros() ? server.aheadMicros() : 0;
    }

    private ServerTimeline of(ServerReport server) {
        return timelines.computeIfAbsent(server.address(), none -> new ServerTimeline());
    }

    synchronized void into(ArrayNode lanes, List<ServerReport> servers) {
        for (ServerReport server : servers) {
            ArrayNode periods = lanes.addObject()
                    .put("address", server.address().toString())
                    .putArray("periods");
            for (ServerPeriod period : of(server).periods()) {
                Long epoch = period.epoch();
                periods.addObject()
                        .put("state", period.state().name().toLowerCase(Locale.ROOT))
                        .put("fromMicros", period.fromMicros())
                        .put("toMicros", period.toMicros())
                        .put("failed", period.isFailure())
                        .put("election", epoch != null && history.hasElection(epoch) ? epoch.toString() : null);
            }
        }
    }
}
