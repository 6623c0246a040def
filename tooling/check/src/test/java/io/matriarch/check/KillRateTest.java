package io.matriarch.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KillRateTest {
    private static final int MUTANTS = 300;

    /** Without a kill, the upper bound is 1 - 0.025^(1/n). */
    @ParameterizedTest
    @CsvSource({"5, 10, 0.1871, 0.8129", "0, 10, 0, 0.3085", "10, 10, 0.6915, 1", "0, 5000, 0, 0.0007"})
    void intervalIsThatOfClopperAndPearson(int killed, int mutants, double lower, double upper) {
        KillRate rate = new KillRate(killed, 0, mutants);
        assertThat(rate.lowerBound()).isCloseTo(lower, within(1e-4));
        assertThat(rate.upperBound()).isCloseTo(upper, within(1e-4));
    }

    @Test
    void sampleOf300_failsWithAtMost252Kills() {
        assertThat(IntStream.rangeClosed(0, MUTANTS).filter(KillRateTest::fails))
                .isEqualTo(IntStream.rangeClosed(0, 252).boxed().toList());
    }

    /** The table in docs/internals/testing.md. */
    @ParameterizedTest
    @CsvSource({"0.90, 0.0008", "0.88, 0.0238", "0.85, 0.3373", "0.82, 0.8356", "0.80, 0.9672"})
    void probabilityOfAFailure_growsAsTheTrueRateDeclines(double trueRate, double probability) {
        int threshold = IntStream.rangeClosed(0, MUTANTS)
                .filter(KillRateTest::fails)
                .max()
                .orElseThrow();
        assertThat(KillRate.probabilityOfAtMost(threshold, MUTANTS, trueRate)).isCloseTo(probability, within(1e-4));
    }

    @Test
    void largerSample_refutesTheClaimWithASmallerDecline() {
        assertThat(new KillRate(255, 0, 300).refutesClaim()).isFalse();
        assertThat(new KillRate(2550, 0, 3000).refutesClaim()).isTrue();
    }

    @Test
    void mutantsThatNoTestReaches_countAsSurvivors() {
        KillRate rate = KillRate.of(List.of("KILLED\ta", "TIMED_OUT\tb", "SURVIVED\tKILLED\tc", "NOT_REACHED\td"));
        assertThat(rate.describe()).contains("Killed 2 of 4", "1 by timeout", "50.0%", "6.8% to 93.2%");
    }

    private static boolean fails(int killed) {
        return new KillRate(killed, 0, MUTANTS).refutesClaim();
    }
}
