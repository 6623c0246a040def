package io.matriarch.admin.journal;

import io.matriarch.server.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The history of all elections in a set of journals, as JSON for the console. */
public final class ElectionHistory {
    /** The id of an election in progress, which has no epoch yet. */
    public static final String NOW = "now";

    private final List<Journal> journals = new ArrayList<>();
    /** Includes the epochs whose election is in none of the journals, because their servers joined later. */
    private final List<Election> epochs;

    private final List<Election> elections;
    private final ExplainJson explanation = new ExplainJson();

    private ElectionHistory(Collection<String> answers) {
        for (String answer : answers) {
            try {
                Journal journal = Journal.read(answer, "a server");
                if (journals.stream().noneMatch(other -> other.sid() == journal.sid())) {
                    journals.add(journal);
                }
            } catch (IOException e) {
                // The response is not a journal, so skip this server.
            }
        }
        epochs = Elections.in(journals);
        elections = epochs.stream().filter(election -> !election.isJoinOnly()).toList();
    }

    /** Parses the servers' responses to {@code jrnl}. Responses that are not journals are ignored. */
    public static ElectionHistory of(Collection<String> answers) {
        return new ElectionHistory(answers);
    }

    /** Returns the duration of each election that replaced a leader, oldest first, in microseconds from failure detection. */
    public List<Long> tookMicros() {
        return PastElections.tookMicros(elections);
    }

    /** Returns a summary of each election, newest first. */
    public ArrayNode list() {
        ArrayNode list = Json.MAPPER.createArrayNode();
        for (int i = elections.size() - 1; i >= 0; i--) {
            list.add(headline(elections.get(i)));
        }
        return list;
    }

    /** Returns the details of one election, or null if there is none with this id. The id is an epoch or {@link #NOW}. */
    public @Nullable ObjectNode election(String id) {
        for (Election election : elections) {
            if (idOf(election).equals(id)) {
                ObjectNode node = headline(election);
                node.setAll(explanation.node(election));
                node.put("voters", election.roster().voters().size());
                DiagramJson.into(node, election);
                return node;
            }
        }
        return null;
    }

    private ObjectNode headline(Election election) {
        LeaderChange change = LeaderChange.of(election);
        Long established = election.establishedMicros();
        long zero = zeroMicros(election);
        return Json.MAPPER
                .createObjectNode()
                .put("id", idOf(election))
                .put("epoch", election.epoch())
                .put("leader", change.leader())
                .put("before", change.before())
                .put("how", change.how())
                .put("atMicros", zero)
                .put("tookMicros", established == null ? null : established - zero)
                .put("say", change.describe(election))
                .put("means", change.means(election));
    }

    private static String idOf(Election election) {
        return election.epoch() == null ? NOW : Long.toString(election.epoch());
    }

    private static long zeroMicros(Election election) {
        List<Phase> phases = Phase.of(election);
        return phases.isEmpty() ? election.firstLookMicros() : phases.get(0).fromMicros();
    }

    /** Returns whether {@link #election} has the election that started this epoch. */
    public boolean hasElection(long epoch) {
        return elections.stream().anyMatch(election -> Long.valueOf(epoch).equals(election.epoch()));
    }

    /** Returns the periods for which the journals have evidence. {@code aheadMicros} is subtracted from each server's times. */
    public List<ServerPeriod> periods(Map<Long, Long> aheadMicros) {
        return JournalPeriods.of(journals, epochs, aheadMicros);
    }

    /** Returns the period in which each leader is known to have led, oldest first. The current leader's entry has no end time. */
    public ArrayNode leaderships() {
        Map<Long, Long> ahead = new HashMap<>();
        epochs.forEach(election -> election.offsets().forEach((sid, offset) -> ahead.put(sid, offset.aheadMicros())));
        ArrayNode leaderships = Json.MAPPER.createArrayNode();
        for (ServerPeriod period : periods(ahead)) {
            if (period.state() == ServerPeriod.State.LEADING) {
                add(leaderships, "leader", period)
                        .put("broke", period.isFailure())
                        .put("election", String.valueOf(period.epoch()));
            }
        }
        return leaderships;
    }

    /** Returns the periods in which each server is known to have been running. A current period has no end time. */
    public ArrayNode runs() {
        ArrayNode runs = Json.MAPPER.createArrayNode();
        for (ServerPeriod period : periods(Map.of())) {
            if (period.state() == ServerPeriod.State.RUNNING) {
                add(runs, "server", period);
            }
        }
        return runs;
    }

    private static ObjectNode add(ArrayNode periods, String idField, ServerPeriod period) {
        return periods.addObject()
                .put(idField, period.sid())
                .put("fromMicros", period.fromMicros())
                .put("toMicros", period.toMicros() == ServerPeriod.OPEN ? null : (Long) period.toMicros());
    }
}
