package io.matriarch.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.BackupManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeMetricsTest {
    @Test
    void theLabelIdentifiesABackup_withoutItsLocation(@TempDir Path root) throws IOException {
        BackupManifest manifest = new ScriptedHistory(5, 1000).stream(root, TestDisk.healthy(), 1, () -> {});
        Path file = root.resolve("backup.prom");
        List<String> pages = new ArrayList<>();
        for (String directory : List.of("payroll", "payroll", "orders")) {
            try (AgeMetrics metrics = new AgeMetrics(root.resolve(directory), 1000, file, 0)) {
                metrics.update(manifest);
                pages.add(Files.readString(file));
            }
        }
        assertThat(pages.get(0))
                .containsPattern("current_timestamp_seconds\\{backup=\"[0-9a-f]{8}\"} ")
                .doesNotContain("payroll", "host")
                .isEqualTo(pages.get(1))
                .isNotEqualTo(pages.get(2));
    }

    @Test
    void readiness_failsWhileTheBackupIsBehind(@TempDir Path root) throws IOException {
        BackupManifest manifest = new ScriptedHistory(5, 1000).stream(root, TestDisk.healthy(), 1, () -> {});
        long currentMillis = manifest.currentMillis();
        try (AgeMetrics same = new AgeMetrics(root, 1000, null, currentMillis);
                AgeMetrics restarted = new AgeMetrics(root, 1000, null, currentMillis + 1)) {
            same.update(manifest);
            restarted.update(manifest);
            assertThat(same.isReady(currentMillis + 1000)).isTrue();
            assertThat(same.isReady(currentMillis + 1001)).isFalse();
            assertThat(restarted.isReady(currentMillis + 1)).isFalse();
        }
    }
}
