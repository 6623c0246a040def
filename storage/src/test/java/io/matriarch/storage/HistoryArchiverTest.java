package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is kept of a history that a leader has this server drop (DISK-R23). */
class HistoryArchiverTest {
    private static final String SNAPSHOTS = Histories.DIR + "/former.1";
    private static final String LOGS = Histories.LOG_DIR + "/former.1";

    private static Zxid zxid(int counter) {
        return Zxid.of(1, counter);
    }

    /** The history in the copy, as a server would find it that was given those files. */
    private static List<Zxid> restored(MemoryFileSystem files, String name) throws IOException {
        MemoryFileSystem fresh = new MemoryFileSystem();
        copy(files, Histories.DIR + "/" + name, fresh, Histories.DIR);
        copy(files, Histories.LOG_DIR + "/" + name, fresh, Histories.LOG_DIR);
        return Histories.recover(fresh).zxids();
    }

    private static void copy(MemoryFileSystem from, String source, MemoryFileSystem to, String target)
            throws IOException {
        for (String name : from.list(source)) {
            if (!name.equals("about.txt")) {
                try (FileSystem.WritableFile file = to.openForWriting(target + "/" + name)) {
                    file.write(0, ByteBuffer.wrap(from.bytes(source + "/" + name)));
                }
            }
        }
    }

    private static void remove(StorageLane lane, String operation) {
        switch (operation) {
            case "truncate" -> lane.perform(new Effect.Truncate(1, zxid(2)));
            case "discard" -> lane.perform(new Effect.DiscardHistory(1, false));
            default -> {
                Histories.writePieces(lane, 7, Zxid.of(2, 9), List.of("another"));
                lane.perform(new Effect.InstallSnapshot(1, 7, Zxid.of(2, 9)));
            }
        }
    }

