package io.matriarch.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.run.Machine;
import io.matriarch.harness.ensemble.Flavor;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SummaryTest {
    @Test
    void medianOfAnOddCount_isTheMiddleValue() {
        assertThat(times(Flavor.APACHE, 9, 1, 4).statistics().median()).isEqualTo(4);
    }

    @Test
    void medianOfAnEvenCount_isTheMeanOfTheMiddleTwo() {
        assertThat(times(Flavor.APACHE, 9, 1, 4, 6).statistics().median()).isEqualTo(5);
    }

    @Test
    void json_hasBothResultsAndTheirRatio() {
        List<Measurement> all = new ArrayList<>();
        all.addAll(times(Flavor.MATRIARCH, 40, 60, 50).values());
        all.addAll(times(Flavor.APACHE, 200, 100, 900).values());

        JsonNode result = report(all).json().path("results").path(0);

        assertThat(result.path("workload").asString()).isEqualTo("failover");
        assertThat(result.path("better").asString()).isEqualTo("less");
        assertThat(result.path("matriarch").path("median").asDouble()).isEqualTo(50);
        assertThat(result.path("apache").path("max").asDouble()).isEqualTo(900);
        assertThat(result.path("ratio").asDouble()).isEqualTo(0.25);
    }

    @Test
    void singleFlavor_hasNoRatio() {
        WorkloadReport report = report(times(Flavor.APACHE, 200).values());

        assertThat(report.json().path("results").path(0).has("ratio")).isFalse();
        assertThat(report.table()).contains("failover").contains("200.0 [200.0..200.0]");
    }

    private static Summary times(Flavor flavor, double... millis) {
        List<Measurement> measurements = new ArrayList<>();
        for (double each : millis) {
            measurements.add(Measurement.ofMillis(Workload.FAILOVER, flavor, each));
        }
        return Summary.of(measurements, Workload.FAILOVER, flavor).orElseThrow();
    }

    private static WorkloadReport report(List<Measurement> measurements) {
        WorkloadSettings settings = new WorkloadSettings(
                EnumSet.of(Workload.FAILOVER),
                List.of(Flavor.values()),
                3,
                Duration.ofSeconds(1),
                Duration.ZERO,
                3,
                4,
                64,
                1024,
                1,
                1,
                256,
                Path.of("unused"),
                true);
        Machine machine = new Machine(2, "test", "test", "test", 0, 100);
        return new WorkloadReport(settings, machine, Instant.EPOCH, measurements, List.of());
    }
}
