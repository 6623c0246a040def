package io.matriarch.sim;

import io.matriarch.core.request.RequestDefects;
import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/** Defects of overload control (ADR 14) and quotas. */
@ReleaseTier
class BrokenOverloadTest {
    @Test
    void aLeakOfUnreadOutputIsCaught() {
        DefectAssertions.in(Focus.SLOW_CLIENTS)
                .by(Invariant.LEDGER_BALANCED)
                .isCaught(Defect.answers("request.flow.UnreadOutput.discard", 0L));
    }

    @Test
    void aLeakOfSlowRequestsIsCaught() {
        DefectAssertions.in(Focus.SLOW_CLIENTS)
                .by(Invariant.LEDGER_BALANCED)
                .isCaught(Defect.changes(
                        "request.connection.RequestAdmission.closed", RequestDefects.KeepsBorrowedMemory.class));
    }

    @Test
    void anEvictedWatcherThatKeepsItsSessionIsCaught() {
        DefectAssertions.in(Focus.SLOW_CLIENTS)
                .by(Invariant.NO_EVENT_MISSED)
                .isCaught(Defect.answers("request.connection.Evictions.couldMissEvents", false));
    }

    @Test
    void anEventThatIsDroppedForASlowReaderIsCaught() {
        DefectAssertions.in(Focus.SLOW_CLIENTS)
                .by(Invariant.NO_EVENT_MISSED, Invariant.PERSISTENT_WATCH)
                .isCaught(Defect.skips("request.flow.ConnectionOutput.queueEvent"));
    }

    @Test
    void aRequestWithoutADeadlineIsCaught() {
        DefectAssertions.in(Focus.SLOW_CLIENTS)
                .by(Invariant.BOUNDED_DELAY)
                .isCaught(Defect.skips("request.connection.ConnectionTimeouts.checkOldestRequest"));
    }

    @Test
    void aLeaderThatWaitsForASlowFollowerIsCaught() {
        DefectAssertions.in(Focus.SLOW_MINORITY)
                .by(Invariant.MINORITY_HARMLESS)
                .isCaught(Defect.changes("zab.leader.CommitTracker.isOnQuorum", LeaderDefects.WaitsForAll.class));
    }

    @Test
    void aTreeLimitOfTheSmallestHeapIsCaught() {
        DefectAssertions.in(Focus.FULL_TREE)
                .by(Invariant.MINORITY_HARMLESS)
                .isCaught(Defect.changes(
                        "zab.leader.MemberTreeLimits.isQuorumFor", LeaderDefects.SmallestHeapDecides.class));
    }

    @Test
    void anIgnoredQuotaIsCaught() {
        DefectAssertions.in(Focus.FULL_TREE)
                .by(Invariant.QUOTA_ENFORCED)
                .isCaught(Defect.answers("request.write.QuotaChecks.admitCreation", true));
    }
}
