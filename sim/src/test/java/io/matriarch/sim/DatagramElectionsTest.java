package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.world.WorldParts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Worlds with every fault in which votes are datagrams that get lost, come twice or late, or are forged (ELECTION-9).
 * {@code -Dmatriarch.seeds=N} takes as many.
 */
@VerifyTier
class DatagramElectionsTest {
    private static final int SEEDS = Integer.getInteger("matriarch.seeds", 3);

    @ParameterizedTest
    @EnumSource(names = {"POLLS", "DATAGRAMS", "CHALLENGED_DATAGRAMS"})
    void everyWorldHolds(ElectionAlgorithm algorithm) {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(SEEDS, 1), WorldParts.CORRECT.withDatagrams(algorithm), SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
        assertThat(report.acknowledgedWrites()).isPositive();
    }
}
