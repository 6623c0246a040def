package io.matriarch.sim;

import io.matriarch.core.peer.PeerDefects;
import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.core.zab.learner.LearnerDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.WorldParts;
import org.junit.jupiter.api.Test;

/** The defects of ZAB-17 that lie in what is proposed and in synchronization, one by one. */
@ReleaseTier
class BrokenSyncTest {
    /** Disables runtime checks that would stop the server before the simulator's own invariant is tested. */
    private static final Defect UNCHECKED =
            Defect.skips("zab.log.History.whyUnusable").and(Defect.skips("peer.RoleChanges.requireAbleToServe"));

    /** ZAB-D8, ZOOKEEPER-4925. */
    @Test
    void aHoleInWhatALearnerIsSentIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.SYNC_WITHOUT_HOLES)
                .isCaught(Defect.skips("zab.log.RecentCommits.pin")
                        .and(Defect.skips("zab.log.RecentCommits.unpin"))
                        .and(Defect.changes("zab.leader.HistoryReader.fetch", LeaderDefects.SkipsTheLog.class)));
    }

    /** ZAB-R10. */
    @Test
    void aPingInsideASnapshotIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.SNAPSHOT_UNINTERRUPTED)
                .isCaught(Defect.answers("zab.leader.LearnerLink.isPinged", true)
                        .and(Defect.changes("zab.leader.LearnerFeed.send", LeaderDefects.PingsInterrupt.class)));
    }

    /** ZAB-D10, 5094, and ZAB-D13, ZOOKEEPER-3701. */
    @Test
    void aTreeThatKeepsWhatWasCutFromTheLogIsCaught() {
        DefectAssertions.in(Focus.STRAY_TAILS)
                .by(Invariant.EQUAL_TREES, Invariant.DIGESTS_AGREE, Invariant.PREFIX_CONSISTENCY)
                .isCaught(Defect.changes("zab.log.History.truncate", LearnerDefects.TreeKept.class)
                        .and(UNCHECKED));
    }

    /** ZAB-D11, ZOOKEEPER-2872. */
    @Test
    void aSnapshotThatIsNotForcedIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.RECOVERY)
                .isCaught(new WorldParts(
                        UnsyncedSnapshots::new, WorldParts.CORRECT.tuning(), WorldParts.CORRECT.storedReport()));
    }

    /** ZAB-D12, ZOOKEEPER-3104. */
    @Test
    void newLeaderAheadOfTheHistoryIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.COMMIT_QUORUM, Invariant.PREFIX_CONSISTENCY)
                .isCaught(Defect.changes("zab.leader.LeaderSynchronization.newPass", LeaderDefects.HistoryLast.class));
    }

    /** ZAB-D16, ZOOKEEPER-4306. */
    @Test
    void aTransactionLongerThanServersReadIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.READABLE_TRANSACTION)
                .isCaught(Defect.answers("zab.leader.LeaderBroadcast.maxTxnBytes", Integer.MAX_VALUE));
    }

    /** ZAB-D9, ZOOKEEPER-3642. */
    @Test
    void aSnapshotServedBeforeItIsStoredIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.VOTE_DURABLE, Invariant.NEWLEADER_ACK_STORED, Invariant.PREFIX_CONSISTENCY)
                .isCaught(Defect.changes(
                        "zab.learner.SynchronizationBuffer.snapshotPiece", LearnerDefects.SnapshotAtOnce.class));
    }

    /** ZAB-D19, ZOOKEEPER-1277. */
    @Test
    void anEpochThatIsUsedBeyondItsLastIdIsCaught() {
        DefectAssertions.in(Focus.MIXED_LOAD)
                .by(Invariant.EPOCHS_ON_DISK, Invariant.NO_CRASH)
                .isCaught(Defect.changes("zab.leader.Proposer.isEpochUsedUp", LeaderDefects.CounterOverflows.class));
    }

    /** ZAB-D15, ZOOKEEPER-2846. */
    @Test
    void aDiffFromALogWithAHoleIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.SYNC_WITHOUT_HOLES, Invariant.PREFIX_CONSISTENCY, Invariant.EQUAL_TREES)
                .isCaught(new WorldParts(
                        ForgottenLogGaps::new, WorldParts.CORRECT.tuning(), WorldParts.CORRECT.storedReport()));
    }

    /** ZAB-D10, ZOOKEEPER-5094: memory is cut, and what should follow the cut does not come. */
    @Test
    void aCutBeforeNewLeaderIsCaught() {
        DefectAssertions.in(Focus.STRAY_TAILS)
                .by(Invariant.VOTE_DURABLE, Invariant.EQUAL_TREES, Invariant.DIGESTS_AGREE)
                .isCaught(Defect.changes("zab.learner.SynchronizationBuffer.begin", LearnerDefects.CutAtOnce.class)
                        .and(UNCHECKED));
    }

    /** ZAB-D21. */
    @Test
    void aSnapshotOfWhatIsNotCommittedIsCaught() {
        DefectAssertions.in(Focus.STRAY_TAILS)
                .by(Invariant.SNAPSHOT_COMMITTED)
                .isCaught(Defect.changes("peer.Peer.step", PeerDefects.SnapshotWhenElected.class));
    }

    /** ZAB-R8, ZAB-D18: transactions are applied to a tree that holds them already. */
    @Test
    void aSnapshotThatHoldsMoreThanItsLabelSaysIsCaught() {
        DefectAssertions.in(Focus.LAGGARDS)
                .by(Invariant.DIGESTS_AGREE, Invariant.EQUAL_TREES)
                .isCaught(Defect.changes("zab.leader.LeaderSynchronization.lastIn", LeaderDefects.OlderLabel.class));
    }
}
