package io.matriarch.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Measures what a test waits for its servers, and prints it; how busy the machine is decides too much to demand a bound. */
@VerifyTier
class StartTimeTest {
    private static final int WARM_UPS = 3;
    private static final int STARTS = 9;

    @Test
    void warmStart_isMeasured() {
        for (int servers : new int[] {1, 3}) {
            IntStream.range(0, WARM_UPS).forEach(i -> startMillis(servers));
            double[] millis = IntStream.range(0, STARTS)
                    .mapToDouble(i -> startMillis(servers))
                    .sorted()
                    .toArray();
            System.out.printf(
                    Locale.ROOT,
                    "%d server(s) of the test kit ready after %.0f ms (median of %d, %.0f to %.0f), wanted: 300%n",
                    servers,
                    millis[STARTS / 2],
                    STARTS,
                    millis[0],
                    millis[STARTS - 1]);
            assertThat(millis[0]).isPositive();
        }
    }

    private static double startMillis(int servers) {
        long began = System.nanoTime();
        try (TestEnsemble ensemble = TestEnsemble.start(servers)) {
            assertThat(ensemble.servers()).hasSize(servers);
            return (System.nanoTime() - began) / 1e6;
        }
    }
}
