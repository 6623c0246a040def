package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryLocksTest {
    @TempDir
    Path home;

    private Path linkedTo(String name, Path versioned) throws IOException {
        Path data = Files.createDirectories(home.resolve(name));
        if (!Files.exists(data.resolve("version-2"))) {
            Files.createSymbolicLink(data.resolve("version-2"), versioned);
        }
        return data;
    }

    @ParameterizedTest
    @ValueSource(strings = {"first/version-2", "second/version-2", "disk/version-2", "disk"})
    void twoServersCannotShareALinkedDirectory(String target) throws IOException {
        Path shared = Files.createDirectories(home.resolve(target));
        Path first = linkedTo("first", shared);
        Path second = linkedTo("second", shared);

        DirectoryLocks held = DirectoryLocks.take(first, first);
        try (held) {
            assertThatThrownBy(() -> DirectoryLocks.take(second, second)).hasMessageContaining("another server uses");
        }
        DirectoryLocks.take(first, second).close();
    }

    @Test
    void aLinkToAMissingDiskIsNamed() throws IOException {
        Path data = linkedTo("data", home.resolve("unmounted/files"));

        assertThatThrownBy(() -> ServerConfig.builder().dataDir(data).build()).hasMessageContaining("unmounted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"matriarch.lock", "version-2/matriarch.lock"})
    void aHardLinkedCloneHasItsOwnLock(String file) throws IOException {
        Path original = home.resolve("original");
        Path clone = home.resolve("clone");
        Files.createDirectories(original.resolve("version-2"));
        Files.createDirectories(clone.resolve("version-2"));
        Files.createFile(original.resolve(file));

        DirectoryLocks first = DirectoryLocks.take(original, original);
        try (first) {
            Files.createLink(clone.resolve(file), original.resolve(file));
            DirectoryLocks second = DirectoryLocks.take(clone, clone);
            try (second) {
                for (Path used : List.of(original, clone, linkedTo("link", clone.resolve("version-2")))) {
                    assertThatThrownBy(() -> DirectoryLocks.take(used, used))
                            .hasMessageContaining("another server uses");
                }
            }
        }
    }

    /** An earlier release locks the whole file. Another machine can see another inode number, and so lock any byte. */
    @ParameterizedTest
    @CsvSource({"0, 9223372036854775807", "0, 1", "2147483646, 1"})
    void anyLockOnAFileWithOneNameIsRespected(long position, long size) throws IOException {
        try (FileChannel other =
                FileChannel.open(Files.createFile(home.resolve("matriarch.lock")), StandardOpenOption.WRITE)) {
            other.lock(position, size, false);
            assertThatThrownBy(() -> DirectoryLocks.take(home, home)).hasMessageContaining("another server uses");
        }
    }
}
