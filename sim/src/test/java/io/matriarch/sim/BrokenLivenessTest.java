package io.matriarch.sim;

import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** Defects that leave a healthy quorum without a leader for too long. */
@ReleaseTier
class BrokenLivenessTest {
    private static DefectAssertions exceedsTheBound(Focus focus) {
        return DefectAssertions.in(focus).by(Invariant.PROGRESS);
    }

    /** ELECTION-F14: a slow handshake never completes. */
    @Test
    void aJoinTimeoutThatDoesNotGrowIsCaught() {
        exceedsTheBound(Focus.SLOW_FAILOVERS).isCaught(Defect.skips("zab.role.JoinTimeout.failed"));
    }

    /** ELECTION-F7: a reset at the ACK of NEWLEADER costs initLimit. */
    @Test
    void aHopelessLeaderThatWaitsInSynchronizationIsCaught() {
        DefectAssertions.in(Focus.FAILOVERS)
                .by(Invariant.PROGRESS, Invariant.HOPELESS_LEADER)
                .isCaught(Defect.changes(
                        "zab.leader.Leader.resignIfHopeless", LeaderDefects.HopesInSynchronization.class));
    }

    /** ELECTION-F15. */
    @Test
    void votesThatAreDroppedDuringAnFsyncAreCaught() {
        DefectAssertions.in(Focus.FAILOVERS)
                .by(Invariant.PROGRESS, Invariant.EARLY_VOTES_COUNTED)
                .isCaught(Defect.skips("peer.EarlyVotes.add"));
    }

    /** ZAB-R31. */
    @Test
    void aLearnerThatWaitsForASilentLeaderIsCaught() {
        exceedsTheBound(Focus.FAILOVERS).isCaught(Defect.answers("zab.learner.Learner.expectsEchoes", false));
    }
}
