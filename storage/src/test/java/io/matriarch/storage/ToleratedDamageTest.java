package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.DataFiles.zxids;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.RepairMessage;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A server starts although its log is damaged below the snapshot. Every later reader of that log must continue past the damage too. */
class ToleratedDamageTest {
    /** Offsets in the header and in the three records that the snapshot covers. */
    static IntStream offsets() {
        return IntStream.iterate(0, offset -> offset < DataFiles.offsetOf(3), offset -> offset + 19);
    }

    private static MemoryFileSystem intact() {
        MemoryFileSystem files = Histories.directoryWith(6);
        DataFiles.putSnapshot(files, "1.3");
        return files;
    }

    private static MemoryFileSystem damagedAt(int offset) {
        MemoryFileSystem files = intact();
        DataFiles.flip(files, DataFiles.logPath("1.1"), offset);
        return files;
    }

    private static StorageLane open(MemoryFileSystem files) {
        return StorageLane.open(files, MEMBER, new RecoveredHistory());
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void aTruncationRemovesExactlyTheLaterRecords(int offset) {
        for (int kept = 0; kept < 3; kept++) {
            MemoryFileSystem files = damagedAt(offset);
            StorageLane lane = open(files);
            lane.perform(new Effect.Truncate(1, zxid("1." + (3 + kept))));
            Histories.appendRange(lane, zxid("2.1").value(), zxid("2.1").value());

            RecoveredHistory found = Histories.recover(files, MEMBER);
            assertThat(found.isTrusted).isTrue();
            assertThat(found.entries).hasSize(kept + 1);
            assertThat(found.entries.subList(0, kept))
                    .map(entry -> entry.zxid())
                    .isEqualTo(zxids("1.4 1.5").subList(0, kept));
        }
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void aTruncationOfTwoEpochsKeepsACopy(int offset) {
        MemoryFileSystem files = damagedAt(offset);
        Histories.appendRange(open(files), zxid("2.1").value(), zxid("2.1").value());

        open(files).perform(new Effect.Truncate(1, zxid("1.5")));

        assertThat(files.exists(Histories.LOG_DIR + "/former.trunc.1/log.100000006"))
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void aPeerCanFetchTheIntactRecords(int offset) {
        Effect.ReadForRepair read =
                new Effect.ReadForRepair(new ServerId(2), new RepairMessage.Request(zxid("1.6"), zxid("1.4")));

        assertThat(open(damagedAt(offset)).readForRepair(read).response())
                .isEqualTo(open(intact()).readForRepair(read).response());
    }
}
