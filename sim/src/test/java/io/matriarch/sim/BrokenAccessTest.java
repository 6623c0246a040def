package io.matriarch.sim;

import io.matriarch.core.request.RequestDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.world.Focus;
import io.matriarch.wire.client.ErrorCode;
import org.junit.jupiter.api.Test;

/** Planted defects in ACLs (CLIENT-11) and in persistent watches (CLIENT-13). */
@ReleaseTier
class BrokenAccessTest {
    @Test
    void aReadWithoutPermissionIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.ACL_ENFORCED)
                .isCaught(Defect.answers("request.acl.AccessControl.permitsReading", true));
    }

    @Test
    void aWriteWithoutPermissionIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.ACL_ENFORCED)
                .isCaught(Defect.answers("request.write.ZnodeChanges.whyNotDeleteFromParent", ErrorCode.OK));
    }

    @Test
    void anAclThatIsNotStoredIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.ACL_STORED)
                .isCaught(Defect.changes("request.acl.AccessControl.fixUp", RequestDefects.OpenAcl.class));
    }

    @Test
    void aRecursiveWatchThatIgnoresDescendantsIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.PERSISTENT_WATCH)
                .isCaught(Defect.answers("watch.WatchTable.isRecursive", 0));
    }

    @Test
    void aWatchThatSurvivesItsRemovalIsCaught() {
        DefectAssertions.inAnyRun()
                .by(Invariant.PERSISTENT_WATCH)
                .isCaught(Defect.changes("watch.WatchTable.remove", RequestDefects.WatchesStay.class));
    }

    @Test
    void aRecursiveWatchThatIsLostAtAReconnectIsCaught() {
        DefectAssertions.in(Focus.SESSIONS)
                .by(Invariant.PERSISTENT_WATCH)
                .isCaught(Defect.changes("wire.client.Request$SetWatches.recursive", RequestDefects.NoPaths.class));
    }
}
