package io.matriarch.sim;

import io.matriarch.core.election.ElectionTiming;
import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** What only an Apache server beside ours suffers from: the model of one notices (ZAB-17). */
@ReleaseTier
class MixedVariantsTest {
    /** ZAB-R6, ZAB-D6, ZOOKEEPER-4394. */
    @Test
    void aCommitBetweenNewLeaderAndUpToDateIsCaught() {
        DefectAssertions.in(Focus.MIXED_LOAD)
                .by(Invariant.PEER_UNHARMED)
                .isCaught(Defect.changes(
                                "zab.leader.LeaderSynchronization.sendNewLeader",
                                LeaderDefects.ProposalsBeforeUpToDate.class)
                        .and(Defect.changes("zab.leader.LearnerLinks.propose", LeaderDefects.ToldTooEarly.class))
                        .and(Defect.changes("zab.leader.LearnerLinks.committed", LeaderDefects.CommittedTooEarly.class))
                        .and(Defect.changes(
                                "zab.leader.LeaderSynchronization.sendHeldBack", LeaderDefects.ObserversOnly.class)));
    }

    /** ZAB-R12: ZooKeeper truncates imprecisely, and keeps a newer snapshot. */
    @Test
    void aTruncationOfAnApacheServerIsCaught() {
        DefectAssertions.in(Focus.MIXED_TAILS)
                .by(Invariant.DIGESTS_AGREE, Invariant.EQUAL_TREES, Invariant.RECOVERY, Invariant.SESSION_ONCE)
                .isCaught(Defect.answers("zab.leader.SyncPlanner.canTruncate", true));
    }

    /** ZAB-13, ZAB-R27: a SYNC that waits for its proof while commits behind it do not. */
    @Test
    void aSyncOvertakenByCommitsIsCaught() {
        DefectAssertions.in(Focus.MIXED_LOAD)
                .by(Invariant.PEER_UNHARMED)
                .isCaught(Defect.answers("zab.leader.LearnerLink.keepsOrderOfSyncs", false));
    }

    /** ZAB-12: an Apache server's client writes, and its session is one that the leader does not know. */
    @Test
    void aLocalSessionOfAnApacheServerThatIsRefusedIsCaught() {
        DefectAssertions.in(Focus.MIXED_RESTARTS)
                .by(Invariant.PEER_UNHARMED, Invariant.SESSION_ANSWER)
                .isCaught(Defect.answers("zab.leader.LeaderSessions.mayBeLocalElsewhere", false));
    }

    /** ZAB-12: an Apache leader refuses what such a session creates before it is made known. */
    @Test
    void anEphemeralWithoutUpgradeUnderAnApacheLeaderIsCaught() {
        DefectAssertions.in(Focus.MIXED_RESTARTS)
                .by(Invariant.SESSION_ANSWER)
                .isCaught(Defect.answers("request.service.RequestForwarder.createsEphemeral", false));
    }

    /** ZAB-D17: a follower of Apache's passes on whatever its client asks for. */
    @Test
    void aCheckThatBecomesATransactionIsCaught() {
        DefectAssertions.in(Focus.MIXED_RESTARTS)
                .by(Invariant.NO_CRASH) // the core's own check of transactions
                .isCaught(Defect.answers("request.write.TxnPreparation.isPartOnly", false));
    }

    /** ELECTION-F10, ELECTION-8.18. */
    @Test
    void repeatsIntoAFinalWaitAreCaught() {
        ElectionTiming impatient = new ElectionTiming(30, 20, 40, 40);
        DefectAssertions.in(Focus.MIXED_ELECTIONS)
                .by(Invariant.LEFT_ALONE, Invariant.PROGRESS) // if nothing else comes between, the election never ends
                .isCaught(DefectAssertions.tuning(config -> config.electionTiming(impatient)));
    }
}
