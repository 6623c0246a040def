package io.matriarch.cli.metrics;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Writes gauges and function timers in the Prometheus text format, under the names that Micrometer's Prometheus registry gives them. */
final class MeterText {
    private MeterText() {}

    static String of(List<Meter> meters) {
        Map<String, StringBuilder> families = new TreeMap<>();
        for (Meter meter : meters) {
            Meter.Id id = meter.getId();
            String name = id.getName().replace('.', '_') + (id.getBaseUnit() == null ? "" : "_" + id.getBaseUnit());
            String labels = id.getTags().stream()
                    .map(tag -> tag.getKey() + "=\"" + escaped(tag.getValue()) + "\"")
                    .collect(Collectors.joining(",", "{", "} "));
            String head = "# HELP " + name + " " + id.getDescription() + "\n# TYPE " + name;
            if (meter instanceof Gauge gauge) {
                families.computeIfAbsent(name, key -> new StringBuilder(head + " gauge\n"))
                        .append(name + labels + gauge.value() + "\n");
            } else if (meter instanceof FunctionTimer timer) {
                families.computeIfAbsent(name, key -> new StringBuilder(head + " summary\n"))
                        .append(name + "_count" + labels + (long) timer.count() + "\n")
                        .append(name + "_sum" + labels + timer.totalTime(TimeUnit.SECONDS) + "\n");
            } else {
                throw new IllegalArgumentException("Cannot export " + id + ": expected a gauge or a function timer.");
            }
        }
        return String.join("", families.values());
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
