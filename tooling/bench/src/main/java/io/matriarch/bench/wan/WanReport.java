package io.matriarch.bench.wan;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats the results for one topology as a table and as JSON (docs/internals/benchmarks.md). */
record WanReport(Floors floors, List<WanResult> results) {
    private static final int CELL_WIDTH = 21;
    private static final Table PROGRESS = new Table()
            .left("workload", 15)
            .left("unit", 10)
            .right("value", CELL_WIDTH)
            .left("leader", 0);

    static String line(WanResult result) {
        return PROGRESS.row(
                result.workload().label(),
                result.workload().unit(),
                cell(result.workload(), result.value(), result.multiple()),
                "leader in site " + result.leaderSite());
    }

    /** Returns a table with the median of each workload and system. */
    String table() {
        List<String> systems =
                results.stream().map(WanResult::system).distinct().toList();
        StringBuilder text = new StringBuilder().append(floors.topology()).append('\n');
        floors.links()
                .values()
                .forEach(link -> text.append("measured: ").append(link).append('\n'));
        Table table = new Table().left("median (multiple of floor)", 0).left("", 10);
        for (String system : systems) {
            table = table.right(system, CELL_WIDTH);
        }
        text.append('\n').append(table.header());
        for (WanWorkload workload :
                results.stream().map(WanResult::workload).distinct().sorted().toList()) {
            List<String> cells = new ArrayList<>(List.of(workload.label(), workload.unit()));
            systems.forEach(system -> cells.add(medianCell(workload, system)));
            text.append('\n').append(table.row(cells.toArray()));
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

    /** The floor depends on the leader's site, so the multiple comes from the same results as the median. */
    private String medianCell(WanWorkload workload, String system) {
        List<WanResult> all = results.stream()
                .filter(result ->
                        result.workload() == workload && result.system().equals(system))
                .toList();
        if (all.isEmpty()) {
            return "-";
        }
        List<WanResult> middle = Statistics.middle(all, WanResult::value);
        return cell(
                workload,
                Statistics.of(middle, WanResult::value).median(),
                Statistics.of(middle, WanResult::multiple).median());
    }

    private static String cell(WanWorkload workload, double value, double multiple) {
        boolean isFractional = workload.unit().equals("ms") && value < 100;
        String number = String.format(Locale.ROOT, isFractional ? "%.2f" : "%,.0f", value);
        return Double.isNaN(multiple) ? number : String.format(Locale.ROOT, "%s (%.2fx)", number, multiple);
    }
}
