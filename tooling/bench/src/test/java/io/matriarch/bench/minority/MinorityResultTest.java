package io.matriarch.bench.minority;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinorityResultTest {
    @ParameterizedTest
    @CsvSource({
        "DISK, 27, 20, 1000, , met",
        "DISK, 26.9, 20, 1000, , missed: rate",
        "DISK, 30, 20.1, 1000, , missed: p99",
        "DISK, 30, 10, 999, , too few samples",
        "DISK, 30, 10, 1000, fault had no effect, failed: fault had no effect",
        "NECESSARY, 5, 2000, 1000, , met: none lost",
        "NECESSARY, 0, 2000, 1000, , missed: no writes",
        "NECESSARY, 5, 2000, 1000, write lost, failed: write lost"
    })
    void verdict_comparesWithTheBaseline(
            MinorityCase.Kind kind, double rate, double p99, int samples, String failure, String verdict) {
        MinorityResult result = new MinorityResult(
                new MinorityCase(MinorityCase.Target.FOLLOWER, kind),
                new PhaseResult(30, 10, 10, 1000),
                new PhaseResult(rate, p99, p99, samples),
                1,
                Optional.of(Duration.ZERO),
                Optional.ofNullable(failure));
        assertThat(result.verdict()).isEqualTo(verdict);
    }
}
