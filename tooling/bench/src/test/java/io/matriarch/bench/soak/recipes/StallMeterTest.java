package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallMeterTest {
    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "5, 0.5", "100, 0.75"})
    void waitingShare_growsWithTheRunnableThreadsUpToALimit(int runnable, double share) {
        assertThat(StallMeter.waitingShare("9.00 8.00 7.00 " + runnable + "/950 4242\n", 2))
                .isEqualTo(share);
    }
}
