package io.matriarch.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The epoch of a restore or recovery under correct and wrong clocks. */
class FreshEpochTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # highest used, last written, now, epoch, whether there is a warning
            7,      2026-01-01T12:00:00Z, 2026-01-02T00:00:00Z, 86401,     false
            7,      ,                     2026-01-02T00:00:00Z, 86401,     false
            86000,  2026-01-02T00:00:30Z, 2026-01-02T00:00:00Z, 86401,     false
            90000,  2026-01-01T12:00:00Z, 2026-01-02T00:00:00Z, 91000,     true
            7,      2026-06-01T00:00:00Z, 1970-01-01T00:00:00Z, 1007,      true
            7,      2026-06-01T00:00:00Z, 2026-01-01T00:00:10Z, 1007,      true
            7,      2026-06-01T00:00:00Z, 2036-01-01T00:00:00Z, 315532801, true
            """)
    void theEpochFollowsTheClockAndNeverFalls(
            long used, Instant lastWritten, Instant now, long epoch, boolean isDoubtful) {
        FreshEpoch fresh = FreshEpoch.after(used, lastWritten, Duration.ofDays(365), now);

        assertThat(fresh.epoch()).isEqualTo(epoch);
        if (isDoubtful) {
            assertThat(fresh.doubt()).contains(now.toString(), Long.toString(epoch));
        } else {
            assertThat(fresh.doubt()).isNull();
        }
    }
}
