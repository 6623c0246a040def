package io.matriarch.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the values of {@code electionAlg} (ELECTION-9). */
class ElectionAlgorithmTest {
    @ParameterizedTest
    @CsvSource({"POLLS, 0, true", "DATAGRAMS, 1, true", "CHALLENGED_DATAGRAMS, 2, true", "FAST, 3, false"})
    void numbersAndTransportsMatchZooKeeper(ElectionAlgorithm algorithm, int number, boolean isOverUdp) {
        assertThat(algorithm.number()).isEqualTo(number);
        assertThat(algorithm.isOverDatagrams()).isEqualTo(isOverUdp);
    }
}
