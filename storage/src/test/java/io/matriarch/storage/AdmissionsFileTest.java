package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.storage.MemoryFileSystem.Loss;
import io.matriarch.storage.MemoryFileSystem.Stopped;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file {@code admissions} under damage and crashes (ZAB-21). */
class AdmissionsFileTest {
    private static final String FILE = Histories.DIR + "/admissions";
    private static final DirectoryRecord RECORD = recordOf(1);

    private final MemoryFileSystem files = Histories.directoryWith(3);
    private final AdmissionsFile file = new AdmissionsFile(files, new DataDirLayout(files, Histories.options()));
    private final Notices notices = new Notices();

    private static DirectoryRecord recordOf(int voters) {
        SortedSet<ServerId> all = new TreeSet<>(
                LongStream.rangeClosed(1, voters).mapToObj(ServerId::new).toList());
        Admissions admissions = Admissions.UNRECORDED.completed(all).withVoters(all);
        return new DirectoryRecord(-7, Provenance.founded(new EnsembleId(11)).with(admissions));
    }

    @Test
    void aMissingFileIsNotReported() throws IOException {
        assertThat(file.read(notices)).isNull();
        assertThat(notices.lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 64, 200})
    void recordsOfEverySizeAreRecovered(int voters) {
        Histories.open(files).perform(new Effect.StoreAdmissions(1, recordOf(voters)));

        assertThat(Histories.recover(files).origin.record()).isEqualTo(recordOf(voters));
    }

    @Test
    void theMarkOfAProvisionalCopyIsKept_alsoWhenTheRecordBecomesIncomplete() throws IOException {
        DirectoryRecord copy = new DirectoryRecord(-7, recordOf(3).provenance(), true);
        file.write(copy);
        assertThat(file.read(notices)).isEqualTo(copy);

        file.markIncomplete();
        assertThat(file.read(notices))
                .matches(record ->
                        record.isCopy() && !record.provenance().admissions().isComplete());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n", " \n\n"})
    void theFormatIsStableAndTheLineEndingIsIgnored(String ending) throws IOException {
        String line = "fffffffffffffff9 000000000000000b" + "0".repeat(64) + "01 64ffecae";
        files.put(FILE, (line + ending).getBytes(StandardCharsets.UTF_8));

        assertThat(file.read(notices)).isEqualTo(recordOf(0));
    }

    @Test
    void everyTruncationAndEveryFlippedBitIsReported() throws IOException {
        file.write(RECORD);
        byte[] whole = files.bytes(FILE);
        for (int at = 0; at < whole.length - 1; at++) {
            assertIgnored(Arrays.copyOf(whole, at));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = whole.clone();
                flipped[at] = (byte) (flipped[at] ^ (1 << bit));
                assertIgnored(flipped);
            }
        }
    }

    private void assertIgnored(byte[] content) throws IOException {
        files.put(FILE, content);
        assertThat(file.read(notices)).isNull();
        assertThat(notices.take()).singleElement().asString().contains(FILE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x y z", "1  0", "1 00 0", "99999999999999999999 00 0", "\0\0"})
    void damageDoesNotPreventStartup(String text) {
        files.put(FILE, text.getBytes(StandardCharsets.UTF_8));

        assertThat(Histories.open(files).notices()).anyMatch(notice -> notice.contains(FILE));
        assertThat(Histories.recover(files).isTrusted).isTrue();
    }

    @Test
    void aDiscardRemovesTheRecord() throws IOException {
        file.write(RECORD);

        Histories.open(files).perform(new Effect.DiscardHistory(1, true));

        assertThat(Histories.recover(files).origin.record()).isNull();
    }

    @Test
    void everyCrashLeavesTheOldRecordOrTheNewOneWithAllEarlierWrites() {
        Random random = new Random(1);
        boolean isComplete = false;
        for (int operation = 1; !isComplete; operation++) {
            MemoryFileSystem disk = Histories.directoryWith(3);
            StorageLane lane = Histories.open(disk);
            lane.perform(new Effect.StoreAdmissions(1, RECORD));
            lane.perform(new Effect.Append(2, Histories.entry(Zxid.of(1, 4).value())));
            disk.stopAt(operation);
            try {
                lane.perform(new Effect.StoreAdmissions(3, recordOf(64)));
                isComplete = true;
            } catch (Stopped expected) {
                // The states after the crash are checked below.
            }
            for (Loss loss : List.of(Loss.ALL, Loss.NONE, Loss.SOME, Loss.SOME)) {
                RecoveredHistory found = Histories.recover(disk.afterPowerLoss(loss, random));
                if (isComplete || !RECORD.equals(found.origin.record())) {
                    assertThat(found.origin.record()).isEqualTo(recordOf(64));
                    assertThat(found.entries).hasSize(4);
                }
            }
        }
    }

    /** Its peers would otherwise take the server for a new one, and it would vote without the writes that it has acknowledged. */
    @Test
    void aDirectoryThatHasKeptOnlyThisFileLosesItsIdentity() throws IOException {
        file.write(RECORD);
        MemoryFileSystem wiped = new MemoryFileSystem();
        wiped.put(FILE, files.bytes(FILE));

        assertThat(Histories.recover(wiped).origin.record()).isNull();
        assertThat(Histories.recover(wiped.afterPowerLoss(Loss.ALL, new Random(1)))
                        .origin
                        .record())
                .isNull();
    }

    /** Earlier releases clear the stamp in the file durable, and ZooKeeper advances currentEpoch without that file. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRecordStaysIncompleteAfterOtherSoftwareHasUsedTheDirectory(boolean isZooKeeper) {
        Histories.open(files).perform(new Effect.StoreAdmissions(1, RECORD));
        if (isZooKeeper) {
            files.put(Histories.DIR + "/acceptedEpoch", "9".getBytes(StandardCharsets.UTF_8));
            files.put(Histories.DIR + "/currentEpoch", "9".getBytes(StandardCharsets.UTF_8));
        } else {
            byte[] marks = files.bytes(Histories.DIR + "/durable");
            Arrays.fill(marks, 56, 64, (byte) 0);
            files.put(Histories.DIR + "/durable", marks);
        }
        for (int start = 0; start < 2; start++) {
            assertThat(Histories.recover(files).origin.record().provenance().admissions())
                    .isEqualTo(RECORD.provenance().admissions().incomplete());
        }
    }
}
