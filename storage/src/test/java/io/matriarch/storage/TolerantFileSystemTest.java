package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Storage on a volume that fails every optional operation.
 *
 * <p>An unsupported file operation gives a warning, and an I/O error is fatal.
 */
class TolerantFileSystemTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Invalid argument",
                "Operation not supported",
                "Not supported",
                "Function not implemented",
                "Operation not permitted"
            })
    void unsupportedOperations_warnOnceAndKeepTheHistory(String error) throws IOException {
        FileSystem files = new TolerantFileSystem(failing(error), warnings::add);
        StorageOptions options = StorageOptions.in(home.toString());
        StorageLane lane = StorageLane.open(files, options, new RecoveredHistory());
        Histories.appendRange(lane, 1, 20);
        lane.perform(new Effect.Truncate(21, new Zxid(10)));
        Histories.appendRange(lane, 11, 12);
        Files.writeString(home.resolve("version-2/acceptedEpoch.tmp"), "left by a crash");
        lane.perform(new Effect.StoreAcceptedEpoch(22, 10));
        lane.close();
        assertThat(Histories.recover(files, options).zxids()).hasSize(12);
        assertThat(home.resolve("version-2/acceptedEpoch")).hasContent("10");
        assertThat(warnings).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Input/output error",
                "No space left on device",
                "Read-only file system",
                "Stale file handle",
                "Eingabe-/Ausgabefehler"
            })
    void realErrors_areNeverTolerated(String error) {
        for (OptionalOperation operation : OptionalOperation.values()) {
            assertThat(operation.isUnsupported(new IOException(error))).isFalse();
            assertThat(operation.isUnsupported(new FileSystemException("/Invalid argument", null, error)))
                    .isFalse();
        }
        assertThat(VolumeProbe.of(failing(error), home, true).failure()).contains(error);
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void probe_namesWhatIsMissingAndLeavesNoFile() {
        assertThat(VolumeProbe.of(home.resolve("not/created"))).isEqualTo(new VolumeProbe(true, List.of(), null));
        VolumeProbe probe = VolumeProbe.of(failing("Operation not supported"), home, true);
        assertThat(probe.failure()).isNull();
        assertThat(probe.warnings()).hasSize(5).allMatch(line -> line.contains(home + " does not support"));
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void volumeWithoutFsync_isNamedAsTheCauseIfTheServerNeedsIt() {
        FileSystem files = new ForwardingFileSystem(new RealFileSystem()) {
            @Override
            public WritableFile openForWriting(String path) throws IOException {
                return new ForwardingFile(super.openForWriting(path)) {
                    @Override
                    public void force() throws IOException {
                        throw new IOException("Invalid argument");
                    }
                };
            }
        };
        assertThatThrownBy(() -> Histories.recover(
                        new TolerantFileSystem(files, warnings::add), StorageOptions.in(home.toString())))
                .hasMessageContainingAll("does not support fsync", home.toString(), "Invalid argument", "forceSync=no")
                .hasMessageNotContainingAny("reading", "check the disk");
        assertThat(VolumeProbe.of(files, home, true).failure())
                .contains("does not support fsync")
                .doesNotContain("check the disk");
        assertThat(VolumeProbe.of(files, home, false).failure()).isNull();
    }

    @Test
    void crashBetweenTwoRenames_keepsThePromisedEpoch() throws IOException {
        Path data = Files.createDirectory(home.resolve("version-2"));
        Files.writeString(data.resolve("replaced.acceptedEpoch"), "7");
        Files.writeString(data.resolve("replaced.currentEpoch"), "1");
        Files.writeString(data.resolve("currentEpoch"), "2");
        Histories.recover(new RealFileSystem(), StorageOptions.in(home.toString()));
        assertThat(data.resolve("acceptedEpoch")).hasContent("7");
        assertThat(data.resolve("currentEpoch")).hasContent("2");
        assertThat(data).isDirectoryNotContaining("glob:**/replaced.*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Operation not supported", "Function not implemented", "Operation not permitted"})
    void volumeWithoutRename_isNamedAsTheCause(String error) {
        FileSystem strict = new ForwardingFileSystem(new RealFileSystem()) {
            @Override
            public void rename(String from, String to) throws IOException {
                throw new FileSystemException(from, to, error);
            }
        };
        assertThatThrownBy(() -> Histories.recover(
                        new TolerantFileSystem(strict, warnings::add), StorageOptions.in(home.toString())))
                .hasMessageContainingAll("does not support renaming", home.toString(), error, "Move")
                .hasMessageNotContainingAny("reading", "check the disk");
        assertThat(VolumeProbe.of(strict, home, true).failure())
                .contains("does not support renaming")
                .doesNotContain("check the disk");
    }

    private static FileSystem failing(String error) {
        return new ForwardingFileSystem(new RealFileSystem()) {
            @Override
            public void forceDirectory(String directory) throws IOException {
                throw new IOException(error);
            }

            @Override
            public Closeable tryLock(String path) throws IOException {
                throw new IOException(error);
            }

            @Override
            public void restrictToOwner(String path) throws IOException {
                throw new FileSystemException(path, null, error);
            }

            @Override
            public void rename(String from, String to) throws IOException {
                if (exists(to)) {
                    throw new FileSystemException(from, to, error);
                }
                super.rename(from, to);
            }

            @Override
            public WritableFile openForWriting(String path) throws IOException {
                return new ForwardingFile(super.openForWriting(path)) {
                    @Override
                    public void truncate(long size) throws IOException {
                        if (size < size()) {
                            throw new IOException(error);
                        }
                    }
                };
            }
        };
    }
}
