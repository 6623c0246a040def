package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.DataFiles.zxids;
import static io.matriarch.storage.Histories.DIR;
import static io.matriarch.storage.Histories.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are removed or replaced under a running server (DISK-15). */
class FileGuardTest {
    private static final EnsembleId ID = new EnsembleId(77);

    private final List<FileLoss> losses = new ArrayList<>();
    private MemoryFileSystem files;
    private StorageLane lane;

    /** Leaves snapshot.0, a closed log with 1.1 and 1.2, and an open one with 1.3. */
    @BeforeEach
    void start() {
        files = Histories.directoryWith(1);
        open(files);
        lane.perform(new Effect.StoreAcceptedEpoch(1, 5));
        lane.perform(new Effect.StoreEnsembleId(1, ID));
        append();
        lane.perform(new Effect.RollLog(1));
        append();
    }

    private void open(FileSystem disk) {
        lane = Histories.open(disk);
        lane.guardFiles(new FileLoss.Handler() {
            @Override
            public void reclaimDirectories() {}

            @Override
            public void report(FileLoss loss) {
                losses.add(loss);
            }
        });
    }

    private void append() {
        long next = lane.lastLogged().next().value();
        Histories.appendRange(lane, next, next);
    }

    private void snapshot(Zxid zxid) {
        lane.perform(new Effect.RollLog(1));
        Histories.writePieces(lane, zxid.value(), zxid, List.of());
        lane.finishSnapshot(new Effect.FinishSnapshot(zxid.value(), zxid));
    }

    private List<String> remove(String prefix) {
        List<String> paths = Stream.of(DIR, LOG_DIR)
                .flatMap(directory -> files.list(directory).stream()
                        .filter(name -> name.startsWith(prefix))
                        .map(name -> directory + "/" + name))
                .toList();
        paths.forEach(files::remove);
        return paths;
    }

    private void assertDurable(String records) {
        RecoveredHistory found = Histories.recover(afterPowerLoss(files));
        assertThat(found.zxids()).isEqualTo(zxids(records));
        assertThat(found.acceptedEpoch).isEqualTo(5);
        assertThat(found.ensemble).isEqualTo(ID);
        assertThat(lane.needsSnapshot()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"log.100000001", "log.100000003", "snapshot", "accepted", "current", "ensemble", "durable", ""})
    void removedFilesAreRewrittenEachTime(String prefix) {
        List<String> removed = remove(prefix);
        append();
        lane.checkFiles();
        append();
        remove(prefix);
        lane.checkFiles();
        lane.checkFiles();

        assertDurable("1.1 1.2 1.3 1.4 1.5");
        assertThat(losses).hasSize(2);
        assertThat(losses.get(0).rewritten()).containsExactlyInAnyOrderElementsOf(removed);
    }

    @Test
    void aStateFileNeedsNoRegistration() throws IOException {
        StateFiles state = new StateFiles(files, DIR);
        new AtomicFile(state, DIR, "another").replace("one\ntwo");
        remove("another");

        state.restore();

        assertThat(DataFiles.text(files, DIR + "/another")).isEqualTo("one\ntwo");
    }

    @Test
    void aCopyInPlaceOfTheOpenLogIsNoticedOnceItLacksARecord() {
        files.put(logPath("1.3"), files.bytes(logPath("1.3")));
        lane.checkFiles();
        assertThat(losses).isEmpty();

        append();
        lane.checkFiles();

        assertDurable("1.1 1.2 1.3 1.4");
    }

    @Test
    void theFilesOfAnotherHistoryAreSetAside() {
        remove("");
        DataFiles.putLogs(files, "1.1 | 7.1");
        DataFiles.putSnapshot(files, "7.0");
        DataFiles.putText(files, DIR + "/acceptedEpoch", "7");
        DataFiles.putText(files, DIR + "/pending", "truncate 0");

        lane.checkFiles();

        assertDurable("1.1 1.2 1.3");
        assertThat(files.list(DIR)).contains("aside.snapshot.700000000", "aside.acceptedEpoch");
        assertThat(files.list(LOG_DIR)).contains("aside.log.100000001", "aside.log.700000001");
    }

