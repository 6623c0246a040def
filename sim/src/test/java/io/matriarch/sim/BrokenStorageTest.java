package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldParts.Bias;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

/** Planted defects in the handling of damaged files and foreign histories (DISK-12, DISK-13, ZAB-20). */
class BrokenStorageTest {
    @Test
    void correctServersSurviveDamagedFilesAndForeignHistories() {
        SimulationOptions options = SimulationOptions.of(60, 1)
                .withFaults(EnumSet.of(
                        Fault.CORRUPTION, Fault.LOST_FILE, Fault.FOREIGN_HISTORY, Fault.BLACKOUT, Fault.PARTITION))
                .withDurationMillis(10_000);

        SimulationReport report =
                SimulationRunner.run(options, WorldParts.CORRECT.withBias(Bias.OBSERVED), SimulationProgress.NONE);

        assertThat(report.failures()).isEmpty();
    }

    @Test
    void aCorruptLastRecordThatIsDroppedAsTornIsCaught() {
        DefectAssertions.in(Focus.STORAGE)
                .by(Invariant.RECOVERY)
                .isCaught(Defect.skips("storage.LogReplay.requireEnd"));
    }

    @Test
    void aLostEndOfTheLogThatGoesUnnoticedIsCaught() {
        DefectAssertions.in(Focus.STORAGE)
                .by(Invariant.RECOVERY)
                .isCaught(Defect.skips("storage.DurableMarks.advance"));
    }

    @Test
    void aRepairThatDropsRecordsIsCaught() {
        DefectAssertions.in(Focus.STORAGE)
                .by(Invariant.RECOVERY)
                .isCaught(Defect.answers("storage.LogRepair.isComplete", true)
                        .and(Defect.skips("storage.LogReplay.requireContiguous")));
    }

    @Test
    void aServerThatJoinsAnotherEnsembleIsCaught() {
        DefectAssertions.in(Focus.STORAGE)
                .by(Invariant.FOREIGN_HISTORY_KEPT, Invariant.NO_INVENTED_VOTE)
                .isCaught(Defect.answers("wire.EnsembleId.conflictsWith", false));
    }
}
