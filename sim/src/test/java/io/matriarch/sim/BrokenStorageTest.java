package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.CoverageCounters;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldParts.Bias;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

/** Planted defects in the handling of damaged files and foreign histories (DISK-12, DISK-13, ZAB-20). */
@ReleaseTier
class BrokenStorageTest {
    @Test
    void aCopyOfDiscardedHistoryThatIsNotDurableIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.DISCARDED_HISTORY_COPIED)
                .isCaught(new WorldParts(
                        UnsyncedCopies::new, WorldParts.CORRECT.tuning(), WorldParts.CORRECT.storedReport()));
    }

    @Test
    void correctServersSurviveDamagedFilesAndForeignHistories() {
        SimulationOptions options = SimulationOptions.of(30, 1)
                .withFaults(EnumSet.of(
                        Fault.CORRUPTION, Fault.LOST_FILE, Fault.FOREIGN_HISTORY, Fault.BLACKOUT, Fault.PARTITION))
                .withDurationMillis(10_000);

        SimulationReport report =
                SimulationRunner.run(options, WorldParts.CORRECT.withBias(Bias.OBSERVED), SimulationProgress.NONE);

        assertThat(report.failures()).isEmpty();
    }

    @Test
    void storageFaultsAreInjectedInMixedEnsemblesThatReconfigure() {
        SimulationOptions options =
                SimulationOptions.of(12, 1).withFaults(EnumSet.of(Fault.CORRUPTION, Fault.LOST_FILE));

        SimulationReport report = SimulationRunner.run(
                options, WorldParts.CORRECT.withBias(Bias.MIXED_RECONFIGURED), SimulationProgress.NONE);

        assertThat(report.failures()).isEmpty();
        CoverageCounters reached = report.reached();
        long drawn = reached.of(CoverageCounters.DRAWN, "CORRUPTION");
        long injected = reached.of(CoverageCounters.FAULTS, "CORRUPTION");
        assertThat(injected).isBetween(drawn / 4, drawn);
        assertThat(reached.toString()).contains("CORRUPTION " + injected + "/" + drawn);
        assertThat(reached.of(CoverageCounters.DAMAGED, "mixed reconfigurable")).isPositive();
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
                .isCaught(Defect.answers("wire.Provenance.conflictsWith", false));
    }
}
