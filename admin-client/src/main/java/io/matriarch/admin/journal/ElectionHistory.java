package io.matriarch.admin.journal;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.server.journal.JournalEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The history of all elections in a set of journals, as JSON for the console. */
public final class ElectionHistory {
    /** The id of an election in progress, which has no epoch yet. */
    public static final String NOW = "now";

    private final List<Journal> journals = new ArrayList<>();
    private final List<Election> elections;
    private final JsonMapper mapper = new JsonMapper();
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
        elections = Elections.in(journals).stream()
                .filter(election -> !election.isJoinOnly())
                .toList();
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
        ArrayNode list = mapper.createArrayNode();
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
        return mapper.createObjectNode()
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

    /** Returns each leader's time in office, oldest first. The current leader's entry has no end time. */
    public ArrayNode leaderships() {
        ArrayNode leaderships = mapper.createArrayNode();
        for (int i = 0; i < elections.size(); i++) {
            Election election = elections.get(i);
            Election next = i + 1 < elections.size() ? elections.get(i + 1) : null;
            if (election.establishedMicros() != null && election.leader() != null) {
                leaderships
                        .addObject()
                        .put("leader", election.leader())
                        .put("fromMicros", election.establishedMicros())
                        .put("toMicros", next == null ? null : (Long) zeroMicros(next))
                        .put("broke", next != null && LeaderChange.of(next).isBreak())
                        .put("election", idOf(election));
            }
        }
        return leaderships;
    }

    /** Returns the intervals during which each server was running, according to its journal. A current interval has no end time. */
    public ArrayNode runs() {
        ArrayNode runs = mapper.createArrayNode();
        for (Journal journal : journals) {
            List<TimedEvent> moments = journal.moments();
            long from = moments.isEmpty() ? -1 : moments.get(0).micros();
            for (int i = 1; i < moments.size(); i++) {
                TimedEvent before = moments.get(i - 1);
                boolean isStart = moments.get(i).event() instanceof JournalEntry.Started;
                // Only a recorded shutdown ends an interval. The time at which a follower was killed is unknown.
                if (isStart && before.event() instanceof JournalEntry.Stopped) {
                    run(runs, journal.sid(), from, before.micros());
                    from = moments.get(i).micros();
                }
            }
            boolean isOver =
                    !moments.isEmpty() && moments.get(moments.size() - 1).event() instanceof JournalEntry.Stopped;
            if (from >= 0) {
                run(
                        runs,
                        journal.sid(),
                        from,
                        isOver ? moments.get(moments.size() - 1).micros() : null);
            }
        }
        return runs;
    }

    private static void run(ArrayNode runs, long sid, long fromMicros, @Nullable Long toMicros) {
        runs.addObject().put("server", sid).put("fromMicros", fromMicros).put("toMicros", toMicros);
    }
}
