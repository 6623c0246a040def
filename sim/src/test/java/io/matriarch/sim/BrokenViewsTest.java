package io.matriarch.sim;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** Checks that simulations change the tree during sliced reads, and that they compare the result with the state at the reply's zxid. */
@ReleaseTier
class BrokenViewsTest {
    @Test
    void aListingThatIncludesLaterZnodesIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.CORRECT_REPLY)
                .isCaught(Defect.answers("tree.TreeView.contains", true));
    }
}
