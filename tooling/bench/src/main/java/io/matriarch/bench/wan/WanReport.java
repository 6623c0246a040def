package io.matriarch.bench.wan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Formats the results for one topology as a table and as JSON. */
record WanReport(Floors floors, List<WanResult> results) {
    private static final String LABEL = "%-16s %-10s";
    private static final String CELL = " %22s";

    static String line(WanResult result) {
        return String.format(
                Locale.ROOT,
                LABEL + CELL + "   leader in site %d",
                result.workload().label(),
                result.workload().unit(),
                cell(result),
                result.leaderSite());
    }

    /** Returns a table with the median of each workload and system. */
    String table() {
        List<String> systems =
                results.stream().map(WanResult::system).distinct().toList();
        StringBuilder text = new StringBuilder().append(floors.topology()).append('\n');
        floors.links()
                .values()
                .forEach(link -> text.append("measured: ").append(link).append('\n'));
        text.append(String.format(Locale.ROOT, "%n%-27s", "median (multiple of floor)"));
        systems.forEach(system -> text.append(String.format(Locale.ROOT, CELL, system)));
        for (WanWorkload workload :
                results.stream().map(WanResult::workload).distinct().sorted().toList()) {
            text.append('\n').append(String.format(Locale.ROOT, LABEL, workload.label(), workload.unit()));
            for (String system : systems) {
                List<WanResult> sorted = results.stream()
                        .filter(result ->
                                result.workload() == workload && result.system().equals(system))
                        .sorted(Comparator.comparingDouble(WanResult::value))
                        .toList();
                text.append(
                        String.format(Locale.ROOT, CELL, sorted.isEmpty() ? "-" : cell(sorted.get(sorted.size() / 2))));
            }
        }
        return text.append('\n').toString();
    }

    /** Adds the topology, its calibration and every result to the object. */
    void writeTo(ObjectNode json) {
        json.putPOJO("topology", floors.topology());
        json.putPOJO("calibration", floors.links().values());
        ArrayNode all = json.putArray("results");
        for (WanResult result : results) {
            ObjectNode one = all.addObject()
                    .put("system", result.system())
                    .put("workload", result.workload().label())
                    .put("unit", result.workload().unit())
                    .put("value", result.value())
                    .put("leaderSite", result.leaderSite());
            if (Double.isFinite(result.multiple())) {
                one.put("multipleOfFloor", result.multiple());
            }
        }
    }

    private static String cell(WanResult result) {
        boolean isFractional = result.workload().unit().equals("ms") && result.value() < 100;
        String value = String.format(Locale.ROOT, isFractional ? "%.2f" : "%,.0f", result.value());
        return Double.isNaN(result.multiple())
                ? value
                : String.format(Locale.ROOT, "%s (%.2fx)", value, result.multiple());
    }
}
