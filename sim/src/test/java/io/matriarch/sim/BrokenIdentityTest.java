package io.matriarch.sim;

import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** Planted defects in the handling of empty disks and standalone histories (ZAB-20, ZAB-21). */
@ReleaseTier
class BrokenIdentityTest {
    private static DefectAssertions inLostDisks() {
        return DefectAssertions.in(Focus.LOST_DISKS)
                .by(
                        Invariant.ONE_LEADER_PER_EPOCH,
                        Invariant.PREFIX_CONSISTENCY,
                        Invariant.ONE_MEANING_PER_ZXID,
                        Invariant.PROPOSALS_CONTIGUOUS);
    }

    private static DefectAssertions inMerges() {
        return DefectAssertions.in(Focus.MERGES).by(Invariant.HISTORIES_KEPT_APART, Invariant.NO_CRASH);
    }

    /** ZOOKEEPER-261. */
    @Test
    void aWipedServerThatVotesLikeANewOneIsCaught() {
        inLostDisks().isCaught(Defect.answers("zab.identity.VotingRules.hasLostDisk", false));
    }

    @Test
    void aFormerMemberThatIsConfirmedAsNewIsCaught() {
        inLostDisks().isCaught(Defect.answers("zab.identity.PeerClaim.callsUsNew", true));
    }

    @Test
    void aStandaloneHistoryWithoutAnIdIsCaught() {
        inMerges().isCaught(Defect.answers("zab.identity.IdentityFiles.isMarked", false));
    }

    @Test
    void anUnusedEnsembleThatLocksTheDataOutIsCaught() {
        inMerges().isCaught(Defect.answers("zab.identity.SurvivalRules.isObsolete", false));
    }
}
