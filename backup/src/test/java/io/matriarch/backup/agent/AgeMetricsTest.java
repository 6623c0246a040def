package io.matriarch.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.BackupManifest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgeMetricsTest {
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
