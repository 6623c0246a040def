package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.flip;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.Histories.DIR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The facts in the file {@code durable}, which must never claim more than the log had (DISK-13). */
class DurableMarksTest {
    private static final String PATH = DIR + "/durable";

    private final MemoryFileSystem files = directory("1.1 1.2 2.1 | 3.1");
    private final StorageLane lane = Histories.open(files);

    private static DurableMarks load(FileSystem disk) throws IOException {
        DurableMarks marks = new DurableMarks(disk, new DataDirLayout(disk, MEMBER), false);
        marks.load(OptionalLong.of(3));
        return marks;
    }

    /** A whole file may be missing between two logs. */
    @Test
    void recoveryLearnsAPredecessorOnlyWithinOneLog() throws IOException {
        assertThat(load(files).predecessorOf(zxid("2.1"))).isEqualTo(zxid("1.2"));
        assertThat(load(files).predecessorOf(zxid("3.1"))).isNull();
    }

    @Test
    void theLossOfARecoveredRecordIsDetectedAtEveryStartInALaterEpoch() {
        lane.perform(new Effect.StoreAcceptedEpoch(1, 4));
        lane.perform(new Effect.StoreCurrentEpoch(2, 4));
        files.remove(logPath("3.1"));

        for (int start = 0; start < 2; start++) {
            assertThat(Histories.recover(files, MEMBER).damage.description()).contains("0x300000001");
        }
    }

    @Test
    void acceptingARollbackConcernsOtherServersOnlyInAnEnsemble() {
        files.remove(logPath("3.1"));

        assertThatThrownBy(() -> Histories.recover(files, Histories.options().withAlone(false)))
                .hasMessageContainingAll(PATH, "every server");
        assertThatThrownBy(() -> Histories.recover(files, Histories.options().withAlone(true)))
                .hasMessageContaining(PATH)
                .hasMessageNotContaining("every server");
    }

    @Test
    void aTruncationDurablyRemovesTheFactsAboutLaterRecords() throws IOException {
        lane.perform(Histories.append(1, Histories.entry(zxid("4.1").value())));
        lane.perform(new Effect.Truncate(2, zxid("1.1")));
        lane.force();

        DurableMarks marks = load(afterPowerLoss(files));
        assertThat(marks.highWater()).isEqualTo(zxid("1.1"));
        assertThat(marks.predecessorOf(zxid("2.1"))).isNull();
        assertThat(marks.predecessorOf(zxid("4.1"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheEpochsThatFitIntoTheFileStayInMemory(boolean isKept) throws IOException {
        DurableMarks marks = new DurableMarks(files, new DataDirLayout(files, MEMBER), isKept);
        marks.open(3, zxid("3.1"));
        for (long epoch = 4; epoch <= 1_000; epoch++) {
            marks.follows(Zxid.of(epoch, 1), Zxid.of(epoch - 1, 1));
            if (epoch % 200 == 0) {
                marks.advance(Zxid.of(epoch, 1));
            }
        }

        for (long epoch = 4; epoch <= 1_000; epoch++) {
            assertThat(marks.predecessorOf(Zxid.of(epoch, 1)))
                    .as("epoch %d", epoch)
                    .isEqualTo(epoch > 1_000 - 127 ? Zxid.of(epoch - 1, 1) : null);
        }
    }

    @Test
    void anFsyncWithoutNewRecordsWritesNothing() {
        Histories.appendRange(lane, zxid("4.1").value(), zxid("4.1").value());
        long before = files.operations();

        lane.force();

        assertThat(files.operations()).isEqualTo(before);
    }

    @Test
    void aCorruptMarkIsIgnored() throws IOException {
        flip(files, PATH, Long.BYTES);

        assertThat(load(files).highWater()).isEqualTo(Zxid.NONE);
    }

    @Test
    void shortReadsLoseNoFacts() throws IOException {
        files.limitReadsTo(7);

        assertThat(load(files).highWater()).isEqualTo(zxid("3.1"));
    }

    @Test
    void aServerThatDoesNotFsyncDeletesTheFile() {
        Histories.recover(files, MEMBER.withFsync(false));

        assertThat(files.exists(PATH)).isFalse();
    }

    @Test
    void closingTheLaneClosesTheFile() {
        List<String> open = new ArrayList<>();
        StorageLane observed = Histories.open(new ForwardingFileSystem(files) {
            @Override
            public FileSystem.WritableFile openForWriting(String path) throws IOException {
                open.add(path);
                return new ForwardingFileSystem.ForwardingFile(super.openForWriting(path)) {
                    @Override
                    public void close() {
                        open.remove(path);
                    }
                };
            }
        });
        assertThat(open).contains(PATH);

        observed.close();

        assertThat(open).isEmpty();
    }
}
