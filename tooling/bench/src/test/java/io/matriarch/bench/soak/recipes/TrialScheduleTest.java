package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialScheduleTest {
    private final List<List<Fault>> orders =
            LongStream.range(0, 300).mapToObj(TrialScheduleTest::order).toList();
    private final StringBuilder started = new StringBuilder();
    private long nowNanos = 1_000_000_000_000L;

    /** This JVM is starved all the time, which must not extend the budget. */
    private final StallClock clock = new StallClock() {
        @Override
        public Reading read() {
            return new Reading(nowNanos, nowNanos);
        }

        @Override
        public void sleep(Duration duration) {
            nowNanos += duration.toNanos();
        }
    };

    @Test
    void seed_determinesTheOrderOfAllFaults() {
        assertThat(order(7)).isEqualTo(orders.get(7)).containsExactlyInAnyOrderElementsOf(ProgressRun.FAULTS);
        assertThat(orders.stream().map(List::getFirst)).containsAll(ProgressRun.FAULTS);
    }

    @Test
    void firstFiveFaults_coverEachGroup() {
        for (List<Fault> order : orders) {
            assertThat(order.subList(0, 5))
                    .containsAnyElementsOf(ProgressRun.FAULTS.subList(0, ProgressRun.FAULTS.indexOf(Fault.RESTORE)))
                    .anyMatch(Fault::losesData)
                    .extracting(Fault::target)
                    .contains(Fault.Target.ZNODES, Fault.Target.FOLLOWERS, Fault.Target.LEADER);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "1, a", "60, ab", "61, abc", "91, abca", "3600, abcaca"})
    void seriesTakeTurns_untilTheTimeIsUp(int seconds, String expected) throws Exception {
        TrialSchedule.run(List.of(series("a", 3), series("b", 1), series("c", 2)), Duration.ofSeconds(seconds), clock);
        assertThat(started.toString()).isEqualTo(expected);
    }

    private static List<Fault> order(long seed) {
        return TrialSchedule.shuffle(ProgressRun.FAULTS, new SoakRun(seed, Path.of("unused")).random("order"));
    }

    /** Returns trials that take 30 seconds each. */
    private TrialSchedule.Series series(String name, int trials) {
        return new TrialSchedule.Series() {
            private int remaining = trials;

            @Override
            public void runNext() {
                started.append(name);
                nowNanos += Duration.ofSeconds(30).toNanos();
                remaining--;
            }

            @Override
            public int remaining() {
                return remaining;
            }
        };
    }
}
