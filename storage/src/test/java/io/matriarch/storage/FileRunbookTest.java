package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes real files as operators of ZooKeeper do, and follows the step that each refusal names. */
class FileRunbookTest {
    private static final long FIRST = 0x1_0000_0001L;
    private static final long SECOND = 0x2_0000_0001L;

    private final FileSystem files = new RealFileSystem();

    @TempDir
    private Path home;

    private Path data;
    private StorageOptions options;

    /** Writes ten records in epoch 1, then two logs of ten records in epoch 2. */
    @BeforeEach
    void writeHistory() {
        data = home.resolve("version-2");
        options = StorageOptions.in(home.toString()).withPreAllocBytes(0).withAlone(true);
        StorageLane lane = StorageLane.open(files, options.withMaxLogFileBytes(1), new RecoveredHistory());
        for (long first : List.of(FIRST, SECOND, SECOND + 10)) {
            Histories.appendRange(lane, first, first + 9);
            lane.force();
        }
        lane.close();
        assertThat(recovered()).hasSize(30);
    }

    @ParameterizedTest
    @CsvSource({"log.20000000b,20", "log.2,10", "log.,0"})
    void deletedNewestLogs_areAcceptedByDeletingDurable(String prefix, int left) throws IOException {
        delete(prefix);
        assertThat(refusal()).contains("delete " + data.resolve("durable")).doesNotContain("damaged");
        delete("durable");
        assertThat(recovered()).hasSize(left);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.100000001", "log.20000000b"})
    void shortenedLog_isAcceptedByDeletingDurable(String name) throws IOException {
        chop(name, name);
        assertThat(refusal()).contains("delete " + data.resolve("durable"));
        delete("durable");
        assertThat(recovered()).hasSize(25);
    }

    @Test
    void choppedLogUnderTheToolkitsName_isNotLost() throws IOException {
        chop("log.20000000b", "log.20000000b.chopped8589934607");
        assertThat(recovered()).hasSize(30);
        Files.delete(data.resolve("log.20000000b"));
        assertThat(refusal()).contains(".chopped8589934607", "Rename it to log.20000000b");
        delete("durable");
        assertThat(refusal()).contains("Rename it to log.20000000b");
        Files.move(data.resolve("log.20000000b.chopped8589934607"), data.resolve("log.20000000b"));
        assertThat(recovered()).hasSize(25);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log.200000001", "snapshot."})
    void missingFiles_getAdviceAboutPeersOnlyInAnEnsemble(String prefix) throws IOException {
        delete(prefix);
        assertThat(refusal()).contains("restore --data-dir").doesNotContain("other servers", "leader");
        options = options.withAlone(false);
        assertThat(refusal()).contains("other servers");
    }

    @Test
    void gap_isNotBlamedOnDurable() throws IOException {
        delete("log.200000001");
        assertThat(refusal()).contains("records are missing").doesNotContain("durable");
    }

    @ParameterizedTest
    @CsvSource({"true,false", "true,true", "false,false", "false,true"})
    void reset_isAcceptedByInitialize(boolean isAlone, boolean wasRepaired) throws IOException {
        options = options.withAlone(isAlone);
        if (wasRepaired) {
            Files.createFile(data.resolve("aside.log.1"));
        }
        delete("log.");
        delete("snapshot.");
        assertThat(refusal()).contains("initialize in " + home).doesNotContain("autocreate", "files were kept");
        Files.createFile(home.resolve("initialize"));
        assertThat(recovered()).isEmpty();
        assertThat(data.resolve("snapshot.0")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void invalidAcceptedEpoch_stopsOnlyAMember(String text) throws IOException {
        Files.writeString(data.resolve("acceptedEpoch"), text);
        options = options.withAlone(false);
        assertThat(refusal()).contains("highest acceptedEpoch");
        options = options.withAlone(true);
        assertThat(recovered()).hasSize(30);
        assertThat(data.resolve("acceptedEpoch")).hasContent("2");
    }

    @Test
    void cloneWithHardLinks_isNotChangedByTheOriginal() throws IOException {
        Path clone = Files.createDirectories(home.resolve("clone"));
        Map<Path, byte[]> before = new HashMap<>();
        for (String name : files.list(data.toString())) {
            before.put(
                    Files.createLink(clone.resolve(name), data.resolve(name)), Files.readAllBytes(data.resolve(name)));
        }
        work(files);
        before.forEach((file, content) -> assertThat(file).hasBinaryContent(content));
    }

    @Test
    void symbolicLinksToABackup_areNotWrittenThrough() throws IOException {
        Path backup = Files.createDirectories(home.resolve("linked"));
        Map<Path, byte[]> before = new HashMap<>();
        for (String name : files.list(data.toString())) {
            Path moved = Files.move(data.resolve(name), backup.resolve(name));
            before.put(moved, Files.readAllBytes(Files.createSymbolicLink(data.resolve(name), moved)));
        }
        work(files);
        before.forEach((file, content) -> assertThat(file).hasBinaryContent(content));
    }

    @Test
    void readOnlyFiles_areUsable() throws IOException {
        for (String name : files.list(data.toString())) {
            Files.setPosixFilePermissions(data.resolve(name), PosixFilePermissions.fromString("r--r--r--"));
        }
        // Enforces the permissions for root too.
        work(new ForwardingFileSystem(files) {
            @Override
            public boolean isReadOnlyOrShared(String path) throws IOException {
                return exists(path)
                        && !PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(path)))
                                .contains("w");
            }

            @Override
            public WritableFile openForWriting(String path) throws IOException {
                if (isReadOnlyOrShared(path)) {
                    throw new AccessDeniedException(path);
                }
                return super.openForWriting(path);
            }
        });
    }

    private void work(FileSystem disk) {
        StorageLane lane = StorageLane.open(disk, options, new RecoveredHistory());
        Histories.appendRange(lane, SECOND + 20, SECOND + 29);
        lane.perform(new Effect.StoreAcceptedEpoch(SECOND + 30, 3));
        lane.perform(new Effect.Truncate(SECOND + 31, new Zxid(SECOND + 4)));
        Histories.appendRange(lane, 0x3_0000_0001L, 0x3_0000_0002L);
        lane.force();
        lane.close();
        assertThat(Histories.recover(disk, options).zxids()).hasSize(17);
    }

    private List<Zxid> recovered() {
        return Histories.recover(files, options).zxids();
    }

    /** Returns the reason why the server exits, or why it does not vote. */
    private String refusal() {
        try {
            StorageLane lane = StorageLane.open(files, options, new RecoveredHistory());
            lane.close();
            assertThat(lane.lastLogged()).isEqualTo(Zxid.NONE);
            return String.join("\n", lane.notices());
        } catch (StorageException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Keeps the first half of the records. */
    private void chop(String from, String to) throws IOException {
        byte[] log = Files.readAllBytes(data.resolve(from));
        Files.write(data.resolve(to), Arrays.copyOf(log, (log.length + LogFormat.HEADER_BYTES) / 2));
    }

    private void delete(String prefix) throws IOException {
        for (String name : files.list(data.toString())) {
            if (name.startsWith(prefix)) {
                Files.delete(data.resolve(name));
            }
        }
    }
}
