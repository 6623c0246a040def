package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.entries;
import static io.matriarch.storage.DataFiles.logOf;
import static io.matriarch.storage.DataFiles.putLogs;
import static io.matriarch.storage.DataFiles.putSnapshot;
import static io.matriarch.storage.DataFiles.putText;
import static io.matriarch.storage.DataFiles.text;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.Histories.DIR;
import static io.matriarch.storage.Histories.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.storage.HistoryArchiver.Conflict;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The content and rotation of the copies of discarded history (DISK-14). */
class HistoryCopyTest {
    private static final String SNAPSHOTS = DIR + "/former.1";
    private static final String LOGS = LOG_DIR + "/former.1";

    private final MemoryFileSystem files = directory("1.1");
    private final Notices notices = new Notices();

    private HistoryArchiver archiver(long limitBytes) {
        return new HistoryArchiver(files, new DataDirLayout(files, MEMBER), limitBytes, notices);
    }

    private String keep(Conflict why) throws IOException {
        return archiver(0).keepConflicting(why, Zxid.NONE, Zxid.NONE, zxid("1.4"));
    }

    private List<String> copies() {
        return files.listDirectories(LOG_DIR, "former.");
    }

    private void addSnapshotsAndLogs() {
        putLogs(files, "1.1 | 1.2 | 1.3 | 1.4");
        putSnapshot(files, "1.2");
        putSnapshot(files, "1.3");
    }

    @Test
    void aCopyDurablyHoldsTwoSnapshotsTheirLogsAndInstructions() throws IOException {
        addSnapshotsAndLogs();

        keep(Conflict.SUSPECT);

        MemoryFileSystem restarted = afterPowerLoss(files);
        assertThat(restarted.list(SNAPSHOTS))
                .containsExactly("about.txt", "rotated", "snapshot.100000002", "snapshot.100000003");
        assertThat(restarted.list(LOGS)).containsExactly("log.100000003", "log.100000004");
        assertThat(text(restarted, SNAPSHOTS + "/about.txt")).contains(SNAPSHOTS, LOGS);
    }

    @Test
    void aRecoveryFromALostQuorumCopiesEveryFile() throws IOException {
        addSnapshotsAndLogs();

        assertThat(keep(Conflict.RECOVERY)).contains(SNAPSHOTS, LOGS);
        assertThat(files.list(SNAPSHOTS)).containsAll(files.list(DIR));
        assertThat(files.list(LOGS)).isEqualTo(files.list(LOG_DIR));
    }

    @Test
    void theOldestCopiesGoWhenAKindExceedsItsShare() throws IOException {
        files.put(DIR + "/snapshot.0", new byte[10_000]);

        for (int i = 0; i < 4; i++) {
            archiver(4 * 25_000).keepSuperseded(Zxid.ZERO, zxid("1.1"), zxid("2.1"));
        }

        assertThat(copies()).containsExactly("former.snap.3", "former.snap.4");
        assertThat(notices.takeRoutine())
                .last()
                .asString()
                .contains("deleted", "former.snap.2", " 24 KiB", "0x100000001");
    }

    @Test
    void aKindDisplacesNoOtherKindAndKeepsItsNewest() throws IOException {
        archiver(0).keepTail(Zxid.ZERO, zxid("1.1"), new LogIndex());

        for (int i = 0; i < 4; i++) {
            keep(Conflict.SUSPECT);
            archiver(0).keepSuperseded(Zxid.ZERO, zxid("1.1"), zxid(i == 0 ? "2.1" : "1.9"));
        }

        assertThat(copies())
                .containsExactly("former.2", "former.3", "former.4", "former.lag.3", "former.snap.1", "former.trunc.1");
    }

    @Test
    void theNumberOfSmallCopiesIsBounded() throws IOException {
        for (int i = 0; i <= CopyRotation.MAX_COPIES; i++) {
            archiver(Long.MAX_VALUE).keepTail(Zxid.ZERO, zxid("1.1"), new LogIndex());
        }

        assertThat(copies()).hasSize(CopyRotation.MAX_COPIES).doesNotContain("former.trunc.1");
    }

    @Test
    void copiesOfEarlierReleasesOfRecoveriesAndWithAKeepFileStay() throws IOException {
        putText(files, SNAPSHOTS + "/about.txt", "1. Copy of data that this server had to discard: history.");
        putText(files, LOGS + "/log.1", "records");
        keep(Conflict.RECOVERY);
        keep(Conflict.RESTORE);
        putText(files, LOG_DIR + "/former.3/keep", "");

        for (int i = 0; i < 4; i++) {
            keep(Conflict.SUSPECT);
        }

        assertThat(copies()).containsExactly("former.1", "former.2", "former.3", "former.5", "former.6", "former.7");
    }

    @Test
    void anInterruptedCopyDisplacesNoCompleteOne() throws IOException {
        keep(Conflict.RESTORE);
        putText(files, DIR + "/former.2/rotated", "");

        keep(Conflict.SUSPECT);
        keep(Conflict.SUSPECT);

        assertThat(copies()).contains("former.1");
    }

    /** A hard link would share the truncation. */
    @Test
    void truncatingALogDoesNotChangeItsCopy(@TempDir Path dataDir) throws IOException {
        Path version = Files.createDirectory(dataDir.resolve("version-2"));
        byte[] log = logOf(entries(40));
        Files.write(version.resolve("snapshot.0"), files.bytes(DIR + "/snapshot.0"));
        Files.write(version.resolve("snapshot.100000002"), files.bytes(putSnapshot(files, "1.2")));
        Files.write(version.resolve("log.100000001"), log);
        StorageLane lane =
                StorageLane.open(new RealFileSystem(), StorageOptions.in(dataDir.toString()), new RecoveredHistory());

        lane.perform(new Effect.Truncate(1, zxid("1.1")));
        lane.close();

        assertThat(version.resolve("former.1/log.100000001")).hasBinaryContent(log);
    }

    @Test
    void aRestoreOnANearlyFullDiskCopiesOnlyTheNewestFiles() throws IOException {
        addSnapshotsAndLogs();
        FileSystem full = (FileSystem) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FileSystem.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("openForWriting") && arguments[0].equals(LOGS + "/log.100000001")) {
                        throw new IOException("No space left on device");
                    }
                    return method.getName().equals("link") ? false : method.invoke(files, arguments);
                });
        new HistoryArchiver(full, new DataDirLayout(full, MEMBER), 0, notices)
                .keepConflicting(Conflict.RESTORE, Zxid.NONE, Zxid.NONE, zxid("1.4"));

        assertThat(files.list(SNAPSHOTS))
                .containsExactly("about.txt", "rotated", "snapshot.100000002", "snapshot.100000003");
        assertThat(files.list(LOGS)).containsExactly("log.100000003", "log.100000004");
    }
}
