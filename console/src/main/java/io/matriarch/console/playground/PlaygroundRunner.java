package io.matriarch.console.playground;

import io.matriarch.admin.journal.ElectionHistory;
import io.matriarch.console.request.ApiException;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.server.json.Json;
import io.matriarch.server.json.JsonLine;
import io.matriarch.sim.world.Playground;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs playground simulations, which use the real core in a simulated network, and reports their elections in the same form as real ones.
 * Runs are serialized and bounded in time and memory.
 */
public final class PlaygroundRunner {
    private static final int MAX_HAPPENINGS = 50;
    private static final int MAX_MILLIS = 120_000;
    private static final int MAX_CPU_MILLIS = 5_000;
    private static final int MAX_ENTRIES = 30_000;
    private static final Pattern HAPPENING = Pattern.compile("(kill|start|pause|cut|heal)-(\\d)-(\\d{1,6})");

    /** Virtual time starts at 0 so that it cannot be mistaken for real time. */
    private static final long BEGIN_MICROS = 0;

    /**
     * Simulates an ensemble.
     *
     * @param happenings a list of ACTION-SERVER-MILLIS, such as {@code kill-3-5000,start-3-9000}
     * @param id the election to return in full; null for the last one
     */
    public synchronized ObjectNode run(Playground.Ensemble ensemble, String happenings, @Nullable String id)
            throws ApiException {
        int servers = ensemble.servers();
        if (servers < 3 || servers > Playground.MAX_SERVERS) {
            throw ApiException.badRequest("servers must be between 3 and " + Playground.MAX_SERVERS);
        }
        if (ensemble.clients() < 0 || ensemble.clients() > Playground.MAX_CLIENTS) {
            throw ApiException.badRequest("clients must be between 0 and " + Playground.MAX_CLIENTS);
        }
        List<Playground.Action> all = parse(happenings, servers);
        long last = all.stream().mapToLong(Playground.Action::atMillis).max().orElse(0);
        Journals journals = new Journals(servers);
        long reached = Playground.run(ensemble, all, last + 5_000, MAX_CPU_MILLIS, journals);
        ElectionHistory electionHistory = ElectionHistory.of(journals.texts());
        ArrayNode elections = electionHistory.list();
        ObjectNode root = Json.MAPPER.createObjectNode().put("reachedMillis", reached);
        root.put("complete", reached >= last + 5_000 && !journals.isFull());
        root.set("writes", ensemble.clients() == 0 ? null : journals.writes.json(reached));
        root.set("elections", elections);
        addFinalState(
                root,
                servers,
                elections.path(0),
                all.stream().filter(action -> action.atMillis() <= reached).toList());
        String chosen = id == null ? elections.path(0).path("id").asString("") : id;
        root.set("election", electionHistory.election(chosen));
        return root;
    }

    /**
     * Adds the leader and the killed servers at the end. The journals alone cannot tell: a killed server records nothing, and a leader
     * without a quorum may not have noticed yet.
     */
    private static void addFinalState(
            ObjectNode root, int servers, JsonNode lastElection, List<Playground.Action> actions) {
        int winner = lastElection.path("leader").asInt(0);
        long electedMicros = lastElection.path("atMicros").asLong(0)
                + lastElection.path("tookMicros").asLong(0);
        boolean isLeading = winner != 0 && lastElection.path("tookMicros").isNumber();
        Set<Integer> down = new TreeSet<>();
        Set<Integer> isolated = new TreeSet<>();
        for (Playground.Action action : actions) {
            if (action.kind() == Playground.Kind.KILL) {
                down.add(action.sid());
                isLeading &= action.sid() != winner || BEGIN_MICROS + action.atMillis() * 1000 < electedMicros;
            } else if (action.kind() == Playground.Kind.START) {
                down.remove(action.sid());
            } else if (action.kind() == Playground.Kind.CUT) {
                isolated.add(action.sid());
            } else if (action.kind() == Playground.Kind.HEAL) {
                isolated.clear();
            }
        }
        Set<Integer> unreachable = new TreeSet<>(down);
        unreachable.addAll(isolated);
        boolean hasQuorum = !unreachable.contains(winner) && servers - unreachable.size() > servers / 2;
        root.put("leader", isLeading && hasQuorum ? (Integer) winner : null);
        down.forEach(root.putArray("down")::add);
    }

    private static List<Playground.Action> parse(String text, int servers) throws ApiException {
        List<Playground.Action> all = new ArrayList<>();
        for (String one : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            Matcher parts = HAPPENING.matcher(one);
            if (!parts.matches()
                    || Integer.parseInt(parts.group(2)) > servers
                    || Long.parseLong(parts.group(3)) > MAX_MILLIS
                    || parts.group(2).equals("0")
                    || all.size() == MAX_HAPPENINGS) {
                throw ApiException.badRequest("happenings must have the form ACTION-SERVER-MILLIS, such as"
                        + " kill-3-5000; at most "
                        + MAX_HAPPENINGS + " within " + MAX_MILLIS + " ms");
            }
            all.add(new Playground.Action(
                    Long.parseLong(parts.group(3)),
                    Playground.Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                    Integer.parseInt(parts.group(2))));
        }
        all.sort(Comparator.comparingLong(Playground.Action::atMillis));
        return all;
    }

    /** Records the election journal that each simulated server would write. */
    private static final class Journals implements Playground.PlaygroundListener {
        private final Map<Long, StringBuilder> texts = new TreeMap<>();
        private final WriteTimes writes = new WriteTimes();
        private int entries;

        Journals(int servers) {
            List<ServerId> voters =
                    LongStream.rangeClosed(1, servers).mapToObj(ServerId::new).toList();
            for (ServerId sid : voters) {
                texts.put(sid.value(), new StringBuilder());
                note(0, sid, new JournalEntry.Roster(sid, "simulated", voters, List.of()));
            }
        }

        private void note(long nanos, ServerId sid, Record entry) {
            if (!isFull()) {
                entries++;
                StringBuilder text = texts.get(sid.value());
                if (text != null) {
                    text.append(JsonLine.of(BEGIN_MICROS + nanos / 1000, entry)).append('\n');
                }
            }
        }

        boolean isFull() {
            return entries >= MAX_ENTRIES;
        }

        List<String> texts() {
            return texts.values().stream()
                    .map(text -> text + "{\"kind\":\"end\"}\n")
                    .toList();
        }

        @Override
        public void started(long nanos, ServerId sid, Zxid lastLogged, long currentEpoch, long acceptedEpoch) {
            note(nanos, sid, new JournalEntry.Started(sid, lastLogged, currentEpoch, acceptedEpoch));
        }

        @Override
        public void traced(long nanos, ServerId sid, TraceEvent event) {
            if (event.topic() == TraceEvent.Topic.ELECTION || event instanceof TraceEvent.LearnerSynced) {
                note(nanos, sid, (Record) event);
            }
        }

        @Override
        public void told(long nanos, ServerId sid, ServerId to, Notification told) {
            TraceEvent.Vote vote = new TraceEvent.Vote(told.peerEpoch(), told.zxid(), told.leader(), told.round());
            note(nanos, sid, new JournalEntry.Told(to, told.state(), vote));
        }

        @Override
        public void acknowledged(long nanos) {
            writes.acknowledged(nanos);
        }
    }
}
