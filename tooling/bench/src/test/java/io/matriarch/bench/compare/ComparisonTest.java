package io.matriarch.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ComparisonTest {
    private final Comparison results = new Comparison("a", "b", "machine");

    private String row(ComparedMetric metric) {
        return results.lines().stream()
                .filter(line -> line.startsWith(metric.label))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void loadThatSlowsBothBuilds_cancelsOut() {
        for (double load : List.of(10.0, 20.0, 40.0)) {
            results.add(ComparedMetric.WRITE_CPU, load, load * 1.05);
            results.add(ComparedMetric.READ_THROUGHPUT, load, load * 1.05);
        }
        assertThat(row(ComparedMetric.WRITE_CPU)).containsSubsequence("20.00", "21.00", "+5.0%", "worse");
        assertThat(row(ComparedMetric.READ_THROUGHPUT)).endsWith("better");
        JsonNode json = results.json().at("/results/0");
        assertThat(json.get("ratio").asDouble()).isCloseTo(1.05, within(1e-9));
        assertThat(json.get("base")).hasToString("[10.0,20.0,40.0]");
    }

    @Test
    void missingCounts_areNotMeasured() {
        results.add(ComparedMetric.READ_ALLOCATION, 0, 800);
        results.add(ComparedMetric.FAILOVER, 50, 60);
        assertThat(row(ComparedMetric.READ_ALLOCATION)).endsWith("not measured");
        assertThat(row(ComparedMetric.READ_SYSTEM_CALLS)).endsWith("not measured");
        assertThat(results.lines() + " " + results.json()).doesNotContain("Infinity", "NaN");
    }
}
