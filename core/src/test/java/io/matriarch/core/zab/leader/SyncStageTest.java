package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.wire.Zxid;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncStageTest {
    private static final SyncStage.Pass PASS = new SyncStage.Pass(Zxid.of(1, 5), 0, 0, 0);

    private final LearnerState.Synchronizing sync =
            new LearnerState.Synchronizing(new LearnerState.AwaitingHistory(Zxid.ZERO, 0), 0);

    @Test
    void snapshotAfterDiff_isRejected() {
        sync.enter(new SyncStage.SendingHistory(SyncStage.Method.DIFF, PASS));

        assertThatIllegalStateException()
                .isThrownBy(() -> sync.enter(new SyncStage.SendingSnapshot()))
                .withMessageContainingAll("SendingHistory", "SendingSnapshot");
    }

    @Test
    void transfer_endsOnlyWhenAcknowledgedAndCaughtUp() {
        for (SyncStage stage : List.of(
                new SyncStage.SendingSnapshot(),
                new SyncStage.SendingHistory(SyncStage.Method.SNAP, PASS),
                new SyncStage.AwaitingAck(SyncStage.Method.SNAP, PASS, Zxid.of(2, 0)))) {
            sync.enter(stage);
            assertThat(stage.isSnapshotInFlight()).isTrue();
            assertThatIllegalStateException().isThrownBy(sync::acknowledged);
        }
        sync.enter(new SyncStage.Acknowledged(PASS));
        sync.enter(new SyncStage.CatchingUp(PASS));
        assertThatIllegalStateException().isThrownBy(sync::acknowledged);

        sync.enter(new SyncStage.Acknowledged(PASS));
        assertThat(sync.acknowledged().pass()).isEqualTo(PASS);
    }
}
