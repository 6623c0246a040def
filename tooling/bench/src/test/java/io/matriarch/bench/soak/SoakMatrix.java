package io.matriarch.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
        SoakReport report = soak(SoakFaultInjector.supported(false), false);
        assertThat(report.failures()).as(report.text()).isEmpty();
    }

    @Test
    void candidatesThatIgnoreTheEndOfTheirLease_areDetected() throws Exception {
        SoakReport report = soak(List.of(Fault.FREEZE_CLIENT, Fault.ISOLATE_CLIENT), true);
        assertThat(report.failures()).as(report.text()).anyMatch(failure -> failure.startsWith("overlapping leases"));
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
                new SoakRun(7, directory),
                Duration.ofSeconds(30),
                SoakFaultInjector.supported(true),
                Flavor.MATRIARCH,
                3,
                3,
                3,
                500,
                4000,
                false,
                services);
        SoakReport report = Soak.run(settings, System.out::println);
        assertThat(report.failures()).as(report.text()).isEmpty();
    }

    private SoakReport soak(List<Fault> faults, boolean ignoresLeases) throws Exception {
        SoakSettings settings = new SoakSettings(
                new SoakRun(7, directory),
                Duration.ofSeconds(20),
                faults,
                Flavor.MATRIARCH,
                3,
                12,
                4,
                250,
                1500,
                ignoresLeases,
                List.of());
        SoakReport report = Soak.run(settings, System.out::println);
        System.out.println(report.text());
        return report;
    }
}
