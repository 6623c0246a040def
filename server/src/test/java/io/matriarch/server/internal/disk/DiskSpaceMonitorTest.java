package io.matriarch.server.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when low disk space raises a warning and requests a purge, on disks of 1,000 bytes. */
class DiskSpaceMonitorTest {
    private final Map<Path, Integer> usedBytes = new HashMap<>();
    private Path data;
    private Path log;
    private DiskSpaceMonitor room;
    private int purges;

    @BeforeEach
    void create(@TempDir Path dir) throws IOException {
        data = dir.resolve("data");
        log = dir.resolve("log");
        Files.createDirectories(data.resolve("version-2"));
        room = new DiskSpaceMonitor(
                new ServerId(1), data, log, at -> new DiskUsage(at, 1000, usedBytes.get(at), 1000 - usedBytes.get(at)));
        room.whenPurgeMayHelp(() -> purges++);
    }

    private void measure(int dataBytes, int logBytes) {
        usedBytes.put(data, dataBytes);
        usedBytes.put(log, logBytes);
        room.measure();
    }

    private void snapshot(String zxid, int sizeBytes) throws IOException {
        Files.write(data.resolve("version-2/snapshot." + zxid), new byte[sizeBytes]);
    }

    @Test
    void eachDiskWarnsFromNinetyPercentUntilSpaceIsFreed() {
        measure(890, 890);
        assertThat(room.warnings()).isEmpty();
        measure(890, 970);
        assertThat(room.warnings()).singleElement().asString().contains(log.toString(), "97 %", "purge");
        measure(900, 970);
        assertThat(room.warnings()).hasSize(2);
        measure(500, 500);
        assertThat(room.warnings()).isEmpty();
    }

    @Test
    void largeSnapshotsWarnEarlier() throws IOException {
        snapshot("f", 10);
        snapshot("10.gz", 200);
        measure(600, 800);
        assertThat(room.warnings()).isEmpty();
        measure(601, 800);
        assertThat(room.warnings()).singleElement().asString().contains(data.toString(), "snapshot");
    }

    @Test
    void aPurgeIsRequestedWhenSpaceBecomesLowAndAfterEachSnapshot() throws IOException {
        snapshot("1", 1);
        measure(100, 100);
        assertThat(purges).isZero();
        measure(100, 950);
        measure(100, 960);
        assertThat(purges).isEqualTo(1);
        snapshot("2", 1);
        measure(100, 960);
        assertThat(purges).isEqualTo(2);
        measure(100, 100);
        measure(950, 100);
        assertThat(purges).isEqualTo(3);
    }

    @Test
    void aDiskOfUnknownSizeDoesNotWarn() {
        assertThat(DiskUsage.of(data.resolve("missing")).warning(90, 100)).isNull();
    }
}
