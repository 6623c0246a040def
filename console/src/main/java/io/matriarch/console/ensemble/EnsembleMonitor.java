package io.matriarch.console.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.journal.ElectionHistory;
import io.matriarch.admin.load.EnsembleLoad;
import io.matriarch.admin.load.LoadQuery;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.admin.status.EnsembleOverview;
import io.matriarch.console.access.VisiblePaths;
import io.matriarch.console.request.ApiException;
import io.matriarch.server.internal.load.Usage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Polls the servers for their status and election journals, on demand and at most about once per second. */
public final class EnsembleMonitor {
    private static final int OVERVIEW_MILLIS = 900;
    /** Journals are reloaded at this interval because some entries, such as the first write, do not change a server's status. */
    private static final long JOURNAL_SECONDS = 15;

    private final Network network;
    private final String name;
    private final CachedValue<TimedOverview> overview;
    private final CachedValue<ElectionHistory> electionHistory;
    private final CachedValue<EnsembleLoad> load;
    private final LoadHistory hour = new LoadHistory();
    private final EnsembleTimeline timeline = new EnsembleTimeline();
    private final EnsembleDiscovery discovery;
    private volatile List<Address> addresses;

    private volatile SuggestedCommands commands = SuggestedCommands.BARE;
    private String standing = "";
    private List<String> journals = List.of();
    private ElectionHistory known = ElectionHistory.of(List.of());
    private long readNanos;

    private record TimedOverview(EnsembleOverview overview, long atMicros) {}

    /** Creates the monitor. {@code name} is the ensemble's display name. */
    public EnsembleMonitor(Network network, List<Address> servers, String name) {
        this.name = name;
        this.network = network;
        Map<Address, @Nullable Long> given = new LinkedHashMap<>();
        servers.forEach(server -> given.put(server, null));
        this.discovery = new EnsembleDiscovery(network, given);
        this.addresses = discovery.addresses();
        this.overview = new CachedValue<>(OVERVIEW_MILLIS, this::queryOverview);
        this.electionHistory = new CachedValue<>(OVERVIEW_MILLIS, this::read);
        this.load = new CachedValue<>(OVERVIEW_MILLIS, () -> new LoadQuery(network).measure(addresses(), 1));
    }

    /** Called by one thread at a time. */
    private TimedOverview queryOverview() {
        long atMicros = System.currentTimeMillis() * 1000;
        EnsembleOverview now = EnsembleOverview.of(discovery);
        addresses = discovery.addresses();
        timeline.addPoll(now.servers(), atMicros);
        return new TimedOverview(now, atMicros);
    }

    /** Returns the given and the discovered client addresses, as of the last poll. Does not block. */
    public List<Address> addresses() {
        return addresses;
    }

    /** Sets the connection options of the commands that the page shows. */
    public void suggest(SuggestedCommands suggestions) {
        commands = suggestions;
    }

    public EnsembleOverview overview() throws ApiException {
        return overview.get().overview();
    }

    /** Returns the response for the {@code load} endpoint. Blocks for the second that the servers need to measure their load. */
    public ObjectNode load(Usage.Measure measure, int limit, VisiblePaths visible)
            throws ApiException, InterruptedException {
        EnsembleOverview now = overview(); // discovers the members
        ObjectNode root = load.get().json(measure, limit);
        JsonNode ranked = root.path("paths");
        // The row of a subtree, /a/**, is checked like a child of /a.
        List<String> readable = visible.ofRecent(ranked.findValuesAsString("name"));
        ArrayNode shown = root.putArray("paths");
        for (JsonNode row : ranked) {
            if (readable.contains(row.path("name").asString(""))) {
                shown.add(row);
            }
        }
        root.put("hiddenPaths", ranked.size() - shown.size());
        ArrayNode omissions = omissions(root, now);
        if (root.path("restricted").asBoolean(false)) {
            omissions.add(EnsembleLoad.RESTRICTION);
        }
        for (JsonNode missing : root.path("missing")) {
            String server = missing.path("server").asString("");
            if (now.answering().stream().anyMatch(address -> address.toString().equals(server))) {
                omissions.add(
                        server + " is not included: " + missing.path("reason").asString("") + ".");
            }
        }
        return root;
    }

