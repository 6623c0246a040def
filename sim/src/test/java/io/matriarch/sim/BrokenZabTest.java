package io.matriarch.sim;

import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.core.zab.learner.LearnerDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** The defects of ZAB-17 that a server of ours could have, one by one. */
@ReleaseTier
class BrokenZabTest {
    /** ZAB-D2, ZOOKEEPER-3911. */
    @Test
    void anAckOfNewLeaderBeforeTheHistoryIsLoggedIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.NEWLEADER_ACK_STORED)
                .isCaught(Defect.changes(
                        "zab.learner.LearnerSynchronization.takeOver", LearnerDefects.AckBeforeHistory.class));
    }

    /** ZAB-D3, ZOOKEEPER-4646, ZOOKEEPER-4785. */
    @Test
    void anAckOfNewLeaderBeforeTheForceIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.NEWLEADER_ACK_STORED)
                .isCaught(Defect.changes("zab.role.PacketSender.promiseAck", LearnerDefects.AckBeforeForce.class));
    }

    /** ZAB-D4, ZOOKEEPER-4643. */
    @Test
    void anEpochStoredBeforeTheHistoryIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.NEWLEADER_ACK_STORED)
                .isCaught(Defect.changes(
                        "zab.learner.LearnerSynchronization.takeOver", LearnerDefects.EpochBeforeHistory.class));
    }

    /** ZAB-D5, 4685, at a learner. */
    @Test
    void anAckOfAProposalBeforeThatOfNewLeaderIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.NEWLEADER_ACK_FIRST)
                .isCaught(Defect.changes(
                        "zab.learner.LearnerSynchronization.takeOver", LearnerDefects.ProposalsFirst.class));
    }

    /** ZAB-D5, 4685, at a leader: a follower of an old release acknowledges proposals first. */
    @Test
    void aLeaderThatTakesTheFirstAckForThatOfNewLeaderIsCaught() {
        DefectAssertions.in(Focus.MIXED_ELECTIONS)
                .by(Invariant.NEWLEADER_ACK_COUNTED)
                .isCaught(Defect.changes("zab.leader.LearnerLinks.newLeaderAck", LeaderDefects.FirstAck.class));
    }

    /** ZAB-D22, ZOOKEEPER-2819. */
    @Test
    void aConfigurationTakenFromASnapshotIsCaught() {
        DefectAssertions.in(Focus.MIXED_RESTARTS)
                .by(Invariant.OWN_CONFIGURATION)
                .isCaught(Defect.skips("zab.log.History.showConfig"));
    }

    /** What a learner logged and nobody committed must not be served. */
    @Test
    void aTailThatIsNotCutIsCaught() {
        DefectAssertions.in(Focus.STRAY_TAILS)
                .by(Invariant.COMMIT_QUORUM, Invariant.PREFIX_CONSISTENCY, Invariant.NO_CRASH, Invariant.DURABILITY)
                .isCaught(Defect.changes("zab.log.History.planFor", LeaderDefects.KeepsTails.class));
    }

    /** A leader that nobody follows any more would tell its clients of a past that its successor has left behind. */
    @Test
    void aSilentLeaderThatGoesOnAnsweringIsCaught() {
        DefectAssertions.in(Focus.DEPOSED_LEADERS)
                .by(Invariant.ONE_LEADER_ANSWERS)
                .isCaught(Defect.skips("zab.leader.LeaderLease.renew"));
    }

    @Test
    void aFollowerThatDoesNotWaitAfterARestartOrAResetIsCaught() {
        DefectAssertions.in(Focus.DEPOSED_LEADERS)
                .by(Invariant.ONE_LEADER_ANSWERS)
                .isCaught(Defect.skips("zab.role.LeasePromise.giveTo"));
    }

    /** A bound of two heartbeats, where all are slow at times. */
    @Test
    void aBoundOfHeartbeatsThatIsTooShortIsCaught() {
        DefectAssertions.in(Focus.QUIET)
                .by(Invariant.LEADER_KEPT)
                .isCaught(Defect.changes("zab.leader.LinkHeartbeats.timeoutMillis", LeaderDefects.Impatient.class));
    }

    /** Followers were told to wait for syncLimit, or had no heartbeat that they could miss. */
    @Test
    void aLeaderThatWaitsForItsHangingDiskIsCaught() {
        DefectAssertions.in(Focus.HANGING)
                .by(Invariant.HANGING_DISK_NOTICED)
                .isCaught(Defect.skips("zab.leader.DiskStallDetector.timePassed")
                        .and(Defect.answers("zab.leader.DiskStallDetector.deadlineNanos", Long.MAX_VALUE)));
    }

    /** What is passed on again may be done twice. */
    @Test
    void aHandOverBeforeAllIsCommittedIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.ONE_TRANSACTION_PER_REQUEST, Invariant.HANDED_OVER, Invariant.CORRECT_REPLY)
                .isCaught(Defect.answers("zab.leader.HandOver.isAllCommitted", true));
    }

    /** The same, of a leader that was lost. */
    @Test
    void aRequestPassedOnAgainThoughItMayBeProposedIsCaught() {
        DefectAssertions.in(Focus.TRANSFERS)
                .by(Invariant.ONE_TRANSACTION_PER_REQUEST, Invariant.CORRECT_REPLY)
                .isCaught(Defect.answers("zab.learner.Learner.isHandedOver", true));
    }

    /** ZAB-D1. */
    @Test
    void anErrorWithTheIdOfTheTransactionBeforeIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.NO_CRASH)
                .isCaught(Defect.changes("zab.leader.Proposer.proposeOrRefuse", LeaderDefects.ErrorsWithoutId.class));
    }

    /** ZAB-R27: a read outside the lease waits for the same proof as a sync. */
    @Test
    void aSyncAnsweredWithoutProofIsCaught() {
        DefectAssertions.in(Focus.DEPOSED_LEADERS)
                .by(Invariant.FRESH_AFTER_SYNC, Invariant.CLIENT_HISTORY, Invariant.ONE_LEADER_ANSWERS)
                .isCaught(Defect.changes("zab.leader.LeaderConfirmationQueue.ask", LeaderDefects.Unproved.class));
    }
}