    private static List<Zxid> recordsIn(FileSystem files, String copy) throws IOException {
        List<Zxid> found = new ArrayList<>();
        for (StoredFile log : StoredFile.logsIn(files, Histories.LOG_DIR + "/" + copy)) {
            try (LogReader reader = LogReader.open(files, log.path())) {
                for (LogRecord record = reader.next(); record != null; record = reader.next()) {
                    found.add(record.entry().zxid());
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @CsvSource({
        "1.1 1.2 1.3, 1.3",
        "1.1 1.2 | 1.3 1.4, 1.3 1.4",
        "1.1 | 1.2 2.1 | 2.2, 2.1 2.2",
        "1.1 1.2 1.3 | 1.3 1.4, 1.3 1.3 1.4"
    })
    void aTruncationKeepsExactlyTheTailWithoutAWarning(String logs, String tail) throws IOException {
        MemoryFileSystem files = DataFiles.directory(logs);
        StorageLane lane = Histories.open(files);
        Zxid last = lane.lastLogged();
        lane.takeNotices();

        remove(lane, "truncate");

        assertThat(recordsIn(files, "former.trunc.1")).isEqualTo(DataFiles.zxids(tail));
        assertThat(lane.takeNotices()).noneMatch(notice -> notice.contains("former."));
        assertThat(lane.takeRoutineNotices())
                .singleElement()
                .asString()
                .contains("0x100000002", last.toString(), "former.trunc.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"install", "discard"})
    void aReplacedHistoryIsKeptWithoutAWarning(String operation) throws IOException {
        MemoryFileSystem files = Histories.directoryWith(40);
        StorageLane lane = Histories.open(files);

        remove(lane, operation);

        assertThat(restored(files, "former.snap.1")).hasSize(40);
        assertThat(lane.takeNotices()).isEmpty();
        assertThat(lane.takeRoutineNotices()).singleElement().asString().contains("0x100000028", "former.snap.1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDatabaseAtZxidZeroIsKeptIfItHasZnodes(boolean hasZnodes) {
        MemoryFileSystem files = new MemoryFileSystem();
        if (hasZnodes) {
            DataFiles.putSnapshot(files, "0.0");
        }

        remove(Histories.open(files), "install");

        assertThat(files.listDirectories(Histories.DIR, "former.")).hasSize(hasZnodes ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"truncate, former.trunc.1", "install, former.snap.1", "discard, former.snap.1"})
    void afterAPowerLossAtAnyStepTheRecordsAreInTheLogOrInTheCopy(String operation, String copy) throws IOException {
        Random random = new Random(1);
        boolean isComplete = false;
        for (int step = 1; !isComplete; step++) {
            MemoryFileSystem files = DataFiles.directory("1.1 1.2 1.3 | 1.4");
            StorageLane lane = Histories.open(files);
            files.stopAt(step);
            try {
                remove(lane, operation);
                isComplete = true;
            } catch (MemoryFileSystem.Stopped expected) {
                // The power fails here.
            }
            for (MemoryFileSystem.Loss loss : MemoryFileSystem.Loss.values()) {
                MemoryFileSystem after = files.afterPowerLoss(loss, random);
                List<Zxid> found = new ArrayList<>(Histories.recover(after).zxids());
                found.addAll(recordsIn(after, copy));
                assertThat(found).as("step %d, %s", step, loss).containsAll(DataFiles.zxids("1.1 1.2 1.3 1.4"));
            }
        }
    }

    @Test
    void allThatThereWasIsKeptWhenAnotherDatabaseIsRestored() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(4);
        StorageLane lane = StorageLane.open(files, Histories.options(), new RecoveredHistory());
        lane.takeNotices();
        Histories.writePieces(lane, 7, Zxid.ofRestored(1), List.of("another"));

        lane.perform(new Effect.InstallSnapshot(1, 7, Zxid.ofRestored(1)));

        assertThat(restored(files, "former.1")).hasSize(4);
        assertThat(lane.takeNotices())
                .singleElement()
                .asString()
                .contains(
                        "another database was restored", "history up to 0x100000004; a copy is saved in " + SNAPSHOTS);
    }

    /** The next record shows that zxid 200 was applied, although the records look like proposals in flight. */
    @Test
    void transactionsThatWereAppliedAreKept() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(200);
        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.Append(1, Histories.entry(zxid(201).value()), zxid(200)));

        lane.perform(new Effect.Truncate(2, zxid(150)));

        assertThat(restored(files, "former.1")).hasSize(201);
        assertThat(lane.takeNotices())
                .singleElement()
                .asString()
                .contains("drops its own history after 0x100000096, up to 0x1000000c9", SNAPSHOTS, LOGS, "about.txt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"truncate", "install", "discard"})
    void withoutRoomForACopyTheHistoryStays(String operation) {
        MemoryFileSystem files = Histories.directoryWith(40);
        StorageLane lane = Histories.open(new ForwardingFileSystem(files) {
            @Override
            public FileSystem.WritableFile openForWriting(String path) throws IOException {
                if (path.endsWith("about.txt")) {
                    throw new IOException("No space left on device");
                }
                return super.openForWriting(path);
            }
        });

        assertThatThrownBy(() -> remove(lane, operation))
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll("no copy", "No space left on device");
        assertThat(Histories.recover(files).zxids()).hasSize(40);
        assertThat(files.listDirectories(Histories.LOG_DIR, "former.")).isEmpty();
    }

    /** A snapshot contains only committed transactions. */
    @Test
    void aFewRecordsAreKeptIfASnapshotContainsThem() {
        MemoryFileSystem files = Histories.directoryWith(200);
        StorageLane lane = Histories.open(files);
        Histories.writePieces(lane, 7, zxid(199), List.of("all"));
        lane.finishSnapshot(new Effect.FinishSnapshot(7, zxid(199)));

        lane.perform(new Effect.Truncate(1, zxid(198)));

        assertThat(files.list(LOGS)).contains("log.100000001");
    }
}
