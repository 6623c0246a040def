package io.matriarch.sim;

import io.matriarch.core.peer.PeerDefects;
import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.core.zab.learner.LearnerDefects;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldParts.Bias;
import org.junit.jupiter.api.Test;

/** The defects of ZAB-17 that lie in what is proposed and in synchronization, one by one. */
class BrokenSyncTest {
    /** Disables runtime checks that would stop the server before the simulator's own invariant is tested. */
    private static final Defect UNCHECKED =
            Defect.skips("zab.log.History.whyUnusable").and(Defect.skips("peer.RoleChanges.requireAbleToServe"));

    /** ZAB-D8, ZOOKEEPER-4925. */
    @Test
    void aHoleInWhatALearnerIsSentIsCaught() {
        DefectAssertions.withinSeeds(60)
                .startingAt(14)
                .under(Fault.LAGGARD, Fault.KILL, Fault.LOST_DISK, Fault.DELAYS)
                .by(Invariant.SYNC_WITHOUT_HOLES)
                .isCaught(Defect.skips("zab.log.RecentCommits.pin")
                        .and(Defect.skips("zab.log.RecentCommits.unpin"))
                        .and(Defect.answers("zab.leader.LeaderSynchronization.hasLost", false)));
    }

    /** ZAB-D10, 5094, and ZAB-D13, ZOOKEEPER-3701. */
    @Test
    void aTreeThatKeepsWhatWasCutFromTheLogIsCaught() {
        DefectAssertions.withinSeeds(40)
                .under(Fault.STRAY_TAIL)
                .by(Invariant.EQUAL_TREES, Invariant.DIGESTS_AGREE, Invariant.PREFIX_CONSISTENCY)
                .isCaught(
                        Defect.changes("zab.log.History.truncate", LearnerDefects.TreeKept.class)
                                .and(UNCHECKED),
                        Bias.OBSERVED);
    }

    /** ZAB-D11, ZOOKEEPER-2872. */
    @Test
    void aSnapshotThatIsNotForcedIsCaught() {
        DefectAssertions.withinSeeds(30)
                .under(Fault.LAGGARD, Fault.LOST_DISK, Fault.BLACKOUT, Fault.POWER_LOSS)
                .by(Invariant.RECOVERY)
                .isCaught(new WorldParts(
                        UnsyncedSnapshots::new,
                        WorldParts.CORRECT.tuning(),
                        WorldParts.CORRECT.storedReport(),
                        Bias.OBSERVED));
    }

    /** ZAB-D12, ZOOKEEPER-3104. */
    @Test
    void newLeaderAheadOfTheHistoryIsCaught() {
        DefectAssertions.withinSeeds(30)
                .startingAt(19)
                .under(Fault.LAGGARD, Fault.KILL, Fault.SLOW_DISK, Fault.DELAYS)
                .by(Invariant.COMMIT_QUORUM, Invariant.PREFIX_CONSISTENCY)
                .isCaught(Defect.changes("zab.leader.LeaderSynchronization.finish", LeaderDefects.HistoryLast.class));
    }

    /** ZAB-D16, ZOOKEEPER-4306. */
    @Test
    void aTransactionLongerThanServersReadIsCaught() {
        DefectAssertions.withinSeeds(20)
                .by(Invariant.READABLE_TRANSACTION)
                .isCaught(Defect.answers("zab.leader.LeaderBroadcast.maxTxnBytes", Integer.MAX_VALUE));
    }

    /** ZAB-D9, ZOOKEEPER-3642. */
    @Test
    void aSnapshotServedBeforeItIsStoredIsCaught() {
        DefectAssertions.withinSeeds(30)
                .under(Fault.LAGGARD, Fault.CUT_SNAPSHOT)
                .by(Invariant.VOTE_DURABLE, Invariant.NEWLEADER_ACK_STORED)
                .isCaught(
                        Defect.changes(
                                "zab.learner.SynchronizationBuffer.snapshotPiece", LearnerDefects.SnapshotAtOnce.class),
                        Bias.OBSERVED);
    }

    /** ZAB-D19, ZOOKEEPER-1277. */
    @Test
    void anEpochThatIsUsedBeyondItsLastIdIsCaught() {
        DefectAssertions.withinSeeds(60)
                .startingAt(37)
                .by(Invariant.EPOCHS_ON_DISK, Invariant.NO_CRASH)
                .isCaught(
                        Defect.changes("zab.leader.Proposer.isEpochUsedUp", LeaderDefects.CounterOverflows.class),
                        Bias.MIXED);
    }

    /** ZAB-D15, ZOOKEEPER-2846. */
    @Test
    void aDiffFromALogWithAHoleIsCaught() {
        DefectAssertions.withinSeeds(150)
                .startingAt(56)
                .under(Fault.LAGGARD, Fault.KILL)
                .by(Invariant.SYNC_WITHOUT_HOLES)
                .isCaught(new WorldParts(
                        ForgottenLogGaps::new,
                        WorldParts.CORRECT.tuning(),
                        WorldParts.CORRECT.storedReport(),
                        Bias.UNLIKE));
    }

    /** ZAB-D10, ZOOKEEPER-5094: memory is cut, and what should follow the cut does not come. */
    @Test
    void aCutBeforeNewLeaderIsCaught() {
        DefectAssertions.withinSeeds(80)
                .under(Fault.STRAY_TAIL, Fault.CUT_TRUNCATION)
                .by(Invariant.VOTE_DURABLE, Invariant.EQUAL_TREES, Invariant.DIGESTS_AGREE)
                .isCaught(
                        Defect.changes("zab.learner.SynchronizationBuffer.begin", LearnerDefects.CutAtOnce.class)
                                .and(UNCHECKED),
                        Bias.OBSERVED);
    }

    /** ZAB-D21. */
    @Test
    void aSnapshotOfWhatIsNotCommittedIsCaught() {
        DefectAssertions.withinSeeds(10)
                .under(Fault.STRAY_TAIL)
                .by(Invariant.SNAPSHOT_COMMITTED)
                .isCaught(Defect.changes("peer.Peer.step", PeerDefects.SnapshotWhenElected.class), Bias.OBSERVED);
    }

    /** ZAB-R8, ZAB-D18: transactions are applied to a tree that holds them already. */
    @Test
    void aSnapshotThatHoldsMoreThanItsLabelSaysIsCaught() {
        DefectAssertions.withinSeeds(40)
                .under(Fault.LAGGARD, Fault.LOST_DISK, Fault.BLACKOUT, Fault.POWER_LOSS)
                .by(Invariant.DIGESTS_AGREE, Invariant.EQUAL_TREES)
                .isCaught(
                        Defect.changes("zab.leader.LeaderSynchronization.lastIn", LeaderDefects.OlderLabel.class),
                        Bias.OBSERVED);
    }
}
