package io.matriarch.server.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskReserveTest {
    private static final Path DIRECTORY = Path.of("data");

    @ParameterizedTest
    @CsvSource({"40, 30, 26", "1000000, 1000, 744"})
    void rejectsTheFirstByteOfTheReserve(long totalMegabytes, long freeMegabytes, long allowedMegabytes)
            throws IOException {
        long allowed = allowedMegabytes << 20;
        DiskReserve.require(DIRECTORY, allowed, freeMegabytes << 20, totalMegabytes << 20);
        assertThatThrownBy(() -> DiskReserve.require(DIRECTORY, allowed + 1, freeMegabytes << 20, totalMegabytes << 20))
                .isInstanceOf(DiskReserve.ExceededException.class)
                .hasMessageContainingAll("data", Long.toString(allowed + 1), Long.toString(freeMegabytes << 20));
    }

    @Test
    void acceptsAFileSystemOfUnknownSize() throws IOException {
        DiskReserve.require(DIRECTORY, 1000, 0, 0);
    }
}