    @Test
    void anEmptiedLogNeedsASnapshotOfAllItsRecords() throws IOException {
        try (FileSystem.WritableFile log = files.openForWriting(logPath("1.3"))) {
            log.truncate(0);
        }
        append();
        lane.checkFiles();
        append();

        snapshot(zxid("1.3"));
        assertThat(lane.needsSnapshot()).isTrue();
        snapshot(zxid("1.4"));

        assertDurable("1.5");
        assertThat(losses).containsExactly(new FileLoss(List.of(), List.of(logPath("1.3"))));
    }

    @Test
    void logsBeyondTheLimitOfHandlesNeedASnapshot() {
        for (int i = 1; i < NeededFiles.MAX_OPEN_LOGS; i++) {
            lane.perform(new Effect.RollLog(1));
            append();
        }
        remove("log");

        lane.checkFiles();

        assertThat(losses.get(0).unrecoverable()).containsExactly(logPath("1.1"));
    }

    @Test
    void workThatNeedsTheFilesRepairsThemFirst() {
        Histories.writePieces(lane, 1, zxid("1.1"), List.of());
        remove("");
        lane.finishSnapshot(new Effect.FinishSnapshot(1, zxid("1.1")));
        remove("");
        lane.perform(new Effect.Truncate(1, zxid("1.2")));
        remove("");
        lane.reload(new RecoveredHistory());

        assertDurable("1.1 1.2");
    }

    @Test
    void anInterruptedRepairNeverPassesForAShorterHistory() {
        Random random = new Random(1);
        for (int step = 1; losses.isEmpty(); step++) {
            start();
            remove("");
            files.stopAt(step);
            try {
                lane.checkFiles();
            } catch (MemoryFileSystem.Stopped expected) {
                // The power fails here.
            }
            RecoveredHistory found =
                    Histories.recover(files.afterPowerLoss(MemoryFileSystem.Loss.SOME, random), DataFiles.MEMBER);
            if (found.isTrusted && found.currentEpoch > 0) {
                assertThat(found.zxids()).as("step %d", step).hasSize(3);
            }
        }
    }

    @Test
    void aFailedReadIsNoLoss() {
        AtomicBoolean isFailing = new AtomicBoolean();
        open(new ForwardingFileSystem(files) {
            @Override
            public ReadableFile openForReading(String path) throws IOException {
                if (isFailing.get()) {
                    throw new IOException("Too many open files");
                }
                return super.openForReading(path);
            }
        });
        isFailing.set(true);

        lane.checkFiles();

        assertThat(losses).isEmpty();
    }

    @Test
    void filesThatASnapshotCoversMayBeDeleted() {
        snapshot(zxid("1.3"));
        remove("log");
        remove("snapshot.0");

        lane.checkFiles();

        assertThat(losses).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void ordinaryWorkAndPurgesRaiseNoAlarm(long seed) throws IOException {
        Random random = new Random(seed);
        Purge purge = new Purge(files, Histories.options(), Purge.MIN_RETAINED);
        for (int step = 0; step < 200; step++) {
            Zxid last = lane.lastLogged();
            switch (random.nextInt(10)) {
                case 0, 1 -> snapshot(last);
                case 2 -> purge.perform(purge.plan());
                case 3 -> lane.reload(new RecoveredHistory());
                case 4 -> {
                    append();
                    lane.perform(new Effect.Truncate(1, last));
                }
                case 5 -> {
                    Histories.writePieces(lane, 1, last.next(), List.of());
                    lane.perform(new Effect.InstallSnapshot(1, 1, last.next()));
                }
                case 6 -> {
                    lane.perform(new Effect.StoreAcceptedEpoch(1, 5 + step));
                    lane.perform(new Effect.StoreCurrentEpoch(1, 5 + step));
                    lane.perform(new Effect.StoreEnsembleId(1, random.nextBoolean() ? ID : EnsembleId.NONE));
                }
                default -> append();
            }
            lane.checkFiles();
        }

        assertThat(losses).isEmpty();
    }
}
