package io.matriarch.bench.compare;

import io.matriarch.bench.summary.Ratio;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The results of all rounds, as a table and as JSON (docs/internals/benchmarks.md). */
final class Comparison {
    private static final String NOT_MEASURED = "not measured";
    private static final Table TABLE = new Table()
            .left("metric", 22)
            .right("base", 8)
            .right("new", 8)
            .right("change", 7)
            .right(Math.round(Ratio.CONFIDENCE * 100) + "% interval", 18)
            .right("rounds", 0)
            .left("verdict", 0);

    private final String baseLabel;
    private final String newLabel;
    private final String machine;
    private final Map<ComparedMetric, List<Sample>> samples = new EnumMap<>(ComparedMetric.class);
    private final Set<String> notes = new LinkedHashSet<>();

    private record Sample(double base, double changed) {
        double ratio() {
            return changed / base;
        }
    }

    Comparison(String baseLabel, String newLabel, String machine) {
        this.baseLabel = baseLabel;
        this.newLabel = newLabel;
        this.machine = machine;
    }

    /** Adds the result of one round. */
    void add(ComparedMetric metric, double base, double changed) {
        if (base > 0 && changed > 0) {
            samples.computeIfAbsent(metric, key -> new ArrayList<>()).add(new Sample(base, changed));
        } else {
            note("A round's " + metric.label + " was below the resolution of its counter, and is left out.");
        }
    }

    /** Adds a caveat, unless it is already there. */
    void note(String text) {
        notes.add(text);
    }

    /** Describes the latest result of a metric, for progress messages. */
    String latest(ComparedMetric metric) {
        List<Sample> rounds = samples.get(metric);
        return metric.label + " "
                + (rounds == null
                        ? NOT_MEASURED
                        : percent(rounds.get(rounds.size() - 1).ratio()));
    }

    List<String> lines() {
        List<String> lines =
                new ArrayList<>(List.of("base: " + baseLabel + "; new: " + newLabel, machine, "", TABLE.header()));
        for (ComparedMetric metric : ComparedMetric.values()) {
            lines.add(row(metric));
        }
        lines.add("");
        lines.add("\"No difference\" rules out a change of " + Math.round((Ratio.RESOLUTION - 1) * 100)
                + "%. More --rounds and an idle machine narrow the intervals.");
        lines.addAll(notes);
        return lines;
    }

    private String row(ComparedMetric metric) {
        List<Sample> rounds = samples.get(metric);
        if (rounds == null) {
            return TABLE.row(metric.label, "", "", "", "", 0, NOT_MEASURED);
        }
        Ratio ratio = ratio(rounds);
        return TABLE.row(
                metric.label,
                Table.decimal(Statistics.of(rounds, Sample::base).geometricMean(), metric.decimalPlaces),
                Table.decimal(Statistics.of(rounds, Sample::changed).geometricMean(), metric.decimalPlaces),
                percent(ratio.estimate()),
                rounds.size() > 1 ? percent(ratio.low()) + " to " + percent(ratio.high()) : "",
                rounds.size(),
                ratio.verdict(metric.isMoreBetter()).label());
    }

    JsonNode json() {
        ObjectNode root = JsonMapper.shared().createObjectNode();
        root.put("schema", 1)
                .put("base", baseLabel)
                .put("new", newLabel)
                .put("machine", machine)
                .put("confidence", Ratio.CONFIDENCE);
        notes.forEach(root.putArray("notes")::add);
        ArrayNode results = root.putArray("results");
        for (ComparedMetric metric : ComparedMetric.values()) {
            ObjectNode result = results.addObject().put("metric", metric.key());
            List<Sample> rounds = samples.get(metric);
            if (rounds == null) {
                result.put("verdict", NOT_MEASURED);
                continue;
            }
            Ratio ratio = ratio(rounds);
            result.put("verdict", ratio.verdict(metric.isMoreBetter()).label()).put("ratio", ratio.estimate());
            if (rounds.size() > 1) {
                result.put("low", ratio.low()).put("high", ratio.high());
            }
            rounds.stream().mapToDouble(Sample::base).forEach(result.putArray("base")::add);
            rounds.stream().mapToDouble(Sample::changed).forEach(result.putArray("new")::add);
        }
        return root;
    }

    private static Ratio ratio(List<Sample> rounds) {
        return Ratio.of(rounds.stream().map(Sample::ratio).toList());
    }

    private static String percent(double ratio) {
        return String.format(Locale.ROOT, "%+.1f%%", (ratio - 1) * 100);
    }
}
