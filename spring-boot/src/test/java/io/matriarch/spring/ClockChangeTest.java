package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the two cron syntaxes around clock changes of an hour, of half an hour, at midnight and of a whole day. */
class ClockChangeTest {
    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "Australia/Lord_Howe", "America/Sao_Paulo", "Pacific/Apia"})
    void bothSyntaxes_yieldTheSameTimes(ZoneId zone) {
        for (String time : List.of("30 2", "0 0", "15,45 1-3", "30 23", "*/20 2", "0 *")) {
            Schedule crontab = Schedule.cron(time + " * * *", zone);
            Schedule spring = CronSchedule.parse("0 " + time + " * * *", zone);
            Instant change = Instant.parse("2011-01-01T00:00:00Z");
            for (int i = 0; i < 3; i++) {
                change = zone.getRules().nextTransition(change).getInstant();
                for (int minutes = -180; minutes <= 180; minutes += 15) {
                    Instant after = change.plus(Duration.ofMinutes(minutes));
                    assertThat(spring.next(after))
                            .as("%s after %s", time, after)
                            .isEqualTo(crontab.next(after));
                }
            }
        }
    }
}
