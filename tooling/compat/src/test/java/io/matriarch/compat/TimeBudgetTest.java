package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeBudgetTest {
    /** The origin of {@link System#nanoTime} is arbitrary, so the clock may overflow. */
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);

    private final TimeBudget budget = new TimeBudget(Duration.ofMinutes(6), nanos::get);

    @Test
    void budget_endsAfterItsLength() {
        TimeBudget unlimited = new TimeBudget(ChronoUnit.FOREVER.getDuration(), nanos::get);
        nanos.addAndGet(Duration.ofMinutes(6).toNanos() - 1);
        assertThat(budget.hasTime()).isTrue();
        nanos.incrementAndGet();
        assertThat(budget.hasTime()).isFalse();
        assertThat(unlimited.hasTime()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"6, 179, 0", "6, 180, 6", "6, 359, 6", "6, 360, 11", "4, 120, 4", "4, 240, 8", "11, 359, 0"})
    void eachWaveOfTasks_getsAnEqualShare(int threads, int seconds, int firstWithTime) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        assertThat(IntStream.range(0, 11)
                        .filter(task -> budget.hasTime(task, 11, threads))
                        .toArray())
                .isEqualTo(IntStream.range(firstWithTime, 11).toArray());
    }

    @Test
    void duration_needsAUnit() {
        assertThat(TimeBudget.parse("1.5m")).isEqualTo(Duration.ofSeconds(90));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TimeBudget.parse("7"))
                .withMessageContaining("'7'");
    }
}
