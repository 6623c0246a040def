package io.matriarch.bench.light;

import io.matriarch.bench.summary.Ratio;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats the results of the light workload as tables and as JSON. Ratios pair the values of the same round. */
final class LightReport {
    private final List<List<LightSubject>> groups;
    private final Map<Series, Map<Integer, Double>> valuesByRound = new HashMap<>();

    private record Series(LightSubject subject, LightMetric metric) {}

    /** Creates a report with one table per group. The subjects of a group have the same transport and state. */
    LightReport(List<List<LightSubject>> groups) {
        this.groups = groups;
    }

    static String progressLine(Map<LightMetric, Double> values) {
        return values.entrySet().stream()
                .map(entry -> entry.getKey().label() + " " + entry.getKey().format(entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    void add(LightSubject subject, int round, Map<LightMetric, Double> values) {
        values.forEach((metric, value) -> valuesByRound
                .computeIfAbsent(new Series(subject, metric), series -> new TreeMap<>())
                .put(round, value));
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (List<LightSubject> group : groups) {
            Table table = new Table().left(group.get(0).heading(), 22);
            for (LightSubject subject : group) {
                table = table.right(subject.label(), 9);
                if (!subject.isMatriarch()) {
                    table = table.left("ratio", 18);
                }
            }
            lines.add("");
            lines.add(table.header());
            for (LightMetric metric : LightMetric.values()) {
                lines.add(table.row(cells(group, metric).toArray()));
            }
        }
        lines.add("");
        lines.add("Values are medians of the rounds, and lower is better. CPU and memory are per server.");
        lines.add("failover: from kill -9 of the leader to the first acknowledged write");
        lines.add("ratio: Matriarch / the column before it, with its " + Math.round(Ratio.CONFIDENCE * 100)
                + "% interval from two rounds on");
        return lines;
    }

    private List<String> cells(List<LightSubject> group, LightMetric metric) {
        List<String> cells = new ArrayList<>(List.of(metric.label()));
        for (LightSubject subject : group) {
            Map<Integer, Double> rounds = rounds(subject, metric);
            cells.add(
                    rounds.isEmpty()
                            ? "-"
                            : metric.format(Statistics.of(rounds.values()).median()));
            if (!subject.isMatriarch()) {
                cells.add(ratio(subject, metric).map(LightReport::format).orElse("-"));
            }
        }
        return cells;
    }

    private static String format(Ratio ratio) {
        String estimate = Table.decimal(ratio.estimate(), 2);
        String high = ratio.high() > 99 ? ">99" : Table.decimal(ratio.high(), 2);
        return Double.isFinite(ratio.high())
                ? estimate + " [" + Table.decimal(ratio.low(), 2) + ".." + high + "]"
                : estimate;
    }

    ArrayNode json(LightState state) {
        ArrayNode results = JsonNodeFactory.instance.arrayNode();
        for (List<LightSubject> group : groups) {
            if (group.get(0).state() != state) {
                continue;
            }
            for (LightMetric metric : LightMetric.values()) {
                ObjectNode result = results.addObject()
                        .put("workload", group.get(0).transport().workload())
                        .put("metric", metric.key())
                        .put("unit", metric.unit());
                group.forEach(subject -> addJson(result, subject, metric));
            }
        }
        return results;
    }

    private void addJson(ObjectNode result, LightSubject subject, LightMetric metric) {
        Map<Integer, Double> rounds = rounds(subject, metric);
        if (rounds.isEmpty()) {
            return;
        }
        ObjectNode node = result.putObject(subject.key())
                .put("median", Statistics.of(rounds.values()).median());
        rounds.values().forEach(node.putArray("values")::add);
        ratio(subject, metric).ifPresent(ratio -> {
            node.put("ratio", ratio.estimate());
            if (Double.isFinite(ratio.high())) {
                node.put("low", ratio.low()).put("high", ratio.high());
            }
        });
    }

    /** Pairs the values by round. A failed turn and a CPU time below the clock's resolution yield no pair. */
    private Optional<Ratio> ratio(LightSubject other, LightMetric metric) {
        List<Double> ratios = new ArrayList<>();
        rounds(other.matriarch(), metric).forEach((round, value) -> {
            double divisor = rounds(other, metric).getOrDefault(round, 0.0);
            if (value > 0 && divisor > 0) {
                ratios.add(value / divisor);
            }
        });
        return ratios.isEmpty() || other.isMatriarch() ? Optional.empty() : Optional.of(Ratio.of(ratios));
    }

    private Map<Integer, Double> rounds(LightSubject subject, LightMetric metric) {
        return valuesByRound.getOrDefault(new Series(subject, metric), Map.of());
    }
}
