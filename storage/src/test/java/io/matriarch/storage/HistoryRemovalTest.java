package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.flip;
import static io.matriarch.storage.DataFiles.offsetOf;
import static io.matriarch.storage.DataFiles.putLogs;
import static io.matriarch.storage.DataFiles.putText;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.DataFiles.zxids;
import static io.matriarch.storage.Histories.DIR;
import static io.matriarch.storage.Histories.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Truncating and discarding a history when files are damaged or a crash intervenes (DISK-R9, ZAB-20). */
class HistoryRemovalTest {
    private final MemoryFileSystem files = directory("1.1 1.2 1.3 | 1.4");

    @Test
    void anInterruptedTruncationIsCompletedAtStartup() throws IOException {
        new PendingChange(files, new DataDirLayout(files, MEMBER)).begin(PendingChange.Kind.TRUNCATE, zxid("1.2"));

        assertThat(Histories.recover(afterPowerLoss(files)).zxids()).isEqualTo(zxids("1.1 1.2"));
    }

    @Test
    void aHistoryWithoutAnIntactSnapshotIsSetAside() {
        StorageLane lane = Histories.open(files);
        flip(files, DIR + "/snapshot.0", 0);

        lane.perform(new Effect.Truncate(1, zxid("1.3")));

        assertThat(lane.lastLogged()).isEqualTo(Zxid.NONE);
        assertThat(lane.notices()).singleElement().asString().contains("aside", "0x100000003");
        assertThat(Histories.open(files).notices()).singleElement().asString().contains("aside");
    }

    @Test
    void aHistoryWithDamageBeforeTheTruncationPointIsSetAside() {
        StorageLane lane = Histories.open(files);
        putLogs(files, "1.1 1.2! 1.3");

        lane.perform(new Effect.Truncate(1, zxid("1.3")));

        assertThat(files.list(LOG_DIR)).containsExactly("aside.log.100000001", "aside.log.100000004");
        assertThat(lane.notices()).anyMatch(notice -> notice.contains("offset " + offsetOf(1)));
    }

    @Test
    void aDiscardKeepsOnlyTheAcceptedEpochAndAllowsANewDatabase() {
        StorageLane lane = Histories.open(files);
        putText(files, DIR + "/currentEpoch.tmp", "1");

        lane.perform(new Effect.DiscardHistory(1, false));

        MemoryFileSystem restarted = afterPowerLoss(files);
        assertThat(restarted.list(DIR)).containsExactly("acceptedEpoch");
        assertThat(restarted.list(LOG_DIR)).isEmpty();
        assertThat(Histories.recover(restarted, MEMBER.withCreatesDatabase(false)).isTrusted)
                .isTrue();
    }
}
