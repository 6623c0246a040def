package io.matriarch.sim;

import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.core.zab.learner.LearnerDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** The unsafe variants of ZAB-R40. */
@ReleaseTier
class BrokenConditionalCommitsTest {
    @Test
    void aConditionalCommitBeforeTheLeadersFsyncIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.COMMIT_QUORUM)
                .isCaught(
                        Defect.changes("zab.leader.CommitTracker.committableBy", LeaderDefects.CommitsOnReceipt.class));
    }

    @Test
    void aFollowerThatDoesNotWaitForItsFsyncIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.COMMIT_QUORUM)
                .isCaught(Defect.changes(
                        "zab.learner.ProposalAcks.acknowledgedThrough", LearnerDefects.IgnoresTheCondition.class));
    }

    @Test
    void aConditionalCommitDuringAReconfigurationIsCaught() {
        DefectAssertions.in(Focus.MEMBERSHIP)
                .by(Invariant.COMMIT_ORDER)
                .isCaught(Defect.answers("zab.leader.CommitTracker.isReconfiguring", false));
    }

    @Test
    void aSynchronizationBelowAConditionalCommitIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.PREFIX_CONSISTENCY)
                .isCaught(Defect.skips("zab.leader.ConditionalCommits.gone"));
    }

    @Test
    void aLeaderThatDoesNotHoldSuchAFollowerStopsAtItsAssertion() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.NO_CRASH)
                .isCaught(Defect.answers("zab.leader.ConditionalCommits.holds", false));
    }
}
