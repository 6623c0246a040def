package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
}
