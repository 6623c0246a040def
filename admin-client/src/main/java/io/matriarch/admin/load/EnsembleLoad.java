package io.matriarch.admin.load;

import io.matriarch.admin.report.Outcome;
import io.matriarch.server.internal.load.LoadReport;
import io.matriarch.server.internal.load.Usage.Measure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The combined load reports of an ensemble's servers. Safe to read from several threads once it is complete. */
public final class EnsembleLoad {
    /** The number of rows per measure that servers report. */
    public static final int MAX_ROWS = 50;

    /** Explains a result that {@link #isRestricted}. */
    public static final String RESTRICTION =
            "Applications are isolated. All paths are listed only for an administrator's certificate,"
                    + " and all clients also for a monitor's.";

    private static final String DESCENDANTS = "/**";

    private final Map<String, Rates> servers = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final Map<Client, Rates> clients = new HashMap<>();
    private final Map<String, Rates> hosts = new HashMap<>();
    private final Map<String, Rates> paths = new HashMap<>();
    private final Map<String, Rates> subtrees = new HashMap<>();

    private volatile boolean isRestricted;

    private record Client(String address, String session, String server) {}

    /** One line of a ranking. Only a client has a session and a server. */
    public record Row(String name, String session, String server, Rates rates) {
        Row(String name, Rates rates) {
            this(name, "", "", rates);
        }
    }

    /** Adds the consecutive reports of one server. */
    public void add(String server, List<LoadReport> reports) {
        double seconds = Math.max(
                        1,
                        reports.stream().mapToLong(LoadReport::durationMicros).sum())
                / 1e6;
        for (int i = 0; i < reports.size(); i++) {
            LoadReport report = reports.get(i);
            boolean isLast = i == reports.size() - 1;
            servers.merge(server, Rates.of(report.total(), seconds, isLast), Rates::plus);
            for (LoadReport.Row row : report.clients()) {
                clients.merge(
                        new Client(row.name(), row.session(), server),
                        Rates.of(row.usage(), seconds, isLast),
                        Rates::plus);
            }
            merge(hosts, report.hosts(), seconds, isLast);
            merge(paths, report.paths(), seconds, isLast);
            merge(subtrees, report.subtrees(), seconds, isLast);
        }
    }

    private static void merge(Map<String, Rates> sums, List<LoadReport.Row> rows, double seconds, boolean isLast) {
        rows.forEach(row -> sums.merge(row.name(), Rates.of(row.usage(), seconds, isLast), Rates::plus));
    }

    void restrict() {
        isRestricted = true;
    }

    /** Whether a server has listed only the clients and paths that its isolation policy lets the caller see. */
    public boolean isRestricted() {
        return isRestricted;
    }

    /** Done only if every server was measured, and none has withheld clients or paths. */
    public Outcome outcome() {
        return servers.isEmpty() || !failures.isEmpty() || isRestricted ? Outcome.UNKNOWN : Outcome.DONE;
    }

    public void fail(String server, String reason) {
        failures.put(server, reason);
    }

    /** Returns the reason for each server that is not included. */
    public Map<String, String> failures() {
        return failures;
    }

    public List<Row> servers() {
        return rows(servers);
    }

    public Rates total() {
        return servers.values().stream().reduce(Rates.NONE, Rates::plus);
    }

    public List<Row> clients(Measure measure, int limit) {
        List<Row> rows = new ArrayList<>();
        clients.forEach(
                (client, rates) -> rows.add(new Row(client.address(), client.session(), client.server(), rates)));
        return largest(rows, measure, limit);
    }

    public List<Row> hosts(Measure measure, int limit) {
        return largest(rows(hosts), measure, limit);
    }

    /**
     * Ranks znodes and subtrees together. A subtree, written {@code /path/**}, reveals load that is spread over many znodes. It is omitted
     * if the rows below it already account for more than three quarters of its load.
     */
    public List<Row> paths(Measure measure, int limit) {
        List<Row> rows = new ArrayList<>(largest(rows(paths), measure, limit));
        List<Row> outermost = new ArrayList<>(rows);
        List<Row> deepestFirst = new ArrayList<>(rows(subtrees));
        deepestFirst.sort(Comparator.comparingInt(row -> -row.name().length()));
        for (Row subtree : deepestFirst) {
            String prefix = subtree.name() + "/";
            double explained = outermost.stream()
                    .filter(row -> row.name().startsWith(prefix))
                    .mapToDouble(row -> row.rates().get(measure))
                    .sum();
            if (explained <= 0.75 * subtree.rates().get(measure)) {
                Row listed = new Row(subtree.name() + DESCENDANTS, subtree.rates());
                outermost.removeIf(row -> row.name().startsWith(prefix));
                outermost.add(listed);
                rows.add(listed);
            }
        }
        return largest(rows, measure, limit);
    }

    private static List<Row> rows(Map<String, Rates> sums) {
        return sums.entrySet().stream()
                .map(sum -> new Row(sum.getKey(), sum.getValue()))
                .toList();
    }

    private static List<Row> largest(List<Row> rows, Measure measure, int limit) {
        return rows.stream()
                .filter(row -> row.rates().get(measure) > 0)
                .sorted(Comparator.<Row>comparingDouble(row -> -row.rates().get(measure))
                        .thenComparing(Row::name))
                .limit(limit)
                .toList();
    }

    /**
     * Parses the name of a measure.
     *
     * @throws IllegalArgumentException if there is no such measure
     */
    public static Measure measure(String name) {
        for (Measure measure : Measure.values()) {
            if (measure.name().equalsIgnoreCase(name)) {
                return measure;
            }
        }
        throw new IllegalArgumentException("'" + name + "' is not one of requests, bytes, events and watches");
    }

    public static String nameOf(Measure measure) {
        return measure.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the {@code limit} largest rows of each ranking, for {@code --json} and the console. */
    public ObjectNode json(Measure measure, int limit) {
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("sort", nameOf(measure));
        put(root.putObject("total"), total());
        put(root.putArray("servers"), servers());
        put(root.putArray("clients"), clients(measure, limit));
        put(root.putArray("hosts"), hosts(measure, limit));
        put(root.putArray("paths"), paths(measure, limit));
        if (isRestricted) {
            root.put("restricted", true);
        }
        ArrayNode missing = root.putArray("missing");
        failures.forEach(
                (server, reason) -> missing.addObject().put("server", server).put("reason", reason));
        return root;
    }

    private static void put(ArrayNode list, List<Row> rows) {
        for (Row row : rows) {
            ObjectNode node = list.addObject().put("name", row.name());
            if (!row.server().isEmpty()) {
                node.put("session", row.session()).put("server", row.server());
            }
            put(node, row.rates());
        }
    }

    private static void put(ObjectNode node, Rates rates) {
        node.put("requestsPerSecond", Math.round(rates.requests() * 10) / 10.0)
                .put("bytesPerSecond", Math.round(rates.bytes()))
                .put("eventsPerSecond", Math.round(rates.events() * 10) / 10.0)
                .put("watches", rates.watches());
    }
}
