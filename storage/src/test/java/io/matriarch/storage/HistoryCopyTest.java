package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.entries;
import static io.matriarch.storage.DataFiles.logOf;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.putLogs;
import static io.matriarch.storage.DataFiles.putSnapshot;
import static io.matriarch.storage.DataFiles.putText;
import static io.matriarch.storage.DataFiles.text;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.Histories.DIR;
import static io.matriarch.storage.Histories.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The content and rotation of the copies in {@code former.N} (DISK-R21). */
class HistoryCopyTest {
    private static final String SNAPSHOTS = DIR + "/former.1";
    private static final String LOGS = LOG_DIR + "/former.1";

    private final MemoryFileSystem files = directory("1.1");

    private static HistoryArchiver archiver(FileSystem disk) {
        return new HistoryArchiver(disk, new DataDirLayout(disk, MEMBER), new Notices());
    }

    private void addSnapshotsAndLogs() {
        putLogs(files, "1.1 | 1.2 | 1.3 | 1.4");
        putSnapshot(files, "1.2");
        putSnapshot(files, "1.3");
    }

    private boolean isCopiedBeforeTruncation(List<LogEntry> log, Zxid to) throws IOException {
        files.put(logPath("1.1"), logOf(log));
        archiver(files).saveIfMayBeCommitted(to, log.get(log.size() - 1).zxid(), Zxid.NONE, new LogIndex());
        return !files.list(LOGS).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.0, 40, false", "0.0, 41, true", "1.1, 41, false"})
    void aNewDatabaseIsCopiedIfItLosesMostOfItsRecords(String snapshot, int records, boolean isCopied)
            throws IOException {
        putSnapshot(files, snapshot);

        assertThat(isCopiedBeforeTruncation(entries(records), zxid("1.20"))).isEqualTo(isCopied);
    }

    @ParameterizedTest
    @CsvSource({"1.3, 1000, false", "1.3, 3600000, true", "2.1, 0, true"})
    void recordsThatCannotHaveBeenInFlightTogetherAreCopied(String last, long delayMillis, boolean isCopied)
            throws IOException {
        int timeOffset = Long.BYTES + Integer.BYTES + Long.BYTES;
        byte[] payload = Histories.entry(zxid(last).value()).payload().toByteArray();
        ByteBuffer header = ByteBuffer.wrap(payload);
        header.putLong(timeOffset, header.getLong(timeOffset) + delayMillis);
        List<LogEntry> log = new ArrayList<>(entries(2));
        log.add(new LogEntry(zxid(last), Bytes.wrap(payload)));

        assertThat(isCopiedBeforeTruncation(log, zxid("1.1"))).isEqualTo(isCopied);
    }

    @Test
    void aCopyDurablyHoldsTwoSnapshotsTheirLogsAndInstructions() throws IOException {
        addSnapshotsAndLogs();
        putText(files, LOGS + "/log.900000001", "left by an interrupted copy");

        archiver(files).keepSuspect();

        MemoryFileSystem restarted = afterPowerLoss(files);
        assertThat(restarted.list(SNAPSHOTS)).containsExactly("about.txt", "snapshot.100000002", "snapshot.100000003");
        assertThat(restarted.list(LOGS)).containsExactly("log.100000003", "log.100000004");
        assertThat(text(restarted, SNAPSHOTS + "/about.txt")).contains(SNAPSHOTS, LOGS);
    }

    @Test
    void aRecoveryFromALostQuorumCopiesEveryFile() throws IOException {
        addSnapshotsAndLogs();

        assertThat(archiver(files).keepBeforeRecovery(zxid("1.4"))).contains(SNAPSHOTS, LOGS);
        assertThat(files.list(SNAPSHOTS)).containsAll(files.list(DIR));
        assertThat(files.list(LOGS)).isEqualTo(files.list(LOG_DIR));
    }

    /** Saves a replaceable copy, and returns the number of the directory whose description has changed. */
    private int nextCopy() throws IOException {
        List<String> before = descriptions();
        archiver(files).keepSuspect();
        List<String> after = descriptions();
        return IntStream.range(0, after.size())
                        .filter(index -> !after.get(index).equals(before.get(index)))
                        .findFirst()
                        .orElseThrow()
                + 1;
    }

    private List<String> descriptions() throws IOException {
        List<String> texts = new ArrayList<>();
        for (int number = 1; number <= 5; number++) {
            String about = DIR + "/former." + number + "/about.txt";
            texts.add(files.exists(about) ? text(files, about) : "");
        }
        return texts;
    }

    @Test
    void theOldestCopyIsReplaced() throws IOException {
        for (int number : new int[] {1, 2, 3, 1, 2, 3, 1}) {
            assertThat(nextCopy()).isEqualTo(number);
        }
    }

    @Test
    void aCopyWhoseDescriptionAnOperatorEditedIsNotReplaced() throws IOException {
        putText(files, SNAPSHOTS + "/about.txt", "Keep this one.");

        for (int number : new int[] {2, 3, 2, 3}) {
            assertThat(nextCopy()).isEqualTo(number);
        }
    }

    @Test
    void theCopyOfARecoveryIsNeverReplaced() throws IOException {
        assertThat(archiver(files).keepBeforeRecovery(zxid("1.1"))).endsWith("former.1");
        assertThat(archiver(files).keepBeforeRecovery(zxid("1.1"))).endsWith("former.2");

        for (int number : new int[] {3, 4, 5, 3}) {
            assertThat(nextCopy()).isEqualTo(number);
        }
    }

    @Test
    void anIncompleteCopyIsDeleted() throws IOException {
        FileSystem full = new ForwardingFileSystem(files) {
            @Override
            public FileSystem.WritableFile openForWriting(String path) throws IOException {
                if (path.startsWith(LOGS)) {
                    throw new IOException("No space left on device");
                }
                return super.openForWriting(path);
            }
        };

        archiver(full).keepReplaced(zxid("1.1"));

        assertThat(files.list(SNAPSHOTS)).isEmpty();
    }

    /** A hard link would share the truncation. */
    @Test
    void truncatingALogDoesNotChangeItsCopy(@TempDir Path dataDir) throws IOException {
        Path version = Files.createDirectory(dataDir.resolve("version-2"));
        byte[] log = logOf(entries(40));
        Files.write(version.resolve("snapshot.0"), files.bytes(DIR + "/snapshot.0"));
        Files.write(version.resolve("log.100000001"), log);
        StorageLane lane =
                StorageLane.open(new RealFileSystem(), StorageOptions.in(dataDir.toString()), new RecoveredHistory());

        lane.perform(new Effect.Truncate(1, zxid("1.1")));
        lane.close();

        assertThat(version.resolve("former.1/log.100000001")).hasBinaryContent(log);
    }
}
