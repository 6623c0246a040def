package io.matriarch.sim;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** Planted defects in the handling of digest mismatches (DISK-R17). */
@ReleaseTier
class BrokenDigestsTest {
    @Test
    void zooKeepersDigestsAreTakenForProof() {
        DefectAssertions.in(Focus.MIXED_RESTARTS)
                .by(Invariant.DIGESTS_AGREE)
                .isCaught(Defect.answers("zab.role.Forwarding.hasExactDigests", true));
    }

    @Test
    void aLearnerIgnoresItsLeadersDigests() {
        DefectAssertions.in(Focus.DISPUTES)
                .by(Invariant.DIFFERENCE_ENDS_SERVICE)
                .isCaught(Defect.answers("zab.role.Forwarding.hasExactDigests", false));
    }

    @Test
    void anyVoterConfirmsTheLeader() {
        DefectAssertions.in(Focus.LONE_DISPUTES)
                .by(Invariant.RIGHT_TREE_WINS, Invariant.PROGRESS)
                .isCaught(Defect.answers("peer.DigestDispute.confirmsLeader", true));
    }

    @Test
    void aServerThatHasLostKeepsItsTree() {
        DefectAssertions.in(Focus.DISPUTES).by(Invariant.PROGRESS).isCaught(Defect.skips("zab.log.History.reject"));
    }
}
