package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Uses the JDK's ZIP file system in place of Windows: it has no POSIX permissions or hard links, and cannot open a directory. */
class NonPosixFileSystemTest {
    @TempDir
    private Path directory;

    @Test
    void storageWorksWhereDirectoriesCannotBeOpened() throws IOException {
        try (var zip = FileSystems.newFileSystem(directory.resolve("disk.zip"), Map.of("create", "true"))) {
            FileSystem files = new RealFileSystem(zip);
            files.createDirectories("/data/version-2");
            assertThatIOException()
                    .isThrownBy(() -> FileChannel.open(zip.getPath("/data")).close());
            AtomicFile epoch = new AtomicFile(files, "/data/version-2", "currentEpoch");
            epoch.replace("7");
            files.copyPermissions(epoch.path(), epoch.path());
            assertThat(files.link(epoch.path(), "/data/copy")).isFalse();
            assertThat(epoch.read()).isEqualTo("7");
            epoch.delete();
            assertThat(files.list("/data/version-2")).isEmpty();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void failedDirectoryFsyncIsReportedOnLinux() {
        // This directory can be opened, but its fsync fails with EINVAL.
        assertThatIOException().isThrownBy(() -> new RealFileSystem().forceDirectory("/proc/self"));
        assertThatIOException().isThrownBy(() -> new RealFileSystem().forceDirectory(directory + "/missing"));
    }

    @Test
    void backslashSeparatesNamesOnlyOnWindows() {
        assertThat(StoredFile.at("C:\\zk\\version-2\\log.1a", '\\'))
                .isEqualTo(new StoredFile(
                        "C:\\zk\\version-2", "log.1a", StoredFile.at("log.1a").zxid()));
        assertThat(StoredFile.at("C:\\zk/version-2/log.1a", '\\').name()).isEqualTo("log.1a");
        assertThat(StoredFile.at("/zk/a\\log.1a", '/').name()).isEqualTo("a\\log.1a");
    }
}
