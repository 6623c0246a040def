package io.matriarch.sim;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.RequestDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import net.bytebuddy.asm.Advice;
import org.junit.jupiter.api.Test;

/**
 * Local sessions (ZAB-12), readers without a quorum (CLIENT-19) and the order on a link (CLIENT-16), each rule
 * broken.
 */
@ReleaseTier
class BrokenSessionsTest {
    /** The znode would outlive whoever made it: nobody but its server knows when the session ends. */
    @Test
    void anEphemeralOfALocalSessionIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.SESSION_ONCE)
                .isCaught(Defect.answers("request.service.RequestForwarder.createsEphemeral", false)
                        .and(Defect.answers("request.write.ZnodeChanges.isKnown", true)));
    }

    /** The leader knows nothing of the session, and tells its client that it ended. */
    @Test
    void anEphemeralWithoutUpgradeIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.SESSION_ANSWER)
                .isCaught(Defect.answers("request.service.RequestForwarder.createsEphemeral", false));
    }

    @Test
    void aLeaderThatIgnoresReportedActivityIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.SESSION_EXPIRY)
                .isCaught(Defect.changes("session.SessionTracker.touch", IgnoresActivity.class));
    }

    static final class IgnoresActivity {
        @Advice.OnMethodEnter
        @SuppressWarnings("UnusedVariable")
        static void enter(@Advice.Argument(value = 0, readOnly = false) Now now) {
            now = new Now(now.nanos() - 3_600_000_000_000L, now.wallMillis());
        }
    }

    /** Two servers would answer for it. */
    @Test
    void aSessionThatIsLocalAndGlobalIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.LOCAL_SESSION, Invariant.SESSION_ANSWER, Invariant.CORRECT_REPLY, Invariant.SESSION_ONCE)
                .isCaught(Defect.skips("session.LocalSessions.remove"));
    }

    /** A client would take the outcome of its write for newer than the event that came before it. */
    @Test
    void anEventThatOvertakesRepliesIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.TRUE_WATCH_EVENT, Invariant.WATCH_BEFORE_REPLY, Invariant.CLIENT_ORDER)
                .isCaught(Defect.changes("request.flow.SendWindow.send", RequestDefects.EventsOvertake.class));
    }

    /** Only a run in which a write happens between two slices of a listing can catch this. */
    @Test
    void aSlicedListingWithALaterZxidIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.CORRECT_REPLY, Invariant.WATCH_BEFORE_REPLY, Invariant.CLIENT_ORDER)
                .isCaught(Defect.changes(
                        "request.read.SlicedRead.finish", RequestDefects.SlicedReadsClaimTheLatestState.class));
    }

    /** A client would read what it wrote later. */
    @Test
    void aReadThatIsOvertakenByALaterWriteIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.CLIENT_ORDER, Invariant.CORRECT_REPLY, Invariant.CLIENT_HISTORY)
                .isCaught(Defect.answers("request.connection.RequestQueue.hasOnlyReads", true));
    }

    /** Without a sync of its own, a fresh read shows what its server happens to have. */
    @Test
    void aFreshReadWithoutASyncIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.FRESH_AFTER_SYNC, Invariant.CLIENT_HISTORY)
                .isCaught(Defect.answers("request.read.LinearizableReads.needsSync", false));
    }

    /** ZAB-D20. */
    @Test
    void aWriteAcknowledgedWithoutAQuorumIsCaught() {
        DefectAssertions.in(Focus.READ_ONLY)
                .by(Invariant.READ_ONLY)
                .isCaught(Defect.changes(
                        "request.connection.QueuedRequest.refuse", RequestDefects.ChangesOfReaders.class));
    }

    /** Their session is good for that server only, and what they read was old. */
    @Test
    void readersThatStayWhenThereIsAQuorumAreCaught() {
        DefectAssertions.in(Focus.READ_ONLY)
                .by(Invariant.READ_ONLY, Invariant.TRUE_WATCH_EVENT)
                .isCaught(Defect.changes(
                                "request.service.ServingTransitions.endReadOnly", RequestDefects.ReadersStay.class)
                        .and(Defect.skips("session.LocalSessions.endReadOnly")));
    }
}
