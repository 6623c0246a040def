package io.matriarch.bench.soak.endurance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.bench.soak.framework.SoakVerdict;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a short steady phase with a leak of each kind, on the tarball in {@code dist/target}. */
class PlantedLeaksMatrix {
    @Test
    void theCheck_findsEachPlantedLeak_andNoOther(@TempDir Path work) throws IOException {
        EnduranceSettings settings = new EnduranceSettings(
                new SoakRun(new SplittableRandom().nextInt(Integer.MAX_VALUE), work.toRealPath()),
                tarball(),
                Path.of("target", "planted-leaks"),
                0.005,
                EnduranceSettings.DEFAULT_CYCLES,
                Set.of(Phase.STEADY),
                true);

        EnduranceReport report = new EnduranceRun(settings, new PrintWriter(System.out, true, UTF_8)).run();

        List<String> planted = new ArrayList<>();
        PlantedLeaks.AGENTS.forEach((measure, subject) -> planted.add(measure + " of " + subject));
        DeployedEnsemble.SERVERS.forEach(server -> planted.add(Measure.METRIC_SERIES + " of server " + server));
        assertThat(report.failure()).isNull();
        assertThat(report.leaks())
                .map(leak -> leak.measure() + " of " + leak.subject())
                .containsExactlyInAnyOrderElementsOf(planted);
        assertThat(report.leaks()).map(Growth::measure).contains(Measure.values());
        assertThat(report.verdict()).isEqualTo(SoakVerdict.FAILED);
    }

    private static Path tarball() throws IOException {
        try (Stream<Path> files = Files.list(Installation.home().orElseThrow().resolve("dist/target"))) {
            return files.filter(file -> file.getFileName().toString().matches("matriarch-.*\\.tar\\.gz"))
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() ->
                            new IllegalStateException("build the tarball first: mvn package -pl dist -am -DskipTests"));
        }
    }
}