    /** Returns the response for the {@code elections} endpoint. */
    public ObjectNode elections() throws ApiException {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.set("elections", electionHistory().list());
        omissions(root, overview());
        return root;
    }

    private static ArrayNode omissions(ObjectNode response, EnsembleOverview now) {
        ArrayNode omissions = response.putArray("omissions");
        now.omissions().forEach(omissions::add);
        return omissions;
    }

    public ElectionHistory electionHistory() throws ApiException {
        return electionHistory.get();
    }

    /** Called by one thread at a time. */
    private ElectionHistory read() throws ApiException {
        TimedOverview now = overview.get();
        ElectionHistory history = readJournals(now.overview());
        timeline.addJournals(now.overview().servers(), history, now.atMicros());
        return history;
    }

    private ElectionHistory readJournals(EnsembleOverview now) {
        boolean isOld = System.nanoTime() - readNanos > TimeUnit.SECONDS.toNanos(JOURNAL_SECONDS);
        if (now.isLed() && !isOld && now.electionFingerprint().equals(standing)) {
            return known;
        }
        List<String> answers = new ArrayList<>();
        for (Address server : now.withJournal()) {
            String answer = sendWord(server, "jrnl");
            if (answer != null) {
                answers.add(answer);
            }
        }
        // Ignore the first line, which contains the time of the response.
        List<String> journalTexts = answers.stream()
                .map(answer -> answer.substring(answer.indexOf('\n') + 1))
                .toList();
        if (!journalTexts.equals(journals)) {
            journals = journalTexts;
            known = ElectionHistory.of(answers);
        }
        standing = now.electionFingerprint();
        readNanos = System.nanoTime();
        return known;
    }

    /** Sends a four-letter word; returns null if the server is unreachable or rejects it. */
    @Nullable
    String sendWord(Address server, String word) {
        try {
            return FourLetterWord.send(network, server, word);
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the response for the {@code overview} endpoint. */
    public ObjectNode overviewJson() throws ApiException {
        EnsembleOverview now = overview();
        ElectionHistory past = electionHistory();
        ObjectNode root = now.json(past.tookMicros());
        root.put("name", name);
        // The given servers may have failed since, so the commands also name the discovered ones.
        SuggestedCommands shown = commands.servers() == null
                        && !commands.access().isEmpty()
                ? commands
                : commands.withServers(addresses.stream().map(Address::toString).collect(Collectors.joining(",")));
        if (!commands.access().isEmpty()) {
            root.put("connectionOptions", shown.options());
        }
        JsonNode warnings = root.path("warnings");
        ArrayNode completed = root.putArray("warnings");
        warnings.forEach(warning -> completed.add(shown.complete(warning.asString(""))));
        root.put("atMicros", System.currentTimeMillis() * 1000);
        ArrayNode elections = past.list();
        root.set("lastElection", elections.isEmpty() ? null : elections.get(0));
        root.set("reigns", past.leaderships());
        root.set("runs", past.runs());
        omissions(root, now);
        timeline.into(root.putArray("timeline"), now.servers());
        hour.into(root.putObject("hour"), System.currentTimeMillis());
        return root;
    }

    /** Records one sample of the load metrics. Call it periodically. */
    public void sample() throws ApiException {
        EnsembleOverview now = overview();
        Map<String, Long> received = new LinkedHashMap<>();
        for (Address server : now.answering()) {
            String answer = sendWord(server, "srvr");
            if (answer != null) {
                answer.lines()
                        .filter(line -> line.matches("Received: \\d{1,18}"))
                        .forEach(line ->
                                received.put(server.toString(), Long.parseLong(line.substring("Received: ".length()))));
            }
        }
        if (now.servers().stream().noneMatch(ServerReport::isServing)) {
            return; // the load is unknown, not zero
        }
        hour.note(new LoadHistory.Sample(
                System.currentTimeMillis(), now.lastZxid(), received, now.forceMicros(), now.sessions()));
    }
}
