package io.matriarch.sim;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import org.junit.jupiter.api.Test;

/** Runtime checks of the core that only a defect in a whole server can reach. */
@ReleaseTier
class RuntimeChecksTest {
    @Test
    void aRoleThatEndsWithAPendingAckStopsTheServer() {
        DefectAssertions.inAnyRun()
                .by(Invariant.NO_CRASH)
                .isCaught(Defect.skips("zab.log.DurabilityGate.forgetPromises"));
    }
}
