package io.matriarch.bench.soak.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static Growth threads(long... values) {
        return new Growth(
                Phase.STEADY,
                "server 1",
                Measure.THREADS,
                LongStream.of(values).boxed().toList());
    }

    @Test
    void oneMoreInEachCycle_isALeak() {
        assertThat(threads(30, 31, 32, 33, 34, 35, 36, 37, 38).isLeak()).isTrue();
    }

    @Test
    void aBusyMoment_neitherFailsTheCheck_norHidesALeak() {
        assertThat(threads(30, 30, 30, 30, 30, 30, 30, 30, 90).isLeak()).isFalse();
        assertThat(threads(90, 31, 32, 33, 34, 35, 36, 37, 38).isLeak()).isTrue();
    }

    @Test
    void theDetectableLeak_isTheLimitOfTheCheck() {
        long[] shrinking = {40, 40, 40, 35, 35, 35, 31, 31, 31};
        assertThat(threads(shrinking).detectableLeakPerCycle()).isEqualTo(2);
        assertThat(threads(withLeak(shrinking, 2)).isLeak()).isFalse();
        assertThat(threads(withLeak(shrinking, 3)).isLeak()).isTrue();
    }

    private static long[] withLeak(long[] values, long perCycle) {
        return IntStream.range(0, values.length)
                .mapToLong(i -> values[i] + i * perCycle)
                .toArray();
    }
}
