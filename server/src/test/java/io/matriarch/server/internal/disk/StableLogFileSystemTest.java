package io.matriarch.server.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StableLogFileSystemTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 200_000})
    void bytesAppendedAfterTheFirstRead_stayInvisible(int written, @TempDir Path dir) throws IOException {
        byte[] before = new byte[200_000];
        Arrays.fill(before, 0, written, (byte) 1);
        Path log = Files.write(dir.resolve("log.1"), before);
        try (FileSystem.ReadableFile file =
                new StableLogFileSystem(new RealFileSystem()).openForReading(log.toString())) {
            ByteBuffer read = ByteBuffer.allocate(before.length);
            file.read(0, read.limit(10));
            byte[] after = new byte[300_000];
            Arrays.fill(after, (byte) 1);
            Files.write(log, after);
            file.read(10, read.limit(before.length));
            assertThat(read.array()).isEqualTo(before);
            assertThat(file.size()).isEqualTo(before.length);
        }
    }
}
