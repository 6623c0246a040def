package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.zxid;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event.LogRead.Progress;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Persistence of the range of the log that is known to have no gaps (ZAB-R11). */
class ContiguityMarkerTest {
    private final MemoryFileSystem files = directory("1.1 1.2 | 2.1");
    private final StorageLane lane = Histories.open(files);

    private Zxid durableStart() throws IOException {
        MemoryFileSystem disk = afterPowerLoss(files);
        ContiguityMarker marker = new ContiguityMarker(disk, new DataDirLayout(disk, MEMBER));
        marker.load();
        return marker.start();
    }

    @Test
    void theRangeStartsAtTheRecoveredSnapshotUntilALeaderReplacesIt() throws IOException {
        assertThat(durableStart()).isEqualTo(Zxid.ZERO);

        Histories.writePieces(lane, 1, zxid("3.5"), List.of());
        lane.perform(new Effect.InstallSnapshot(1, 1, zxid("3.5")));

        assertThat(durableStart()).isEqualTo(zxid("3.5"));
    }

    @Test
    void localSnapshotsAndNewLogsDoNotShortenTheRange() throws IOException {
        Histories.writePieces(lane, 1, zxid("2.1"), List.of());
        lane.finishSnapshot(new Effect.FinishSnapshot(1, zxid("2.1")));
        lane.perform(new Effect.RollLog(1));
        Histories.appendRange(lane, zxid("2.2").value(), zxid("2.2").value());

        Histories.recover(files);

        assertThat(durableStart()).isEqualTo(Zxid.ZERO);
    }

    @Test
    void afterAPurgeALaterEpochIsNotMistakenForTheStartOfTheRange() {
        Effect.ReadLog read = new Effect.ReadLog(1, Zxid.ZERO, zxid("2.1"), 0);
        assertThat(lane.readLog(read).progress()).isEqualTo(Progress.DONE);

        files.remove(logPath("1.1"));

        assertThat(lane.readLog(read).progress()).isEqualTo(Progress.UNAVAILABLE);
    }
}
