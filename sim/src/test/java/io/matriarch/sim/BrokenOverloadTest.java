package io.matriarch.sim;

import io.matriarch.core.request.RequestDefects;
import io.matriarch.core.zab.leader.LeaderDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import org.junit.jupiter.api.Test;

/**
 * Defects of overload control (ADR 14) and quotas.
 *
 * <p>These focuses overload the servers:
 *
 * <ul>
 *   <li>{@code FULL_TREE}: One server has a third of the others' heap, and servers restart. All must serve once the large znodes are
 *       deleted.
 *   <li>{@code SLOW_CLIENTS}: Slow and stalled senders, readers and watchers compete for the memory of one server.
 *   <li>{@code SLOW_MINORITY}: Followers and observers have a slow link, disk or CPU for 7.5 s. They then heal, and must rejoin under load.
 *   <li>{@code SLOW_QUORUM}: Healthy followers stop, so that the quorum needs a slow one. Writes must continue before it heals.
 * </ul>
 *
 * <p>The first three of these invariants apply to the runs with unlimited heaps too:
 *
 * <ul>
 *   <li>{@code LEDGER_BALANCED}: When the clients have left, no server counts memory for requests, output or watches.
 *   <li>{@code NO_EVENT_MISSED}: At the end, each connected client has every event. An evicted client with a persistent watch has lost its
 *       session, unless its server has stopped.
 *   <li>{@code BOUNDED_DELAY}: A connection's oldest request waits for at most the session timeout plus a tick, unless the client is behind
 *       in reading.
 *   <li>{@code MINORITY_HARMLESS}: Two steady writers keep 90% of their rate while a minority is slow. A smaller heap does not lower the
 *       tree limit.
 *   <li>{@code QUOTA_ENFORCED}: A create fails with {@code QuotaExceeded} exactly if the quota is used up.
 * </ul>
 */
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
