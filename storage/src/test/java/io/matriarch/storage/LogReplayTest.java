package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.entries;
import static io.matriarch.storage.DataFiles.logOf;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.offsetOf;
import static io.matriarch.storage.DataFiles.putLogs;
import static io.matriarch.storage.DataFiles.putSnapshot;
import static io.matriarch.storage.DataFiles.putText;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.Histories.DIR;
import static io.matriarch.storage.Histories.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.RepairMessage.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The damage that a replay tolerates, and the records that it requests otherwise (DISK-2.5). {@link DataFiles} defines the notation. */
class LogReplayTest {
    /** A wrong guess could replace an acknowledged record with a peer's uncommitted proposal (DISK-R19). */
    @ParameterizedTest
    @CsvSource({
        "1.1 1.2!,        2, 1.2",
        "1.1 1.2?,        1, 1.2",
        "1.1 1.2?,        2,",
        "1.1 2.1!,        2, 2.1",
        "1.1 2.1!,        3,",
        "1.1 | 1.2?,      2, 1.2",
        "1.1 1.2? | 1.3-, 2, 1.2"
    })
    void aCorruptLastRecordIsRequestedOnlyIfItsZxidIsCertain(String logs, String currentEpoch, String needed) {
        MemoryFileSystem files = directory(logs);
        putText(files, DIR + "/currentEpoch", currentEpoch);

        assertThat(Histories.recover(files, MEMBER).damage.need())
                .isEqualTo(needed == null ? null : new Request(zxid(needed).next(), zxid("1.1")));
    }

    @ParameterizedTest
    @CsvSource({"1.1 | 2.1, 2.1, true", "1.1 1.2, 1.2, false", "1.1, 1.1, false"})
    void aRecordThatCannotBeAppliedIsRepairableOnlyIfTheEndOfAnEpochMayBeMissing(
            String logs, String rejected, boolean isRepairable) {
        RecoveredHistory found = new RecoveredHistory();
        found.rejected = zxid(rejected);

        StorageLane.open(directory(logs), MEMBER, found).close();

        assertThat(found.damage.need()).isEqualTo(isRepairable ? new Request(zxid(rejected), zxid("1.1")) : null);
    }

    @ParameterizedTest
    @CsvSource({
        "1.1 1.2!, true",
        "1.1 | 1.2!, true",
        "1.1 1.2! 1.3, true",
        "1.1 1.2! 1.3!, false",
        "1.1 1.2! 2.1, false"
    })
    void damageIsToleratedOnlyIfTheSnapshotProvablyCoversIt(String logs, boolean isTrusted) {
        MemoryFileSystem files = directory(logs);
        putSnapshot(files, "1.2");

        assertThat(Histories.recover(files, MEMBER).isTrusted).isEqualTo(isTrusted);
    }

    @Test
    void aKnownPredecessorProvesThatTheSnapshotCoversTheDamagedEndOfAnEpoch() {
        MemoryFileSystem files = directory("1.1 1.2 2.1");
        Histories.open(files).close();
        putSnapshot(files, "1.2");
        putLogs(files, "1.1 1.2! 2.1");

        StorageLane lane = Histories.open(files);

        assertThat(lane.lastLogged()).isEqualTo(zxid("2.1"));
        assertThat(lane.notices()).singleElement().asString().contains(logPath("1.1"), "offset " + offsetOf(1));
    }

    @Test
    void logsBeforeTheSnapshotAreNotExamined() {
        MemoryFileSystem files = directory("1.1 1.2! 1.3 | 1.4");
        putSnapshot(files, "1.3");

        assertThat(Histories.open(files).notices()).isEmpty();
    }

    @Test
    void aLogIsCopiedBeforeItsCorruptEndIsCut() {
        MemoryFileSystem files = directory("1.1 1.2! | 1.2");
        byte[] damaged = files.bytes(logPath("1.1"));
        String aside = LOG_DIR + "/aside.log.100000001";

        assertThat(Histories.open(files).notices()).anyMatch(notice -> notice.contains(aside));
        assertThat(afterPowerLoss(files).bytes(aside)).isEqualTo(damaged);
        assertThat(afterPowerLoss(files).bytes(logPath("1.1"))).isEqualTo(logOf(entries(1)));
    }

    @Test
    void aTornEndIsReportedWithItsPosition() {
        MemoryFileSystem files = directory("1.1");
        files.put(logPath("1.1"), Arrays.copyOf(logOf(entries(2)), offsetOf(2) - 1));

        assertThat(Histories.open(files).notices())
                .singleElement()
                .asString()
                .contains("torn", logPath("1.1"), "offset " + offsetOf(1))
                .doesNotContain("no records");
    }

    @ParameterizedTest
    @CsvSource({"1.1 1.2, 1.2", "1.1 1.2 1.1, 0.0"})
    void appendsContinueInTheExistingLog(String log, String snapshot) {
        MemoryFileSystem files = directory(log);
        putSnapshot(files, snapshot);

        Histories.appendRange(
                Histories.open(files), zxid("1.3").value(), zxid("1.3").value());

        assertThat(files.bytes(logPath("1.1")))
                .startsWith(directory(log + " 1.3").bytes(logPath("1.1")));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 2000})
    void aDuplicateIsSkippedAndReportedAtAnyDistance(int records) {
        List<LogEntry> written = new ArrayList<>(entries(records));
        written.add(written.get(0));
        MemoryFileSystem files = directory("1.1");
        files.put(logPath("1.1"), logOf(written));

        StorageLane lane = Histories.open(files);

        assertThat(lane.lastLogged()).isEqualTo(Zxid.of(1, records));
        assertThat(lane.notices()).singleElement().asString().contains("duplicate", "0x100000001");
    }

    @Test
    void aRecordOutOfOrderIsNotADuplicate() {
        assertThatThrownBy(() -> Histories.recover(directory("1.1 2.1 1.2"))).hasMessageContaining("0x100000002");
    }
}
