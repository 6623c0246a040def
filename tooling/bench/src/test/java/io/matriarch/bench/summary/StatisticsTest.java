package io.matriarch.bench.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    @Test
    void median_isTheMiddleSampleOrTheMeanOfTheMiddleTwo() {
        assertThat(Statistics.of(7).median()).isEqualTo(7);
        assertThat(Statistics.of(9, 1, 4).median()).isEqualTo(4);
        assertThat(Statistics.of(9, 1, 4, 6).median()).isEqualTo(5);
    }

    @Test
    void extremesAndP99_ignoreTheOrderOfTheSamples() {
        Statistics statistics = Statistics.of(
                DoubleStream.iterate(1000, each -> each - 1).limit(1000).toArray());
        assertThat(List.of(statistics.min(), statistics.p99(), statistics.max()))
                .containsExactly(1.0, 991.0, 1000.0);
    }

    @Test
    void middle_returnsTheResultsThatDetermineTheMedian() {
        assertThat(Statistics.middle(List.of("ccc", "a", "bb"), String::length)).containsExactly("bb");
        assertThat(Statistics.middle(List.of("ccc", "a", "dddd", "bb"), String::length))
                .containsExactly("bb", "ccc");
    }

    @Test
    void emptyInput_isRejected() {
        assertThatThrownBy(() -> Statistics.of(List.of())).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void marginOfError_matchesTheTablesOfStudentsDistribution() {
        assertThat(withStandardErrorOne(2).marginOfError(0.99)).isCloseTo(63.657, within(0.001));
        assertThat(withStandardErrorOne(4).marginOfError(0.95)).isCloseTo(3.182, within(0.001));
        assertThat(withStandardErrorOne(16).marginOfError(0.99)).isCloseTo(2.947, within(0.001));
        assertThat(withStandardErrorOne(121).marginOfError(0.99)).isCloseTo(2.617, within(0.001));
    }

    private static Statistics withStandardErrorOne(int count) {
        double[] samples = new double[count];
        samples[0] = count;
        return Statistics.of(samples);
    }
}
