package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the units of autopurge.purgeInterval, and the whole hours that {@link StorageConfig} reports. */
class PurgeIntervalTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({
        "1, 1, every hour",
        "24, 24, every 24 hours",
        "+2H, 2, every 2 hours",
        "1500ms, 1, every 1500 ms",
        "20MS, 1, every 20 ms",
        "30s, 1, every 30 s",
        "90m, 2, every 90 minutes",
        "30D, 720, every 720 hours",
        "99999999999999999999d, 2147483647, every 2147483647 hours",
        "0, 0, never",
        "0s, 0, never",
        "-1, -1, never",
        "-5m, 0, never"
    })
    void interval_isReadWithItsUnit(String text, int hours, String effect) {
        ConfigCheck check = check(text);

        assertThat(check.lines().get(0).meaning()).contains(effect);
        assertThat(check.config().orElseThrow().storage().purgeIntervalHours()).isEqualTo(hours);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "h", "1.5h", "1 h", "1w", "1h30m", "10min"})
    void invalidInterval_isRefusedWithTheUnits(String text) {
        ConfigLine line = check(text).lines().get(0);

        assertThat(line.effect()).isEqualTo(ConfigLine.Effect.REFUSED);
        assertThat(line.meaning()).contains("ms, s, m, h or d");
    }

    private ConfigCheck check(String text) {
        Path file = dir.resolve("zoo.cfg");
        String content = "autopurge.purgeInterval=" + text + "\ndataDir=" + dir + "\nclientPort=2181\n";
        return ConfigCheck.of(file, Map.of(), Map.of(file, content));
    }
}
