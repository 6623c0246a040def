package io.matriarch.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code bin/matriarch soak}; the long one is started by hand. */
@Timeout(240)
class SoakMatrix {
    @TempDir
    private Path directory;

    @BeforeAll
    static void build() throws IOException {
        Installation.prepare(System.out::println);
    }

    @Test
    void candidatesAndServersStruckForTwentySeconds_neverShowTwoLeaders() throws Exception {
        SoakReport report = soak(EnumSet.allOf(FaultKind.class), false);
        assertThat(report.failures()).as(report.text()).isEmpty();
    }

    @Test
    void candidatesThatIgnoreTheEndOfTheirLease_areSeenByTheWitness() throws Exception {
        SoakReport report = soak(EnumSet.of(FaultKind.CANDIDATES_PAUSED, FaultKind.CANDIDATES_SILENCED), true);
        assertThat(report.failures()).as(report.text()).anyMatch(failure -> failure.startsWith("two leaders"));
    }

    @Test
    void exampleServicesWithSidecars_neverShowTwoLeaders() throws Exception {
        List<ExampleService> services = List.of(ExampleService.values());
        for (ExampleService service : services) {
            try {
                service.prepare(directory);
            } catch (IOException e) {
                Assumptions.abort(service + " is not installed: " + e.getMessage());
            }
        }
        SoakSettings settings = new SoakSettings(
                Duration.ofSeconds(30),
                7,
                EnumSet.allOf(FaultKind.class),
                Flavor.MATRIARCH,
                3,
                3,
                3,
                500,
                4000,
                false,
                services,
                directory);
        SoakReport report = Soak.run(settings, System.out::println);
        assertThat(report.failures()).as(report.text()).isEmpty();
    }

    private SoakReport soak(Set<FaultKind> kinds, boolean ignoresLeases) throws Exception {
        SoakSettings settings = new SoakSettings(
                Duration.ofSeconds(20),
                7,
                kinds,
                Flavor.MATRIARCH,
                3,
                12,
                4,
                250,
                1500,
                ignoresLeases,
                List.of(),
                directory);
        SoakReport report = Soak.run(settings, System.out::println);
        System.out.println(report.text());
        return report;
    }
}
