package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When schedules are due. */
class ScheduleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    * * * * *           | UTC           | 2026-01-01T00:00:30Z | 2026-01-01T00:01:00Z
                    0 3 * * *           | UTC           | 2026-01-01T03:00:00Z | 2026-01-02T03:00:00Z
                    0 3 * * *           | Europe/Berlin | 2026-01-01T00:00:00Z | 2026-01-01T02:00:00Z
                    */20 9-17 * * 1-5   | UTC           | 2026-01-02T17:40:00Z | 2026-01-05T09:00:00Z
                    5,10-12/2 0 1 jan * | UTC           | 2026-01-01T00:05:00Z | 2026-01-01T00:10:00Z
                    0 0 29 2 *          | UTC           | 2026-01-01T00:00:00Z | 2028-02-29T00:00:00Z
                    0 0 13 * fri        | UTC           | 2026-01-03T00:00:00Z | 2026-01-09T00:00:00Z
                    0 0 * * 7           | UTC           | 2026-01-01T00:00:00Z | 2026-01-04T00:00:00Z
                    0 0 * * 0           | UTC           | 2026-01-01T00:00:00Z | 2026-01-04T00:00:00Z
                    30 2 * * *          | Europe/Berlin | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z
                    30 2 * * *          | Europe/Berlin | 2026-03-29T01:00:00Z | 2026-03-30T00:30:00Z
                    30 2 * * *          | Europe/Berlin | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
                    30 * * * *          | Europe/Berlin | 2026-10-25T00:30:00Z | 2026-10-25T01:30:00Z
                    0 */2 * * *         | Europe/Berlin | 2026-03-28T23:00:00Z | 2026-03-29T02:00:00Z
                    0 0-23/2 * * *      | Europe/Berlin | 2026-03-28T23:00:00Z | 2026-03-29T01:00:00Z
                    0 */2 * * *         | Europe/Berlin | 2026-10-25T00:00:00Z | 2026-10-25T01:00:00Z
                    0 0-23/2 * * *      | Europe/Berlin | 2026-10-25T00:00:00Z | 2026-10-25T03:00:00Z
                    */30 2 * * *        | Europe/Berlin | 2026-03-28T12:00:00Z | 2026-03-30T00:00:00Z
                    */30 2 * * *        | Europe/Berlin | 2026-10-25T00:30:00Z | 2026-10-25T01:00:00Z
                    0 0 29 2 */7        | UTC           | 2088-03-01T00:00:00Z | 2128-02-29T00:00:00Z
                    """)
    void cron_isDueAsCrontabSays(String expression, String zone, Instant after, Instant next) {
        assertThat(Schedule.cron(expression, ZoneId.of(zone)).next(after)).isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* * * *",
                "60 * * * *",
                "a * * * *",
                "5-1 * * * *",
                "*/0 * * * *",
                "1/2/3 * * * *",
                "",
                "0 0 31 2 *",
                "0 3 1-2-3 * *",
                "0 3 1- * *",
                "0 3 *-5 * *",
                "0 3 1,,2 * *",
                "0 3 1, * *",
                "+5 * * * *",
                "*/+5 * * * *",
                "\u0665 * * * *",
                "99999999999 * * * *",
                "0 22-0 * * *",
                "0 3 * * fri-mon",
                "0 3 * * monday",
                "0 3 * * 8",
                "0~30 * * * *",
                "0 0 3 * * *",
                "@reboot",
                "@DAILY",
                "@daily 5"
            })
    void cronThatIsNone_isRefused(String expression) {
        assertThatThrownBy(() -> Schedule.cron(expression, ZoneId.of("UTC")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + expression + "'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    0 3 * * sat-sun   | 0 3 * * 0,6
                    0 3 * * 6-0       | 0 3 * * 0,6
                    0 3 * * 6-7       | 0 3 * * 0,6
                    0 3 * * MON-Sun   | 0 3 * * *
                    0 3 * * sun-sun   | 0 3 * * 0
                    0 3 * * sun-tue   | 0 3 * * 0,1,2
                    0 3 * * wed-sun/2 | 0 3 * * 0,3,5
                    */90 * * * *      | 0 * * * *
                    5/20 03 * * *     | 5,25,45 3 * * *
                    @hourly           | 0 * * * *
                    @daily            | 0 0 * * *
                    @midnight         | 0 0 * * *
                    @weekly           | 0 0 * * 0
                    @monthly          | 0 0 1 * *
                    @yearly           | 0 0 1 1 *
                    @annually         | 0 0 1 1 *
                    """)
    void equivalentExpressions_areDueAtTheSameTimes(String expression, String plain) {
        ZoneId zone = ZoneId.of("Europe/Berlin");
        Schedule actual = Schedule.cron(expression, zone);
        Schedule expected = Schedule.cron(plain, zone);
        Instant time = Instant.parse("2026-10-24T20:00:00Z");
        for (int i = 0; i < 20; i++) {
            assertThat(actual.next(time)).isEqualTo(expected.next(time));
            time = expected.next(time);
        }
    }

    @Test
    void wildcardExpressionThatOnlyMatchesSkippedTimes_isRejected() {
        assertThatThrownBy(() -> Schedule.cron("* 2 25-31 mar */7", ZoneId.of("Europe/Berlin")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("never");
    }

    @Test
    void invalidArguments_areRejectedAtTheCall() {
        assertThatThrownBy(() -> Schedule.cron("@daily", null)).hasMessage("zone");
        assertThatThrownBy(() -> Schedule.cron(null, ZoneId.of("UTC"))).hasMessage("expression");
        assertThatThrownBy(() -> Schedule.every(Duration.ofSeconds(Long.MAX_VALUE)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void period_isDueAtTheSameMomentsEverywhere() {
        Schedule schedule = Schedule.every(Duration.ofSeconds(10));
        assertThat(schedule.next(Instant.parse("2026-01-01T00:00:03Z"))).isEqualTo("2026-01-01T00:00:10Z");
        assertThat(schedule.next(Instant.parse("2026-01-01T00:00:10Z"))).isEqualTo("2026-01-01T00:00:20Z");
        assertThatThrownBy(() -> Schedule.every(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
    }
}
