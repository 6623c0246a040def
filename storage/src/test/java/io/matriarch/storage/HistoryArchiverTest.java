package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is kept of a history that a leader has this server drop, and what is not. */
class HistoryArchiverTest {
    private static final String SNAPSHOTS = Histories.DIR + "/former.1";
    private static final String LOGS = Histories.LOG_DIR + "/former.1";

    private static Zxid zxid(int counter) {
        return Zxid.of(1, counter);
    }

    /** The history in the copy, as a server would find it that was given those files. */
    private static List<Zxid> restored(MemoryFileSystem files) throws IOException {
        MemoryFileSystem fresh = new MemoryFileSystem();
        copy(files, SNAPSHOTS, fresh, Histories.DIR);
        copy(files, LOGS, fresh, Histories.LOG_DIR);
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

    @Test
    void aRestoredBackupThatIsCutIsKeptWholeAndTold() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(40);
        StorageLane lane = Histories.open(files);
        lane.takeNotices();

        lane.perform(new Effect.Truncate(1, zxid(4)));

        assertThat(restored(files)).hasSize(40).last().isEqualTo(zxid(40));
        assertThat(lane.takeNotices())
                .singleElement()
                .asString()
                .contains("after 0x100000004, up to 0x100000028", SNAPSHOTS, LOGS, "about.txt");
        assertThat(Histories.recover(files).zxids()).hasSize(4);
    }

    @Test
    void aRestoredBackupThatASnapshotReplacesIsKeptToo() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(40);
        StorageLane lane = Histories.open(files);
        Histories.writePieces(lane, 7, zxid(2), List.of("another"));

        lane.perform(new Effect.InstallSnapshot(1, 7, zxid(2)));

        assertThat(restored(files)).hasSize(40);
    }

    @Test
    void allThatThereWasIsKeptWhenAnotherDatabaseIsRestored() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(4);
        StorageLane lane = StorageLane.open(files, Histories.options(), new RecoveredHistory());
        lane.takeNotices();
        Histories.writePieces(lane, 7, Zxid.ofRestored(1), List.of("another"));

        lane.perform(new Effect.InstallSnapshot(1, 7, Zxid.ofRestored(1)));

        assertThat(restored(files)).hasSize(4);
        assertThat(lane.takeNotices())
                .singleElement()
                .asString()
                .contains(
                        "another database was restored", "history up to 0x100000004; a copy is saved in " + SNAPSHOTS);
    }

    @Test
    void proposalsThatWereNeverCommittedAreNotKept() {
        MemoryFileSystem files = Histories.directoryWith(200);
        StorageLane lane = Histories.open(files);
        lane.takeNotices();

        lane.perform(new Effect.Truncate(1, zxid(150)));

        assertThat(files.list(SNAPSHOTS)).isEmpty();
        assertThat(lane.takeNotices()).isEmpty();
    }

    /** The next record shows that zxid 200 was applied, although the records look like proposals in flight. */
    @Test
    void transactionsThatWereAppliedAreKept() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(200);
        StorageLane lane = Histories.open(files);
        lane.perform(new Effect.Append(1, Histories.entry(zxid(201).value()), zxid(200)));

        lane.perform(new Effect.Truncate(2, zxid(150)));

        assertThat(restored(files)).hasSize(201);
    }

    @Test
    void noMoreThanThreeAreKeptAndTheOldestGoesFirst() throws IOException {
        MemoryFileSystem files = Histories.directoryWith(20);
        StorageLane lane = Histories.open(files);
        for (int round = 1; round <= 4; round++) {
            lane.perform(new Effect.Truncate(1000L * round, zxid(2)));
            Histories.appendRange(lane, zxid(3).value(), zxid(20 + round).value());
        }

        assertThat(files.list(Histories.DIR + "/former.4")).isEmpty();
        assertThat(restored(files)).last().isEqualTo(zxid(23));
    }

    @Test
    void aDiskWithoutRoomKeepsNobodyFromFollowing() {
        MemoryFileSystem files = Histories.directoryWith(40);
        StorageLane lane = Histories.open(new ForwardingFileSystem(files) {
            @Override
            public FileSystem.WritableFile openForWriting(String path) throws IOException {
                if (path.contains("former.")) {
                    throw new IOException("No space left on device");
                }
                return super.openForWriting(path);
            }
        });
        lane.takeNotices();

        lane.perform(new Effect.Truncate(1, zxid(4)));

        assertThat(lane.takeNotices()).singleElement().asString().contains("no copy", "No space left on device");
        assertThat(lane.lastLogged()).isEqualTo(zxid(4));
        assertThat(files.list(LOGS)).isEmpty();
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
