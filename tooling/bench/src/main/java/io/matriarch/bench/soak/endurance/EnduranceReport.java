package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.ScenarioReport;
import io.matriarch.bench.soak.framework.SoakVerdict;
import io.matriarch.bench.summary.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Prints the progress and the results of a run, and writes them to {@value #SUMMARY}. */
final class EnduranceReport implements ScenarioReport {
    static final String SUMMARY = "endurance.json";

    private static final Table GROWTH = new Table()
            .left("process", 9)
            .left("measure", 16)
            .right("first", 10)
            .right("last", 10)
            .right("growth", 10)
            .right("tolerance", 10)
            .left("", 0);
    private static final Table LIMITS = new Table()
            .left("a further leak fails above", 30)
            .right("per cycle", 10)
            .right("per session", 12)
            .right("per leader change", 18)
            .right("per election", 13);

    /** The mean number of events in a cycle. The leader changes include the elections. */
    record CycleSize(double sessions, double leaderChanges, double elections) {}

    private final EnduranceSettings settings;
    private final Events events;
    private final PrintWriter out;
    private final long startNanos = System.nanoTime();
    private final ObjectMapper json = JsonMapper.shared();
    private final ObjectNode summary = json.createObjectNode();
    private final Map<Growth, List<String>> suspects = new LinkedHashMap<>();
    private @Nullable Exception failure;
    private @Nullable String inconclusive;

    EnduranceReport(EnduranceSettings settings, Events events, PrintWriter out) {
        this.settings = settings;
        this.events = events;
        this.out = out;
        summary.put("seed", settings.run().seed())
                .put("scale", settings.scale())
                .put("plantedLeaks", settings.plantsLeaks());
        summary.putObject("changedSettings")
                .put(DeployedEnsemble.PURGE_SETTING, "all phases")
                .put(CounterWraps.SHORT_EPOCH_SETTING, Phase.RESTARTS.toString());
    }

    void progress(String step, Map<String, Duration> cpuTimes) {
        long sessions = events.get(Events.Kind.SESSIONS);
        ObjectNode entry = summary.withArrayProperty("progress").addObject();
        entry.put("step", step)
                .put("seconds", seconds())
                .put("sessions", sessions)
                .put("leaderChanges", events.leaderChanges());
        cpuTimes.forEach((name, time) -> entry.withObjectProperty("cpuMillis").put(name, time.toMillis()));
        long cpuSeconds =
                cpuTimes.values().stream().reduce(Duration.ZERO, Duration::plus).toSeconds();
        out.printf(
                Locale.ROOT,
                "%5d s  %-26s %,9d sessions, %,5d leader changes, %,5d s of CPU time%n",
                seconds(),
                step,
                sessions,
                events.leaderChanges(),
                cpuSeconds);
        out.flush();
    }

    /** @param largestParts the parts of the measure that grew most */
    void add(Growth growth, List<String> largestParts) {
        suspects.put(growth, largestParts);
    }

    void endPhase(Phase phase, CycleSize size) {
        ObjectNode entry = summary.withObjectProperty("phases").putObject(phase.toString());
        entry.put("warmUpCycles", settings.warmUpCycles(phase)).put("measuredCycles", settings.measuredCycles(phase));
        entry.putObject("perCycle")
                .put("sessions", size.sessions)
                .put("leaderChanges", size.leaderChanges)
                .put("elections", size.elections);
        List<Growth> all = suspects.keySet().stream()
                .filter(growth -> growth.phase() == phase)
                .toList();
        out.printf("%n%s%n", GROWTH.header());
        all.forEach(growth -> report(growth, entry.withArrayProperty("measures").addObject()));
        out.printf("%n%s%n", LIMITS.header());
        for (Measure measure : Measure.values()) {
            // The process with the most room decides.
            double perCycle = all.stream()
                    .filter(growth -> growth.measure() == measure)
                    .mapToDouble(Growth::detectableLeakPerCycle)
                    .max()
                    .orElseThrow();
            ObjectNode limit = entry.withObjectProperty("detectableLeak")
                    .putObject(measure.toString())
                    .put("unit", measure.unit);
            out.println(LIMITS.row(
                    measure + " (" + measure.unit + ")",
                    share(limit, "perCycle", perCycle, 1),
                    share(limit, "perSession", perCycle, size.sessions),
                    share(limit, "perLeaderChange", perCycle, size.leaderChanges),
                    share(limit, "perElection", perCycle, size.elections)));
        }
        out.println();
    }

    void addLimitedFiles(String subject, Map<String, Long> usage) {
        summary.withObjectProperty("limitedFiles").set(subject, json.valueToTree(usage));
    }

    void fail(Exception cause) {
        failure = cause;
    }

    @Nullable
    Exception failure() {
        return failure;
    }

    List<Growth> leaks() {
        return suspects.keySet().stream().filter(Growth::isLeak).toList();
    }

    void markInconclusive(String reason) {
        inconclusive = reason;
        out.println("Inconclusive: " + reason + ".");
    }

    @Override
    public SoakVerdict verdict() {
        if (failure != null || !leaks().isEmpty()) {
            return SoakVerdict.FAILED;
        }
        return inconclusive == null ? SoakVerdict.PASSED : SoakVerdict.INCONCLUSIVE;
    }

    void finish() throws IOException {
        summary.put("result", verdict().toString())
                .put("inconclusive", inconclusive)
                .put("failure", failure == null ? null : failure.toString())
                .put("seconds", seconds());
        summary.put("checks", suspects.size()).put("leaks", leaks().size());
        ObjectNode counts = summary.putObject("events").put("leader_changes", events.leaderChanges());
        for (Events.Kind kind : Events.Kind.values()) {
            counts.put(kind.toString(), events.get(kind));
        }
        counts.properties()
                .forEach(count -> out.printf(
                        Locale.ROOT,
                        "%-24s %,9d%n",
                        count.getKey(),
                        count.getValue().asLong(0)));
        Path file = settings.output().resolve(SUMMARY);
        Files.write(file, json.writerWithDefaultPrettyPrinter().writeValueAsBytes(summary));
        out.printf("%nSummary: %s%n", file);
    }

    @Override
    public String text() {
        return String.format(
                Locale.ROOT,
                "%d measures checked, %d have grown, after %,d sessions, %,d transfers and %,d elections%n",
                suspects.size(),
                leaks().size(),
                events.get(Events.Kind.SESSIONS),
                events.get(Events.Kind.TRANSFERS),
                events.elections());
    }

    private void report(Growth growth, ObjectNode entry) {
        List<String> parts = suspects.getOrDefault(growth, List.of());
        entry.put("process", growth.subject())
                .put("measure", growth.measure().toString())
                .put("unit", growth.measure().unit);
        entry.put("first", growth.first())
                .put("last", growth.last())
                .put("tolerance", growth.tolerance())
                .put("leak", growth.isLeak());
        entry.set("values", json.valueToTree(growth.values()));
        entry.set("grewMost", json.valueToTree(parts));
        out.println(GROWTH.row(
                        growth.subject(),
                        growth.measure(),
                        growth.first(),
                        growth.last(),
                        growth.last() - growth.first(),
                        growth.tolerance(),
                        growth.isLeak() ? "FAILED" : "")
                .stripTrailing());
        if (growth.isLeak()) {
            parts.forEach(part -> out.println("    " + part));
        }
    }

    /** Records and formats the share of one event, if the cycles have such events. */
    private static String share(ObjectNode limit, String field, double perCycle, double events) {
        if (events == 0) {
            return "-";
        }
        double share = perCycle / events;
        limit.put(field, share);
        return String.format(Locale.ROOT, share < 100 ? "%.2g" : "%.0f", share);
    }

    private long seconds() {
        return Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    }
}
