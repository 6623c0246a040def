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
    void aBoundedFile_countsOnlyBeyondItsBound() throws IOException {
        long before = countedAfterWriting("data/election-journal/journal.jsonl", 4 << 20);
        assertThat(countedAfterWriting("data/election-journal/journal.1.jsonl", 4 << 20))
                .isEqualTo(before);
        assertThat(countedAfterWriting("data/election-journal/journal.2.jsonl", 1 << 20))
                .isGreaterThan(before);
    }
}
