package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.bench.soak.framework.SoakVerdict;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.junit.ReleaseTier;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seeded sample of {@code bin/matriarch soak recipes}, on real servers. {@code -Dmatriarch.seed=N} chooses another.
 *
 * <p>It runs {@code outage-2}, another fault of the whole ensemble and a fault of a minority. If a case is inconclusive, the test is
 * reported as skipped.
 */
@Timeout(600)
@ReleaseTier
class ProgressSampleTest {
    @Test
    void everyRecipe_survivesASampleOfTheFaults(@TempDir Path directory) throws Exception {
        Installation.prepare(System.out::println);
        long seed = Long.getLong("matriarch.seed", 1);
        ProgressSettings settings =
                new ProgressSettings(new SoakRun(seed, directory), Flavor.MATRIARCH, 3, Duration.ofSeconds(6), null);

        ProgressReport report = new ProgressRun(settings, 1, 1, System.out::println).run(ProgressRun.samplePlan(seed));

        assertThat(report.with(Outcome.Verdict.VIOLATION)).as(report.text()).isEmpty();
        assumeTrue(
                report.verdict() == SoakVerdict.PASSED,
                report::text); // inconclusive: skipped, neither passed nor failed
    }
}
