package io.matriarch.bench.soak.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileUsageTest {
    @TempDir
    Path home;

    private long countedAfterWriting(String name, int sizeBytes) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, new byte[sizeBytes]);
        return FileUsage.of(home).counted().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Test
    void anUnknownFile_countsEvenIfEmpty_butZooKeepersDoNot() throws IOException {
        long before = countedAfterWriting("data/version-2/log.100000001", 100);
        assertThat(countedAfterWriting("data/version-2/snapshot.1000000ff", 100_000))
                .isEqualTo(before);
        assertThat(countedAfterWriting("data/version-2/aside.log.100000001", 0) - before)
                .isGreaterThan(Measure.FILES.tolerance(before));
    }

    @Test
    void aLimitedFile_mayFill_butNotExceedItsLimit() throws IOException {
        long before = countedAfterWriting("data/session-record/sessions.txt", 8 << 20);
        assertThat(countedAfterWriting("data/session-record/sessions.1.txt", 8 << 20))
                .isEqualTo(before);
        assertThat(FileUsage.of(home).violations()).isEmpty();

        countedAfterWriting("data/session-record/sessions.txt", (8 << 20) + 1);
        assertThat(FileUsage.of(home).violations()).singleElement().asString().contains("session_record_bytes");
        assertThat(countedAfterWriting("data/session-record/sessions.2.txt", 0)).isGreaterThan(before);
    }

    @Test
    void eachKindOfCopy_hasItsOwnLimit() throws IOException {
        for (int number = 1; number <= 100; number++) {
            Files.createDirectories(home.resolve("data/version-2/former.trunc." + number));
        }
        Files.createDirectories(home.resolve("data/version-2/former.snap.1"));
        assertThat(FileUsage.of(home).violations()).isEmpty();

        Files.createDirectories(home.resolve("data/version-2/former.trunc.101"));
        assertThat(FileUsage.of(home).violations()).singleElement().asString().contains("copies_trunc", "101");
    }

    @Test
    void theMarkersOfABackup_mayGrowOnlyWithItsFiles() throws IOException {
        for (int zxid = 1; zxid <= 4; zxid++) {
            countedAfterWriting("data/version-2/complete." + zxid, 0);
        }
        assertThat(FileUsage.of(home).violations()).singleElement().asString().contains("backup_markers");

        countedAfterWriting("data/version-2/log.1", 0);
        assertThat(FileUsage.of(home).violations()).isEmpty();
    }
}
